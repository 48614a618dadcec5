import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { JobThread } from "../../../runtime/threads/jobThread";
import { DONE, EMPTY, Mailbox, OFFERED, TAKEN } from "./mailbox";
import { packItems, unpackResults } from "./signatureBatch";
import type { SignatureJobs } from "./signatureThread";

/**
 * The longest wait for a recovery that the worker thread has begun, in milliseconds. It is about two recoveries, so it
 * runs out only if the operating system has suspended the thread.
 */
const MAX_WAIT_MS = 0.15;

/** Recovers one signer at a time, while the calling thread does other work. */
export interface ParallelRecovery {
  /**
   * Returns the same as `LedgerCrypto.recover`.
   * @param meanwhile Does a few microseconds of other work, and returns false if none was left. It may be called any
   * number of times.
   */
  recover(digest: Uint8Array, signature: Uint8Array, meanwhile: () => boolean): Uint8Array | undefined;
}

/**
 * A `ParallelRecovery` with one worker thread, which starts when it is first needed.
 *
 * Posted transactions omit their nonces, so a digest is known only once all earlier transactions have been executed.
 * Recovering signers ahead of execution would rely on predictions, and a hostile poster can make all of them wrong.
 *
 * The caller never depends on the thread. If the thread is slow or has exited, the caller recovers the signer itself.
 */
export class RecoveryThread implements ParallelRecovery {
  private readonly thread = new JobThread<SignatureJobs>(require.resolve("./signatureThread"));
  private readonly mailbox = new Mailbox();
  private serving: Promise<unknown> | undefined;

  constructor(private readonly crypto: Pick<LedgerCrypto, "recover">) {}

  recover(digest: Uint8Array, signature: Uint8Array, meanwhile: () => boolean): Uint8Array | undefined {
    const { mailbox } = this;
    // Without other work, handing the signature over would only add a delay.
    if (mailbox.is(TAKEN) || !meanwhile()) return this.crypto.recover(digest, signature);
    this.serving ??= this.thread.ask("serve", mailbox.buffer).catch(() => undefined);
    mailbox.item.set(packItems([{ digest, signature }]));
    mailbox.set(OFFERED);
    let isWithdrawn: boolean;
    try {
      while (!mailbox.is(DONE) && meanwhile());
    } finally {
      isWithdrawn = mailbox.change(OFFERED, EMPTY);
    }
    if (isWithdrawn || !mailbox.spinUntil(DONE, MAX_WAIT_MS)) return this.crypto.recover(digest, signature);
    return unpackResults(mailbox.result)[0];
  }

  close(): Promise<void> {
    return this.thread.close();
  }
}
