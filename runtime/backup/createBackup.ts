import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { RelayerError } from "../errors";
import { BUILD } from "../version";
import { backupFailed, writeArchive, type ArchivedFile, type Manifest, type WriteOptions } from "./archive";
import { plainFiles, undeclaredFiles, type DataItem, type LocalData, type RemoteData } from "./dataItems";
import { portableConfig } from "./portableConfig";

const MIN_PASSWORD_LENGTH = 16;
/** Maximum number of undeclared files that are listed by name. */
const MAX_LISTED = 20;

/** Everything that one installation of a program stores, apart from the files that its configuration refers to. */
export interface BackupPlan {
  readonly program: Manifest["program"];
  /** Path of the configuration file. */
  readonly config: string;
  readonly items: readonly DataItem[];
  /** A folder that belongs to the program alone. Files in it that no item covers are reported. */
  readonly directory?: string;
  /** Sentences about anything else that a restore needs and the backup cannot contain. */
  readonly notes: readonly string[];
}

export interface BackupOptions extends WriteOptions {
  /** Confirms that the operator backs up PostgreSQL and S3 separately. */
  readonly localOnly?: boolean | undefined;
}

/**
 * Writes an encrypted backup of the configuration file, the files that it refers to, and the plan's items. The program
 * may be running.
 * @returns Lines to print, which name everything that is missing from the backup.
 * @throws BACKUP_FAILED if a keystore is missing, or if some data is on another server and `localOnly` is not set.
 */
export async function createBackup(plan: BackupPlan, path: string, options: BackupOptions): Promise<readonly string[]> {
  if (options.password.length < MIN_PASSWORD_LENGTH) {
    throw new RelayerError(
      "BACKUP_PASSWORD_INVALID",
      `The password protects your keys, so it must have at least ${MIN_PASSWORD_LENGTH} characters. ` +
        "Generate one with: openssl rand -hex 24",
    );
  }
  const remote = [...new Map(plan.items.flatMap((item) => ("title" in item ? [[item.title, item]] : []))).values()];
  if (remote.length > 0 && options.localOnly !== true) throw needsOtherTools(remote);
  const config = portableConfig(plan.config);
  const missing = config.inputs.filter((input) => !existsSync(input.path));
  const keystore = missing.find(({ setting }) => setting.endsWith("keystore"));
  if (keystore !== undefined) throw backupFailed(`${keystore.setting}: ${keystore.path} does not exist. Put it back.`);

  const local = [...config.inputs.map((input) => plainFiles(input.path)), ...plan.items.filter(isLocal)];
  const configPath = resolve(plan.config);
  const configName = basename(plan.config);
  const known = [...local, plainFiles(configPath)];
  const undeclared = plan.directory === undefined ? [] : undeclaredFiles(plan.directory, known);
  const ofEnvironment = new Set(plan.items.flatMap((item) => (isLocal(item) ? [] : (item.files ?? []))));
  for (const input of config.inputs) ofEnvironment.delete(input.path);
  const notes = [
    ...plan.notes,
    ...config.omissions,
    ...[...ofEnvironment].map((file) => `${file} is not in the backup, because only an environment variable names it.`),
    ...missing.map(({ setting, path }) => `${setting}: ${path} is not in the backup, because it did not exist.`),
    ...undeclared.slice(0, MAX_LISTED).map((file) => `${file} is not in the backup, because no service uses it.`),
    ...(undeclared.length > MAX_LISTED ? [`The same applies to ${undeclared.length - MAX_LISTED} more files.`] : []),
  ];
  const names = new Set([configName]);
  async function* files(): AsyncGenerator<ArchivedFile> {
    const text = Buffer.from(config.text);
    const declared = new Set(known.map((item) => item.path));
    yield { name: configName, size: text.length, bytes: [text] };
    for (const { copy } of local) {
      for await (const file of copy?.(declared) ?? []) {
        const name = config.nameOf(file.path);
        if (names.has(name)) continue;
        names.add(name);
        yield { ...file, name };
      }
    }
  }
  const remoteNotes = (advice: (data: RemoteData) => string): string[] =>
    remote.map((data) => `The backup does not contain ${data.title}. ${advice(data)}`);
  const manifest: Manifest = {
    ...BUILD,
    program: plan.program,
    createdAt: new Date().toISOString(),
    config: configName,
    notes: [
      ...notes,
      ...config.moves,
      ...remoteNotes((data) => `If it is lost, restore it before you start: ${data.restoreCommand}`),
    ],
  };
  await writeArchive(path, manifest, files(), options);
  return [
    `Wrote ${path} with ${names.size} files. It contains your keys, so store it apart from its password.`,
    ...[...notes, ...remoteNotes((data) => `Copy it now: ${data.backupCommand}`)].map((note) => `! ${note}`),
  ];
}

const isLocal = (item: DataItem): item is LocalData => "path" in item;

const needsOtherTools = (remote: readonly RemoteData[]): RelayerError =>
  backupFailed(
    [
      `This command cannot copy ${remote.map(({ title }) => title).join(" or ")}, so nothing was written.`,
      "Run it again with --local-only to back up everything else, and then run:",
      ...remote.map(({ backupCommand }) => `  ${backupCommand}`),
    ].join("\n"),
  );
