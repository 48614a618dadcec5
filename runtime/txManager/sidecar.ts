import { RLP } from "@ethereumjs/rlp";
import { BLOB_BYTES } from "../../protocol/layer2/batches/blobs";
import type { SidecarBlob } from "../ports";

/** Type byte of blob transactions (EIP-4844). */
const TYPE = "03";
/** Blob gas per blob. */
export const GAS_PER_BLOB = 131_072n;

/** Compressed point at infinity: commitment and proof of an all-zero blob. */
const INFINITY = Uint8Array.from({ length: 48 }, (_, at) => (at === 0 ? 0xc0 : 0));

/** An all-zero blob, the minimum for a blob transaction. */
export const EMPTY_BLOB: SidecarBlob = { blob: new Uint8Array(BLOB_BYTES), commitment: INFINITY, proof: INFINITY };

/**
 * Network form of a signed blob transaction: transaction, blobs, commitments and proofs (EIP-4844, sidecar version 0).
 * Encoded here because ethers takes a third of a second per blob.
 */
export function withSidecar(raw: string, blobs: readonly SidecarBlob[]): string {
  if (!raw.startsWith(`0x${TYPE}`)) {
    throw new TypeError("cannot attach blobs to this transaction, because it is not a blob transaction (type 3)");
  }
  const all = (of: keyof SidecarBlob): Uint8Array[] => blobs.map((each) => each[of]);
  const signed = RLP.decode(Buffer.from(raw.slice(4), "hex"));
  return `0x${TYPE}${Buffer.from(RLP.encode([signed, all("blob"), all("commitment"), all("proof")])).toString("hex")}`;
}
