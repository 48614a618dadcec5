import type { Kysely, Transaction } from "kysely";
import { atomically } from "../atomically";
import type { Schema } from "../schema";

/** The steps with which one kind of slashable statement is signed and stored. */
export interface SigningSteps {
  /** Records the statement's positions. Throws `SIGNING_CONFLICT` if different content is recorded for one of them. */
  claim(tx: Transaction<Schema>): Promise<void>;
  /** Returns the stored signature of the statement, if there is one. */
  find(tx: Transaction<Schema>): Promise<{ readonly signature: string } | undefined>;
  sign(): string | Promise<string>;
  /** Stores a signature, unless one is stored already. */
  keep(tx: Transaction<Schema>, signature: string): Promise<void>;
}

/**
 * Signs a slashable statement, or returns its stored signature.
 *
 * The statement is committed to the database before the key is used, because a remote signer may sign a request whose
 * response never arrives. After a timeout or a crash, only the same statement can therefore be requested again. No
 * database transaction is open while the signer works.
 *
 * Two processes may request the same statement at once, which is not slashable. Both return the signature that was
 * stored first.
 */
export async function signOnce(db: Kysely<Schema>, steps: SigningSteps): Promise<string> {
  const stored = await atomically(db, async (tx) => {
    await steps.claim(tx);
    return steps.find(tx);
  });
  if (stored !== undefined) return stored.signature;
  const signature = await steps.sign();
  return atomically(db, async (tx) => {
    await steps.keep(tx, signature);
    return (await steps.find(tx))?.signature ?? signature;
  });
}
