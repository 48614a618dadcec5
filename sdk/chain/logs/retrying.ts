import { backoffMs } from "../../backoff";
import { sleep } from "../../sleep";
import type { LogRejection } from "./logRejection";

/** Number of attempts before a request counts as failed. */
const ATTEMPTS = 4;
const RATE_LIMITED_ATTEMPTS = 9;

/** The usual pause before the first retry, in milliseconds. */
export const RETRY_PAUSE_MS = 250;

export interface Retries {
  readonly rejectionOf: (error: unknown) => LogRejection;
  /** The pause before the first retry. It doubles each time. */
  readonly pauseMs: number;
  readonly signal: AbortSignal;
  /** Does not apply to a rate limit. */
  readonly attempts?: number | undefined;
}

/** Repeats a step of a search, so that one failed request does not lose the pages that were read before it. */
export async function retrying<Result>(
  step: (attempt: number) => Promise<Result>,
  { rejectionOf, pauseMs, signal, attempts = ATTEMPTS }: Retries,
): Promise<Result> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await step(attempt);
    } catch (error) {
      const kind = rejectionOf(error);
      if (kind === "pruned" || attempt >= (kind === "rate limit" ? RATE_LIMITED_ATTEMPTS : attempts)) throw error;
      await sleep(backoffMs(attempt - 1, { firstMs: pauseMs, maxMs: Infinity }), signal);
      signal.throwIfAborted();
    }
  }
}
