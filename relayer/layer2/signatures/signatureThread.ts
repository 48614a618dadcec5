import { serveJobs } from "../../../runtime/threads/jobProgram";
import { createLedgerCrypto } from "./ledgerCrypto";
import { processItems } from "./signatureBatch";

/** Jobs of the threads of `SignatureWorkers`. */
export type SignatureJobs = {
  readonly recover: (packed: Uint8Array) => Uint8Array;
};

async function main(): Promise<void> {
  const { recover } = await createLedgerCrypto();
  const jobs: SignatureJobs = { recover: (packed) => processItems(packed, recover) };
  serveJobs(jobs);
}

void main();
