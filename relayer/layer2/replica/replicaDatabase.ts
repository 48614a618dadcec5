import { join } from "node:path";
import { crc32 } from "node:zlib";
import LibsqlDatabase from "libsql";
import * as z from "zod";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { RelayerError } from "../../../runtime/errors";
import { FileLock } from "../../../runtime/files/fileLock";
import { unusableFile } from "../../../runtime/files/unusableFile";
import { toJson } from "../../../runtime/json";
import { batchCodec } from "./batchJson";
import type { Checkpoints } from "./checkpoints";
import { damagedState } from "./damagedState";
import type { PageRows } from "./pageCache";
import type { KnownBatch } from "./knownBatch";

/** Version of the tables. */
const VERSION = 1;
const SCHEMA = `
  create table state (version integer, chain text, rollup text, proves_final integer) strict;
  create table pages (id integer primary key, checksum integer, bytes blob) strict;
  create table batches (number integer primary key, hash text unique, batch text, changes blob) strict;
`;
const BUSY_TIMEOUT_MS = 50;
/** Memory of SQLite's own cache, in kibibytes. */
const CACHE_KIB = 16_384;
/** Size to which the write-ahead log is cut after a commit. */
const LOG_BYTES = 64 * 1024 * 1024;
/** Keys of a set's pages begin at a multiple of this. */
const PAGES_IN_SET = 2 ** 32;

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

/** Checkpoints of one database, which closes them. */
export type OwnCheckpoints = Pick<Checkpoints, "checkpoint" | "close">;

interface PageRow {
  readonly checksum: number;
  readonly bytes: Buffer;
}

type Statements = Readonly<Record<keyof typeof STATEMENTS, LibsqlDatabase.Statement>>;

interface StateRow {
  readonly version: number;
  readonly chain: string;
  readonly rollup: string;
  readonly proves_final: number;
}

/**
 * The SQLite file of a replica: pages and batches. All writes since the last commit are one transaction. After a failure
 * nothing more is written until `restart`.
 */
export class ReplicaDatabase implements PageRows {
  private readonly statements: Statements;
  private failure: Error | undefined;
  private isClosed = false;

  private constructor(
    private readonly path: string,
    private readonly lock: FileLock,
    private readonly database: LibsqlDatabase.Database,
    private readonly checkpoints: OwnCheckpoints,
  ) {
    const prepared = Object.entries(STATEMENTS).map(([name, sql]) => [name, database.prepare(sql)]);
    this.statements = Object.fromEntries(prepared) as Statements;
  }

  /** Opens or creates the file of a rollup. Throws if another process has it, or if it is damaged or another rollup's. */
  static open(directory: string, rollup: RollupTarget, checkpoints: OwnCheckpoints): ReplicaDatabase {
    const lock = FileLock.take(join(directory, "lock.sqlite"), (cause) => {
      const message = "Another process is using rollup.directory. Stop it, or give each process its own directory.";
      return new RelayerError("STORE_LOCKED", message, { context: { directory }, cause });
    });
    const path = join(directory, "state.sqlite");
    let database: LibsqlDatabase.Database | undefined;
    try {
      database = new LibsqlDatabase(path, { timeout: BUSY_TIMEOUT_MS });
      // A commit that a power failure undoes leaves the one before, which is enough: everything comes from the chain.
      for (const pragma of ["journal_mode = WAL", "synchronous = NORMAL", `cache_size = -${CACHE_KIB}`]) {
        database.pragma(pragma);
      }
      database.pragma(`journal_size_limit = ${LOG_BYTES}`);
      // A commit would move the log to the file at once, and block the process meanwhile.
      database.pragma("wal_autocheckpoint = 0");
      database.exec("begin immediate");
      requireState(database, path, rollup);
      database.exec("commit; begin immediate");
      return new ReplicaDatabase(path, lock, database, checkpoints);
    } catch (error) {
      if (database !== undefined) close(database);
      lock.release();
      throw explained(path, error);
    }
  }

  read(set: number, number: number): Uint8Array | undefined {
    return this.run(() => {
      const row = this.statements.page.get(keyOf(set, number)) as PageRow | undefined;
      if (row === undefined) return undefined;
      // Not as a Buffer, whose `slice` makes no copy.
      const bytes = new Uint8Array(row.bytes.buffer, row.bytes.byteOffset, row.bytes.length);
      if (crc32(bytes, number) !== row.checksum) throw damagedState(`page ${number} of set ${set} has changed`);
      return bytes;
    });
  }

  write(set: number, number: number, page: Uint8Array | undefined): void {
    this.run(() => {
      const key = keyOf(set, number);
      if (page === undefined) this.statements.deletePage.run(key);
      else this.statements.putPage.run(key, crc32(page, number), page);
    });
  }

  /** Copies the pages of sets from 0 on to the sets from `first` on. */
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
      const row = this.statements.changes.get(number) as { readonly changes: Buffer } | undefined;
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

  /** True if the file has the pages of the final state. */
  get provesFinal(): boolean {
    return this.run(() => (this.statements.state.get() as StateRow).proves_final === 1);
  }

  set provesFinal(value: boolean) {
    this.run(() => this.database.exec(`update state set proves_final = ${value ? 1 : 0}`));
  }

  clear(): void {
    this.run(() => this.database.exec("delete from pages; delete from batches"));
  }

  /**
   * Makes all writes durable, and moves them from the write-ahead log to the file in a thread, which takes seconds.
   * Nothing may be written until this resolves: only then the next writes replace the log, instead of following it.
   */
  async commit(): Promise<void> {
    this.run(() => this.database.exec("commit"));
    try {
      await this.checkpoints.checkpoint(this.path);
    } finally {
      this.run(() => this.database.exec("begin immediate"));
    }
  }

  /** Takes back all writes since the last commit. */
  restart(): void {
    this.failure = undefined;
    this.run(() => {
      if (this.database.inTransaction) this.database.exec("rollback");
      this.database.exec("begin immediate");
    });
  }

  /** Closes the file without writing. */
  async close(): Promise<void> {
    // Prepared statements would go on writing, each by itself.
    this.isClosed = true;
    await this.checkpoints.close();
    close(this.database);
    this.lock.release();
  }

  private run<Result>(work: () => Result): Result {
    if (this.isClosed) throw new Error("the state's file is closed");
    // After a failure SQLite may have ended the transaction, and would make each further write durable by itself.
    if (this.failure !== undefined) throw this.failure;
    try {
      return work();
    } catch (error) {
      throw (this.failure = explained(this.path, error));
    }
  }
}

/** Closes a database. Its transaction would stay open until all its statements are garbage-collected. */
function close(database: LibsqlDatabase.Database): void {
  if (database.inTransaction) database.exec("rollback");
  database.close();
}

/** Creates the tables in an empty file. Throws if it has the state of another rollup or program. */
function requireState(database: LibsqlDatabase.Database, path: string, { chainId, rollup }: RollupTarget): void {
  const tables = database.prepare("select name from sqlite_schema where type = 'table'").all();
  if (tables.length === 0) {
    database.exec(SCHEMA);
    database.prepare("insert into state values (?, ?, ?, 0)").run(VERSION, chainId.toString(), rollup);
    return;
  }
  const isState = tables.some((table) => (table as { readonly name: string }).name === "state");
  const found = isState ? (database.prepare("select * from state").get() as StateRow) : undefined;
  if (found?.version === VERSION && found.chain === chainId.toString() && found.rollup === rollup) return;
  const owner =
    found === undefined
      ? "another program"
      : found.version === VERSION
        ? `the rollup ${found.rollup} on chain ${found.chain}`
        : "another version of this program";
  throw new RelayerError(
    "STORE_INCOMPATIBLE",
    `${path} belongs to ${owner}. Set rollup.directory to another folder, or delete this one if nothing uses it.`,
    { context: { path } },
  );
}

const keyOf = (set: number, number: number): number => set * PAGES_IN_SET + number;

function batchIn(row: unknown): KnownBatch | undefined {
  if (row === undefined) return undefined;
  const { hash, batch } = row as { readonly hash: string; readonly batch: string };
  return { hash, batch: batchCodec.parse(JSON.parse(batch)) };
}

function explained(path: string, error: unknown): Error {
  if (error instanceof RelayerError) return error;
  const code = error instanceof Error && "code" in error ? String(error.code) : "";
  const isDamaged = error instanceof SyntaxError || error instanceof z.ZodError || /CORRUPT|NOTADB/.test(code);
  return isDamaged ? damagedState(String(error), error) : unusableFile([path, `${path}-wal`, `${path}-shm`], error);
}
