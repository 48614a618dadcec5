import { ROLLUP } from "../../../protocol/abi/rollup";
import { fields, quantity } from "../../../runtime/chain/endpoints/quantity";
import { isoTime } from "../../../runtime/isoTime";
import { servedAt } from "../../layer2/contract/servedAt";
import type { ChainAccess } from "../chainAccess";

/** State of a rollup's service in words. */
export interface RollupService {
  /** `overdue`: posting is open to every bond. */
  readonly state: "unlaunched" | "served" | "overdue" | "frozen";
  readonly summary: string;
}

/** Says if a rollup is served at the chain's latest block, and what happens without another batch. */
export async function rollupService(access: ChainAccess, rollup: string, signal: AbortSignal): Promise<RollupService> {
  const view = access.views(ROLLUP, rollup, signal);
  const head = await view("head");
  if (head.frozen) return { state: "frozen", summary: `FROZEN at batch ${head.number}` };
  const since = await servedAt(head, {
    l1QueueEntryOf: (number) => view("l1QueueEntryOf", number),
    delayOf: (number) => view("delayOf", number),
  });
  if (since === undefined) {
    return { state: "unlaunched", summary: "not launched: it waits for its sequencer, and takes no deposit before" };
  }
  const opensAt = since + (await view("OPEN_SECONDS"));
  const freeze = `anyone can freeze it from ${isoTime(opensAt + (await view("CHALLENGE_SECONDS")))}`;
  const latest = fields(await access.request("eth_getBlockByNumber", ["latest", false], signal), "block");
  return quantity(latest.timestamp, "timestamp") < opensAt
    ? { state: "served", summary: `without another batch posting opens to everyone ${isoTime(opensAt)}, and ${freeze}` }
    : { state: "overdue", summary: `OVERDUE: posting is open to everyone since ${isoTime(opensAt)}, and ${freeze}` };
}
