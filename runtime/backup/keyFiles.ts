import { closeSync, existsSync, openSync, readSync, readdirSync, statSync, type Dirent } from "node:fs";
import { dirname, join } from "node:path";
import { decodeText } from "../../protocol/input/decodeText";
import { cleanText } from "../../protocol/input/text";
import { documentLink } from "../hints";
import { passwordFileOf } from "../secrets/passwordFile";
import { backupFailed } from "./archive";
import { isData } from "./dataItems";
import { isBackup } from "./encryption";

/** The folder next to a configuration file in which everything counts as a key. */
const KEYS_FOLDER = "keys";
/** The file with which `compose.yaml` marks a copy of that folder from which it has withheld a key. */
export const INCOMPLETE_MARKER = ".incomplete";
/** The extension of the record of a key's network, which is in the data folder if `keys` is read-only. */
const NETWORK_MARK = ".network";
const MAX_KEY_BYTES = 65_536;
/** The folders of other tools, which can be huge. */
const SKIPPED_FOLDERS = ["node_modules", ".git"];
const KEYSTORE_FORMAT = /^\s*\{.*"ciphertext"\s*:/s;
/**
 * The contents of a keystore, of a file with a raw key or secret, of a PEM file with a private key, and of an
 * environment file with one.
 */
const KEY_FORMATS = [
  KEYSTORE_FORMAT,
  /^\s*(0x)?[\da-f]{64}\s*$/i,
  /^-----BEGIN [A-Z ]*PRIVATE KEY-----/m,
  /^[ \t\ufeff]*(export +)?\w*KEY *= *["']?(0x)?[\da-fA-F]{64}\b/m,
];
/** A subfolder with one of these files is another installation, which may serve another network. */
const CONFIGURATIONS = ["relayer.yaml", "site.yaml"];

export interface KeyPlaces {
  /** The folder of the configuration file. It is searched with its subfolders, as is `data`. */
  readonly folder: string;
  readonly data: string | undefined;
  /** The keystores that the configuration names. The files next to them are searched too. */
  readonly keystores: readonly string[];
}

export interface FoundKeys {
  readonly files: readonly string[];
  /** The files and folders outside `keys` that this user may not read. */
  readonly unreadable: readonly string[];
  /** The subfolders that were not searched, because they have their own configuration. */
  readonly installations: readonly string[];
}

/**
 * Finds the keys of an installation, whether or not its configuration names them. These are all files in the folder
 * `keys`, and any other file that has the format of a key, together with its `.password` file.
 * @param declared The paths that are not searched, because a backup already knows what to do with them.
 * @throws BACKUP_FAILED if the folder `keys` is an incomplete copy.
 */
export function findKeys({ folder, data, keystores }: KeyPlaces, declared: ReadonlySet<string>): FoundKeys {
  const keys = join(folder, KEYS_FOLDER);
  requireComplete(keys);
  const files = new Set(allFiles(keys, declared));
  const unreadable = new Set<string>();
  const installations: string[] = [];
  const visited = new Set([...declared, keys]);
  const attempt = (path: string, read: () => void): void => {
    try {
      read();
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === "EACCES" || code === "EPERM") unreadable.add(path);
      else if (code !== "ENOENT" && code !== "ELOOP") throw error;
    }
  };
  const search = (parent: string, isDeep: boolean): void =>
    attempt(parent, () => {
      for (const entry of entriesOf(parent)) {
        const path = join(parent, entry.name);
        if (visited.has(path)) continue;
        visited.add(path);
        if (!entry.isDirectory()) attempt(path, () => keyFilesAt(path).forEach((file) => files.add(file)));
        else if (isDeep && CONFIGURATIONS.some((name) => existsSync(join(path, name)))) installations.push(path);
        else if (isDeep) search(path, true);
      }
    });
  // A search follows no link to a folder, so each place is searched even if it is below the first.
  for (const place of data === undefined ? [folder] : [folder, data]) search(place, true);
  for (const keystore of keystores) search(dirname(keystore), false);
  return { files: [...files], unreadable: [...unreadable], installations };
}

function requireComplete(keys: string): void {
  if (!existsSync(join(keys, INCOMPLETE_MARKER))) return;
  throw backupFailed(
    `${keys} is a copy without the owner's key, so nothing was written. Mount the original folder instead, as in ` +
      documentLink("docs/guides/operate/backup.md#use-the-containers"),
  );
}

const entriesOf = (folder: string): readonly Dirent[] =>
  readdirSync(folder, { withFileTypes: true }).filter(({ name }) => isData(name) && !SKIPPED_FOLDERS.includes(name));

/** Lists the files in and below a path. It leaves out backups, so that none contains the earlier ones. */
function allFiles(path: string, declared: ReadonlySet<string>): readonly string[] {
  const found = declared.has(path) ? undefined : statSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory()) return entriesOf(path).flatMap(({ name }) => allFiles(join(path, name), declared));
  return found?.isFile() && !isBackup(startOf(path)) ? [path] : [];
}

/** Returns a file and its password file if it is a key or the record of one, and otherwise nothing. */
function keyFilesAt(path: string): readonly string[] {
  const found = statSync(path);
  if (!found.isFile() || found.size > MAX_KEY_BYTES) return [];
  if (path.endsWith(NETWORK_MARK)) return [path];
  const text = textOf(path);
  if (!KEY_FORMATS.some((format) => format.test(text))) return [];
  return [path, passwordFileOf(path)].filter(existsSync);
}

const textOf = (path: string): string => cleanText(decodeText(startOf(path)));

function startOf(path: string): Buffer {
  const bytes = Buffer.allocUnsafe(MAX_KEY_BYTES);
  const file = openSync(path, "r");
  try {
    return bytes.subarray(0, readSync(file, bytes));
  } finally {
    closeSync(file);
  }
}

/** Returns the keystores among `files` that have no `.password` file next to them. */
export function withoutPassword(files: readonly string[]): readonly string[] {
  const isKeystore = (path: string): boolean => KEYSTORE_FORMAT.test(textOf(path));
  return files.filter((path) => !existsSync(passwordFileOf(path)) && isKeystore(path));
}
