import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { sql, type Kysely } from "kysely";
import { RelayerError } from "../../runtime/errors";
import { unusableFile } from "../../runtime/files/unusableFile";
import { createFolder, nodeFileSystem, type FileSystem } from "../../sdk/store/fileSystem";
import { AttestationRepository } from "./repositories/attestationRepository";
import { BalanceRepository } from "./repositories/balanceRepository";
import { BlockRepository } from "./repositories/blockRepository";
import { ChannelRepository } from "./repositories/channelRepository";
import { CostRepository } from "./repositories/costRepository";
import { DeliveryRepository } from "./repositories/deliveryRepository";
import { EvidenceRepository } from "./repositories/evidenceRepository";
import { FollowedEpochRepository } from "./repositories/followedEpochRepository";
import { LaneRepository } from "./repositories/laneRepository";
import { RetentionRepository } from "./repositories/retentionRepository";
import { ScheduleRepository } from "./repositories/scheduleRepository";
import { LeaseRepository } from "./repositories/leaseRepository";
import { migrate, schemaVersion } from "../../runtime/sql/migrate";
import { OLDEST_READABLE, STORE_SCHEMA, requireVersion } from "./storeSchema";
import { openPostgres } from "../../runtime/sql/postgres";
import { Layer2Repository } from "./repositories/layer2Repository";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import type { Schema, StoreEngine } from "./schema";
import { openSqlite, readSqlite, sqliteFiles } from "../../runtime/sql/sqlite";
import { TransactionRepository } from "./repositories/transactionRepository";
import { UnprovenLogRepository } from "./repositories/unprovenLogRepository";
import { UnverifiedHeaderRepository } from "./repositories/unverifiedHeaderRepository";

/**
 * All repositories of the store. Each repository method runs as one database transaction or as part of an enclosing
 * one.
 *
 * A frequent query must not scan the history of a lane or an account. A retention window can hold many rows, and SQLite
 * runs on the main thread.
 */
export class Repositories {
  readonly lanes: LaneRepository;
  readonly blocks: BlockRepository;
  readonly unprovenLogs: UnprovenLogRepository;
  readonly attestations: AttestationRepository;
  readonly unverifiedHeaders: UnverifiedHeaderRepository;
  readonly evidence: EvidenceRepository;
  readonly deliveries: DeliveryRepository;
  readonly transactions: TransactionRepository;
  readonly costs: CostRepository;
  readonly balances: BalanceRepository;
  readonly schedules: ScheduleRepository;
  readonly leases: LeaseRepository;
  readonly channels: ChannelRepository;
  readonly rollup: Layer2Repository;
  readonly retention: RetentionRepository;
  readonly followedEpochs: FollowedEpochRepository;

  /** @param attested Called after a signature was stored. */
  constructor(db: Kysely<Schema>, kind: StoreEngine["kind"], attested: () => void) {
    this.lanes = new LaneRepository(db);
    this.blocks = new BlockRepository(db);
    this.unprovenLogs = new UnprovenLogRepository(db);
    this.attestations = new AttestationRepository(db, attested);
    this.unverifiedHeaders = new UnverifiedHeaderRepository(db);
    this.evidence = new EvidenceRepository(db);
    this.deliveries = new DeliveryRepository(db);
    this.transactions = new TransactionRepository(db);
    this.costs = new CostRepository(db);
    this.balances = new BalanceRepository(db);
    this.schedules = new ScheduleRepository(db);
    this.leases = new LeaseRepository(db, kind);
    this.channels = new ChannelRepository(db);
    this.rollup = new Layer2Repository(db, attested);
    this.retention = new RetentionRepository(db);
    this.followedEpochs = new FollowedEpochRepository(db);
  }
}

async function migrated(engine: StoreEngine): Promise<StoreEngine> {
  try {
    await migrate(engine, STORE_SCHEMA);
    return engine;
  } catch (error) {
    await engine.close();
    throw error;
  }
}

/** An open, migrated store. */
export class Store extends Repositories {
  private readonly listeners = new Set<() => void>();

  /**
   * @param engine The underlying database. It is public so that a service can keep its own tables in the same database.
   */
  constructor(readonly engine: StoreEngine) {
    super(engine.db, engine.kind, () => this.announce());
    engine.notifier?.listen(() => this.wake());
  }

  /** True if other processes may write to the database. A SQLite file is locked for one relayer. */
  get isShared(): boolean {
    return this.engine.kind === "postgres";
  }

  /**
   * Opens or creates the store and migrates it. Throws FILE_UNUSABLE if a SQLite file is not writable. `queryTimeoutMs`
   * limits later statements, not the migration.
   */
  static async open(
    location: StoreLocation,
    onIdleError: (error: Error) => void = () => undefined,
    options: { readonly queryTimeoutMs?: number; readonly fs?: FileSystem } = {},
  ): Promise<Store> {
    if ("sqlite" in location) return openFile(location.sqlite, options.fs);
    return new Store(await migrated(openPostgres(location.postgres, onIdleError, options)));
  }

  /**
   * Opens the store read-only, for commands that display it. A store that does not exist yet reads as empty. Throws
   * DATA_TOO_NEW or STORE_INCOMPATIBLE if this program cannot read its version.
   */
  static async openReadOnly(location: StoreLocation): Promise<Store> {
    if ("sqlite" in location && !existsSync(location.sqlite)) return openFile(":memory:");
    const engine: StoreEngine =
      "sqlite" in location ? readSqlite(location.sqlite) : openPostgres(location.postgres, () => undefined);
    try {
      if ((await schemaVersion(engine, STORE_SCHEMA)) > 0) {
        await requireVersion(engine, OLDEST_READABLE);
        return new Store(engine);
      }
    } catch (error) {
      await engine.close();
      throw error;
    }
    await engine.close();
    return openFile(":memory:");
  }

  /**
   * Runs `step` in one SQL transaction. Inside `step`, use only the repositories passed to it, because using the
   * store's own repositories would deadlock on SQLite.
   */
  async transaction<T>(step: (repositories: Repositories) => Promise<T>): Promise<T> {
    let attested = false;
    const { db, kind } = this.engine;
    const result = await db.transaction().execute((tx) =>
      step(
        new Repositories(tx, kind, () => {
          attested = true;
        }),
      ),
    );
    if (attested) this.announce();
    return result;
  }

  /**
   * Checks that the store is writable and has the schema version that this program uses. Rejects otherwise. The check
   * writes, because reads still succeed on a full disk, a read-only file or a standby server.
   */
  async check(): Promise<void> {
    await requireVersion(this.engine);
    // SQLite skips a write that changes nothing, so the count must change.
    const count = sql<bigint>`write_checks.count + 1`;
    await this.engine.db.transaction().execute((tx) =>
      tx
        .insertInto("write_checks")
        .values({ id: 0n, count: 0n })
        .onConflict((conflict) => conflict.column("id").doUpdateSet({ count }))
        .execute(),
    );
  }

  /**
   * Calls `listener` after this or another process has stored a signature. Spurious calls are possible.
   * @returns A function that removes the listener.
   */
  onAttested(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  close(): Promise<void> {
    return this.engine.close();
  }

  private announce(): void {
    this.wake();
    this.engine.notifier?.notify();
  }

  private wake(): void {
    for (const listener of this.listeners) listener();
  }
}

async function openFile(path: string, fs = nodeFileSystem): Promise<Store> {
  let store: Store | undefined;
  try {
    store = new Store(await migrated(openSqlite(path)));
    await store.check();
    // SQLite flushes the folder of its files, but not the parents of that folder, which may be new.
    if (path !== ":memory:") await createFolder(fs, dirname(path));
    return store;
  } catch (error) {
    await store?.close();
    throw error instanceof RelayerError ? error : unusableFile(sqliteFiles(path), error);
  }
}
