import { LRUCache } from "lru-cache";
import { linkAbort } from "../../../runtime/async/abort";
import type { VerifiedBlock } from "../../../runtime/ports";
import type { BatchReader } from "./batchReader";
import type { BatchPlace } from "./postingReader";
import type { QueueReader } from "./queueReader";
import type { BatchInputs, PostedBatch } from "../replica/replica";
import type { RollupView } from "../contract/rollupView";
import type { Halt } from "../../../protocol/layer2/transition/gameClock";
import type { StoredRules } from "./storedRules";
import { MAX_IN_SEGMENT } from "../../../protocol/layer2/batches/meter";

/** A batch together with all the inputs needed to execute it. */
export interface ReadyBatch {
  readonly posted: PostedBatch;
  readonly inputs: BatchInputs;
}

/** Batches that are read concurrently. */
const AHEAD = 8;

/**
 * Yields consecutive batches with their execution inputs, in order, and prefetches the next ones while the caller
 * executes the current one. If a batch cannot be read, it throws only after yielding all earlier batches.
 * @param from The number of L1 queue entries consumed up to and including the first batch's parent.
 * @param block The finalized block at which the contract is read.
 */
export async function* readAhead(
  places: readonly BatchPlace[],
  from: bigint,
  { batches, queue, codes, view }: ReadAheadDeps,
  block: VerifiedBlock,
  signal: AbortSignal,
): AsyncGenerator<ReadyBatch, void, undefined> {
  const { controller, unlink } = linkAbort(signal);
  const until = controller.signal;
  const halts = new LRUCache<bigint, Promise<Halt>>({ max: AHEAD });
  const haltAt = (time: bigint): Promise<Halt> => {
    const halt = halts.get(time) ?? view.movesHalt(time, block, until);
    halts.set(time, halt);
    return halt;
  };
  const ready = async (parentQueue: Promise<bigint>, reading: Promise<PostedBatch>): Promise<ReadyBatch> => {
    const [consumed, posted] = await Promise.all([parentQueue, reading]);
    const { time, state, segments } = posted.batch;
    // An invalid batch may claim the whole queue but is charged only for its segments, so fetch only what those can
    // consume, plus one entry that the last segment may read.
    const max = consumed + BigInt(segments * MAX_IN_SEGMENT + 1);
    const to = state.queue < max ? state.queue : max;
    const [entries, movesHalt] = await Promise.all([queue.entries(consumed, to, block, until), haltAt(time)]);
    await codes.keepListed(entries);
    return { posted, inputs: { entries, movesHalt } };
  };
  const started: Promise<ReadyBatch>[] = [];
  let parentQueue = Promise.resolve(from);
  try {
    for (const place of places) {
      const reading = batches.read(place, until);
      started.push(ready(parentQueue, reading));
      parentQueue = reading.then(({ batch }) => batch.state.queue);
      // Suppress unhandled rejections. A failure is thrown when the generator reaches this batch.
      for (const each of [parentQueue, started.at(-1)]) each?.catch(() => undefined);
      if (started.length === AHEAD) yield (await started.shift()) as ReadyBatch;
    }
    for (const each of started) yield await each;
  } finally {
    controller.abort(new Error("The prefetched batches are no longer needed."));
    unlink();
  }
}

interface ReadAheadDeps {
  readonly batches: Pick<BatchReader, "read">;
  readonly queue: Pick<QueueReader, "entries">;
  readonly codes: Pick<StoredRules, "keepListed">;
  readonly view: Pick<RollupView, "movesHalt">;
}
