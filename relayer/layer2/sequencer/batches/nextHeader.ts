import { decodeL1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import type { Halt } from "../../../../protocol/layer2/transition/gameClock";
import type { Clock } from "../../../../runtime/ports";
import type { BatchHeader, Engine } from "../execution/engine";
import type { QueueSource, QueueView } from "../sequencerPorts";

/** Safety margin for this machine's clock, which may be ahead of layer 1's. */
const CLOCK_MARGIN_SECONDS = 60n;
/**
 * How long a prefetched batch header remains usable. A batch opened with it behaves as if it had been opened when the
 * header was read.
 */
export const FRESH_MS = 3_000;

/**
 * Returns a conservative estimate of layer 1's time in Unix seconds, which is the local time minus a safety margin. It
 * is used for batch timestamps.
 */
export const certainSeconds = (nowMs: number): bigint => BigInt(Math.floor(nowMs / 1_000)) - CLOCK_MARGIN_SECONDS;

/** The parent of the batch for which a header is being built. */
export interface Parent {
  readonly number: bigint;
  readonly time: bigint;
  /** The total number of L1 queue entries consumed up to and including this batch. */
  readonly queue: bigint;
}

/**
 * Returns the parent for the next batch. This is the open batch if there is one, and otherwise the latest sealed batch,
 * whose timestamp is `sealedTime`.
 */
export function parentOf({ open, sealed, consumed }: Engine, sealedTime: bigint): Parent {
  return { number: open?.header.number ?? sealed, time: open?.header.time ?? sealedTime, queue: consumed };
}

/**
 * Prefetches the header of the next batch from layer 1 and caches it, so that the batch can be opened without waiting
 * for an RPC request.
 */
export class NextHeader {
  private last: { readonly parent: Parent; readonly header: BatchHeader; readonly readAt: number } | undefined;
  /** When the first of the consecutive failed reads ended. It is undefined if the latest read succeeded. */
  private failedAt: number | undefined;

  constructor(
    private readonly queue: QueueSource,
    private readonly clock: Pick<Clock, "now" | "monotonic">,
  ) {}

  /** True if the latest attempt to read layer 1 failed, and the cached header is too old to open a batch with. */
  get isUnavailable(): boolean {
    return this.failedAt !== undefined && this.clock.monotonic() - (this.last?.readAt ?? -Infinity) >= FRESH_MS;
  }

  /** Time for which every attempt to read a header has failed. It is undefined if the latest one succeeded. */
  get failingMs(): number | undefined {
    return this.failedAt === undefined ? undefined : this.clock.monotonic() - this.failedAt;
  }

  /** Builds and caches a header from the current layer 1 state, with at most `max` L1 queue entries. */
  async read(parent: Parent, max: number, signal: AbortSignal): Promise<BatchHeader> {
    try {
      const view = await this.queue.queue(parent.queue, max + 1, signal);
      const halt = (at: bigint): Promise<Halt> => this.queue.movesHaltAt(at, signal);
      const header = await headerFor(parent, view, max, halt, this.clock.now());
      this.last = { parent, header, readAt: this.clock.monotonic() };
      this.failedAt = undefined;
      return header;
    } catch (error) {
      this.failedAt = signal.aborted ? undefined : (this.failedAt ?? this.clock.monotonic());
      throw error;
    }
  }

  /** Returns the cached header, or undefined if it is stale, has a different parent, or has more than `max` entries. */
  known({ number, time, queue }: Parent, max: number): BatchHeader | undefined {
    if (this.last === undefined) return undefined;
    const { parent, header, readAt } = this.last;
    const follows = parent.number === number && parent.time === time && parent.queue === queue;
    return follows && header.entries.length <= max && this.clock.monotonic() - readAt < FRESH_MS ? header : undefined;
  }
}

/**
 * Builds the header of the next batch. Its timestamp is layer 1's time, or an estimate from the local clock if layer 1
 * is far behind. It is never earlier than the parent's timestamp.
 * @param queue The L1 queue entries from the parent's position onward. It must include one more than `max` if that many
 * exist.
 */
export function headerFor(
  parent: Pick<Parent, "number" | "time">,
  queue: QueueView,
  max: number,
  movesHaltAt: (time: bigint) => Promise<Halt>,
  nowMs: number,
): Promise<BatchHeader> {
  const local = certainSeconds(nowMs);
  const time = [parent.time, queue.knownUntil, local].reduce((a, b) => (a > b ? a : b));
  const entries = queue.entries.slice(0, max);
  const left = queue.entries[max];
  const bounds = [time, queue.knownUntil - 1n];
  if (left !== undefined) bounds.push((decodeL1QueueEntry(left)?.queuedAt ?? 0n) - 1n);
  const queueTime = bounds.reduce((a, b) => (a < b ? a : b));
  return movesHaltAt(time).then((movesHalt) => ({ number: parent.number + 1n, time, queueTime, movesHalt, entries }));
}
