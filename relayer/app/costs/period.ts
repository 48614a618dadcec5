import { DAY } from "../../../protocol/durations";
import type { LogHistory } from "../../../runtime/chain/logs/logHistory";
import type { BlockRange } from "../../../sdk/chain/logs/logFilter";
import { describeError } from "../../../runtime/errors";
import { withoutCredentials } from "../../../runtime/secretUrl";
import type { ChainAccess } from "../chainAccess";

/** The Unix seconds `from` to `to`, inclusive. */
export interface TimeRange {
  readonly from: bigint;
  readonly to: bigint;
}

/** The time that a report covers on one chain. */
export interface Period extends TimeRange {
  /** The range in which its first block lies. It is a single block unless the endpoint has pruned headers. */
  readonly firstBlock: BlockRange;
  readonly finalBlock: bigint;
}

/** A time for which some spending or some earnings are unknown. */
export interface Gap extends TimeRange {
  readonly of: "spending" | "earnings";
  readonly reason: string;
}

/** Returns a UTC day as the number of days since 1970. */
export const dayOf = (time: bigint): bigint => time / DAY;

export const reasonOf = (error: unknown): string => withoutCredentials(describeError(error));

/** Finds the period that starts at `since`, or at the gateway's deployment if that is later, and ends at the final block. */
export async function findPeriod(
  access: ChainAccess,
  history: LogHistory,
  since: bigint,
  signal: AbortSignal,
): Promise<Period> {
  const { startBlock } = access.config;
  const final = await access.finalBlock(signal);
  const deployedAt = (await history.timeOf(startBlock)) ?? 0n;
  const from = since > deployedAt ? since : deployedAt;
  if (final.timestamp < from) throw new Error("the chain has no final block in this period yet");
  return { from, to: final.timestamp, firstBlock: await history.blockAt(from, startBlock), finalBlock: final.number };
}
