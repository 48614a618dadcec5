import { LRUCache } from "lru-cache";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { Ledger, PAGE_SETS } from "../../../protocol/layer2/ledger/ledger";
import type { Clock } from "../../../runtime/ports";
import { damagedState } from "./damagedState";
import { undoBatch, type Journal } from "./journal";
import { PageCache } from "./pageCache";
import { PageOverflow } from "./pageOverflow";
import type { KnownBatch } from "./knownBatch";
import { ReplicaDatabase, closedDatabase } from "./replicaDatabase";
import type { Ledgers, ReplicaStorage } from "./replicaStorage";

/**
 * The minimum time between two saves. After a crash, the batches since the last save are executed again. Saving after
 * every batch would rewrite the same pages hundreds of times a minute.
 */
const SAVE_EVERY_MS = 60_000;
/**
 * Limits the share of time spent on saving. The next save waits at least this many times as long as the last one took.
 */
export const SHARE_OF_SAVING = 20;
/** The number of batches that are cached in memory, without their leaf changes. */
const BATCHES_IN_MEMORY = 1_024;
/** The number of the first page set that holds the final state. The sets before it hold the latest state. */
const FINAL_SETS = PAGE_SETS;

export interface ReplicaFileOptions {
  readonly directory: string;
  readonly rollup: RollupTarget;
  /** Whether to also maintain a ledger of the last final batch's state. */
  readonly provesFinal: boolean;
  /** The size of the page cache that both ledgers share, in bytes. */
  readonly cacheBytes: number;
  readonly crypto: LedgerCrypto;
  readonly clock: Pick<Clock, "monotonic">;
}

/**
 * Stores a replica's state in a SQLite file, and caches a limited part of it in memory. After a crash, the file holds
 * the state as of the last save.
 */
export class ReplicaFile implements ReplicaStorage {
  private readonly database: ReplicaDatabase;
  private cache: PageCache;

  /**
   * Opens or creates the state file. Throws if another process is using the file, if it is damaged, or if it belongs to
   * a different rollup.
   */
  constructor(private readonly options: ReplicaFileOptions) {
    this.database = ReplicaDatabase.open(options.directory, options.rollup);
    this.cache = this.emptyCache();
  }

  /** The memory currently used by cached pages, in bytes. */
  get cachedBytes(): number {
    return this.cache.bytes;
  }

  open(): (Ledgers & { readonly journal: Journal }) | undefined {
    const { database } = this;
    database.restart();
    const first = database.batch("first");
    const last = database.batch("last");
    if (first === undefined || last === undefined) return undefined;
    const journal = this.journal(first, last);
    const copies = this.options.provesFinal && !database.provesFinal;
    if (copies) database.copyPages(FINAL_SETS);
    const ledgers = this.ledgers();
    standAt(ledgers.ledger, last);
    if (ledgers.settled !== undefined) {
      standAt(ledgers.settled, copies ? last : first);
      for (let number = last.batch.number; copies && number > first.batch.number; number--) {
        undoBatch(journal, number, ledgers.settled);
      }
    }
    return { ...ledgers, journal };
  }

  clear(): Ledgers {
    this.database.restart();
    this.database.clear();
    return this.ledgers();
  }

  begin(at: KnownBatch): Journal {
    this.database.putBatch(at, new Uint8Array());
    return this.journal(at, at);
  }

  /** Closes the file. Batches that were not saved are executed again after the next start. */
  async close(): Promise<void> {
    this.cache.overflow.close(closedDatabase());
    await this.database.close();
  }

  private journal(first: KnownBatch, last: KnownBatch): Journal {
    return new FileJournal(this.database, () => this.cache.flush(), this.options.clock, first, last);
  }

  private emptyCache(): PageCache {
    const { directory, cacheBytes } = this.options;
    return new PageCache(new PageOverflow(this.database, directory), cacheBytes);
  }

  private ledgers(): Ledgers {
    const { database } = this;
    const { provesFinal, crypto } = this.options;
    if (!provesFinal) database.deletePages(FINAL_SETS);
    database.provesFinal = provesFinal;
    this.cache.overflow.close(new Error("cannot use this layer 2 ledger, because its state has been opened again"));
    const cache = this.emptyCache();
    this.cache = cache;
    return {
      ledger: new Ledger(crypto, (set) => cache.open(set)),
      ...(provesFinal && { settled: new Ledger(crypto, (set) => cache.open(FINAL_SETS + set)) }),
    };
  }
}

/**
 * Restores the counters of a ledger whose stored pages already hold a batch's state. Throws STATE_DAMAGED if the
 * ledger's root does not match the batch.
 */
function standAt(ledger: Ledger, { batch }: KnownBatch): void {
  const { nextLeaf, queue, work, root } = batch.state;
  ledger.revert({ leaves: new Map(), nextLeaf, queue, work });
  if (Buffer.compare(ledger.state().root, root) !== 0) {
    throw damagedState(`batch ${batch.number} has an unexpected root`);
  }
}

class FileJournal implements Journal {
  private readonly recent = new LRUCache<bigint, KnownBatch>({ max: BATCHES_IN_MEMORY });
  private dueAt: number;

  constructor(
    private readonly database: ReplicaDatabase,
    private readonly flush: () => Promise<void>,
    private readonly clock: Pick<Clock, "monotonic">,
    public first: KnownBatch,
    public last: KnownBatch,
  ) {
    this.dueAt = clock.monotonic() + SAVE_EVERY_MS;
  }

  get isDue(): boolean {
    return this.clock.monotonic() >= this.dueAt;
  }

  at(number: bigint): KnownBatch | undefined {
    // The number may come from an API client, and a value too large for SQLite would be treated as a database failure.
    if (number < this.first.batch.number || number > this.last.batch.number) return undefined;
    const known = this.recent.get(number) ?? this.database.batchAt(number);
    if (known !== undefined) this.recent.set(number, known);
    return known;
  }

  find(hash: string): KnownBatch | undefined {
    return this.database.batchOf(hash);
  }

  changes(number: bigint): Uint8Array {
    return this.database.changes(number);
  }

  push(known: KnownBatch, changes: Uint8Array): void {
    this.database.putBatch(known, changes);
    this.last = known;
  }

  pop(): void {
    const { number } = this.last.batch;
    this.last = this.require(number - 1n);
    this.remove(number);
  }

  shift(): void {
    const { number } = this.first.batch;
    this.first = this.require(number + 1n);
    this.remove(number);
  }

  async save(): Promise<void> {
    const began = this.clock.monotonic();
    await this.flush();
    await this.database.commit();
    const ended = this.clock.monotonic();
    this.dueAt = ended + Math.max(SAVE_EVERY_MS, SHARE_OF_SAVING * (ended - began));
  }

  private remove(number: bigint): void {
    this.database.deleteBatch(number);
    this.recent.delete(number);
  }

  private require(number: bigint): KnownBatch {
    const found = this.at(number);
    if (found === undefined) throw damagedState(`batch ${number} is missing`);
    return found;
  }
}
