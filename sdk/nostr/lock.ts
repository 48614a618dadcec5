import { decrypt, encrypt, getConversationKey } from "nostr-tools/nip44";
import { generateSecretKey, getPublicKey } from "nostr-tools/pure";
import { bytesToHex, hexToBytes, wordToHex } from "../../protocol/hex";
import type { Lock } from "../../protocol/apps/world/scene";
import { RelayError } from "./relayError";

/** A locked file begins with a one-time Nostr key, and with the item and the file's key sealed by it for the key host. */
const HEADER = /^LOCK1([0-9a-f]{64})([\w+/]{260})$/;
const [HEADER_BYTES, NONCE_BYTES, TAG_BYTES] = [329, 12, 16];
/** Bytes by which a locked file is longer than its content. */
export const LOCK_BYTES = HEADER_BYTES + NONCE_BYTES + TAG_BYTES;

/** Encrypts a file by AES-256-GCM with a new key, which only the lock's key host can read. Asks no server. */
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

/** Decrypts a locked file with the key from `Visit.keyOf`. Throws BAD_LOCK. */
export function unlockFile(file: Uint8Array, key: string): Promise<Uint8Array> {
  return cipher("decrypt", file, key, file.subarray(HEADER_BYTES + NONCE_BYTES)).catch((cause: unknown): never => {
    throw new RelayError("BAD_LOCK", { cause });
  });
}

/** Returns the part of a locked file that its key host needs. Throws BAD_LOCK. */
export function headerOf(file: Uint8Array): string {
  const header = new TextDecoder().decode(file.subarray(0, HEADER_BYTES));
  if (!HEADER.test(header)) throw new RelayError("BAD_LOCK");
  return header;
}

/** Reads a header with a key host's secret key; undefined if it is damaged, or for another host. */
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
