import { bytesToHex, hexToBytes } from "../../protocol/hex";
import { hkdf } from "../keys/hkdf";

/*
 * Encrypts private files before they are stored. The format must never change, and is specified in
 * `docs/specification/apps/world-files.md#private-files`.
 */

type Bytes = Uint8Array<ArrayBuffer>;

const bytesOf = (text: string): Bytes => Uint8Array.from(new TextEncoder().encode(text));

/** The magic bytes at the start of every private file. */
export const PRIVATE_MARK = bytesOf("COSPRIV1");
const HEADER_BYTES = PRIVATE_MARK.length + 32;
const NAME_BYTES = 255;
/**
 * The maximum number of bytes that encryption adds to a file's content, for the header, the file name and the
 * authentication tag.
 */
export const MAX_ADDED_BYTES = HEADER_BYTES + 1 + NAME_BYTES + 16;
/** The AES-GCM parameters. A constant nonce is safe here, because each key encrypts only one plaintext. */
const CIPHER = { name: "AES-GCM", iv: new Uint8Array(12) };

export interface NamedFile {
  readonly name: string;
  readonly content: Uint8Array;
}

const derive = (material: string, purpose: "salt" | "key", salt: Bytes): Promise<Uint8Array> =>
  hkdf(hexToBytes(material), `cos-gamenet/file/${purpose}/1`, 32, salt);

const cipherKey = (key: string) =>
  crypto.subtle.importKey("raw", hexToBytes(key) as Bytes, CIPHER.name, false, ["encrypt", "decrypt"]);

function joined(...parts: readonly Uint8Array[]): Bytes {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  parts.reduce((at, part) => {
    whole.set(part, at);
    return at + part.length;
  }, 0);
  return whole;
}

export const isPrivate = (start: Uint8Array): boolean => PRIVATE_MARK.every((byte, at) => start[at] === byte);

/** Derives the encryption key of a private file, as 0x-prefixed hex. The key cannot decrypt any other file. */
export const fileKeyOf = async (material: string, file: Uint8Array): Promise<string> =>
  bytesToHex(await derive(material, "key", file.slice(PRIVATE_MARK.length, HEADER_BYTES)));

/**
 * Encrypts a file's content together with its name, of which only the last 255 bytes are kept. Encryption is
 * deterministic, so the same owner, name and content always produce the same bytes.
 * @param material The owner's private key, or a wallet's compact signature, as 0x-prefixed hex.
 */
export async function encryptFile(material: string, { name, content }: NamedFile): Promise<Uint8Array> {
  const named = bytesOf(name).slice(-NAME_BYTES);
  const plain = joined(Uint8Array.of(named.length), named, content);
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", plain));
  const header = joined(PRIVATE_MARK, await derive(material, "salt", hash));
  const key = await cipherKey(await fileKeyOf(material, header));
  return joined(header, new Uint8Array(await crypto.subtle.encrypt(CIPHER, key, plain)));
}

/**
 * Decrypts a private file. Returns `undefined` if the data is not a private file, or if the key does not decrypt it.
 */
export async function decryptFile(key: string, file: Uint8Array): Promise<NamedFile | undefined> {
  if (!isPrivate(file)) return undefined;
  const opening = crypto.subtle.decrypt(CIPHER, await cipherKey(key), file.subarray(HEADER_BYTES) as Bytes);
  const plain = await opening.then((buffer) => new Uint8Array(buffer)).catch(() => undefined);
  if (plain === undefined) return undefined;
  const end = 1 + (plain[0] ?? 0);
  return { name: new TextDecoder().decode(plain.subarray(1, end)), content: plain.subarray(end) };
}
