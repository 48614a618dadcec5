import { ServerError, ask, type Server } from "../play/network";
import { Unavailable, type Prover } from "./proof";

const PAUSE_MS = 250;
/** Attempts of a request that the server finds too many. */
const ATTEMPTS = 80;

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, PAUSE_MS));

/** A prover that reads from the pages' server. */
export function serverProver(server: Server, parts: Pick<Prover, "trust" | "report">): Prover {
  async function askIndex<Value>(path: string, body?: object): Promise<Value> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await ask<Value>(server, `/api${path}`, body);
      } catch (error) {
        const code = error instanceof ServerError ? error.code : "";
        if (attempt === ATTEMPTS || !["RATE_LIMITED", "BUSY"].includes(code))
          throw new Unavailable(sentenceOf(code, body));
        await pause();
      }
    }
  }
  return { ...parts, ask: askIndex, pause, now: Date.now() / 1_000 };
}

function sentenceOf(code: string, body: object | undefined): string {
  if (code === "UNKNOWN") return "The server does not have the data for it, or not any more.";
  if (code !== "CHAIN_SILENT") return "The server does not answer.";
  return `The server’s endpoints of the chain do not answer${body && "method" in body ? ` ${body.method}` : ""}.`;
}
