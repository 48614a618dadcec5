import { createHash } from "node:crypto";
import { createReadStream, existsSync, lstatSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { Readable } from "node:stream";
import { type FileSystem } from "../../sdk/store/fileSystem";
import { requireUsable } from "../files/unusableFile";
import { programCommand } from "../hints";
import { readArchive, restoreRefused, type ArchivedFile, type Manifest } from "./archive";
import { bulkFileSystem } from "./bulkFileSystem";
import { damagedBackup } from "./byteReader";
import type { DataItem } from "./dataItems";
import { Drafts, draftOf } from "./drafts";
import type { DerivedKeys } from "./encryption";
import { remoteStores } from "./remoteStores";
import { restoreStores, type PartReader } from "./remote/restoreStores";

/** Maximum number of conflicting files that an error lists. */
const MAX_LISTED = 10;
/** SQLite would apply a leftover file with one of these suffixes to a restored database, and corrupt it. */
const JOURNAL_SUFFIXES = ["-wal", "-journal"];

export interface RestoreOptions {
  readonly program: Manifest["program"];
  /** Path at which the configuration file is restored. All other files are restored in and below its folder. */
  readonly config: string;
  /** Lists the data of a configuration file, which selects the databases and buckets to restore into. */
  readonly itemsOf?: (config: string) => Promise<readonly DataItem[]>;
  /** Restores only the files. */
  readonly localOnly?: boolean | undefined;
  /** Keeps a configuration file, database or bucket that differs from the backup, instead of failing. */
  readonly keepExisting?: boolean | undefined;
  readonly password: string;
  readonly signal: AbortSignal;
  readonly fs?: FileSystem;
  readonly keys?: DerivedKeys;
}

const describe = ({ program, createdAt, version }: Manifest): string =>
  `the backup of a ${program} that version ${version} made at ${createdAt}`;

/** Reads a backup of the expected program, and passes each file to `take` with the path at which it belongs. */
function read(path: string, options: RestoreOptions, take: (file: ArchivedFile, target: string) => Promise<void>) {
  if (!existsSync(path)) throw restoreRefused(`${path} does not exist. Pass the file that the backup command wrote.`);
  const config = resolve(options.config);
  return readArchive(path, options, async (file, { program, config: configName }) => {
    if (program !== options.program) {
      throw restoreRefused(`${path} is the backup of a ${program}. Use \`${program} restore\`.`);
    }
    if (file.store === undefined) {
      await take(file, file.name === configName ? config : join(dirname(config), file.name));
    }
  });
}

/**
 * Verifies a whole backup without writing anything.
 * @returns Lines to print.
 * @throws BACKUP_DAMAGED, BACKUP_PASSWORD_INVALID or DATA_TOO_NEW.
 */
export async function checkBackup(path: string, options: RestoreOptions): Promise<readonly string[]> {
  let count = 0;
  const manifest = await read(path, options, async () => void count++);
  const contents = [`all ${count} files`, ...(manifest.stores ?? []).map(({ title }) => title)].join(" and ");
  return [`Verified ${contents} in ${describe(manifest)}.`, ...manifest.notes.map((note) => `! ${note}`)];
}

/**
 * Restores a backup, with files and folders that only their owner can access.
 *
 * It verifies the whole backup before it writes. It never replaces data, but accepts data that is identical to the
 * backup's, so an interrupted restore can be repeated.
 * @returns Lines to print.
 * @throws RESTORE_REFUSED if different data is in the way or a remote store fails, or the errors of
 * {@link checkBackup}.
 */
export async function restoreBackup(path: string, given: RestoreOptions): Promise<readonly string[]> {
  const options: RestoreOptions = { ...given, keys: new Map() };
  const { fs = bulkFileSystem } = options;
  const missing = await missingFiles(path, options);
  const config = resolve(options.config);
  const drafts = new Drafts(fs);
  try {
    const manifest = await read(path, options, async (file, target) => {
      await drafts.prepareFolder(target);
      if (missing.has(target)) await drafts.write(target, file);
    });
    // The configuration comes last, so that the program cannot start on a part of its data.
    const others = [...missing].filter((target) => target !== config);
    await drafts.publish(others);
    // The remote stores are known only now, because loading the configuration needs the files that it names.
    const loadable = missing.has(config) ? draftOf(config) : config;
    const ofStores = await restoreRemote(path, manifest, loadable, options).catch(async (error: unknown) => {
      for (const target of others) await fs.rm(target);
      throw error;
    });
    await drafts.publish(missing.has(config) ? [config] : []);
    return [
      `Restored ${describe(manifest)} into ${dirname(config)}.`,
      ...ofStores,
      ...manifest.notes.map((note) => `! ${note}`),
      `Make sure that the old ${options.program} can never start again. Then run:`,
      programCommand(options.program, `run --config ${options.config}`),
    ];
  } finally {
    await drafts.discard();
  }
}

/** Restores a backup's databases and buckets into those that the configuration file at `config` selects. */
async function restoreRemote(
  path: string,
  { stores = [] }: Manifest,
  config: string,
  options: RestoreOptions,
): Promise<readonly string[]> {
  if (stores.length === 0) return [];
  if (options.localOnly) return stores.map(({ title }) => `! Did not restore ${title}, because of --local-only.`);
  const items = (await options.itemsOf?.(config)) ?? [];
  const configured = [...remoteStores(items).values()];
  const readParts: PartReader = (take) =>
    readArchive(path, options, async ({ store, name, bytes }) => {
      if (store !== undefined) await take(store, { name, bytes: await buffer(Readable.from(bytes)) });
    });
  return restoreStores(stores, configured, readParts, options.keepExisting === true);
}

/** Verifies a backup, and returns the paths that a restore must create. */
async function missingFiles(path: string, options: RestoreOptions): Promise<ReadonlySet<string>> {
  const missing = new Set<string>();
  const conflicts = [] as string[];
  // An edited configuration can give a database or bucket a new address.
  const kept = options.keepExisting ? resolve(options.config) : undefined;
  /** The folders that do not exist yet, in which nothing can be in the way. */
  const newFolders = new Set<string>();
  await read(path, options, async (file, target) => {
    if (newFolders.has(dirname(target))) return void missing.add(target);
    requireUsable("read", target);
    if (!existsSync(dirname(target))) newFolders.add(dirname(target));
    conflicts.push(...JOURNAL_SUFFIXES.map((suffix) => target + suffix).filter(existsSync));
    // `lstat` also finds a link that leads nowhere.
    if (lstatSync(target, { throwIfNoEntry: false }) === undefined) missing.add(target);
    else if (target !== kept && !(await isIdentical(file, target))) conflicts.push(target);
  });
  if (conflicts.length > 0) {
    throw restoreRefused(
      [
        "Nothing was restored, because these files exist and may be newer than the backup:",
        ...conflicts.slice(0, MAX_LISTED).map((file) => `  ${file}`),
        ...(conflicts.length > MAX_LISTED ? [`  and ${conflicts.length - MAX_LISTED} more`] : []),
        `Stop the ${options.program} and move its data away, or select a path in an empty folder with --config.`,
      ].join("\n"),
    );
  }
  const oneInEachFolder = new Map(missing.values().map((target) => [dirname(target), target]));
  for (const target of oneInEachFolder.values()) {
    requireUsable("write", target);
    for (let folder = dirname(target); folder !== dirname(folder); folder = dirname(folder)) {
      if (missing.has(folder)) throw damagedBackup(`it has both a file and a folder at ${folder}`);
    }
  }
  return missing;
}

async function isIdentical({ size, bytes }: ArchivedFile, path: string): Promise<boolean> {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isFile() !== true || found.size !== size) return false;
  return (await sha256(bytes)) === (await sha256(createReadStream(path)));
}

async function sha256(bytes: ArchivedFile["bytes"]): Promise<string> {
  const hash = createHash("sha256");
  for await (const piece of bytes) hash.update(piece);
  return hash.digest("hex");
}
