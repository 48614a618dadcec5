import { statSync } from "node:fs";
import { chown, realpath, stat } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { nodeFileSystem, syncFolder, type FileSystem } from "../../sdk/store/fileSystem";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { describeError } from "../errors";
import { openKeystore, type KeyOptions, type KeystoreSource } from "./keystore";
import { decryptKeystore, keystoreError, readKeystore } from "./keystoreFile";
import { passwordFileOf, passwordIn, readPasswordFile } from "../secrets/passwordFile";

/**
 * Encrypts a keystore with another password. The file is replaced in one step, and only after its replacement has been
 * read back and decrypted, and a copy of the old file is on disk.
 * @param newPassword Is called once the old password has opened the keystore.
 * @returns The key's address, and the path of the copy.
 */
export async function changePassword(
  source: KeystoreSource,
  newPassword: () => Promise<string>,
  options: KeyOptions,
  fs: FileSystem = nodeFileSystem,
): Promise<{ readonly address: string; readonly copy: string }> {
  const old = await readKeystore(source.keystore);
  const wallet = await openKeystore(old, source.passwordFile, options);
  const password = await newPassword();
  if (password === "") throw keystoreError("The keystore password must not be empty.", old.path);
  const json = await wallet.encrypt(password);
  const path = await realpath(old.path);
  const stem = `${path}.${Date.now()}`;
  const copy = `${stem}.old`;
  const draft = `${stem}.new`;
  const write = { flag: "wx", mode: 0o600, flush: true };
  keepOutOfGit(`${path}.*`);
  try {
    await fs.writeFile(draft, `${json}\n`, write);
    const reopened = await decryptKeystore(await readKeystore(draft), password);
    if (reopened?.privateKey !== wallet.privateKey) throw new Error("the new file does not open");
    await fs.writeFile(copy, `${old.json}\n`, write);
    await keepOwner(path, [draft, copy]);
    await syncFolder(fs, dirname(path));
    await fs.rename(draft, path);
  } catch (cause) {
    await fs.rm(draft, { force: true }).catch(() => undefined);
    throw keystoreError(`${old.path} keeps its old password: ${describeError(cause)}`, old.path, cause);
  }
  await syncFolder(fs, dirname(path));
  return { address: wallet.address, copy };
}

/** Returns those password files that do not open a keystore, among `files` and the one beside the keystore. */
export async function stalePasswordFiles(
  keystore: string,
  files: readonly (string | undefined)[],
): Promise<readonly string[]> {
  const current = await readKeystore(keystore);
  const paths = [...files, passwordFileOf(keystore)].flatMap((file) => (file === undefined ? [] : [resolve(file)]));
  const stale: string[] = [];
  for (const path of new Set(paths)) {
    // A pipe has been read already.
    if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) continue;
    const { password } = passwordIn(readPasswordFile(path, "KEYSTORE_INVALID"));
    if ((await decryptKeystore(current, password)) === undefined) stale.push(path);
  }
  return stale;
}

/** If root changes the password, the user who runs the relayer must still be able to read the files. */
async function keepOwner(original: string, files: readonly string[]): Promise<void> {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = await stat(original);
  for (const file of files) await chown(file, uid, gid);
}
