import { type Selectable, type Transaction, sql } from "kysely";
import type { SenderLease } from "../../runtime/txManager/senderLease";
import type { TransactionAccount } from "../../runtime/txManager/transactionStore";
import { RelayerError } from "../../runtime/errors";
import type { Schema } from "./schema";

export const senderOf = (account: TransactionAccount): string => account.sender.toLowerCase();

/** Locks the account until the transaction ends: SQLite has a single writer anyway, PostgreSQL locks the row. */
export async function lockAccount(
  tx: Transaction<Schema>,
  account: TransactionAccount,
): Promise<Selectable<Schema["accounts"]>> {
  const sender = senderOf(account);
  // Not a column of the key: SQLite would check each transaction that refers to it.
  const unchanged = { term: sql<bigint>`accounts.term` };
  return tx
    .insertInto("accounts")
    .values({ chain_id: account.chainId, sender, holder: null, term: 0n, expires_at: null, roles: null })
    .onConflict((conflict) => conflict.columns(["chain_id", "sender"]).doUpdateSet(unchanged))
    .returningAll()
    .executeTakeFirstOrThrow();
}

/** Locks the account for the holder of `lease`; throws SENDING_ELSEWHERE if another process holds it by now. */
export async function lockUnder(tx: Transaction<Schema>, lease: SenderLease): Promise<void> {
  const { holder, term } = await lockAccount(tx, lease);
  if (holder === lease.holder && term === lease.term) return;
  throw new RelayerError("SENDING_ELSEWHERE", "Another process has taken over this account's lease.", {
    retriable: true,
    context: { chainId: lease.chainId, sender: lease.sender, term: lease.term, now: term },
  });
}
