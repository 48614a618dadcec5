import { sql, type Kysely, type Selectable } from "kysely";
import { UNIX_CLOCKS, type DatabaseClock } from "../../../runtime/lease/databaseClock";
import { nextHandOver, type HandOvers } from "../../../runtime/lease/handOvers";
import { LeaseTable, type Claim } from "../../../runtime/lease/leaseTable";
import type { LeaseClaimant, SenderLease, SenderLeases, SenderStatus } from "../../../runtime/txManager/senderLease";
import type { TransactionAccount } from "../../../runtime/txManager/transactionStore";
import { atomically } from "../atomically";
import type { Schema, StoreEngine } from "../schema";
import { TransactionRepository } from "./transactionRepository";
import { lockAccount, lockUnder, senderOf } from "../accountLock";

const claimOf = ({ chainId, sender, holder, term }: TransactionAccount & Omit<Claim, "rows">): Claim => ({
  rows: sql`chain_id = ${chainId} and sender = ${senderOf({ chainId, sender })}`,
  holder,
  ...(term !== undefined && { term }),
});

/** Manages leases on sending accounts, so that only one process at a time sends transactions from each account. */
export class LeaseRepository implements SenderLeases {
  private readonly clock: DatabaseClock;
  private readonly leases: LeaseTable<Selectable<Schema["accounts"]>>;

  constructor(
    private readonly db: Kysely<Schema>,
    engine: StoreEngine["kind"],
  ) {
    this.clock = UNIX_CLOCKS[engine];
    const columns = { table: "accounts", holder: "holder", expiresAt: "expires_at" };
    this.leases = new LeaseTable({ ...columns, clock: this.clock, newTermPer: "take" });
  }

  async take(
    account: TransactionAccount,
    { holder, roles }: LeaseClaimant,
    { milliseconds, overrule }: { readonly milliseconds: number; readonly overrule: boolean },
  ): Promise<SenderLease | { readonly heldBy: string }> {
    const { chainId, sender } = account;
    const taking = this.leases.take(claimOf({ chainId, sender, holder }), milliseconds, { roles }, overrule);
    return atomically(this.db, async (tx) => {
      const before = await lockAccount(tx, account);
      const [taken] = (await taking.execute(tx)).rows;
      return taken === undefined ? { heldBy: before.roles ?? "" } : { ...account, holder, term: taken.term };
    });
  }

  async renew(lease: SenderLease, milliseconds: number): Promise<boolean> {
    const { rows } = await this.leases.renew(claimOf(lease), milliseconds).execute(this.db);
    return rows.length > 0;
  }

  async release(lease: SenderLease): Promise<void> {
    await this.leases.release(claimOf(lease), { roles: null }).execute(this.db);
  }

  async announce(
    account: TransactionAccount,
    { holder, roles, failing, block, handOvers }: SenderStatus,
    milliseconds: number,
  ): Promise<readonly SenderStatus[]> {
    const { now } = this.clock;
    const key = { chain_id: account.chainId, sender: senderOf(account) };
    const status = {
      failing: failing.join(" "),
      block: block ?? null,
      handovers: BigInt(handOvers),
      expires_at: this.clock.after(milliseconds),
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
    const { leases } = this;
    const claim = claimOf(lease);
    return atomically(this.db, async (tx) => {
      await lockUnder(tx, lease);
      const { rows } = await sql<HandOvers>`select ${leases.handOvers} from accounts where ${claim.rows}`.execute(tx);
      const count = rows[0] && nextHandOver(rows[0]);
      if (count === undefined) return false;
      await leases.handOver(claim, successor, BigInt(count), milliseconds).execute(tx);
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
      .where("expires_at", ">", this.clock.after(-graceMs))
      .execute();
    return rows.some(({ roles }) => roles?.split(" ").includes(role));
  }
}
