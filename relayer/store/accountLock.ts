import { type Selectable, type Transaction, sql } from "kysely";
import type { SenderLease } from "../../runtime/txManager/senderLease";
import type { TransactionAccount } from "../../runtime/txManager/transactionStore";
import { RelayerError } from "../../runtime/errors";
import type { Schema } from "./schema";

export const senderOf = (account: TransactionAccount): string => account.sender.toLowerCase();

/**
 * Locks a sending account until the database transaction ends. PostgreSQL locks the account's row, and SQLite allows
 * only one writer anyway.
 */
export async function lockAccount(
  tx: Transaction<Schema>,
  account: TransactionAccount,
): Promise<Selectable<Schema["accounts"]>> {
  const sender = senderOf(account);
  // Update a non-key column. Updating the key would make SQLite check every transaction row that refers to it.
  const unchanged = { term: sql<bigint>`accounts.term` };
  const unleased = { holder: null, term: 0n, expires_at: null, roles: null, handovers: 0n, handed_over_at: 0n };
  return tx
    .insertInto("accounts")
    .values({ chain_id: account.chainId, sender, ...unleased })
    .onConflict((conflict) => conflict.columns(["chain_id", "sender"]).doUpdateSet(unchanged))
    .returningAll()
    .executeTakeFirstOrThrow();
}

/**
 * Locks a sending account on behalf of the holder of `lease`.
 * @throws `SENDING_ELSEWHERE` if another process has taken over the lease.
 */
export async function lockUnder(tx: Transaction<Schema>, lease: SenderLease): Promise<void> {
  const { holder, term } = await lockAccount(tx, lease);
  if (holder === lease.holder && term === lease.term) return;
  throw new RelayerError("SENDING_ELSEWHERE", "Another process has taken over this account's lease.", {
    retriable: true,
    context: { chainId: lease.chainId, sender: lease.sender, term: lease.term, now: term },
  });
}
