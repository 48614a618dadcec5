import { chainSeconds } from "../../../sdk/site/server";
import { requireNetwork } from "./networkState";
import { SOON_MS } from "./queries";

/** Maximum delay that `setTimeout` supports. */
const MAX_MS = 2 ** 31 - 1;

/**
 * Returns the polling interval for data that changes at a deadline, because no event is emitted when one passes. If a
 * deadline has passed by this device's clock, the data is polled until the chain agrees.
 * @param deadlines The times that were still in the future when the data was read, in Unix seconds.
 */
export function msUntilFirst(deadlines: readonly bigint[]): number {
  const ms = 1_000 * (Math.min(...deadlines.map(Number)) - chainSeconds(requireNetwork()));
  return Math.min(Math.max(ms, SOON_MS), MAX_MS);
}
