import { SigningKey, Wallet, computeAddress, encryptKeystoreJson, getAddress, hexlify, scrypt } from "ethers";
import { scrypt as nativeScrypt } from "node:crypto";
import { readFile, stat, writeFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { certificateDigest, type Certificate, type RollupTarget } from "../../protocol/layer2/batches/certificate";
import {
  headerDigest,
  rotationDigest,
  type Header,
  type Rotation,
  type Target,
} from "../../protocol/crosschain/header";
import { RelayerError } from "../errors";
import type { AttestationSigner, CertificateSigner } from "../ports";
import { printError, printQuestion } from "../../sdk/terminal";

/** Where a private key comes from: an encrypted keystore file, or plain text on local chains. */
export type LocalKeySource =
  | { readonly keystore: string; readonly passwordFile: string | undefined }
  | { readonly privateKey: string };

/** Paths of the PEM files with which a remote signer and its client authenticate each other. */
export interface SignerTlsFiles {
  /** The signer's own certificate, or that of its authority. If it is set, no other authority is trusted. */
  readonly caFile?: string | undefined;
  /** The client's certificate, followed by any intermediate certificates. */
  readonly certificateFile?: string | undefined;
  /** The unencrypted private key of the client's certificate. */
  readonly keyFile?: string | undefined;
}

/** A key that a remote signer holds. */
export interface RemoteKeySource {
  readonly address: string;
  /** The signer's URL, or one URL per decimal chain ID, because a signer signs transactions for only one chain. */
  readonly rpc: string | Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  readonly tls?: SignerTlsFiles | undefined;
}

export type KeySource = LocalKeySource | RemoteKeySource;

/** scrypt cost of keystores. The light one takes milliseconds, protects nothing and is for local chains only. */
const SCRYPT_N = 131_072;
const LIGHT_SCRYPT_N = 2;

export interface KeyOptions {
  /** Prompts for a keystore's password. Undefined if there is no terminal. */
  readonly prompt: ((question: string) => Promise<string>) | undefined;
  readonly warn: (message: string, context: Readonly<Record<string, unknown>>) => void;
}

/** Replaces ethers' scrypt with the native one, which takes a tenth of the time. */
function useNativeScrypt(): void {
  scrypt.register(
    (password, salt, N, r, p, length) =>
      new Promise((resolve, reject) => {
        nativeScrypt(password, salt, length, { N, r, p, maxmem: 2 ** 20 + 256 * N * r }, (error, key) =>
          error === null ? resolve(hexlify(key)) : reject(error),
        );
      }),
  );
}

const configError = (message: string, path: string, cause?: unknown): RelayerError =>
  new RelayerError("KEYSTORE_INVALID", message, { context: { path }, cause });

async function readText(path: string, what: string): Promise<string> {
  try {
    return await readFile(path, "utf8");
  } catch (error) {
    throw configError(`${what} cannot be read: ${path}`, path, error);
  }
}

/** Warns if users other than the owner may read a file. */
async function warnIfShared(path: string, options: KeyOptions): Promise<void> {
  // Windows uses access control lists instead of modes, and Node reports every file there as readable by everyone.
  if (process.platform === "win32") return;
  const { mode } = await stat(path);
  if ((mode & 0o077) !== 0) options.warn("other users can read this file, restrict it with chmod 600", { path });
}

/** Loads a private key; decrypting a keystore takes about a second. */
export async function loadPrivateKey(source: LocalKeySource, options: KeyOptions): Promise<string> {
  if ("privateKey" in source) return source.privateKey;
  const json = await readText(source.keystore, "the keystore");
  await warnIfShared(source.keystore, options);
  let password: string;
  if (source.passwordFile !== undefined) {
    password = (await readText(source.passwordFile, "the password file")).replace(/\r?\n$/, "");
    await warnIfShared(source.passwordFile, options);
  } else if (options.prompt !== undefined) {
    password = await options.prompt(`Password for ${source.keystore}: `);
  } else {
    throw configError(
      "Cannot ask for the keystore password because there is no terminal. " +
        "Provide a password file with passwordFile, --password-file or KEYSTORE_PASSWORD_FILE.",
      source.keystore,
    );
  }
  useNativeScrypt();
  try {
    return (await Wallet.fromEncryptedJson(json, password)).privateKey;
  } catch (error) {
    const wrongPassword = error instanceof Error && error.message.includes("incorrect password");
    throw configError(
      wrongPassword ? "the password does not open the keystore" : "the file is not an encrypted JSON keystore",
      source.keystore,
      error,
    );
  }
}

/** Writes a keystore readable by its owner only, never over an existing file. Returns its address. */
export async function writeKeystore(
  path: string,
  privateKey: string,
  password: string,
  options: { readonly light: boolean },
): Promise<string> {
  if (password.length === 0) throw configError("The keystore password must not be empty.", path);
  useNativeScrypt();
  const address = computeAddress(privateKey);
  const json = await encryptKeystoreJson({ address, privateKey }, password, {
    scrypt: { N: options.light ? LIGHT_SCRYPT_N : SCRYPT_N, r: 8, p: 1 },
  });
  try {
    await writeFile(path, `${json}\n`, { flag: "wx", mode: 0o600 });
  } catch (error) {
    throw configError(`the keystore cannot be written: ${path}`, path, error);
  }
  return address;
}

/** Reads a keystore's address; needs no password. */
export async function keystoreAddress(path: string): Promise<string> {
  const json = await readText(path, "the keystore");
  try {
    const { address } = JSON.parse(json) as { readonly address?: unknown };
    if (typeof address === "string") return getAddress(address.startsWith("0x") ? address : `0x${address}`);
  } catch (error) {
    throw configError("the file is not an encrypted JSON keystore", path, error);
  }
  throw configError("the keystore does not contain an address", path);
}

/** Signs headers, rotations and certificates with a local key, which is never exposed. */
export class KeySigner implements AttestationSigner, CertificateSigner {
  readonly address: string;
  readonly #key: SigningKey;

  constructor(privateKey: string) {
    this.#key = new SigningKey(privateKey);
    this.address = computeAddress(this.#key.publicKey);
  }

  signHeader = (header: Header, target: Target): string => this.sign(headerDigest(header, target));

  signRotation = (rotation: Rotation, target: Target): string => this.sign(rotationDigest(rotation, target));

  signCertificate = (certificate: Certificate, target: RollupTarget): string =>
    this.sign(certificateDigest(certificate, target));

  private sign(digest: string): string {
    return this.#key.sign(digest).compactSerialized;
  }
}

/** Prompts on the terminal without echo; undefined without a terminal. */
export function terminalPrompt(): KeyOptions["prompt"] {
  if (!process.stdin.isTTY) return undefined;
  return (question) =>
    new Promise((resolve) => {
      const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
      const lines = createInterface({ input: process.stdin, output: silent, terminal: true });
      printQuestion(question);
      lines.question("", (response) => {
        lines.close();
        printError("");
        resolve(response);
      });
    });
}

/** Address of a key; needs no password. */
export async function addressOf(source: KeySource): Promise<string> {
  if ("rpc" in source) return getAddress(source.address);
  return "privateKey" in source ? computeAddress(source.privateKey) : keystoreAddress(source.keystore);
}
