import type { Kysely } from "kysely";
import type { Schema } from "../schema";

/**
 * How long messages, signatures and L1 queue entries are retained after they have settled, in seconds. It equals
 * `NodeStaking.BOND_SECONDS`, the time for which a validator that leaves can still be slashed. That is also longer than
 * a signer set is valid (7 days) and than a liveness check stays open (25 hours).
 */
export const EVIDENCE_SECONDS = 15n * 86_400n;

/**
 * How long a transaction is retained after its block is final, in seconds. The margin is for RPC endpoints that lag,
 * on which a call that was already executed would still pass its simulation.
 */
export const TRANSACTION_SECONDS = 86_400n;

/** How long the cost of a transaction is retained after its block, in seconds. It covers a quarter of a year. */
export const COST_SECONDS = 100n * 86_400n;

/** The resolution of the retention windows, in seconds. Pruning runs once in each such period of a chain's time. */
export const PERIOD_SECONDS = 3_600n;

/** An observation that a series has settled up to a position, which means that the protocol needs no earlier row. */
export interface Settled {
  readonly position: bigint;
  /** The timestamp of a finalized block, in Unix seconds. The local clock is never used, because it may be wrong. */
  readonly time: bigint;
}

/**
 * Records how far a series has settled, and returns how far it had settled `seconds` earlier. Rows below that position
 * can be deleted. Returns undefined if there is no observation of that age yet.
 *
 * A window therefore starts when a row settles, and not when it was written. For example, a message that was delivered
 * after a month's delay is still retained for the whole window.
 */
export async function expiredBelow(
  tx: Kysely<Schema>,
  series: string,
  { position, time }: Settled,
  seconds: bigint,
): Promise<bigint | undefined> {
  // Round up, so that there is one row per period and no window ends early.
  const periodEnd = (time / PERIOD_SECONDS + 1n) * PERIOD_SECONDS;
  await tx
    .insertInto("settlements")
    .values({ series, time: periodEnd, position })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  const expired = await tx
    .selectFrom("settlements")
    .selectAll()
    .where("series", "=", series)
    .where("time", "<=", time - seconds)
    .orderBy("time", "desc")
    .limit(1)
    .executeTakeFirst();
  if (expired === undefined) return undefined;
  await tx.deleteFrom("settlements").where("series", "=", series).where("time", "<", expired.time).execute();
  return expired.position;
}
