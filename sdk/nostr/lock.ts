import { decrypt, encrypt, getConversationKey } from "nostr-tools/nip44";
import { generateSecretKey, getPublicKey } from "nostr-tools/pure";
import { bytesToHex, hexToBytes, wordToHex } from "../../protocol/hex";
import type { Lock } from "../../protocol/files/scene";
import { RelayError } from "./relayError";

/**
 * The header of a locked (token-gated) file. After `LOCK1`, it contains a one-time Nostr public key, followed by the
 * item ID and the file's encryption key. The latter two are encrypted for the key server with the one-time key.
 */
const HEADER = /^LOCK1([0-9a-f]{64})([\w+/]{260})$/;
const HEADER_BYTES = 329;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
/** The number of bytes that locking adds to a file's content. */
export const LOCK_BYTES = HEADER_BYTES + NONCE_BYTES + TAG_BYTES;

/**
 * Locks a file by encrypting it with AES-256-GCM under a new random key. The key is stored in the file's header, where
 * only the lock's key server can decrypt it. This makes no network request.
 */
export async function lockFile(bytes: Uint8Array, { item, keyServer }: Lock): Promise<Uint8Array> {
  const key = bytesToHex(crypto.getRandomValues(new Uint8Array(32))).slice(2);
  const sealer = generateSecretKey();
  const sealed = encrypt(wordToHex(BigInt(item)).slice(2) + key, getConversationKey(sealer, keyServer));
  const file = new Uint8Array(LOCK_BYTES + bytes.length);
  file.set(new TextEncoder().encode(`LOCK1${getPublicKey(sealer)}${sealed}`));
  file.set(crypto.getRandomValues(new Uint8Array(NONCE_BYTES)), HEADER_BYTES);
  file.set(await cipher("encrypt", file, key, bytes), HEADER_BYTES + NONCE_BYTES);
  return file;
}

/**
 * Decrypts a locked file with the key that `Visit.keyOf` returned.
 * @throws `BAD_LOCK` if the file is corrupt or the key is wrong.
 */
export function unlockFile(file: Uint8Array, key: string): Promise<Uint8Array> {
  return cipher("decrypt", file, key, file.subarray(HEADER_BYTES + NONCE_BYTES)).catch((cause: unknown): never => {
    throw new RelayError("BAD_LOCK", { cause });
  });
}

/**
 * Returns the header of a locked file, which is the only part that its key server needs.
 * @throws `BAD_LOCK` if the file has no valid header.
 */
export function headerOf(file: Uint8Array): string {
  const header = new TextDecoder().decode(file.subarray(0, HEADER_BYTES));
  if (!HEADER.test(header)) throw new RelayError("BAD_LOCK");
  return header;
}

/**
 * Decrypts a locked file's header with a key server's secret key, and returns the item ID and the file's key. Returns
 * `undefined` if the header is corrupt or was encrypted for another key server.
 */
export function openHeader(header: string, secret: Uint8Array): { item: bigint; key: string } | undefined {
  try {
    const [, sealer = "", sealed = ""] = HEADER.exec(header) ?? [];
    const text = decrypt(sealed, getConversationKey(secret, sealer));
    return /^[0-9a-f]{128}$/.test(text) ? { item: BigInt(`0x${text.slice(0, 64)}`), key: text.slice(64) } : undefined;
  } catch {
    return undefined;
  }
}

async function cipher(use: "encrypt" | "decrypt", file: Uint8Array, key: string, data: Uint8Array) {
  const copy = (from: number, length: number) => new Uint8Array(file.subarray(from, from + length));
  const mode = { name: "AES-GCM", additionalData: copy(0, HEADER_BYTES), iv: copy(HEADER_BYTES, NONCE_BYTES) };
  const secret = await crypto.subtle.importKey("raw", new Uint8Array(hexToBytes(`0x${key}`)), mode.name, false, [use]);
  return new Uint8Array(await crypto.subtle[use](mode, secret, new Uint8Array(data)));
}
