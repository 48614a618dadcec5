import { createCipheriv, createDecipheriv, createHash, randomBytes, scrypt } from "node:crypto";
import { RelayerError } from "../errors";
import { requireKnownFormat } from "../version";
import { ByteReader, damagedBackup } from "./byteReader";

/*
 * A backup file is a header followed by encrypted chunks. Integers are big-endian.
 *
 * The header has 8 magic bytes, a u32 format version, the base-2 logarithm of scrypt's cost N as a u32, a 16-byte salt,
 * 16 bytes that confirm the password, and the first 16 bytes of the SHA-256 hash of all these. Later formats must keep
 * the header's size, magic bytes, version and hash in place.
 *
 * Each chunk holds 64 KiB, encrypted with AES-256-GCM, except that the last one is always shorter. Its nonce consists of
 * its index and a flag for the last chunk, so chunks cannot be changed, reordered or cut off unnoticed. This is the
 * STREAM construction of Hoang, Reyhanitabar, Rogaway and Vizár (2015).
 */

const MAGIC = Buffer.from("COSBACK\n", "latin1");
/** Format 2 adds remote stores. A release that knows only format 1 refuses it, instead of restoring only the files. */
const FORMAT = 2;
const AT = { format: 8, cost: 12, salt: 16, confirmation: 32, hash: 48, end: 64 } as const;
const CHUNK_BYTES = 65_536;
/** Decompressing a piece takes a trip to another thread, so chunks are passed on together. */
const CHUNKS_AT_ONCE = 16;
const TAG_BYTES = 16;
const KEY_BYTES = 32;
/** The same cost as that of keystores. The maximum keeps a hostile header from demanding more than 1 GiB of memory. */
const COST = { usual: 17, max: 20 } as const;

/** True if a file that starts with these bytes is a backup. */
export const isBackup = (start: Buffer): boolean => start.subarray(0, MAGIC.length).equals(MAGIC);

const hashOf = (header: Buffer): Buffer =>
  createHash("sha256")
    .update(header.subarray(0, AT.hash))
    .digest()
    .subarray(0, AT.end - AT.hash);

/** Derives the encryption key, and the bytes that confirm the password, from a header's cost and salt. */
function deriveKey(password: string, header: Buffer): Promise<readonly [key: Buffer, confirmation: Buffer]> {
  const N = 2 ** header.readUInt32BE(AT.cost);
  const salt = header.subarray(AT.salt, AT.confirmation);
  const length = KEY_BYTES + AT.hash - AT.confirmation;
  return new Promise((resolve, reject) => {
    scrypt(password.normalize("NFKC"), salt, length, { N, r: 8, p: 1, maxmem: 2 ** 20 + 2_048 * N }, (error, bytes) =>
      error === null ? resolve([bytes.subarray(0, KEY_BYTES), bytes.subarray(KEY_BYTES)]) : reject(error),
    );
  });
}

function nonceOf(index: bigint, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeBigUInt64BE(index);
  nonce.writeUInt32BE(Number(isLast), 8);
  return nonce;
}

/**
 * Encrypts a stream with a password.
 * @param cost The base-2 logarithm of scrypt's N.
 */
export async function* encrypt(
  plain: AsyncIterable<Uint8Array>,
  password: string,
  cost: number = COST.usual,
): AsyncGenerator<Uint8Array> {
  const header = Buffer.alloc(AT.end);
  MAGIC.copy(header);
  header.writeUInt32BE(FORMAT, AT.format);
  header.writeUInt32BE(cost, AT.cost);
  randomBytes(AT.confirmation - AT.salt).copy(header, AT.salt);
  const [key, confirmation] = await deriveKey(password, header);
  confirmation.copy(header, AT.confirmation);
  hashOf(header).copy(header, AT.hash);
  yield header;
  const input = new ByteReader(plain);
  for (let index = 0n, isLast = false; !isLast; index++) {
    const chunk = await input.upTo(CHUNK_BYTES);
    isLast = chunk.length < CHUNK_BYTES;
    const cipher = createCipheriv("aes-256-gcm", key, nonceOf(index, isLast));
    yield Buffer.concat([cipher.update(chunk), cipher.final(), cipher.getAuthTag()]);
  }
}

/** The keys that one password has given, by the header of their backup. Deriving one takes half a second. */
export type DerivedKeys = Map<string, ReturnType<typeof deriveKey>>;

/**
 * Decrypts what {@link encrypt} produced. Every chunk is authenticated before it is yielded.
 * @throws BACKUP_DAMAGED, BACKUP_PASSWORD_INVALID or DATA_TOO_NEW.
 */
export async function* decrypt(
  encrypted: AsyncIterable<Uint8Array>,
  password: string,
  keys: DerivedKeys = new Map(),
): AsyncGenerator<Uint8Array> {
  const input = new ByteReader(encrypted);
  const header = await input.exactly(AT.end);
  if (!isBackup(header)) throw damagedBackup("it is not a backup file");
  if (!hashOf(header).equals(header.subarray(AT.hash))) throw damagedBackup("its header has changed");
  requireKnownFormat("The backup", header.readUInt32BE(AT.format), FORMAT);
  const cost = header.readUInt32BE(AT.cost);
  if (cost < 1 || cost > COST.max) throw damagedBackup("its key derivation cost is out of range");
  const [key, confirmation] = await keys.getOrInsertComputed(header.toString("hex"), () => deriveKey(password, header));
  if (!confirmation.equals(header.subarray(AT.confirmation, AT.hash))) {
    throw new RelayerError(
      "BACKUP_PASSWORD_INVALID",
      "The password does not open this backup. Use the password or the password file that made it.",
    );
  }
  const ready: Buffer[] = [];
  for (let index = 0n, isLast = false; !isLast; index++) {
    const chunk = await input.upTo(CHUNK_BYTES + TAG_BYTES);
    isLast = chunk.length < CHUNK_BYTES + TAG_BYTES;
    ready.push(decryptChunk(chunk, key, nonceOf(index, isLast)));
    if (isLast || ready.length === CHUNKS_AT_ONCE) yield Buffer.concat(ready.splice(0));
  }
}

function decryptChunk(chunk: Buffer, key: Buffer, nonce: Buffer): Buffer {
  try {
    const decipher = createDecipheriv("aes-256-gcm", key, nonce, { authTagLength: TAG_BYTES });
    decipher.setAuthTag(chunk.subarray(-TAG_BYTES));
    const plain = decipher.update(chunk.subarray(0, -TAG_BYTES));
    // This checks the tag. GCM has no padding, so it returns no more bytes.
    decipher.final();
    return plain;
  } catch (error) {
    throw damagedBackup("it is truncated, or a checksum does not match", error);
  }
}
