import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { hexlify } from "ethers";
import { keystoreAddress, writeKeystore } from "../../../runtime/config/keystore";
import { createPrivateFile } from "../../../runtime/files/operatorFiles";
import { passwordFileOf, readNewPassword } from "../../../runtime/secrets/passwordFile";
import { terminalPrompt } from "../../../runtime/secrets/passwordPrompt";
import { createFolder, nodeFileSystem } from "../../../sdk/store/fileSystem";
import { keepOutOfGit } from "../../../sdk/store/gitIgnore";

/** A key's address and files. */
export interface InitKey {
  readonly name: string;
  readonly address: string;
  readonly keystore: string;
  /** The path of the password file. If undefined, the user is prompted for the password. */
  readonly passwordFile: string | undefined;
  /** The key's entry for a configuration file that is in the same directory as the `keys` folder. */
  readonly source: object;
}

/**
 * Creates the keystore `keys/<name>.json` under `parent`, with a random password stored in `keys/<name>.password`.
 * Git ignores both. Existing files are not overwritten.
 */
export async function initKey(parent: string, name: string): Promise<InitKey> {
  const folder = join(parent, "keys");
  const keystore = join(folder, `${name}.json`);
  const passwordFile = passwordFileOf(keystore);
  keepOutOfGit(keystore, 0o700);
  keepOutOfGit(passwordFile, 0o700);
  if (!existsSync(keystore)) {
    await createFolder(nodeFileSystem, folder, 0o700);
    await createPrivateFile(passwordFile, randomBytes(24).toString("hex"));
    const password = readNewPassword(passwordFile, "KEYSTORE_INVALID");
    await writeKeystore(keystore, hexlify(randomBytes(32)), password, { light: false });
  }
  const address = await addressOfInitKey(keystore);
  const hasPassword = existsSync(passwordFile);
  const source = { keystore: `keys/${name}.json`, ...(hasPassword && { passwordFile: `keys/${name}.password` }) };
  return { name, address, keystore, passwordFile: hasPassword ? passwordFile : undefined, source };
}

/** Returns the address of a keystore whose password, if it needs one, is in the file next to it or is typed. */
export function addressOfInitKey(keystore: string): Promise<string> {
  const passwordFile = passwordFileOf(keystore);
  return keystoreAddress(keystore, existsSync(passwordFile) ? passwordFile : undefined, terminalPrompt());
}
