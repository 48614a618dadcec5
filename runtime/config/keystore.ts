import { SigningKey, computeAddress, encryptKeystoreJson, getAddress, type HDNodeWallet, type Wallet } from "ethers";
import { stat } from "node:fs/promises";
import { certificateDigest, type Certificate, type RollupTarget } from "../../protocol/layer2/batches/certificate";
import {
  headerDigest,
  rotationDigest,
  type Header,
  type Rotation,
  type Target,
} from "../../protocol/crosschain/header";
import { createPrivateFile } from "../files/operatorFiles";
import type { AttestationSigner, CertificateSigner } from "../ports";
import { misreadKeystoreWarning, openWithPasswordFile } from "../secrets/misreadPassword";
import { passwordIn, readPasswordFile } from "../secrets/passwordFile";
import type { Prompt } from "../secrets/passwordPrompt";
import { decryptKeystore, keystoreError, readKeystore, useNativeScrypt, type KeystoreFile } from "./keystoreFile";

/** An encrypted keystore file. Without a password file, the user is prompted. */
export interface KeystoreSource {
  readonly keystore: string;
  readonly passwordFile: string | undefined;
}

/** Where a private key comes from: an encrypted keystore file, or plain text on local chains. */
export type LocalKeySource = KeystoreSource | { readonly privateKey: string };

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
  readonly prompt: Prompt | undefined;
  readonly warn: (message: string, context: Readonly<Record<string, unknown>>) => void;
}

/** The addresses of the keystores that state none and have been decrypted, by the keystore's content. */
const decryptedAddresses = new Map<string, string>();
/** The keys that were decrypted at a prompt to learn their address. Each spares the next load a second prompt. */
const promptedKeys = new Map<string, string>();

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
  const file = await readKeystore(source.keystore);
  await warnIfShared(file.path, options);
  const prompted = source.passwordFile === undefined ? promptedKeys.get(file.json) : undefined;
  if (prompted === undefined) return (await openKeystore(file, source.passwordFile, options)).privateKey;
  promptedKeys.delete(file.json);
  return prompted;
}

/** Decrypts a keystore with its password file, or else with a password that the user types. */
export async function openKeystore(
  file: KeystoreFile,
  passwordFile: string | undefined,
  options: KeyOptions,
): Promise<Wallet | HDNodeWallet> {
  if (passwordFile === undefined) return openAtPrompt(file, options.prompt);
  const { path } = file;
  const given = readPasswordFile(passwordFile, "KEYSTORE_INVALID");
  await warnIfShared(passwordFile, options);
  const opened = await openWithPasswordFile(given, (password) => decryptKeystore(file, password));
  if (opened === undefined) {
    const { doubt } = passwordIn(given);
    const wrong = `the password in ${passwordFile} does not open the keystore ${path}`;
    throw keystoreError(doubt === undefined ? wrong : `${wrong}. ${doubt}`, path);
  }
  if (opened.isMisread) options.warn(misreadKeystoreWarning(path, given), { path });
  return opened.content;
}

async function openAtPrompt(file: KeystoreFile, prompt: Prompt | undefined): Promise<Wallet | HDNodeWallet> {
  const { path } = file;
  if (prompt === undefined) {
    throw keystoreError(
      `Cannot ask for the password of ${path} because there is no terminal. ` +
        "Provide a password file with passwordFile, --password-file or KEYSTORE_PASSWORD_FILE.",
      path,
    );
  }
  const wallet = await decryptKeystore(file, await prompt(`Password for ${path}: `));
  if (wallet !== undefined) return wallet;
  throw keystoreError("the password does not open the keystore. If a password file created it, use that file", path);
}

/** Writes a keystore readable by its owner only, never over an existing file. Returns its address. */
export async function writeKeystore(
  path: string,
  privateKey: string,
  password: string,
  options: { readonly light: boolean },
): Promise<string> {
  if (password.length === 0) throw keystoreError("The keystore password must not be empty.", path);
  useNativeScrypt();
  const address = computeAddress(privateKey);
  const json = await encryptKeystoreJson({ address, privateKey }, password, {
    scrypt: { N: options.light ? LIGHT_SCRYPT_N : SCRYPT_N, r: 8, p: 1 },
  });
  const isCreated = await createPrivateFile(path, `${json}\n`).catch((error: unknown) => {
    throw keystoreError(`the keystore cannot be written: ${path}`, path, error);
  });
  if (!isCreated) throw keystoreError(`the keystore cannot be written, because the file exists: ${path}`, path);
  return address;
}

/**
 * Returns a keystore's address. Only a keystore that does not state it, as Foundry's do not, is decrypted, with the
 * password file or else the prompt.
 */
export async function keystoreAddress(
  path: string,
  passwordFile?: string,
  prompt?: Prompt,
  warn: KeyOptions["warn"] = () => undefined,
): Promise<string> {
  const file = await readKeystore(path);
  const known = file.address ?? decryptedAddresses.get(file.json);
  if (known !== undefined) return known;
  // A program that loads the key afterwards gets the warnings then.
  const { address, privateKey } = await openKeystore(file, passwordFile, { prompt, warn });
  decryptedAddresses.set(file.json, address);
  if (passwordFile === undefined) promptedKeys.set(file.json, privateKey);
  return address;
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

/** Returns the address of a key. See {@link keystoreAddress} for when that needs a password. */
export async function addressOf(source: KeySource, prompt?: Prompt): Promise<string> {
  if ("rpc" in source) return getAddress(source.address);
  if ("privateKey" in source) return computeAddress(source.privateKey);
  return keystoreAddress(source.keystore, source.passwordFile, prompt);
}
