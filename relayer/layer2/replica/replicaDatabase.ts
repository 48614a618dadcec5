import { join } from "node:path";
import type { DatabaseSync, StatementSync } from "node:sqlite";
import { crc32 } from "node:zlib";
import * as z from "zod";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { RelayerError } from "../../../runtime/errors";
import { FileLock } from "../../../runtime/files/fileLock";
import { closeSqlite, connectSqlite, isCorrupt } from "../../../runtime/files/sqliteConnection";
import { unusableFile } from "../../../runtime/files/unusableFile";
import { toJson } from "../../../runtime/json";
import { migrateSync } from "../../../runtime/sql/migrate";
import { JobThread } from "../../../runtime/threads/jobThread";
import { batchCodec } from "./batchJson";
import type { CheckpointJobs } from "./checkpointThread";
import { damagedState } from "./damagedState";
import type { PageRows } from "./pageOverflow";
import type { KnownBatch } from "./knownBatch";
import { foreignState, replicaSchema, requireRollup, type StateRow } from "./replicaSchema";

/** The names of the files in a replica's directory. */
export const REPLICA_FILES = { state: "state.sqlite", lock: "lock.sqlite" } as const;

const BUSY_TIMEOUT_MS = 50;
/** Memory of SQLite's own cache, in kibibytes. */
const CACHE_KIB = 16_384;
/** The size, in bytes, to which SQLite truncates its write-ahead log after a commit. */
const LOG_BYTES = 64 * 1024 * 1024;
/** The range of row keys reserved for each page set. A page's key is its set times this value, plus its number. */
const PAGES_IN_SET = 2 ** 32;

const SET_UP = [
  "pragma journal_mode = WAL",
  // Losing the last commit in a power failure is acceptable, because the state can be rebuilt from the chain.
  "pragma synchronous = NORMAL",
  `pragma cache_size = -${CACHE_KIB}`,
  `pragma journal_size_limit = ${LOG_BYTES}`,
  // Disable automatic checkpoints, which would block the process during a commit.
  "pragma wal_autocheckpoint = 0",
].join("; ");

const STATEMENTS = {
  state: "select * from state",
  page: "select checksum, bytes from pages where id = ?",
  putPage: "insert or replace into pages values (?, ?, ?)",
  deletePage: "delete from pages where id = ?",
  first: "select hash, batch from batches order by number limit 1",
  last: "select hash, batch from batches order by number desc limit 1",
  batch: "select hash, batch from batches where number = ?",
  batchOfHash: "select hash, batch from batches where hash = ?",
  changes: "select changes from batches where number = ?",
  putBatch: "insert into batches values (?, ?, ?, ?)",
  deleteBatch: "delete from batches where number = ?",
} as const;

interface PageRow {
  readonly checksum: number;
  readonly bytes: Uint8Array;
}

type Statements = Readonly<Record<keyof typeof STATEMENTS, StatementSync>>;

/**
 * The SQLite file that stores a replica's state pages and batches. All writes since the last commit form one
 * transaction. After any failure, all operations throw until `restart` is called.
 */
export class ReplicaDatabase implements PageRows {
  private readonly statements: Statements;
  private readonly checkpoints = new JobThread<CheckpointJobs>(require.resolve("./checkpointThread"));
  private failure: Error | undefined;
  private isClosed = false;

  private constructor(
    private readonly path: string,
    private readonly lock: FileLock,
    private readonly database: DatabaseSync,
  ) {
    const prepared = Object.entries(STATEMENTS).map(([name, sql]) => [name, database.prepare(sql)]);
    this.statements = Object.fromEntries(prepared) as Statements;
  }

  /**
   * Opens or creates the state file for a rollup. Throws if another process is using the file, if it is damaged, or if
   * it belongs to a different rollup.
   */
  static open(directory: string, rollup: RollupTarget): ReplicaDatabase {
    const lock = FileLock.take(join(directory, REPLICA_FILES.lock), (cause) => {
      const message = "Another process is using rollup.directory. Stop it, or give each process its own directory.";
      return new RelayerError("STORE_LOCKED", message, { context: { directory }, cause });
    });
    const path = join(directory, REPLICA_FILES.state);
    let database: DatabaseSync | undefined;
    try {
      database = connectSqlite(path, { timeout: BUSY_TIMEOUT_MS }, SET_UP);
      database.exec("begin immediate");
      requireState(database, path, rollup);
      database.exec("commit; begin immediate");
      return new ReplicaDatabase(path, lock, database);
    } catch (error) {
      database?.close();
      lock.release();
      throw explained(path, error);
    }
  }

  read(set: number, number: number): Uint8Array | undefined {
    return this.run(() => {
      const row = this.statements.page.get(keyOf(set, number)) as PageRow | undefined;
      if (row === undefined) return undefined;
      if (crc32(row.bytes, number) !== row.checksum) throw damagedState(`page ${number} of set ${set} has changed`);
      return row.bytes;
    });
  }

  write(set: number, number: number, page: Uint8Array | undefined): void {
    this.run(() => {
      const key = keyOf(set, number);
      if (page === undefined) this.statements.deletePage.run(key);
      else this.statements.putPage.run(key, crc32(page, number), page);
    });
  }

  /** Copies all pages into new page sets that are numbered from `first`, so that set n is copied to set `first` + n. */
  copyPages(first: number): void {
    this.run(() => this.database.exec(`insert into pages select id + ${keyOf(first, 0)}, checksum, bytes from pages`));
  }

  /** Deletes the pages of all sets from `first` on. */
  deletePages(first: number): void {
    this.run(() => this.database.exec(`delete from pages where id >= ${keyOf(first, 0)}`));
  }

  batch(which: "first" | "last"): KnownBatch | undefined {
    return this.run(() => batchIn(this.statements[which].get()));
  }

  batchAt(number: bigint): KnownBatch | undefined {
    return this.run(() => batchIn(this.statements.batch.get(number)));
  }

  batchOf(hash: string): KnownBatch | undefined {
    return this.run(() => batchIn(this.statements.batchOfHash.get(hash)));
  }

  changes(number: bigint): Uint8Array {
    return this.run(() => {
      const row = this.statements.changes.get(number) as { readonly changes: Uint8Array } | undefined;
      if (row === undefined) throw damagedState(`batch ${number} is missing`);
      return row.changes;
    });
  }

  putBatch({ batch, hash }: KnownBatch, changes: Uint8Array): void {
    this.run(() => this.statements.putBatch.run(batch.number, hash, JSON.stringify(toJson(batch)), changes));
  }

  deleteBatch(number: bigint): void {
    this.run(() => this.statements.deleteBatch.run(number));
  }

  /** True if the file also contains the pages of the last final batch's state. */
  get provesFinal(): boolean {
    return this.run(() => this.statements.state.get()?.proves_final === 1);
  }

  set provesFinal(value: boolean) {
    this.run(() => this.database.exec(`update state set proves_final = ${value ? 1 : 0}`));
  }

  clear(): void {
    this.run(() => this.database.exec("delete from pages; delete from batches"));
  }

  /**
   * Commits all writes, and then checkpoints the write-ahead log into the database file. The checkpoint runs in a
   * worker thread and takes seconds.
   *
   * Do not write until the promise resolves. SQLite reuses the log from the start only after a complete checkpoint, and
   * would otherwise keep appending to it.
   */
  async commit(): Promise<void> {
    this.run(() => this.database.exec("commit"));
    try {
      await this.checkpoints.ask("checkpoint", this.path);
    } finally {
      this.run(() => this.database.exec("begin immediate"));
    }
  }

  /** Rolls back all writes since the last commit and clears any recorded failure. */
  restart(): void {
    this.failure = undefined;
    this.run(() => {
      if (this.database.isTransaction) this.database.exec("rollback");
      this.database.exec("begin immediate");
    });
  }

  /** Closes the file and discards uncommitted writes. */
  async close(): Promise<void> {
    this.isClosed = true;
    await this.checkpoints.close();
    closeSqlite(this.database);
    this.lock.release();
  }

  private run<Result>(work: () => Result): Result {
    if (this.isClosed) throw closedDatabase();
    // After a failure, SQLite may have ended the transaction and would then autocommit each further write.
    if (this.failure !== undefined) throw this.failure;
    try {
      return work();
    } catch (error) {
      this.failure = explained(this.path, error);
      throw this.failure;
    }
  }
}

/** Creates the error for any use of a replica's state after it has been closed. */
export const closedDatabase = (): Error =>
  new Error("cannot use the layer 2 state database, because it has already been closed");

/**
 * Creates or migrates the tables. Throws STORE_INCOMPATIBLE if the file belongs to a different rollup, release or
 * program, and DATA_TOO_NEW if a newer version has migrated it.
 */
function requireState(database: DatabaseSync, path: string, rollup: RollupTarget): void {
  const schema = replicaSchema(path);
  const tables = database.prepare("select name from sqlite_schema where type = 'table'").all();
  if (tables.length > 0 && !tables.some(({ name }) => name === schema.versionTable)) {
    throw foreignState(path, "another program");
  }
  migrateSync(database, schema);
  const found = database.prepare("select * from state").get() as StateRow | undefined;
  if (found !== undefined) requireRollup(path, found, rollup);
  else database.prepare("insert into state values (?, ?, 0)").run(rollup.chainId.toString(), rollup.rollup);
}

const keyOf = (set: number, number: number): number => set * PAGES_IN_SET + number;

function batchIn(row: unknown): KnownBatch | undefined {
  if (row === undefined) return undefined;
  const { hash, batch } = row as { readonly hash: string; readonly batch: string };
  return { hash, batch: batchCodec.parse(JSON.parse(batch)) };
}

function explained(path: string, error: unknown): Error {
  if (error instanceof RelayerError) return error;
  const isDamaged = error instanceof SyntaxError || error instanceof z.ZodError || isCorrupt(error);
  return isDamaged ? damagedState(String(error), error) : unusableFile([path, `${path}-wal`, `${path}-shm`], error);
}
