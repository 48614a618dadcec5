import { setLanguage } from "../../../ui/language";
import type { Finding, Prover, Trust, Verdict } from "./proof";
import { serverProver } from "./serverProver";

export type WorkerMessage = { readonly finding: Finding } | { readonly verdict: Verdict; readonly trust: Trust };

/**
 * Sets up the current web worker to run `prove` when the page requests it, and to post the findings and the verdict
 * back.
 */
export function serveProof<Subject>(prove: (prover: Prover, subject: Subject) => Promise<Verdict>): void {
  const tell = (message: WorkerMessage): void => postMessage(message);
  addEventListener(
    "message",
    ({
      data: { subject, site, trust, language },
    }: MessageEvent<
      { subject: Subject; language: Parameters<typeof setLanguage> } & Pick<Prover, "site" | "trust">
    >) => {
      setLanguage(...language);
      const prover = serverProver(
        { origin: location.origin, fetcher: (url, init) => fetch(url, init) },
        { site, trust, report: (finding) => tell({ finding }) },
      );
      void prove(prover, subject).then((verdict) => tell({ verdict, trust }));
    },
  );
}
