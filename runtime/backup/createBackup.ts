import { existsSync, statSync } from "node:fs";
import { basename, dirname, resolve, sep } from "node:path";
import { RelayerError, describeError } from "../errors";
import { unseenStore, type StoreChoice } from "./storeChoice";
import { parsePostgresUrl } from "../sql/postgresUrl";
import { BUILD } from "../version";
import { backupFailed, writeArchive, type ArchivedFile, type Manifest, type WriteOptions } from "./archive";
import { plainFiles, undeclaredFiles, type DataItem, type LocalData } from "./dataItems";
import { findKeys, withoutPassword } from "./keyFiles";
import { portableConfig, type PortableConfig } from "./portableConfig";
import type { RemoteStore } from "./remote/remoteStore";
import { remoteStores } from "./remoteStores";
import { measureDisk, reserveOf, type SharesDisk } from "../files/diskReserve";
import { existingFolder } from "../files/unusableFile";

const MIN_PASSWORD_LENGTH = 16;
/** Maximum number of omitted files that are listed by name. */
const MAX_LISTED = 20;

/** Everything that one installation of a program stores, apart from its keys and the files that its settings name. */
export interface BackupPlan {
  readonly program: Manifest["program"];
  /** Path of the configuration file. */
  readonly config: string;
  readonly items: readonly DataItem[];
  /** The data whose place depends on settings that may differ between the program and this command. */
  readonly choices?: readonly StoreChoice[];
  /** A folder that belongs to the program alone. Files in it that no item covers are reported. */
  readonly directory?: string;
  /** Returns true for the setting of a keystore that only another machine needs. */
  readonly isOfOtherMachine?: (setting: string) => boolean;
  /** Secret files that the program has created, and without which its data cannot be read. */
  readonly requiredFiles?: readonly string[];
  /** The reserve that a backup must leave free if it is written to the disk of `directory`. */
  readonly disk?: SharesDisk;
  /** Sentences about anything else that a restore needs and the backup cannot contain. */
  readonly notes: readonly string[];
}

export interface BackupOptions extends WriteOptions {
  /** Leaves out PostgreSQL and S3. */
  readonly localOnly?: boolean | undefined;
}

/**
 * Writes an encrypted backup of the configuration file, the files that it refers to, all keys in its folder, and the
 * plan's items. The program may be running.
 * @returns Lines to print, which name everything that is missing from the backup.
 * @throws BACKUP_FAILED if a key or its password is missing, or if a store that the program uses cannot be read.
 */
export async function createBackup(plan: BackupPlan, path: string, options: BackupOptions): Promise<readonly string[]> {
  const { password, localOnly = false } = options;
  requireStrong(password);
  const unseen = unseenStores(plan, localOnly);
  const config = portableConfig(plan.config);
  const absent = absentInputs(plan, config);
  const { items, omissions } = inventoryOf(plan, config);
  const remote = remoteStores(items);
  const stores = localOnly ? [] : [...remote.values()];
  const skipped = new Set(localOnly ? [...unseen, ...remote.values().map(({ title }) => title)] : []);
  const notes = [
    ...plan.notes,
    ...config.omissions,
    ...certificatesOfEnvironment(plan, config),
    ...absent,
    ...omissions,
    ...[...skipped].map((title) => `The backup does not contain ${title}, because of --local-only.`),
  ];
  const configName = basename(plan.config);
  const names = new Set([configName]);
  async function* files(): AsyncGenerator<ArchivedFile> {
    const declared = pathsOf(items);
    yield { name: configName, size: config.content.length, bytes: [config.content] };
    for (const item of items) {
      const store = remote.get(item);
      if (store !== undefined && !localOnly) yield* partsOf(store, stores.indexOf(store));
      if (!isLocal(item)) continue;
      for await (const file of item.copy?.(declared) ?? []) {
        const name = config.nameOf(file.path);
        if (names.has(name)) continue;
        names.add(name);
        yield { ...file, name };
      }
    }
  }
  const manifest: Manifest = {
    ...BUILD,
    program: plan.program,
    createdAt: new Date().toISOString(),
    config: configName,
    stores: stores.map(({ title, holds }) => ({ title, holds: [...holds] })),
    notes: [...notes, ...config.moves],
  };
  await writeArchive(path, manifest, files(), { ...options, reservedBytes: await reservedFor(plan, resolve(path)) });
  const contents = [`${names.size} files`, ...stores.map(({ title }) => title)].join(" and ");
  return [
    `Wrote ${path} with ${contents}. It contains your keys, so store it apart from its password.`,
    ...notes.map((note) => `! ${note}`),
  ];
}

type Input = PortableConfig["inputs"][number];

/** Returns the space that a backup in this folder must leave to the program, whose data may be on the same disk. */
async function reservedFor({ directory, disk }: BackupPlan, path: string): Promise<number> {
  if (directory === undefined || disk === undefined || !existsSync(directory)) return 0;
  const isShared = statSync(existingFolder(path)).dev === statSync(directory).dev;
  return isShared ? reserveOf(disk, await measureDisk(directory)) : 0;
}

const isLocal = (item: DataItem): item is LocalData => "path" in item;

const isKeystore = ({ setting }: { readonly setting: string }): boolean => setting.endsWith("keystore");

const pathsOf = (items: readonly DataItem[]): ReadonlySet<string> =>
  new Set(items.filter(isLocal).map(({ path }) => path));

function requireStrong(password: string): void {
  if (password.length >= MIN_PASSWORD_LENGTH) return;
  throw new RelayerError(
    "BACKUP_PASSWORD_INVALID",
    `The password protects your keys, so it must have at least ${MIN_PASSWORD_LENGTH} characters. ` +
      "Generate one with: openssl rand -hex 24",
  );
}

/** Names the stores that the program last used and this command cannot see. Throws if the backup needs one of them. */
function unseenStores({ program, choices = [] }: BackupPlan, localOnly: boolean): readonly string[] {
  const unseen = choices.flatMap((choice) => unseenStore(choice) ?? []);
  const needed = new Set(unseen.filter(({ isRemote }) => !(isRemote && localOnly)).map(({ title }) => title));
  if (needed.size === 0) return unseen.map(({ title }) => title);
  throw backupFailed(
    `The ${program} last kept its data in ${[...needed].join(" and ")}, but this command is configured to look ` +
      `elsewhere, so nothing was written. Give it the same DATABASE_URL and other database variables as the ` +
      `${program}. If you have changed a store on purpose, start the ${program} first.`,
  );
}

/** Returns a note for each file that a setting names and that does not exist. Throws if a restore would need it. */
function absentInputs(plan: BackupPlan, { inputs }: PortableConfig): readonly string[] {
  const folder = dirname(resolve(plan.config)) + sep;
  // A password outside the folder, such as a credential of systemd, is kept apart on purpose.
  const isPassword = ({ setting, path }: Input): boolean => setting.endsWith("passwordFile") && path.startsWith(folder);
  const missing = inputs.filter(({ path }) => !existsSync(path));
  const needed = missing
    .filter((input) => isKeystore(input) || isPassword(input))
    .find(({ setting }) => plan.isOfOtherMachine?.(setting) !== true);
  if (needed !== undefined) throw backupFailed(`${needed.setting}: ${needed.path} does not exist. Put it back.`);
  const lost = plan.requiredFiles?.find((path) => !existsSync(path));
  if (lost !== undefined) {
    throw backupFailed(`${lost} does not exist, but the data cannot be read without it. Put it back.`);
  }
  return missing.map(({ setting, path }) => `${setting}: ${path} is not in the backup, because it did not exist.`);
}

/** Lists everything that a backup copies, in order, and returns notes about the other files. */
function inventoryOf(plan: BackupPlan, { inputs }: PortableConfig) {
  const configPath = resolve(plan.config);
  const records = (plan.choices ?? []).map(({ record }) => record);
  const named = [configPath, ...inputs.map(({ path }) => path), ...records].map(plainFiles);
  const keystores = inputs.filter(isKeystore).map(({ path }) => path);
  const places = { folder: dirname(configPath), data: plan.directory, keystores };
  const keys = findKeys(places, pathsOf([...named, ...plan.items]));
  const items: readonly DataItem[] = [...named, ...keys.files.map(plainFiles), ...plan.items];
  const undeclared = plan.directory === undefined ? [] : undeclaredFiles(plan.directory, items);
  const all = [
    ...keys.unreadable.map((path) => `${path} was not searched for keys, because this user may not read it.`),
    ...withoutPassword(keys.files).map((path) => `${path} has no password file, so keep its password yourself.`),
    ...keys.installations.map((path) => `${path} has its own configuration, so back it up separately.`),
    ...undeclared.map((path) => `${path} is not in the backup, because no service uses it.`),
  ];
  const rest = all.length > MAX_LISTED ? [`${all.length - MAX_LISTED} more files are not in the backup.`] : [];
  return { items, omissions: [...all.slice(0, MAX_LISTED), ...rest] };
}

/** Returns a note for each certificate of a database that the configuration file does not name. */
function certificatesOfEnvironment({ items }: BackupPlan, { inputs }: PortableConfig): readonly string[] {
  const urls = items.flatMap((item) => ("postgres" in item ? [item.postgres] : []));
  const files = new Set(urls.flatMap((url) => Object.values(parsePostgresUrl(url).files)));
  for (const { path } of inputs) files.delete(path);
  return [...files].map((file) => `Only an environment variable names ${file}, so keep a copy of it yourself.`);
}

async function* partsOf(remote: RemoteStore, store: number): AsyncGenerator<ArchivedFile> {
  try {
    for await (const { name, bytes } of remote.copy()) yield { store, name, size: bytes.length, bytes: [bytes] };
  } catch (cause) {
    if (cause instanceof RelayerError && !cause.retriable) throw cause;
    throw backupFailed(`Nothing was written, because ${remote.title} cannot be read: ${describeError(cause)}`, cause);
  }
}
