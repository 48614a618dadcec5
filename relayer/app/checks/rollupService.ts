import { ROLLUP } from "../../../protocol/abi/rollup";
import { fields, quantity } from "../../../runtime/chain/endpoints/quantity";
import { isoTime } from "../../../runtime/isoTime";
import { servedAt } from "../../layer2/contract/servedAt";
import type { ChainAccess } from "../chainAccess";

/** Whether batches are being posted on time, with a summary for the operator. */
export interface RollupService {
  /** The posting state. `overdue` means that batches are so late that any account with a bond may post them. */
  readonly state: "unlaunched" | "served" | "overdue" | "frozen";
  readonly summary: string;
}

/**
 * Determines whether the rollup's batches are being posted on time as of the chain's latest block. The summary says
 * when posting opens to everyone and when the rollup can be frozen if no further batch is posted.
 */
export async function rollupService(access: ChainAccess, rollup: string, signal: AbortSignal): Promise<RollupService> {
  const view = access.views(ROLLUP, rollup, signal);
  const head = await view("head");
  if (head.frozen) return { state: "frozen", summary: `FROZEN at batch ${head.number}` };
  const since = await servedAt(head, {
    l1QueueEntryOf: (number) => view("l1QueueEntryOf", number),
    delayOf: (number) => view("delayOf", number),
  });
  if (since === undefined) {
    return {
      state: "unlaunched",
      summary: "not launched: the rollup accepts no deposits while it waits for its sequencer to post the first batch",
    };
  }
  const opensAt = since + (await view("OPEN_SECONDS"));
  const freeze = `anyone can freeze the rollup from ${isoTime(opensAt + (await view("CHALLENGE_SECONDS")))}`;
  const latest = fields(await access.request("eth_getBlockByNumber", ["latest", false], signal), "block");
  return quantity(latest.timestamp, "timestamp") < opensAt
    ? {
        state: "served",
        summary: `without another batch posting opens to everyone at ${isoTime(opensAt)}, and ${freeze}`,
      }
    : {
        state: "overdue",
        summary: `OVERDUE: posting has been open to everyone since ${isoTime(opensAt)}, and ${freeze}`,
      };
}
