import { concat, getBytes, toBeHex } from "ethers";
import { bytesToHex } from "../../../protocol/hex";
import type { IndexedLeaf } from "../../../protocol/api/indexerApi";
import { DATA_MODE } from "../../../protocol/layer2/batch";
import { BatchReplay } from "../../../protocol/layer2/batches/batchReplay";
import { encodeLeaf } from "../../../protocol/layer2/ledger/leaves";
import { decodeL1QueueEntry, type L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import type { ExecutedStep } from "../../../protocol/layer2/batches/segment";
import { encodeSigned, type TransactionDigests } from "../../../protocol/layer2/transactions/transactions";
import { RelayerError } from "../../../runtime/errors";
import type { Clock } from "../../../runtime/ports";
import { toJson } from "../../../runtime/json";
import { TimeSlices } from "../../../runtime/async/timeSlices";
import type { BlobProver } from "../../../relayer/layer2/kzg/blobProver";
import type { ExecutedBatch } from "../../../relayer/layer2/follower/follower";
import type { ReadyBatch } from "../../../relayer/layer2/follower/readAhead";
import type { Replica } from "../../../relayer/layer2/replica/replica";
import type { RollupReaders } from "../../../relayer/layer2/follower/rollupReaders";
import { jsonOf } from "../../../relayer/layer2/sequencer/api/leafJson";
import { Changes } from "../changes";
import { LAYER2, LAYER2_POSITION, ONLY, eventKey, replayId } from "../entities";
import type { IndexerConfig } from "../indexerConfig";
import type { IndexerStore } from "../indexerStore";
import { rebuildRemedy } from "../sources";
import { countSale, recordCollection } from "./gameStats";
import { HistoryWriter, deleteHistory, encodeReplay } from "./history";
import { describeStep, fieldsOf, ownerOf, resultOf, saleOf } from "./layer2Events";
import { recordResults, recordSeating, type Ending } from "./results";

/** Each batch deletes at most as many expired events as it adds, plus this number. The cap keeps every write short. */
const MORE_DELETED = 10_000;

/** The parts of `RollupReaders` that re-executing a batch needs. */
interface Readers extends Pick<RollupReaders, "crypto"> {
  readonly view: Pick<RollupReaders["view"], "address">;
  readonly rules: Pick<RollupReaders["rules"], "ofFollower">;
  domain(signal: AbortSignal): Promise<{ readonly digests: TransactionDigests }>;
}

interface RecorderDeps {
  readonly store: IndexerStore;
  readonly readers: Readers;
  readonly blobProver: Pick<BlobProver, "prove">;
  readonly clock: Pick<Clock, "now">;
  readonly config: Pick<IndexerConfig, "replayDays" | "layer2Days" | "bots">;
  /** Resolves once the registrations of these games, which happened up to this block of layer 1, are indexed. */
  awaitGames(gameIds: readonly number[], block: number, signal: AbortSignal): Promise<void>;
}

/**
 * Executes the next batch on top of a replica's state. It stores the batch's transactions, the leaves that it changed,
 * and the data that a browser needs to replay it.
 *
 * No transactions or leaves are stored for an invalid batch, so nothing has to be rolled back after a fraud proof. The
 * replay data covers the whole batch, because data per segment would repeat the upper levels of the tree.
 * @returns The effects of a valid batch, so that the replica need not execute it again. It is undefined if the batch is
 * invalid or was stored before.
 */
export async function recordBatch(
  deps: RecorderDeps,
  ready: ReadyBatch,
  { ledger, at }: Pick<Replica, "ledger" | "at">,
  signal: AbortSignal,
): Promise<ExecutedBatch | undefined> {
  const { store, readers, clock, config } = deps;
  const { batch, hash } = ready.posted;
  if ((await store.entity("execution", hash)) !== undefined) return undefined;
  const replay = new BatchReplay(at.batch.state, (index) => ledger.bytes(index));
  const endings: Ending[] = [];
  const executed = await execute(readers, replay, ready, endings, signal);
  for (const index of replay.touched.keys()) ledger.leaf(index);
  ledger.state();
  const witness = ledger.witness();
  ledger.discard();
  const invalidSegment = replay.firstInvalidSegment(readers.crypto, witness);
  const { changes, transactions } =
    invalidSegment === undefined ? executed : { changes: new Changes(), transactions: 0 };
  const time = Number(batch.postedAt);
  if (invalidSegment === undefined) {
    changes.set("cursor", LAYER2, { block: Number(batch.number), time, at: Math.floor(clock.now() / 1_000) });
    changes.set("head", ONLY, hash);
  }
  changes.set("execution", hash, {
    poster: bytesToHex(batch.poster),
    root: bytesToHex(batch.state.root),
    inBlobs: batch.mode === DATA_MODE.Blobs,
    segments: batch.segments,
    transactions,
    invalidSegment,
  });
  const posted = await postedData(deps, ready);
  const data = jsonOf({ batch, parent: at.batch, ...posted, entries: ready.inputs.entries, ...witness });
  changes.rows.replays.push([replayId(time, hash), await encodeReplay(data)]);
  await deps.awaitGames(
    endings.map(({ gameId }) => gameId),
    Number(batch.blockNumber),
    signal,
  );
  await store.write(async (inner) => {
    if ((await inner.entity("execution", hash)) !== undefined) return;
    if ((await inner.entity("head", ONLY)) !== (at.batch.number === 0n ? undefined : at.hash)) {
      // Another process has already moved past this invalid batch, which layer 1 dropped.
      if (invalidSegment !== undefined) return;
      const message =
        `Batch ${batch.number} does not follow the last indexed batch. ` +
        `Restart the indexer. If this persists, rebuild its database. ${rebuildRemedy(" --layer2")}`;
      throw new RelayerError("STORE_INCOMPATIBLE", message, { alert: true });
    }
    await changes.write(inner);
    if (invalidSegment === undefined) await recordResults(inner, endings, config.bots);
    const daysAgo = (days: number): number => Math.max(0, time - days * 86_400);
    await inner.query("delete from indexer_replays where id < ?", [replayId(daysAgo(config.replayDays), "")]);
    const oldest = eventKey(daysAgo(config.layer2Days), 0, 0, 0);
    await deleteHistory(inner, oldest, transactions + MORE_DELETED);
  });
  return invalidSegment === undefined ? { leaves: replay.stored, transactions } : undefined;
}

/**
 * Returns the data that was posted with a batch, as either segments or blobs. Blobs are stored whole, because their
 * commitments also cover bytes that belong to no segment.
 */
async function postedData({ blobProver }: RecorderDeps, { posted: { segments, blobs } }: ReadyBatch) {
  if (blobs === undefined) return { segments, blobs: [] };
  const sidecars = await Promise.all(blobs.map((blob) => blobProver.prove(blob)));
  return {
    segments: [],
    blobs: sidecars.map(({ blob, commitment, proof }) => ({
      blob: blob.subarray(0, blob.findLastIndex(Boolean) + 1),
      commitment,
      proof,
    })),
  };
}

async function execute(
  readers: Readers,
  replay: BatchReplay,
  { posted, inputs }: ReadyBatch,
  endings: Ending[],
  signal: AbortSignal,
): Promise<{ readonly changes: Changes; readonly transactions: number }> {
  const { batch, hash } = posted;
  const { crypto, view } = readers;
  const { digests } = await readers.domain(signal);
  const context = {
    time: batch.time,
    queueTime: batch.queueTime,
    queueTo: batch.state.queue,
    movesHalt: inputs.movesHalt,
    digests,
    crypto,
  };
  const entries = inputs.entries.map((bytes) => decodeL1QueueEntry(bytes) as L1QueueEntry);
  const changes = new Changes();
  const block = Number(batch.number);
  const time = Number(batch.postedAt);
  const history = new HistoryWriter(changes, block);
  /** Payout shares, in basis points, from the latest result of a game's rules. */
  let shares: readonly bigint[] = [];
  const observe = (step: ExecutedStep): void => {
    const { name, args, subjects } = describeStep(replay, step);
    const position = history.count;
    // A signed transaction uses its receipt's hash. An L1 queue entry has none, so its position identifies it.
    const identity = "signed" in step ? encodeSigned(step.signed) : getBytes(concat([hash, toBeHex(position, 4)]));
    const transaction = toJson(crypto.keccak256(identity));
    const key = eventKey(time, LAYER2_POSITION, block, position);
    const result = resultOf(replay, name, args, shares);
    if (result !== undefined) {
      endings.push({ time, key, ...result });
      args.finished = { table: result.table, state: result.state };
    }
    const event = {
      key,
      chainId: LAYER2,
      block,
      time,
      transaction,
      contract: "Layer2",
      emitter: view.address,
      name,
      args,
    };
    history.add(event, [...subjects, `batch:${hash}`]);
    recordSeating(changes, args);
    if (name === "ItemBuy" && args.result === "Applied") countSale(changes, saleOf(replay, args));
  };
  const slices = new TimeSlices();
  for (const segment of posted.segments) {
    const steps = replay.execute(segment, entries, context, observe);
    for (let step = steps.next(); step.done !== true;) {
      const rulesResult = await readers.rules.ofFollower.execute(step.value);
      if (rulesResult !== undefined && "over" in rulesResult) shares = rulesResult.shareBps;
      step = steps.next(rulesResult);
    }
    await slices.next();
    signal.throwIfAborted();
  }
  history.finish();
  recordLeaves(changes, replay, block);
  return { changes, transactions: history.count };
}

function recordLeaves(changes: Changes, replay: BatchReplay, block: number): void {
  for (const index of replay.written) {
    const leaf = replay.peek(index);
    recordCollection(changes, index, leaf);
    const owner = ownerOf(replay, leaf);
    const content = { fields: fieldsOf(leaf ?? {}), bytes: leaf === undefined ? "0x" : toJson(encodeLeaf(leaf)) };
    const body: IndexedLeaf = { index, kind: leaf?.kind ?? "Empty", owner, batch: block, ...content };
    changes.rows.leaves.push([index, owner ?? "", JSON.stringify(body)]);
  }
}
