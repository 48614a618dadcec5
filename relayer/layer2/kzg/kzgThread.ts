import { openBlobSegment, type BlobOpening } from "../../../protocol/layer2/batches/blobs";
import type { SidecarBlob } from "../../../runtime/ports";
import { serveJobs } from "../../../runtime/threads/jobProgram";
import { createKzg } from "./kzg";

const kzg = createKzg();

/** Jobs of a `KzgThreads` thread, documented in `BlobProver`. */
const jobs = {
  verify: ({ blob, commitment, proof }: SidecarBlob): boolean => kzg.verifyBlobKzgProof(blob, commitment, proof),
  commit: (blob: Uint8Array): Uint8Array => kzg.blobToKzgCommitment(blob),
  prove: (blob: Uint8Array): SidecarBlob => {
    const commitment = kzg.blobToKzgCommitment(blob);
    return { blob, commitment, proof: kzg.computeBlobKzgProof(blob, commitment) };
  },
  open: (blobs: readonly Uint8Array[], segment: number): BlobOpening => openBlobSegment(kzg, blobs, segment),
};

export type KzgJobs = typeof jobs;

serveJobs(jobs);
