import { existsSync, readdirSync, statSync } from "node:fs";
import { mkdtempDisposable, open, readdir, stat, type FileHandle } from "node:fs/promises";
import { dirname, join } from "node:path";
import { IGNORE_FILE, keepOutOfGit } from "../../sdk/store/gitIgnore";
import { connectSqlite } from "../files/sqliteConnection";
import { unlessMissing } from "../files/unlessMissing";
import { unusableFile } from "../files/unusableFile";
import { checkDatabase, type DatabaseContent } from "../sql/checkDatabase";
import type { StoreSchema } from "../sql/migrate";
import type { StoreLocation } from "../sql/sqlEngine";
import { sqliteFiles } from "../sql/sqlite";
import { backupFailed, requireRoom, type ArchivedFile } from "./archive";
import type { RemoteStore } from "./remote/remoteStore";

/** Time for which a copy waits if SQLite is recovering the database or its last user is closing it. */
const BUSY_TIMEOUT_MS = 10_000;

/** False for Git's rules, and for the folder that a file system has at its mount point, which only root can read. */
export const isData = (name: string): boolean => name !== "lost+found" && name !== IGNORE_FILE;

/** A consistent copy of one file. Its bytes must be read before the next copy is requested. */
export interface FileCopy extends Pick<ArchivedFile, "size" | "bytes"> {
  /** The absolute path at which the program expects the file. */
  readonly path: string;
}

export interface CheckedData {
  /** Throws if the data belongs to another release or deployment, and changes nothing. See `checkData`. */
  readonly check?: (() => Promise<unknown>) | undefined;
}

/** Data on this machine that a program uses. */
export interface LocalData extends CheckedData {
  /** Absolute path of a file or folder. */
  readonly path: string;
  /** Copies the data while the program runs. It is undefined for data that the program can rebuild. */
  readonly copy: ((others: ReadonlySet<string>) => AsyncIterable<FileCopy> | Iterable<FileCopy>) | undefined;
}

/** Tables in a PostgreSQL database, which other items may share. */
export interface DatabaseData extends CheckedData {
  readonly postgres: string;
  readonly schemas: readonly StoreSchema[];
}

/** Any other data on another server. */
export interface RemoteData extends CheckedData {
  readonly store: RemoteStore;
}

/** An entry in the list of everything that a program stores. A backup copies the entries in their order. */
export type DataItem = LocalData | DatabaseData | RemoteData;

/** Makes Git ignore everything that a program stores on this machine. Call it before the program opens its data. */
export function keepDataOutOfGit(items: readonly DataItem[]): void {
  for (const item of items) if ("path" in item) keepOutOfGit(item.path);
}

/** Data that the program recreates if it is missing. */
export const rebuildable = (path: string): LocalData => ({ path, copy: undefined });

/**
 * A file, or a folder of files, that is only ever replaced atomically. Paths in the folder that have their own entry in
 * the list are left to that entry.
 */
export const plainFiles = (path: string): LocalData => ({ path, copy: (others) => copyTree(path, others) });

/** A marker (see `restorePoint`), which every backup contains as an empty file. */
export const restoreMarker = (path: string): LocalData => ({ path, copy: () => [{ path, size: 0, bytes: [] }] });

/** A SQLite file with its companion files, or a PostgreSQL database. */
export function database<Tables>(location: StoreLocation, content: DatabaseContent<Tables>): readonly DataItem[] {
  const check = (): Promise<void> => checkDatabase(location, content);
  if ("sqlite" in location) {
    const [path, ...companions] = sqliteFiles(location.sqlite);
    const locks = [`${path}.lock`, `${path}.lock-journal`];
    return [{ path, copy: () => copySqlite(path), check }, ...[...companions, ...locks].map(rebuildable)];
  }
  return [{ postgres: location.postgres, schemas: content.schemas("postgres"), check }];
}

/** Copies the bytes that an open file has now. They stay readable if the file is appended to, replaced or deleted. */
export async function copyOpenFile(path: string, handle: FileHandle): Promise<FileCopy> {
  const { size } = await handle.stat();
  async function* bytes(): AsyncGenerator<Uint8Array> {
    if (size > 0) yield* handle.createReadStream({ start: 0, end: size - 1, autoClose: false });
  }
  return { path, size, bytes: bytes() };
}

async function* copyTree(path: string, others: ReadonlySet<string>): AsyncGenerator<FileCopy> {
  const found = await unlessMissing(stat(path));
  if (found === undefined) return;
  if (found.isDirectory()) {
    for (const name of (await unlessMissing(readdir(path))) ?? []) {
      if (isData(name) && !others.has(join(path, name))) yield* copyTree(join(path, name), others);
    }
    return;
  }
  if (!found.isFile()) throw backupFailed(`Cannot back up ${path} because it is not a regular file. Move it away.`);
  await using handle = await unlessMissing(open(path));
  if (handle !== undefined) yield await copyOpenFile(path, handle);
}

/** Copies one committed state of a database, without blocking its writers. */
async function* copySqlite(path: string): AsyncGenerator<FileCopy> {
  if (!existsSync(path)) return;
  requireRoom(dirname(path), statSync(path).size);
  // The unencrypted copy stays next to the original, because the backup's destination may be less trusted.
  await using folder = await mkdtempDisposable(join(dirname(path), ".backup-"));
  const copy = join(folder.path, "copy.sqlite");
  vacuumInto(path, copy);
  for await (const file of copyTree(copy, new Set())) yield { ...file, path };
}

function vacuumInto(path: string, copy: string): void {
  try {
    using source = connectSqlite(path, { timeout: BUSY_TIMEOUT_MS });
    source.prepare("vacuum into ?").run(copy);
  } catch (error) {
    throw unusableFile(sqliteFiles(path), error);
  }
}

/** Returns the files in and below `path` that no item covers. */
export function undeclaredFiles(path: string, items: readonly DataItem[]): readonly string[] {
  if (items.some((item) => "path" in item && item.path === path)) return [];
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory() !== true) return found === undefined ? [] : [path];
  return readdirSync(path)
    .filter(isData)
    .flatMap((name) => undeclaredFiles(join(path, name), items));
}
