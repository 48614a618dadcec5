import { sql, type Kysely, type RawBuilder, type Transaction } from "kysely";
import type { LeaseClaimant, SenderLease, SenderLeases } from "../../../runtime/txManager/senderLease";
import type { TransactionAccount } from "../../../runtime/txManager/transactionStore";
import { atomically } from "../atomically";
import type { Schema, StoreEngine } from "../schema";
import { TransactionRepository } from "./transactionRepository";
import { lockAccount, senderOf } from "../accountLock";

/** SQL expressions for the database's current time in Unix milliseconds. All processes share this clock. */
const CLOCK: Readonly<Record<StoreEngine["kind"], RawBuilder<bigint>>> = {
  postgres: sql<bigint>`(extract(epoch from clock_timestamp()) * 1000)::bigint`,
  sqlite: sql<bigint>`cast((julianday('now') - 2440587.5) * 86400000 as integer)`,
};

const of = (db: Kysely<Schema>, { chainId, sender, holder, term }: SenderLease) =>
  db
    .updateTable("accounts")
    .where("chain_id", "=", chainId)
    .where("sender", "=", senderOf({ chainId, sender }))
    .where("holder", "=", holder)
    .where("term", "=", term);

/** Manages leases on sending accounts, so that only one process at a time sends transactions from each account. */
export class LeaseRepository implements SenderLeases {
  constructor(
    private readonly db: Kysely<Schema>,
    private readonly engine: StoreEngine["kind"],
  ) {}

  async take(
    account: TransactionAccount,
    { holder, roles }: LeaseClaimant,
    { milliseconds, overrule }: { readonly milliseconds: number; readonly overrule: boolean },
  ): Promise<SenderLease | { readonly heldBy: string }> {
    return atomically(this.db, async (tx) => {
      const row = await lockAccount(tx, account);
      const now = await this.now(tx);
      const left = (row.expires_at ?? 0n) - now;
      // More time left than a full lease means that the database clock was set back, so the lease is treated as
      // expired. The former holder is then rejected because its term is outdated.
      const isOver = left <= 0n || left > BigInt(milliseconds);
      const isFree = row.holder === null || row.holder === holder || isOver;
      if (!isFree && !overrule) return { heldBy: row.roles ?? "" };
      const term = row.term + 1n;
      await tx
        .updateTable("accounts")
        .set({ holder, term, roles, expires_at: now + BigInt(milliseconds) })
        .where("chain_id", "=", account.chainId)
        .where("sender", "=", senderOf(account))
        .execute();
      return { ...account, holder, term };
    });
  }

  async renew(lease: SenderLease, milliseconds: number): Promise<boolean> {
    const until = sql<bigint>`${CLOCK[this.engine]} + ${BigInt(milliseconds)}`;
    const renewed = await of(this.db, lease).set({ expires_at: until }).executeTakeFirst();
    return renewed.numUpdatedRows > 0n;
  }

  async release(lease: SenderLease): Promise<void> {
    await of(this.db, lease).set({ holder: null, expires_at: null, roles: null }).execute();
  }

  transactions(lease: SenderLease): TransactionRepository {
    return new TransactionRepository(this.db, lease);
  }

  /** True if a process with this role holds a lease on the chain, or did up to `graceMs` ago. */
  async isHeld(chainId: bigint, role: string, graceMs: number): Promise<boolean> {
    const rows = await this.db
      .selectFrom("accounts")
      .select("roles")
      .where("chain_id", "=", chainId)
      .where("expires_at", ">", sql<bigint>`${CLOCK[this.engine]} - ${BigInt(graceMs)}`)
      .execute();
    return rows.some(({ roles }) => roles?.split(" ").includes(role));
  }

  private async now(tx: Transaction<Schema>): Promise<bigint> {
    const { rows } = await sql<{ readonly now: bigint }>`select ${CLOCK[this.engine]} as now`.execute(tx);
    return (rows[0] as { readonly now: bigint }).now;
  }
}
