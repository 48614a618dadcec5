import { bytesToHex, hexToBytes } from "../../protocol/hex";
import { hkdf } from "../keys/hkdf";

/* Files that are encrypted before they are stored. `docs/privacy.md` has the format. Never change it. */

type Bytes = Uint8Array<ArrayBuffer>;

const bytesOf = (text: string): Bytes => Uint8Array.from(new TextEncoder().encode(text));

/** The first bytes of each private file. */
export const PRIVATE_MARK = bytesOf("COSPRIV1");
const HEADER_BYTES = PRIVATE_MARK.length + 32;
const NAME_BYTES = 255;
/** Most bytes by which a private file is longer than its content: header, name, and the cipher's tag. */
export const MAX_ADDED_BYTES = HEADER_BYTES + 1 + NAME_BYTES + 16;
/** A key encrypts one text only, so the nonce need not vary. */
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
  parts.reduce((at, part) => (whole.set(part, at), at + part.length), 0);
  return whole;
}

export const isPrivate = (start: Uint8Array): boolean => PRIVATE_MARK.every((byte, at) => start[at] === byte);

/** Derives the key of a private file, as 0x hex. It opens no other file. */
export const fileKeyOf = async (material: string, file: Uint8Array): Promise<string> =>
  bytesToHex(await derive(material, "key", file.slice(PRIVATE_MARK.length, HEADER_BYTES)));

/**
 * Encrypts a file with the end of its name. The same owner, name and content give the same bytes.
 * @param material The owner's private key, or a wallet's compact signature. As 0x hex.
 */
export async function encryptFile(material: string, { name, content }: NamedFile): Promise<Uint8Array> {
  const named = bytesOf(name).slice(-NAME_BYTES);
  const plain = joined(Uint8Array.of(named.length), named, content);
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", plain));
  const header = joined(PRIVATE_MARK, await derive(material, "salt", hash));
  const key = await cipherKey(await fileKeyOf(material, header));
  return joined(header, new Uint8Array(await crypto.subtle.encrypt(CIPHER, key, plain)));
}

/** Decrypts a private file; undefined if it is none, or the key is another's. */
export async function decryptFile(key: string, file: Uint8Array): Promise<NamedFile | undefined> {
  if (!isPrivate(file)) return undefined;
  const opening = crypto.subtle.decrypt(CIPHER, await cipherKey(key), file.subarray(HEADER_BYTES) as Bytes);
  const plain = await opening.then((buffer) => new Uint8Array(buffer)).catch(() => undefined);
  if (plain === undefined) return undefined;
  const end = 1 + (plain[0] ?? 0);
  return { name: new TextDecoder().decode(plain.subarray(1, end)), content: plain.subarray(end) };
}
