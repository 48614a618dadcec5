import { scrypt as nativeScrypt } from "node:crypto";
import { Wallet, getAddress, hexlify, isError, scrypt, toUtf8Bytes, type HDNodeWallet } from "ethers";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { requireDecoded } from "../../protocol/input/text";
import { readUserText } from "../../sdk/store/userFile";
import { RelayerError, describeError } from "../errors";
import { programCommand } from "../hints";

/** A keystore in the Web3 Secret Storage format, which is still encrypted. */
export interface KeystoreFile {
  readonly path: string;
  readonly json: string;
  /** Undefined if the file does not state it. Foundry leaves it out. */
  readonly address: string | undefined;
}

export const keystoreError = (message: string, path: string, cause?: unknown): RelayerError =>
  new RelayerError("KEYSTORE_INVALID", message, { context: { path }, cause });

/** Replaces ethers' scrypt with the native one, which takes a tenth of the time. */
export function useNativeScrypt(): void {
  scrypt.register(
    (password, salt, N, r, p, length) =>
      new Promise((resolve, reject) => {
        nativeScrypt(password, salt, length, { N, r, p, maxmem: 2 ** 20 + 256 * (N + p) * r }, (error, key) =>
          error === null ? resolve(hexlify(key)) : reject(error),
        );
      }),
  );
}

/** Reads a keystore without decrypting it. */
export async function readKeystore(path: string): Promise<KeystoreFile> {
  const json = keystoreText(path).trim();
  try {
    const fields = JSON.parse(json) as Readonly<Record<string, unknown>>;
    const isEncrypted = Object.keys(fields).some((name) => /^(crypto|encseed)$/i.test(name));
    const address = statedAddress(fields.address);
    if (isEncrypted || address !== undefined) return { path, json, address };
  } catch {
    // The parser's error is dropped, because it quotes the file, which may hold a password or a plain key.
  }
  const decoded = tryParse(() => requireDecoded(json));
  const problem = decoded instanceof InputError ? decoded.message : "the file is not an encrypted JSON keystore";
  throw keystoreError(`${path}: ${problem}`, path);
}

function keystoreText(path: string): string {
  try {
    return readUserText(path, "secret");
  } catch (cause) {
    const problem = cause instanceof InputError ? `${path}: ${cause.message}` : `the keystore cannot be read: ${path}`;
    throw keystoreError(problem, path, cause);
  }
}

function statedAddress(field: unknown): string | undefined {
  return typeof field === "string" && field !== "" ? getAddress(field.toLowerCase()) : undefined;
}

/** Decrypts a keystore, which takes about a second. Resolves to undefined if the password is wrong. */
export async function decryptKeystore(
  { path, json }: KeystoreFile,
  password: string,
): Promise<Wallet | HDNodeWallet | undefined> {
  useNativeScrypt();
  // ethers normalizes a password before it derives the key, and Foundry does not.
  for (const form of new Set([password.normalize("NFKC"), password])) {
    try {
      return await Wallet.fromEncryptedJson(json, toUtf8Bytes(form));
    } catch (error) {
      if (!describeError(error).includes("incorrect password")) throw keystoreError(unusable(path, error), path, error);
    }
  }
  return undefined;
}

function unusable(path: string, error: unknown): string {
  const command = programCommand("relayer", "keys import");
  const remedy = `Export the private key with the tool that made the file, and encrypt it with \`${command}\``;
  if ((error as NodeJS.ErrnoException).code === "ERR_CRYPTO_INVALID_SCRYPT_PARAMS") {
    return `${path} has scrypt parameters (n, r and p) outside the limits of RFC 7914 or of this machine. ${remedy}`;
  }
  if (isError(error, "INVALID_ARGUMENT") && error.argument === "address") {
    return `the address in ${path} does not belong to its key. Restore the file from a backup`;
  }
  const { shortMessage = "unknown format" } = error as { readonly shortMessage?: string };
  return `${path} is damaged, or is not a supported version 3 keystore (${shortMessage}). ${remedy}`;
}
