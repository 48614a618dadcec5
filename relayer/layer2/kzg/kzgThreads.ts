import type { BlobOpening } from "../../../protocol/layer2/batches/blobs";
import type { SidecarBlob } from "../../../runtime/ports";
import type { BlobProver } from "./blobProver";
import { JobThread } from "../../../runtime/threads/jobThread";
import type { KzgJobs } from "./kzgThread";

const PROGRAM = require.resolve("./kzgThread");

/** Runs KZG operations in threads, started on demand, so that transactions are accepted meanwhile. */
export class KzgThreads implements BlobProver {
  private readonly threads: readonly JobThread<KzgJobs>[];
  /**
   * A separate thread for opening segments, which takes up to half a minute and must not delay posting and reading
   * batches.
   */
  private readonly opener = new JobThread<KzgJobs>(PROGRAM);

  constructor(max: number) {
    if (!Number.isInteger(max) || max < 1) throw new RangeError(`${max} threads`);
    this.threads = Array.from({ length: max }, () => new JobThread<KzgJobs>(PROGRAM));
  }

  verify(sidecar: SidecarBlob): Promise<boolean> {
    return this.idlest().ask("verify", sidecar);
  }

  commit(blob: Uint8Array): Promise<Uint8Array> {
    return this.idlest().ask("commit", blob);
  }

  prove(blob: Uint8Array): Promise<SidecarBlob> {
    return this.idlest().ask("prove", blob);
  }

  open(blobs: readonly Uint8Array[], segment: number): Promise<BlobOpening> {
    return this.opener.ask("open", blobs, segment);
  }

  async close(): Promise<void> {
    await Promise.all([...this.threads, this.opener].map((thread) => thread.close()));
  }

  /** Returns the thread with the fewest jobs, the first one in a tie, so that the last ones start only if needed. */
  private idlest(): JobThread<KzgJobs> {
    return this.threads.reduce((best, thread) => (thread.waiting < best.waiting ? thread : best));
  }
}
