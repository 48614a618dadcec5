import { getAddress } from "ethers";
import type { Kysely } from "kysely";
import { gapKey, type TransactionAccount } from "../../../runtime/txManager/transactionStore";
import { senderOf } from "../accountLock";
import { COST_SECONDS } from "../retention/retentionWindows";
import { nonceSeries, watermarkOf } from "../retention/watermarks";
import type { Schema } from "../schema";

/** The number of costs that one step of pruning deletes at most. */
const COSTS_PER_STEP = 1_000;

/** A signed transaction, which may or may not have been mined. */
export interface SignedTransaction {
  readonly hash: string;
  readonly nonce: bigint;
  /** In wei. */
  readonly value: bigint;
  /** True if it only uses up its nonce, to cancel a call or to close a gap. */
  readonly isNoop: boolean;
}

/** What a mined transaction took from its sender's balance, in wei. */
export interface TransactionCost {
  readonly hash: string;
  readonly nonce: bigint;
  /** The timestamp of its block, in Unix seconds. */
  readonly minedAt: bigint;
  readonly outcome: Schema["transaction_costs"]["outcome"];
  readonly gas: bigint;
  readonly blobGas: bigint;
  /** The fee with which an OP Stack chain, such as opBNB, pays for publishing the transaction. */
  readonly l1Fee: bigint;
  readonly value: bigint;
}

const ownerOf = (account: TransactionAccount) => ({ chain_id: account.chainId, sender: senderOf(account) });

/** Stores what final transactions have cost, and finds the stored transactions whose costs are not known yet. */
export class CostRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /** Returns every account that has sent on a chain through this store. */
  async senders(chainId: bigint): Promise<readonly string[]> {
    const rows = await this.db.selectFrom("accounts").select("sender").where("chain_id", "=", chainId).execute();
    return rows.map(({ sender }) => getAddress(sender));
  }

  /** Returns the nonces from `from` onward for which {@link signedWith} finds a transaction, in ascending order. */
  async signedNonces(account: TransactionAccount, from: bigint): Promise<readonly bigint[]> {
    const noncesIn = (table: "transactions" | "transaction_attempts") =>
      this.db
        .selectFrom(table)
        .select("nonce")
        .where((row) => row.and(ownerOf(account)))
        .where("nonce", ">=", from);
    const mined = noncesIn("transactions").where("status", "=", "mined");
    const rows = await mined.union(noncesIn("transaction_attempts")).orderBy("nonce").execute();
    return rows.map(({ nonce }) => nonce);
  }

  /** Returns the nonces of the unpruned transactions that have no cost yet, in ascending order. */
  async unrecordedNonces(account: TransactionAccount): Promise<readonly bigint[]> {
    const from = ((await watermarkOf(this.db, nonceSeries(account))) ?? -1n) + 1n;
    const rows = await this.costsOf(account).select("nonce").where("nonce", ">=", from).execute();
    const recorded = new Set(rows.map(({ nonce }) => nonce));
    return (await this.signedNonces(account, from)).filter((nonce) => !recorded.has(nonce));
  }

  /** Returns the transactions that were signed with a nonce, starting with the one that was most likely mined. */
  async signedWith(account: TransactionAccount, nonce: bigint): Promise<readonly SignedTransaction[]> {
    const owner = ownerOf(account);
    // A pruned payment has an outcome, but no attempts.
    const mined = await this.db
      .selectFrom("transactions")
      .select(["mined_hash as hash", "key", "value"])
      .where((row) => row.and({ ...owner, nonce, status: "mined" }))
      .execute();
    const attempts = await this.db
      .selectFrom("transaction_attempts as attempt")
      .innerJoin("transactions as call", (join) =>
        join
          .onRef("call.chain_id", "=", "attempt.chain_id")
          .onRef("call.sender", "=", "attempt.sender")
          .onRef("call.key", "=", "attempt.key"),
      )
      .select(["attempt.hash", "attempt.kind", "attempt.idx", "call.key", "call.value"])
      .where("attempt.chain_id", "=", owner.chain_id)
      .where("attempt.sender", "=", owner.sender)
      .where("attempt.nonce", "=", nonce)
      .execute();
    const newestFirst = attempts.toSorted((a, b) => Number(b.idx - a.idx));
    const signed = new Map<string, SignedTransaction>();
    for (const { hash, kind, key, value } of [...mined.map((row) => ({ ...row, kind: "call" })), ...newestFirst]) {
      const isNoop = kind === "noop" || key === gapKey(nonce);
      if (hash !== null) signed.set(hash, { hash, nonce, isNoop, value: isNoop ? 0n : BigInt(value) });
    }
    return [...signed.values()];
  }

  async add(account: TransactionAccount, cost: TransactionCost): Promise<void> {
    await this.db
      .insertInto("transaction_costs")
      .values({
        ...ownerOf(account),
        nonce: cost.nonce,
        hash: cost.hash,
        mined_at: cost.minedAt,
        outcome: cost.outcome,
        gas: `${cost.gas}`,
        blob_gas: `${cost.blobGas}`,
        l1_fee: `${cost.l1Fee}`,
        value: `${cost.value}`,
      })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
  }

  /** Returns the costs from a Unix second onward, and the last one before it, which shows where the period begins. */
  async since(account: TransactionAccount, time: bigint): Promise<readonly TransactionCost[]> {
    const from = (await this.lastNonceBefore(account, time)) ?? 0n;
    const rows = await this.costsOf(account).selectAll().where("nonce", ">=", from).orderBy("nonce").execute();
    return rows.map((row) => ({
      hash: row.hash,
      nonce: row.nonce,
      minedAt: row.mined_at,
      outcome: row.outcome,
      gas: BigInt(row.gas),
      blobGas: BigInt(row.blob_gas),
      l1Fee: BigInt(row.l1_fee),
      value: BigInt(row.value),
    }));
  }

  /**
   * Deletes some expired costs, and returns true if it should be called again. It retains the newest expired cost,
   * which shows that no transaction is missing after it.
   * @param time The chain's time, in Unix seconds.
   */
  async prune(account: TransactionAccount, time: bigint): Promise<boolean> {
    const retained = await this.lastNonceBefore(account, time - COST_SECONDS);
    if (retained === undefined) return false;
    const expired = this.costsOf(account).select("nonce").where("nonce", "<", retained);
    const last = (await expired.orderBy("nonce").limit(COSTS_PER_STEP).execute()).at(-1);
    if (last === undefined) return false;
    await this.db
      .deleteFrom("transaction_costs")
      .where((row) => row.and(ownerOf(account)))
      .where("nonce", "<=", last.nonce)
      .execute();
    return true;
  }

  private async lastNonceBefore(account: TransactionAccount, time: bigint): Promise<bigint | undefined> {
    const before = this.costsOf(account).select("nonce").where("mined_at", "<", time);
    return (await before.orderBy("mined_at", "desc").orderBy("nonce", "desc").limit(1).executeTakeFirst())?.nonce;
  }

  private costsOf(account: TransactionAccount) {
    return this.db.selectFrom("transaction_costs").where((row) => row.and(ownerOf(account)));
  }
}
