import { readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { sql, type Kysely } from "kysely";
import type { RelayerProcess } from "../../../devnet/relayerProcess";
import { readSqlite } from "../../../runtime/sql/sqlite";

/** What a process uses at one moment, in bytes. */
export interface StorageUse {
  /** Its store, its layer 2 state, its snapshots and, for a sequencer, its write-ahead log and checkpoints. */
  readonly database: number;
  /** Its resident memory, including that of its worker threads. */
  readonly memory: number;
  /** The objects, buffers and WebAssembly memory that all its threads held after their latest garbage collection. */
  readonly heap: number;
}

/** Returns the size of all pages of a SQLite database, including the free ones. */
export async function pageBytes<Tables>(db: Kysely<Tables>): Promise<number> {
  const size = sql<{ bytes: bigint }>`select page_count * page_size as bytes from pragma_page_count, pragma_page_size`;
  return Number((await size.execute(db)).rows[0]?.bytes);
}

/**
 * Returns the size of a SQLite file once its write-ahead log has been applied, including its free pages. The log itself
 * is left out. It has a fixed size of a few megabytes, which would hide the growth of a small database.
 */
async function sqliteBytes(path: string): Promise<number> {
  const { db, close } = readSqlite(path);
  return pageBytes(db).finally(close);
}

/** Measures a running relayer or sequencer of a local network. */
export async function storageUse({ directory, url }: RelayerProcess): Promise<StorageUse> {
  let database = 0;
  let heap = 0;
  for (const name of readdirSync(directory, { recursive: true, encoding: "utf8" })) {
    const path = join(directory, name);
    if (/(relayer|sequencer|state)\.sqlite$/.test(name)) database += await sqliteBytes(path);
    else if (/\.(snapshot|wal|bin)$/.test(name)) database += statSync(path, { throwIfNoEntry: false })?.size ?? 0;
    else if (name.endsWith(".heap")) heap += Number(readFileSync(path, "utf8"));
  }
  const metrics = await (await fetch(`${url}/metrics`)).text();
  return { database, heap, memory: Number(/^process_resident_memory_bytes\S* (\d+)/m.exec(metrics)?.[1]) };
}
