import { bytesToHex, hexToBytes } from "../hex";

/* Files under the names that IPFS gives them by its profile `unixfs-v1-2025` (IPIP-499). */

/** Size of a leaf. A file of up to this size is one raw block; a larger one is a root over raw leaves. */
export const BLOCK_BYTES = 2 ** 20;
/** Largest file, as in `Files`. */
export const MAX_FILE_BYTES = 64 * BLOCK_BYTES;
/** A CIDv1 in base 32 of a raw or a dag-pb block, by SHA-256. */
export const CID = /^baf(krei|ybei)[a-h][a-z2-7]{50}[aeimquy4]$/;

const [RAW, DAG_PB] = [0x55, 0x70];
const CID_BYTES = 36;
const BASE_32 = "abcdefghijklmnopqrstuvwxyz234567";

/** A file's identity. @property size In bytes. */
export interface FileId {
  readonly cid: string;
  readonly size: number;
}

export interface Block {
  readonly cid: string;
  readonly bytes: Uint8Array;
}

function textOf(cid: Iterable<number>): string {
  const bits = [...cid].map((byte) => byte.toString(2).padStart(8, "0")).join("");
  return `b${bits.replace(/.{1,5}/g, (five) => BASE_32[parseInt(five.padEnd(5, "0"), 2)] as string)}`;
}

function binaryOf(cid: string): number[] {
  const bits = [...cid.slice(1)].map((letter) => BASE_32.indexOf(letter).toString(2).padStart(5, "0")).join("");
  return Array.from(bits.matchAll(/.{8}/g), ([eight]) => parseInt(eight, 2));
}

const cidOf = (codec: number, digest: string): string => textOf([1, codec, 0x12, 32, ...hexToBytes(digest)]);

/** Returns the SHA-256 digest in a CID, in hex, by which contracts name a file. */
export const digestOf = (cid: string): string => bytesToHex(Uint8Array.from(binaryOf(cid).slice(4)));

/** Returns the file that a contract names by digest and size. */
export const fileAt = (digest: string, size: number): FileId => ({
  cid: cidOf(size > BLOCK_BYTES ? DAG_PB : RAW, digest),
  size,
});

/** Returns the CID in a URI of the form `ipfs://<cid>`; undefined for any other. */
export const cidIn = (uri: string): string | undefined =>
  uri.startsWith("ipfs://") && CID.test(uri.slice(7)) ? uri.slice(7) : undefined;

const varint = (value: number): number[] => (value < 128 ? [value] : [(value & 127) | 128, ...varint(value >>> 7)]);
/** Fields of Protocol Buffers. */
const numberField = (field: number, value: number): number[] => [field << 3, ...varint(value)];
const bytesField = (field: number, bytes: readonly number[]): number[] => [
  (field << 3) | 2,
  ...varint(bytes.length),
  ...bytes,
];

/** Returns the root block over a file's leaves. */
export function rootOf(leaves: readonly FileId[]): Uint8Array {
  const links = leaves.flatMap(({ cid, size }) =>
    bytesField(2, [...bytesField(1, binaryOf(cid)), ...bytesField(2, []), ...numberField(3, size)]),
  );
  const total = leaves.reduce((sum, { size }) => sum + size, 0);
  const sizes = leaves.flatMap(({ size }) => numberField(4, size));
  // UnixFS: the type "file", its size, and those of its leaves.
  return Uint8Array.from([...links, ...bytesField(1, [...numberField(1, 2), ...numberField(3, total), ...sizes])]);
}

/** True if a CID names a root, whose leaves have the content. */
export const isRoot = (cid: string): boolean => cid.startsWith("bafybei");

/** Returns the CIDs of the leaves of a root that `blocksOf` has made. */
export function leavesOf(root: Uint8Array): readonly string[] {
  const leaves: string[] = [];
  // Each link has its length in the second byte, and its CID from the fifth.
  for (let at = 0; root[at] === 0x12; at += 2 + (root[at + 1] as number))
    leaves.push(textOf(root.subarray(at + 4, at + 4 + CID_BYTES)));
  return leaves;
}
