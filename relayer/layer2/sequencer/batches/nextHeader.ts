import { decodeL1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import type { Halt } from "../../../../protocol/layer2/transition/gameClock";
import type { Clock } from "../../../../runtime/ports";
import type { BatchHeader, Engine } from "../execution/engine";
import type { QueueSource, QueueView } from "../sequencerPorts";

/** Safety margin for this machine's clock, which may be ahead of layer 1's. */
const CLOCK_MARGIN_SECONDS = 60n;
/** Time after its reading for which a header is used. Its batch is like one that was opened that much earlier. */
export const FRESH_MS = 3_000;

/** Layer 1's time in Unix seconds, as far as this machine's clock can tell: batches are dated by it. */
export const certainSeconds = (nowMs: number): bigint => BigInt(Math.floor(nowMs / 1_000)) - CLOCK_MARGIN_SECONDS;

/** The batch that a header follows. */
export interface Parent {
  readonly number: bigint;
  readonly time: bigint;
  /** Entries of the queue that are consumed after it. */
  readonly queue: bigint;
}

/** Returns the open batch, or else the latest sealed one, whose clock is `sealedTime`. */
export function parentOf({ open, sealed, consumed }: Engine, sealedTime: bigint): Parent {
  return { number: open?.header.number ?? sealed, time: open?.header.time ?? sealedTime, queue: consumed };
}

/** Reads the header of the next batch from layer 1, and keeps it, so that the batch opens without a request. */
export class NextHeader {
  private last: { readonly parent: Parent; readonly header: BatchHeader; readonly readAt: number } | undefined;

  constructor(
    private readonly queue: QueueSource,
    private readonly clock: Pick<Clock, "now" | "monotonic">,
  ) {}

  /** Asks layer 1 for a header with at most `max` entries. */
  async read(parent: Parent, max: number, signal: AbortSignal): Promise<BatchHeader> {
    const view = await this.queue.queue(parent.queue, max + 1, signal);
    const halt = (at: bigint): Promise<Halt> => this.queue.movesHaltAt(at, signal);
    const header = await headerFor(parent, view, max, halt, this.clock.now());
    this.last = { parent, header, readAt: this.clock.monotonic() };
    return header;
  }

  /** Returns the header that was read last; undefined if it is old, follows another batch, or has too many entries. */
  known({ number, time, queue }: Parent, max: number): BatchHeader | undefined {
    if (this.last === undefined) return undefined;
    const { parent, header, readAt } = this.last;
    const follows = parent.number === number && parent.time === time && parent.queue === queue;
    return follows && header.entries.length <= max && this.clock.monotonic() - readAt < FRESH_MS ? header : undefined;
  }
}

/**
 * Header of the next batch. Its time is layer 1's, or this machine's if layer 1's is far behind, and never decreases.
 * @param queue Entries from the parent's position on; one more than `max` if there are that many.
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
