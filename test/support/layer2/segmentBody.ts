import type { Halt } from "../../../protocol/layer2/transition/gameClock";

/** Parts of a segment, so that a failing one can be reduced. */
export interface GeneratedSegment {
  /** Number of entries that the segment claims to consume. */
  readonly wanted: number;
  readonly entries: readonly Uint8Array[];
  /** Transactions with their signatures; the last one may be arbitrary bytes. */
  readonly parts: readonly Uint8Array[];
  readonly time: bigint;
  readonly queueTime: bigint;
  readonly movesHalt: Halt;
  /** Number of available entries that the batch leaves for later. */
  readonly leftBehind: number;
  /** Whether the forbidden bit is set before the segment. By default, it is cleared. */
  readonly startsForbidden?: boolean;
}

/** Bytes of a segment. */
export function bodyOf({ wanted, parts }: Pick<GeneratedSegment, "wanted" | "parts">): Uint8Array {
  return Uint8Array.from([wanted, ...parts.flatMap((part) => [...part])]);
}
