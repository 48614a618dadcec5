import { availableParallelism } from "node:os";
import { JobThread } from "../../../runtime/threads/jobThread";
import { packItems, unpackResults, type SignatureItem } from "./signatureBatch";
import type { SignatureJobs } from "./signatureThread";

/**
 * Number of signatures per message to a worker thread. It is large enough to amortize the messaging overhead and small
 * enough to keep all threads busy.
 */
const ITEMS_IN_MESSAGE = 128;

/** Recovers signers in worker threads while the calling thread executes transactions. */
export class SignatureWorkers {
  private readonly threads: readonly JobThread<SignatureJobs>[];

  /** @param threads The number of threads, each of which starts when it is first needed. */
  constructor(threads: number) {
    if (!Number.isInteger(threads) || threads < 0) throw new RangeError(`${threads} threads`);
    this.threads = Array.from(
      { length: threads },
      () => new JobThread<SignatureJobs>(require.resolve("./signatureThread")),
    );
  }

  /**
   * Starts the threads at once, so that the first signatures do not wait for them.
   * @param threads The number of threads. A process that never calls `recover` can pass 0.
   */
  static start(threads = availableParallelism()): SignatureWorkers {
    const workers = new SignatureWorkers(threads);
    for (const thread of workers.threads) thread.start();
    return workers;
  }

  /**
   * Returns the signers in the order of `items`, with undefined for a malformed or high-s signature. Rejects if a
   * worker thread exits before finishing.
   */
  async recover(items: readonly SignatureItem[]): Promise<(Uint8Array | undefined)[]> {
    const parts: Promise<(Uint8Array | undefined)[]>[] = [];
    for (let from = 0; from < items.length; from += ITEMS_IN_MESSAGE) {
      const packed = packItems(items.slice(from, from + ITEMS_IN_MESSAGE));
      parts.push(this.idlest().ask("recover", packed).then(unpackResults));
    }
    return (await Promise.all(parts)).flat();
  }

  async close(): Promise<void> {
    await Promise.all(this.threads.map((thread) => thread.close()));
  }

  private idlest(): JobThread<SignatureJobs> {
    return this.threads.reduce((best, thread) => (thread.waiting < best.waiting ? thread : best));
  }
}
