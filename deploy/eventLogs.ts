import { setTimeout as delay } from "node:timers/promises";
import { isError, type Provider } from "ethers";

/** Endpoints differ in how many blocks they answer `eth_getLogs` for. One that refuses so few serves no logs of that time. */
const MIN_LOG_WINDOW = 500;
/** Refusals in a row of the smallest window: a busy endpoint refuses that, too, but not for so long. */
const MIN_WINDOW_ATTEMPTS = 4;
const PAUSE_MS = 500;
/** Answers in a row after which twice as many blocks are asked for again. */
const SUCCESSES_TO_WIDEN = 8;

/** All events since a block, in as few questions as the endpoint takes; undefined where it does not serve the logs. */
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
