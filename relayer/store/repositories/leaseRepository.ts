import { sql, type Kysely, type RawBuilder, type Transaction } from "kysely";
import { nextHandOver } from "../../../runtime/duties";
import type { LeaseClaimant, SenderLease, SenderLeases, SenderStatus } from "../../../runtime/txManager/senderLease";
import type { TransactionAccount } from "../../../runtime/txManager/transactionStore";
import { atomically } from "../atomically";
import type { Schema, StoreEngine } from "../schema";
import { TransactionRepository } from "./transactionRepository";
import { lockAccount, lockUnder, senderOf } from "../accountLock";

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

  async announce(
    account: TransactionAccount,
    { holder, roles, failing, block, handOvers }: SenderStatus,
    milliseconds: number,
  ): Promise<readonly SenderStatus[]> {
    const now = CLOCK[this.engine];
    const key = { chain_id: account.chainId, sender: senderOf(account) };
    const until = sql<bigint>`${now} + ${BigInt(milliseconds)}`;
    const status = {
      failing: failing.join(" "),
      block: block ?? null,
      handovers: BigInt(handOvers),
      expires_at: until,
    };
    await this.db
      .insertInto("sender_statuses")
      .values({ ...key, process: holder, roles, ...status })
      .onConflict((conflict) => conflict.columns(["chain_id", "sender", "process"]).doUpdateSet(status))
      .execute();
    const rows = await this.db
      .selectFrom("sender_statuses")
      .selectAll()
      .select(now.as("now"))
      .where((where) => where.and(key))
      .execute();
    const current = rows.filter((row) => row.expires_at > row.now);
    if (current.length < rows.length) {
      await this.db
        .deleteFrom("sender_statuses")
        .where((where) => where.and(key))
        .where("expires_at", "<=", now)
        .execute();
    }
    return current
      .filter((row) => row.process !== holder && row.roles === roles)
      .map((row) => ({
        holder: row.process,
        roles,
        failing: row.failing === "" ? [] : row.failing.split(" "),
        block: row.block ?? undefined,
        handOvers: Number(row.handovers),
      }));
  }

  async handOver(lease: SenderLease, successor: string, milliseconds: number): Promise<boolean> {
    return atomically(this.db, async (tx) => {
      const row = await lockUnder(tx, lease);
      const now = await this.now(tx);
      const count = nextHandOver({ count: Number(row.handovers), sinceMs: Number(now - row.handed_over_at) });
      if (count === undefined) return false;
      const reserved = { holder: successor, expires_at: now + BigInt(milliseconds) };
      await of(tx, lease)
        .set({ ...reserved, handovers: BigInt(count), handed_over_at: now })
        .execute();
      return true;
    });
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
