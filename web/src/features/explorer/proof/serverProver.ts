import { ServerError, ask, type Server } from "../../../../../sdk/site/server";
import { Unavailable, type Prover } from "./proof";
import { t } from "../../../ui/language";

const PAUSE_MS = 250;
/** Attempts of a request that the server finds too many. */
const ATTEMPTS = 80;

/** Time for the data of a batch: a full one has megabytes, which a phone does not load in the usual ten seconds. */
const REPLAY_MS = 120_000;

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, PAUSE_MS));

/** A prover that reads from the pages' server. */
export function serverProver({ origin, fetcher }: Server, parts: Pick<Prover, "site" | "trust" | "report">): Prover {
  const fetchWithLongTimeout: Server["fetcher"] = (url, init) =>
    fetcher(url, { ...init, signal: AbortSignal.timeout(REPLAY_MS) });
  async function askIndexer(path: string, body?: object): Promise<unknown> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await ask(
          { origin, fetcher: path.endsWith("/replay") ? fetchWithLongTimeout : fetcher },
          `/api${path}`,
          body,
        );
      } catch (error) {
        const code = error instanceof ServerError ? error.code : "";
        if (attempt === ATTEMPTS || !["RATE_LIMITED", "BUSY"].includes(code))
          throw new Unavailable(sentenceOf(code, body));
        await pause();
      }
    }
  }
  return { ...parts, ask: askIndexer, pause, now: Date.now() / 1_000 };
}

function sentenceOf(code: string, body: object | undefined): string {
  if (code === "UNKNOWN") return t("The server does not have the required data, or no longer stores it.");
  if (code !== "RPC_UNAVAILABLE") return t("The server is not responding.");
  return t("The server’s RPC providers did not respond to the request{value}.", {
    value: body && "method" in body ? ` ${body.method}` : "",
  });
}
