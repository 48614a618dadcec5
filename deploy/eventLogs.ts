import { setTimeout as delay } from "node:timers/promises";
import { isError, type Provider } from "ethers";

/**
 * The smallest block range to request with `eth_getLogs`. RPC endpoints have different range limits, but one that
 * rejects a range this small is assumed not to serve logs for those blocks at all.
 */
const MIN_LOG_WINDOW = 500;
/**
 * The number of consecutive failures with the smallest range after which the search gives up. An overloaded RPC
 * endpoint can reject that range too, but usually not this often.
 */
const MIN_WINDOW_ATTEMPTS = 4;
const PAUSE_MS = 500;
/** The number of consecutive successful requests after which the block range is doubled. */
const SUCCESSES_TO_WIDEN = 8;

/**
 * Returns all events from block `first` to the latest block, using the largest block ranges that the RPC endpoint
 * accepts. Returns undefined if the endpoint does not serve the logs.
 */
export async function eventsSince<Event>(
  provider: Pick<Provider, "getBlockNumber">,
  first: number,
  read: (from: number, to: number) => Promise<readonly Event[]>,
  pauseMs = PAUSE_MS,
): Promise<readonly Event[] | undefined> {
  const last = await provider.getBlockNumber();
  const events: Event[] = [];
  let window = last - first + 1;
  let [responses, rejections] = [0, 0];
  for (let from = first; from <= last;) {
    const to = Math.min(from + window - 1, last);
    try {
      for (const event of await read(from, to)) events.push(event);
      from = to + 1;
      rejections = 0;
      responses += 1;
      if (responses % SUCCESSES_TO_WIDEN === 0) window *= 2;
    } catch (error) {
      if (isError(error, "CALL_EXCEPTION")) throw error;
      responses = 0;
      if (window > MIN_LOG_WINDOW) window = Math.max(Math.floor(window / 2), MIN_LOG_WINDOW);
      else if (++rejections === MIN_WINDOW_ATTEMPTS) return undefined;
      else await delay(pauseMs);
    }
  }
  return events;
}
