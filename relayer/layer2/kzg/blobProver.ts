import type { BlobOpening } from "../../../protocol/layer2/batches/blobs";
import type { SidecarBlob } from "../../../runtime/ports";

/** KZG operations on blobs. Some take a second in JavaScript, so servers run them in threads (`kzgThreads.ts`). */
export interface BlobProver {
  /**
   * Returns true if the KZG proof in a transaction's sidecar shows that the commitment belongs to the blob. This takes
   * about a tenth of the time needed to compute the commitment.
   */
  verify(sidecar: SidecarBlob): Promise<boolean>;
  /** Computes a blob's commitment, 48 bytes. Rejects if the blob is invalid. */
  commit(blob: Uint8Array): Promise<Uint8Array>;
  /** Computes the commitment and proof for a transaction's sidecar. */
  prove(blob: Uint8Array): Promise<SidecarBlob>;
  /**
   * Builds the KZG opening of one segment of a batch, for use in a fraud proof. In JavaScript, this takes half a second
   * per field element.
   */
  open(blobs: readonly Uint8Array[], segment: number): Promise<BlobOpening>;
}
