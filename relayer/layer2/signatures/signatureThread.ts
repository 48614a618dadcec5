import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { serveJobs } from "../../../runtime/threads/jobProgram";
import { createLedgerCrypto } from "./ledgerCrypto";
import { DONE, EMPTY, Mailbox, OFFERED, TAKEN } from "./mailbox";
import { processItems } from "./signatureBatch";

/**
 * How long the thread stays awake after a recovery, in milliseconds. The next transaction's signature arrives within
 * this time, and waking up would take almost as long as recovering its signer.
 */
const AWAKE_MS = 0.2;

/** Jobs of the threads of `SignatureWorkers` and `RecoveryThread`. */
export type SignatureJobs = {
  readonly recover: (packed: Uint8Array) => Uint8Array;
  /** Recovers the signers of the signatures that are offered in a `Mailbox`, until the thread is terminated. */
  readonly serve: (buffer: SharedArrayBuffer) => never;
};

function serve(mailbox: Mailbox, recover: LedgerCrypto["recover"]): never {
  // An earlier thread may have exited in the middle of a recovery.
  mailbox.change(TAKEN, EMPTY);
  for (;;) {
    if (!mailbox.spinUntil(OFFERED, AWAKE_MS)) mailbox.sleepUntil(OFFERED);
    if (!mailbox.change(OFFERED, TAKEN)) continue;
    mailbox.result.set(processItems(mailbox.item, recover));
    mailbox.set(DONE);
  }
}

async function main(): Promise<void> {
  const { recover } = await createLedgerCrypto();
  const jobs: SignatureJobs = {
    recover: (packed) => processItems(packed, recover),
    serve: (buffer) => serve(new Mailbox(buffer), recover),
  };
  serveJobs(jobs);
}

void main();
