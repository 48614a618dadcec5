import type { BlobOpening } from "../../../protocol/layer2/batches/blobs";
import type { SidecarBlob } from "../../../runtime/ports";

/** KZG operations on blobs. Some take a second in JavaScript, so servers run them in threads (`kzgThreads.ts`). */
export interface BlobProver {
  /** True if a blob from a transaction's sidecar has that commitment: a tenth of the time of computing it. */
  verify(sidecar: SidecarBlob): Promise<boolean>;
  /** Computes a blob's commitment, 48 bytes. Rejects if the blob is invalid. */
  commit(blob: Uint8Array): Promise<Uint8Array>;
  /** Computes the commitment and proof for a transaction's sidecar. */
  prove(blob: Uint8Array): Promise<SidecarBlob>;
  /** Proves a segment of a batch; takes half a second per field element in JavaScript. */
  open(blobs: readonly Uint8Array[], segment: number): Promise<BlobOpening>;
}
