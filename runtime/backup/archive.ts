import { createReadStream, existsSync, statfsSync } from "node:fs";
import { dirname } from "node:path";
import { Readable, pipeline as connect } from "node:stream";
import { pipeline } from "node:stream/promises";
import { constants, createGunzip, createGzip, type ZlibOptions } from "node:zlib";
import * as z from "zod";
import { createFolder, nodeFileSystem, syncFolder, type FileSystem } from "../../sdk/store/fileSystem";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { RelayerError } from "../errors";
import { BUILD, dataTooNew } from "../version";
import { ByteReader, damagedBackup } from "./byteReader";
import { decrypt, encrypt, type DerivedKeys } from "./encryption";

/*
 * Before encryption, a backup is a gzip stream of records. Each record is a u32 length followed by JSON. The first one is
 * the manifest. Each further one gives the name and size of a file or of a remote store's part, and is followed by its
 * bytes. The record `null` ends the backup. The format cannot describe a link, a device or a file mode.
 */

const MAX_RECORD_BYTES = 65_536;
const PIECE_BYTES = 1_048_576;
/** Another thread decompresses this much while files are written. */
const READ_AHEAD_BYTES = 4 * PIECE_BYTES;
/** Disk space that a backup leaves free, because the running program stops if it cannot write. */
const RESERVED_BYTES = 256_000_000;

const UTF8 = new TextDecoder();
// On Windows, a colon selects a drive or a stream, and trailing dots and spaces are ignored.
const UNSAFE_PART = process.platform === "win32" ? /^$|[. ]$|[:\\\p{Cc}]/u : /^\.{0,2}$|[\\\p{Cc}]/u;

const versioned = z.object({ version: z.string().regex(/^\d+\.\d+\.\d+/) });
const storeCodec = z.object({ title: z.string(), holds: z.array(z.string()) });
const manifestCodec = versioned.extend({
  program: z.enum(["relayer", "site"]),
  commit: z.string(),
  createdAt: z.iso.datetime(),
  /** Name of the configuration file in the backup. */
  config: z.string(),
  /** The databases and buckets in the backup. Format 1 has none. */
  stores: z.array(storeCodec).optional(),
  /** What the operator must know when restoring, such as data that is not in the backup. */
  notes: z.array(z.string()),
});
const entryCodec = z
  .strictObject({ store: z.int().nonnegative().optional(), name: z.string(), size: z.int().nonnegative() })
  .nullable();

export type Manifest = z.output<typeof manifestCodec>;
export type StoreEntry = z.output<typeof storeCodec>;

export interface ArchivedFile {
  /** For a part of a remote store, the position of that store in the manifest. */
  readonly store?: number | undefined;
  /** The name of a part, or a file's path relative to the configuration file's folder, with forward slashes. */
  readonly name: string;
  readonly size: number;
  readonly bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

/** Returns true if a name stays inside the folder that it is resolved against. */
function isSafeName(name: string): boolean {
  return !name.split("/").some((part) => UNSAFE_PART.test(part));
}

export const backupFailed = (message: string, cause?: unknown): RelayerError =>
  new RelayerError("BACKUP_FAILED", message, { cause });

export const restoreRefused = (message: string, cause?: unknown): RelayerError =>
  new RelayerError("RESTORE_REFUSED", message, { cause });

/** Throws BACKUP_FAILED unless `bytes` fit into a folder without using the last of its disk's space. */
export function requireRoom(folder: string, bytes: number, reservedBytes = 0): void {
  const { blocks, bavail, bsize } = statfsSync(folder);
  const missing = bytes + Math.max(reservedBytes, RESERVED_BYTES) - bavail * bsize;
  // Some network file systems report no size.
  if (blocks === 0 || missing <= 0) return;
  throw backupFailed(
    `The backup would fill the disk of ${folder}, so nothing was written. Free up at least ` +
      `${Math.ceil(missing / 1_000_000)} MB there, for example by deleting old backups.`,
  );
}

function record(value: object | null): Buffer {
  const length = Buffer.alloc(4);
  const json = Buffer.from(JSON.stringify(value));
  if (json.length > MAX_RECORD_BYTES) throw new RangeError(`A backup record of ${json.length} bytes is too long.`);
  length.writeUInt32BE(json.length);
  return Buffer.concat([length, json]);
}

async function* records(
  manifest: Manifest,
  files: AsyncIterable<ArchivedFile>,
  folder: string,
  reservedBytes: number | undefined,
): AsyncGenerator<Uint8Array> {
  yield record(manifest);
  for await (const { store, name, size, bytes } of files) {
    if (!isSafeName(name)) throw backupFailed(`Cannot back up ${JSON.stringify(name)} because of its name. Rename it.`);
    requireRoom(folder, size, reservedBytes);
    yield record({ store, name, size });
    let read = 0;
    for await (const piece of bytes) {
      read += piece.length;
      yield piece;
    }
    if (read !== size) throw backupFailed(`${name} changed while it was copied. Run the backup again.`);
  }
  yield record(null);
}

export interface WriteOptions {
  /** The disk space to leave free, if that is more than every backup leaves. */
  readonly reservedBytes?: number;
  readonly password: string;
  readonly signal: AbortSignal;
  /** The base-2 logarithm of scrypt's N. Only tests lower it. */
  readonly cost?: number;
  readonly fs?: FileSystem;
}

/**
 * Writes an encrypted backup that only its owner can read. The file appears at `path` only when it is complete and on
 * disk.
 * @throws BACKUP_FAILED if the file exists already, or would fill its disk.
 */
export async function writeArchive(
  path: string,
  manifest: Manifest,
  files: AsyncIterable<ArchivedFile>,
  { password, signal, cost, reservedBytes, fs = nodeFileSystem }: WriteOptions,
): Promise<void> {
  if (existsSync(path)) throw backupFailed(`${path} already exists, and is never overwritten. Choose another name.`);
  keepOutOfGit(path, 0o700);
  await createFolder(fs, dirname(path), 0o700);
  const partial = `${path}.${crypto.randomUUID()}.partial`;
  try {
    await pipeline(
      records(manifest, files, dirname(path), reservedBytes),
      createGzip({ level: constants.Z_BEST_SPEED, chunkSize: PIECE_BYTES }),
      (plain: AsyncIterable<Uint8Array>) => encrypt(plain, password, cost),
      (encrypted: AsyncIterable<Uint8Array>) =>
        fs.writeFile(partial, encrypted, { flag: "wx", mode: 0o600, flush: true }),
      { signal },
    );
    await fs.rename(partial, path);
    await syncFolder(fs, dirname(path));
  } finally {
    await fs.rm(partial, { force: true });
  }
}

/**
 * Reads a backup, and passes each file to `take`, which need not read the file's bytes. The backup is known to be
 * complete only when this resolves.
 * @throws BACKUP_DAMAGED, BACKUP_PASSWORD_INVALID or DATA_TOO_NEW.
 */
export async function readArchive(
  path: string,
  { password, signal, keys }: Pick<WriteOptions, "password" | "signal"> & { readonly keys?: DerivedKeys },
  take: (file: ArchivedFile, manifest: Manifest) => Promise<void>,
): Promise<Manifest> {
  const file = createReadStream(path, { highWaterMark: PIECE_BYTES });
  const gunzip = createGunzip({ chunkSize: PIECE_BYTES, highWaterMark: READ_AHEAD_BYTES } as ZlibOptions);
  const plain = connect(Readable.from(decrypt(file, password, keys), { highWaterMark: 2 }), gunzip, () => undefined);
  try {
    const input = new ByteReader(plain);
    const manifest = await readManifest(input);
    const names = new Set<string>();
    for (;;) {
      const entry = parseRecord(entryCodec, await readRecord(input));
      if (entry === null) break;
      const { store, name } = entry;
      const hasPlace = store === undefined ? !names.has(name) : manifest.stores?.[store] !== undefined;
      if (!isSafeName(name) || !hasPlace) throw damagedBackup(`it has the invalid path ${JSON.stringify(name)}`);
      if (store === undefined) names.add(name);
      signal.throwIfAborted();
      if (entry.size <= PIECE_BYTES) {
        await take({ ...entry, bytes: [await input.exactly(entry.size)] }, manifest);
        continue;
      }
      const unread = { bytes: entry.size };
      await take({ ...entry, bytes: piecesOf(input, unread, signal) }, manifest);
      for await (const piece of piecesOf(input, unread, signal)) void piece;
    }
    if ((await input.upTo(1)).length > 0) throw damagedBackup("it has data after its end");
    if (!names.has(manifest.config)) throw damagedBackup("it has no configuration file");
    return manifest;
  } catch (error) {
    throw String((error as NodeJS.ErrnoException).code).startsWith("Z_")
      ? damagedBackup("it cannot be decompressed", error)
      : error;
  } finally {
    plain.destroy();
    file.destroy();
  }
}

/** Yields the rest of a large file, and counts down its unread bytes. */
async function* piecesOf(
  input: ByteReader,
  unread: { bytes: number },
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  while (unread.bytes > 0) {
    signal.throwIfAborted();
    const piece = await input.exactly(Math.min(unread.bytes, PIECE_BYTES));
    unread.bytes -= piece.length;
    yield piece;
  }
}

/** Reads the manifest. A backup from a newer release is rejected, because its data and settings may be newer too. */
async function readManifest(input: ByteReader): Promise<Manifest> {
  const json = await readRecord(input);
  const { version } = parseRecord(versioned, json);
  const release = (text: string): string => text.replace(/[-+].*/, "");
  if (release(version).localeCompare(release(BUILD.version), "en", { numeric: true }) > 0) {
    throw dataTooNew("The backup", version, BUILD.version);
  }
  return parseRecord(manifestCodec, json);
}

async function readRecord(input: ByteReader): Promise<Buffer> {
  const length = (await input.exactly(4)).readUInt32BE();
  if (length > MAX_RECORD_BYTES) throw damagedBackup("one of its records is too long");
  return input.exactly(length);
}

/** Decodes JSON from a backup. Throws BACKUP_DAMAGED if it does not match the codec. */
export function parseRecord<Codec extends z.ZodType>(codec: Codec, json: Uint8Array): z.output<Codec> {
  try {
    return codec.parse(JSON.parse(UTF8.decode(json)));
  } catch (error) {
    throw damagedBackup("one of its records is malformed", error);
  }
}
