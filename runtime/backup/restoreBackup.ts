import { createHash } from "node:crypto";
import { createReadStream, existsSync, lstatSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { Readable } from "node:stream";
import { createFolder, nodeFileSystem, syncFolder, type FileSystem } from "../../sdk/store/fileSystem";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { requireUsable } from "../files/unusableFile";
import { programCommand } from "../hints";
import { readArchive, restoreRefused, type ArchivedFile, type Manifest } from "./archive";
import { damagedBackup } from "./byteReader";
import type { DataItem } from "./dataItems";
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
export async function restoreBackup(path: string, options: RestoreOptions): Promise<readonly string[]> {
  const { fs = nodeFileSystem } = options;
  const missing = await missingFiles(path, options);
  const config = resolve(options.config);
  const draftOf = (target: string): string => `${target}.restoring`;
  const drafted: string[] = [];
  // This includes the folders of files that an interrupted restore has written, because it may not have flushed them.
  const folders = new Set<string>();
  try {
    const manifest = await read(path, options, async ({ bytes }, target) => {
      // Deployment files are public, and their folder belongs in Git.
      if (basename(dirname(target)) !== "deployments") keepOutOfGit(target, 0o700);
      if (!folders.has(dirname(target))) await createFolder(fs, dirname(target), 0o700);
      folders.add(dirname(target));
      if (!missing.has(target)) return;
      drafted.push(target);
      await fs.rm(draftOf(target), { force: true });
      await fs.writeFile(draftOf(target), bytes, { flag: "wx", mode: 0o600, flush: true });
    });
    const publish = async (targets: readonly string[]): Promise<void> => {
      for (const target of targets) await fs.rename(draftOf(target), target);
      for (const folder of folders) await syncFolder(fs, folder);
    };
    // The configuration comes last, so that the program cannot start on a part of its data.
    const others = drafted.filter((target) => target !== config);
    await publish(others);
    // The remote stores are known only now, because loading the configuration needs the files that it names.
    const loadable = missing.has(config) ? draftOf(config) : config;
    const ofStores = await restoreRemote(path, manifest, loadable, options).catch(async (error: unknown) => {
      for (const target of others) await fs.rm(target);
      throw error;
    });
    await publish(drafted.filter((target) => target === config));
    return [
      `Restored ${describe(manifest)} into ${dirname(config)}.`,
      ...ofStores,
      ...manifest.notes.map((note) => `! ${note}`),
      `Make sure that the old ${options.program} can never start again. Then run:`,
      programCommand(options.program, `run --config ${options.config}`),
    ];
  } finally {
    for (const target of drafted) await fs.rm(draftOf(target), { force: true });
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
  await read(path, options, async (file, target) => {
    requireUsable("read", target);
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
  for (const target of missing) {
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
