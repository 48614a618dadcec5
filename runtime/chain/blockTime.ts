import { isLocalChain } from "../../protocol/chains";
import type { ChainReader, Clock, VerifiedBlock } from "../ports";

/** The shortest time over which blocks are counted. Timestamps are whole seconds, so a shorter one is too imprecise. */
const SPAN_MS = 8_000;
/** The number of spans whose median is used, so that a stall does not count. */
const SPANS = 5;
const LONGEST_BLOCK_MS = 15_000;
/** A local chain with blocks further apart than this mines on demand. */
const LONGEST_LOCAL_BLOCK_MS = 4_000;

/** The number of blocks in which a transaction is normally mined and becomes visible to others. */
const TURN_BLOCKS = 3;
/** The number of blocks by which an RPC endpoint may lag behind the one that has returned a receipt. */
const LAG_BLOCKS = 12;

type Paced = Pick<ChainReader, "blockMs">;

/**
 * Returns the length of a validator's turn to send a transaction that any of them could send.
 * @param leadMs Covers the time by which one validator may notice the work before another, and the time to send.
 */
export const turnMsOn = ({ blockMs = 0 }: Paced, leadMs: number): number => leadMs + TURN_BLOCKS * blockMs;

/** Returns how long a mined transaction may be missing from the chain's state before it is sent again. */
export const resubmissionMsOn = ({ blockMs = 0 }: Paced, baseMs: number): number => baseMs + LAG_BLOCKS * blockMs;

type Stamped = Pick<VerifiedBlock, "number" | "timestamp">;

/** Measures a chain's block time from the final blocks that the process reads anyway. */
export class BlockTime {
  /** The block with which the current span began, and the monotonic time at which it was read. */
  private start: { readonly block: Stamped; readonly at: number } | undefined;
  private measured: readonly number[] = [];

  /** @param pace Its poll interval stands in for the block time until that has been measured. */
  constructor(
    private readonly chainId: bigint,
    private readonly pace: { readonly pollMs: number; readonly clock: Pick<Clock, "monotonic"> },
  ) {}

  get milliseconds(): number {
    const sorted = this.measured.toSorted((a, b) => a - b);
    const median = sorted[Math.floor((sorted.length - 1) / 2)] ?? this.pace.pollMs;
    return Math.min(median, LONGEST_BLOCK_MS);
  }

  note(block: Stamped): void {
    const { start } = this;
    const at = this.pace.clock.monotonic();
    if (start !== undefined && block.number >= start.block.number) {
      const blocks = Number(block.number - start.block.number);
      if (blocks === 0 || at - start.at < SPAN_MS) return;
      // The timestamps of a local chain can jump, or run ahead of the clock.
      const spanMs = Math.min(at - start.at, 1_000 * Number(block.timestamp - start.block.timestamp));
      const blockMs = Math.max(0, Math.round(spanMs / blocks));
      const isOnDemand = isLocalChain(this.chainId) && blockMs > LONGEST_LOCAL_BLOCK_MS;
      this.measured = [...this.measured, isOnDemand ? 0 : blockMs].slice(-SPANS);
    }
    this.start = { block, at };
  }
}
