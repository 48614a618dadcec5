import { ServerError, ask, type Server } from "../../../../../sdk/site/server";
import { sleep } from "../../../../../sdk/sleep";
import { Unavailable, type Prover } from "./proof";
import { t } from "../../../ui/language";

const PAUSE_MS = 250;
/** Maximum number of attempts for a request that the server rejects as rate limited or busy. */
const ATTEMPTS = 80;

/**
 * Timeout for downloading a batch's replay data. A full batch is several megabytes, which a phone cannot download
 * within the default ten seconds.
 */
const REPLAY_MS = 120_000;

const pause = (): Promise<void> => sleep(PAUSE_MS);

/** Creates a prover that fetches its data from the indexer API of the web server, retrying when it is rate limited. */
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
        if (attempt === ATTEMPTS || !["RATE_LIMITED", "BUSY"].includes(code)) {
          throw new Unavailable(sentenceOf(code, body));
        }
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
