import { answerJobs } from "../../../runtime/threads/jobProgram";
import { createLedgerCrypto } from "./ledgerCrypto";
import { answerItems } from "./signatureBatch";

/** Jobs of a `SignatureWorkers` thread. */
export type SignatureJobs = { readonly recover: (packed: Uint8Array) => Uint8Array };

async function main(): Promise<void> {
  const { recover } = await createLedgerCrypto();
  const jobs: SignatureJobs = { recover: (packed) => answerItems(packed, recover) };
  answerJobs(jobs);
}

void main();
