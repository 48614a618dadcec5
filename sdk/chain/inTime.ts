import { SdkError } from "../errors";
import { sleep } from "../sleep";

/**
 * Adds a timeout to a promise, because an RPC endpoint may never respond. Returns the result of `work`, or rejects with
 * `CHAIN_FAILED` after `milliseconds`.
 */
export async function inTime<Result>(work: Promise<Result>, milliseconds: number): Promise<Result> {
  const done = new AbortController();
  const timeout = sleep(milliseconds, done.signal).then(() => {
    throw new SdkError("CHAIN_FAILED", { context: { message: `timed out after ${milliseconds} ms` } });
  });
  try {
    return await Promise.race([work, timeout]);
  } finally {
    done.abort();
  }
}
