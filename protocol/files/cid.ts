import { bytesToHex, hexToBytes } from "../hex";

/*
 * Content identifiers (CIDs) for files. They match the CIDs that IPFS computes with its `unixfs-v1-2025` profile
 * (IPIP-499).
 */

/**
 * The size of a leaf block, in bytes. A file up to this size is a single raw block. A larger file is a root block that
 * links to raw leaf blocks.
 */
export const BLOCK_BYTES = 2 ** 20;
/** The maximum size of a file, in bytes. It matches the limit in the `Files` contract. */
export const MAX_FILE_BYTES = 64 * BLOCK_BYTES;
/** Matches a base32 CIDv1 of a raw or dag-pb block with a SHA-256 hash. */
export const CID = /^baf(krei|ybei)[a-h][a-z2-7]{50}[aeimquy4]$/;

const RAW = 0x55;
const DAG_PB = 0x70;
const CID_BYTES = 36;
const BASE_32 = "abcdefghijklmnopqrstuvwxyz234567";

/** Identifies a file by its IPFS content identifier (CID) and its size in bytes. */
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

/** Extracts the SHA-256 digest from a CID, in hex. Contracts identify files by this digest. */
export const digestOf = (cid: string): string => bytesToHex(Uint8Array.from(binaryOf(cid).slice(4)));

/** Reconstructs a file's CID from the digest and size that a contract stores. */
export const fileAt = (digest: string, size: number): FileId => ({
  cid: cidOf(size > BLOCK_BYTES ? DAG_PB : RAW, digest),
  size,
});

/** Extracts the CID from a URI of the form `ipfs://<cid>`. Returns undefined for any other URI. */
export const cidIn = (uri: string): string | undefined =>
  uri.startsWith("ipfs://") && CID.test(uri.slice(7)) ? uri.slice(7) : undefined;

const varint = (value: number): number[] => (value < 128 ? [value] : [(value & 127) | 128, ...varint(value >>> 7)]);
/** Encodes a varint field in the Protocol Buffers format. `bytesField` does the same for a length-delimited field. */
const numberField = (field: number, value: number): number[] => [field << 3, ...varint(value)];
const bytesField = (field: number, bytes: readonly number[]): number[] => [
  (field << 3) | 2,
  ...varint(bytes.length),
  ...bytes,
];

/** Encodes the dag-pb root block that links to a file's leaf blocks. */
export function rootOf(leaves: readonly FileId[]): Uint8Array {
  const links = leaves.flatMap(({ cid, size }) =>
    bytesField(2, [...bytesField(1, binaryOf(cid)), ...bytesField(2, []), ...numberField(3, size)]),
  );
  const total = leaves.reduce((sum, { size }) => sum + size, 0);
  const sizes = leaves.flatMap(({ size }) => numberField(4, size));
  // The UnixFS data holds the type "file", the total size, and the size of each leaf.
  return Uint8Array.from([...links, ...bytesField(1, [...numberField(1, 2), ...numberField(3, total), ...sizes])]);
}

/** Returns true if a CID refers to a root block, which links to the leaf blocks that hold the content. */
export const isRoot = (cid: string): boolean => cid.startsWith("bafybei");

/** Returns the CIDs of the leaf blocks that a root block links to. The root must have been created by `blocksOf`. */
export function leavesOf(root: Uint8Array): readonly string[] {
  const leaves: string[] = [];
  // In each link, the second byte is the length, and the CID starts at the fifth byte.
  for (let at = 0; root[at] === 0x12; at += 2 + (root[at + 1] as number)) {
    leaves.push(textOf(root.subarray(at + 4, at + 4 + CID_BYTES)));
  }
  return leaves;
}
