import type { Kysely } from "kysely";
import type { Schema } from "../schema";

export interface BalanceSample {
  /** Unix milliseconds. */
  readonly at: number;
  /** In wei. */
  readonly balance: bigint;
}

interface ChainAccount {
  readonly chainId: bigint;
  readonly account: string;
}

/** Stores the recent balances of sender accounts, so that their rate of spending survives a restart. */
export class BalanceRepository {
  constructor(private readonly db: Kysely<Schema>) {}

  /** Returns an account's samples from the Unix millisecond `from` onward, oldest first. */
  async since({ chainId, account }: ChainAccount, from: number): Promise<readonly BalanceSample[]> {
    const rows = await this.db
      .selectFrom("balance_samples")
      .select(["sampled_at", "balance"])
      .where("chain_id", "=", chainId)
      .where("account", "=", account.toLowerCase())
      .where("sampled_at", ">=", BigInt(from))
      .orderBy("sampled_at")
      .execute();
    return rows.map((row) => ({ at: Number(row.sampled_at), balance: BigInt(row.balance) }));
  }

  /** Stores a sample, and deletes the samples of all accounts that are more than `keepMs` older. */
  async add({ chainId, account }: ChainAccount, { at, balance }: BalanceSample, keepMs: number): Promise<void> {
    await this.db
      .insertInto("balance_samples")
      .values({ chain_id: chainId, account: account.toLowerCase(), sampled_at: BigInt(at), balance: `${balance}` })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
    await this.db
      .deleteFrom("balance_samples")
      .where("sampled_at", "<", BigInt(at - keepMs))
      .execute();
  }
}
