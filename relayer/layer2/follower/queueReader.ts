import { getBytes } from "ethers";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { RelayerError, isRetriable } from "../../../runtime/errors";
import type { BlockBody, BodyReader, ChainReader, VerifiedBlock } from "../../../runtime/ports";
import type { Layer2Store } from "../layer2Store";
import { entriesWithin } from "./queuedEntries";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { type StoredL1QueueEntry } from "../contract/rollupCalls";
import type { RollupView } from "../contract/rollupView";
import { EMPTY_QUEUE_HASH, nextQueueHash } from "../../../protocol/layer2/batches/queueHash";
import { wordToHex } from "../../../protocol/hex";

/**
 * Another rollup node, used as a source of L1 queue entries whose logs are no longer available from any RPC endpoint.
 */
export interface L1QueuePeer {
  readonly publicUrl: string;
  entries(
    query: { readonly from: bigint; readonly limit: number },
    signal: AbortSignal,
  ): Promise<ReadonlyMap<bigint, Uint8Array>>;
}

/**
 * The data needed to verify a range of L1 queue entries. It consists of what the contract stores for the last entry,
 * and the queue's hash before the first entry.
 */
interface Expected extends StoredL1QueueEntry {
  readonly before: string;
}

/** The number of old blocks to skip at once when no RPC endpoint has their logs any more. */
const BLOCKS_WITHOUT_LOGS = 20_000n;
/** The minimum time for which RPC endpoints are expected to retain logs. */
const LOG_RETENTION_SECONDS = 86_400n;
/** The maximum number of missing entries that are searched for concurrently. */
const CONCURRENT = 16n;
/** The number of RPC endpoints that are tried, one after another, for a missing log. */
const LOG_ATTEMPTS = 3;
/** The maximum number of blocks with the same timestamp that are searched for a missing entry. */
const BLOCKS_OF_A_SECOND = 16n;

const L1_QUEUE_ENTRY_ADDED = ROLLUP.getEvent("L1QueueEntryAdded").topicHash;

/**
 * Reads the rollup's L1 queue. Entries are stored in the database as soon as their block is finalized, so their logs
 * are not needed later.
 *
 * If an entry is missing, the reader searches the blocks with the entry's timestamp, and then requests it from other
 * nodes. Every returned entry is verified against the hash in the contract.
 */
export class QueueReader {
  constructor(
    private readonly rollup: RollupTarget,
    private readonly deps: {
      readonly reader: Pick<ChainReader, "logs" | "timestampOf"> & BodyReader;
      readonly view: Pick<RollupView, "entry">;
      readonly store: Pick<Layer2Store, "rollup">;
      readonly peers: () => readonly L1QueuePeer[];
      /** Any block before the first entry that is still needed. */
      readonly startBlock: bigint;
    },
  ) {}

  /** Stores all entries queued up to the end of `block`. */
  async sync(block: VerifiedBlock, signal: AbortSignal): Promise<void> {
    const { store, reader, startBlock } = this.deps;
    for (;;) {
      const cursor = (await store.rollup.queueBlock(this.rollup)) ?? startBlock - 1n;
      if (block.number <= cursor) return;
      const query = { address: this.rollup.rollup, topics: [L1_QUEUE_ENTRY_ADDED], from: cursor + 1n, attempt: 0 };
      const { logs, to } = await reader.logs({ ...query, to: block.number }, signal).catch(async (error: unknown) => {
        if (!(error instanceof RelayerError) || error.code !== "LOGS_INCOMPLETE") throw error;
        const timestamp = await reader.timestampOf(cursor + 1n, signal);
        if (block.timestamp - timestamp < LOG_RETENTION_SECONDS) throw error;
        // These logs have been pruned everywhere. Missing entries are fetched individually when they are needed.
        const end = cursor + BLOCKS_WITHOUT_LOGS;
        return { logs: [], to: end < block.number ? end : block.number };
      });
      const entries = new Map(logs.flatMap(({ topics, data }) => readLog(topics, data)));
      await store.rollup.keepEntries(this.rollup, entries, to);
    }
  }

  /** Returns the entries `from` (inclusive) to `to` (exclusive) as the contract has them at the end of `block`. */
  async entries(from: bigint, to: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<readonly Uint8Array[]> {
    if (to <= from) return [];
    const { store, view } = this.deps;
    const stored = new Map(await store.rollup.entries(this.rollup, from, to));
    const [previous, { queueHash, queuedAt }] = await Promise.all([
      from === 0n ? undefined : view.entry(from - 1n, block, signal),
      view.entry(to - 1n, block, signal),
    ]);
    const expected = { before: previous?.queueHash ?? EMPTY_QUEUE_HASH, queueHash, queuedAt };
    await this.repair(stored, [from, to], expected, block, signal);
    return Array.from({ length: Number(to - from) }, (_, i) => stored.get(from + BigInt(i)) as Uint8Array);
  }

  /**
   * Verifies a range of the entries in `stored` against the contract's hash chain. Wrong or missing entries are located
   * by bisection, fetched again, and replaced both in `stored` and in the database.
   */
  private async repair(
    stored: Map<bigint, Uint8Array>,
    [from, to]: readonly [bigint, bigint],
    expected: Expected,
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<void> {
    const { store, view } = this.deps;
    if (hashAfter(expected.before, stored, from, to) === expected.queueHash) return;
    if (to - from === 1n) {
      if (stored.has(from)) await store.rollup.dropEntry(this.rollup, from);
      const found = await this.find(from, expected, block, signal);
      stored.set(from, found);
      return store.rollup.keepEntries(this.rollup, new Map([[from, found]]), undefined);
    }
    const middle = (from + to) / 2n;
    const { queueHash, queuedAt } = await view.entry(middle - 1n, block, signal);
    const lower = this.repair(stored, [from, middle], { ...expected, queueHash, queuedAt }, block, signal);
    if (to - from > CONCURRENT) await lower;
    await Promise.all([lower, this.repair(stored, [middle, to], { ...expected, before: queueHash }, block, signal)]);
  }

  /** Fetches a missing L1 queue entry. It tries logs first, then block bodies, and then peers. */
  private async find(
    number: bigint,
    expected: Expected,
    last: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<Uint8Array> {
    const blocks = await this.blocksOf(expected.queuedAt, last, signal);
    const found =
      (await this.fromLogs(number, expected, blocks, signal)) ??
      (await this.fromBodies(expected, blocks, signal)) ??
      (await this.fromPeers(number, expected, signal));
    if (found !== undefined) return found;
    throw new RelayerError(
      "DATA_UNAVAILABLE",
      `L1 queue entry ${number} could not be fetched from any RPC endpoint or peer.`,
      {
        retriable: true,
        alert: true,
        context: { rollup: this.rollup.rollup, number, queuedAt: expected.queuedAt },
      },
    );
  }

  private async fromLogs(
    number: bigint,
    expected: Expected,
    blocks: readonly bigint[],
    signal: AbortSignal,
  ): Promise<Uint8Array | undefined> {
    const first = blocks[0];
    const last = blocks.at(-1);
    if (first === undefined || last === undefined) return undefined;
    const topics = [L1_QUEUE_ENTRY_ADDED, wordToHex(number)];
    for (let attempt = 1; attempt <= LOG_ATTEMPTS; attempt++) {
      for (let from = first; from <= last;) {
        const query = { address: this.rollup.rollup, topics, from, to: last, attempt };
        const { logs, to } = await this.deps.reader.logs(query, signal).catch((error: unknown) => {
          if (isRetriable(error)) return { logs: [], to: last };
          throw error;
        });
        for (const log of logs) {
          const [, entry] = readLog(log.topics, log.data)[0] ?? [];
          if (entry !== undefined && isEntry(entry, expected)) return entry;
        }
        from = to + 1n;
      }
    }
    return undefined;
  }

  private async fromBodies(
    expected: Expected,
    blocks: readonly bigint[],
    signal: AbortSignal,
  ): Promise<Uint8Array | undefined> {
    for (const number of blocks) {
      // An RPC endpoint may omit a transaction, so move on only if no endpoint returns the entry.
      const found = await this.deps.reader
        .fromBody(number, (body) => entryWithin(body, expected), signal)
        .catch(unheld);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  private async fromPeers(number: bigint, expected: Expected, signal: AbortSignal): Promise<Uint8Array | undefined> {
    for (const peer of this.deps.peers()) {
      const entries = await peer.entries({ from: number, limit: 1 }, signal).catch((error: unknown) => {
        if (signal.aborted) throw error;
        return new Map<bigint, Uint8Array>();
      });
      const entry = entries.get(number);
      if (entry !== undefined && isEntry(entry, expected)) return entry;
    }
    return undefined;
  }

  /** Returns the numbers of the blocks whose timestamp equals `second`, using a binary search up to block `last`. */
  private async blocksOf(second: bigint, last: VerifiedBlock, signal: AbortSignal): Promise<readonly bigint[]> {
    const { reader, startBlock } = this.deps;
    let low = startBlock;
    let high = last.number;
    while (low < high) {
      const middle = (low + high) / 2n;
      if ((await reader.timestampOf(middle, signal)) < second) low = middle + 1n;
      else high = middle;
    }
    const blocks: bigint[] = [];
    for (let number = low; number <= last.number && number < low + BLOCKS_OF_A_SECOND; number++) {
      if ((await reader.timestampOf(number, signal)) !== second) break;
      blocks.push(number);
    }
    return blocks;
  }
}

/** Number and bytes of an entry; empty for a log that the contract cannot have emitted. */
function readLog(topics: readonly string[], data: string): readonly (readonly [bigint, Uint8Array])[] {
  try {
    const { number, entry } = ROLLUP.decodeEventLog("L1QueueEntryAdded", { data, topics });
    return [[number as bigint, getBytes(entry as string)]];
  } catch {
    return [];
  }
}

function entryWithin(body: BlockBody, expected: Expected): Uint8Array | undefined {
  for (const entry of entriesWithin(body)) if (isEntry(entry, expected)) return entry;
  return undefined;
}

function unheld(error: unknown): undefined {
  if (!(error instanceof RelayerError) || error.code !== "DATA_UNAVAILABLE") throw error;
}

/** Hash of the queue after a range of entries; undefined if one is missing. */
function hashAfter(
  before: string,
  stored: ReadonlyMap<bigint, Uint8Array>,
  from: bigint,
  to: bigint,
): string | undefined {
  let hash = before;
  for (let number = from; number < to; number++) {
    const entry = stored.get(number);
    if (entry === undefined) return undefined;
    hash = nextQueueHash(hash, entry);
  }
  return hash;
}

function isEntry(entry: Uint8Array, { before, queueHash }: Expected): boolean {
  return nextQueueHash(before, entry) === queueHash;
}
