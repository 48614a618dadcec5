import { sql } from "kysely";
import { DAY_MS } from "../../protocol/durations";
import { HttpError } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";
import type { SponsorConfig } from "./sponsorConfig";
import { GWEI, gweiOf, type SponsorDb } from "./sponsorTables";

/**
 * The categories of the sponsor's spending. Each has its own budget, so that gifts can never use up the accounts
 * of free players, or the funds that protect wagers.
 */
export const PURPOSES = ["accounts", "gifts", "exits", "reverts", "forces", "quests", "names"] as const;
/** The purposes whose budget is `dailyGas`. */
export const GAS_PURPOSES = PURPOSES.filter((purpose) => purpose !== "accounts" && purpose !== "gifts");
export type Purpose = (typeof PURPOSES)[number];

/** The client ID for spending that no request caused. Its row also holds the total spending of all clients. */
export const EVERYBODY = "";

/** Accounts are counted instead of priced, so each one is recorded as this amount. */
export const ACCOUNT_CHARGE = GWEI;

/** The wager that `percentFor` compares with on a site that has only free tables: 0.001 BNB. */
const FALLBACK_WAGER = 1_000_000n * GWEI;

/**
 * Returns the percentage of a day's budget up to which the sponsor pays for a transaction that protects `value` wei.
 * Free tables and tiny amounts cost an attacker nothing, so they must leave most of the budget to real wagers.
 */
export function percentFor(value: bigint, siteWager: bigint): 25 | 50 | 100 {
  const wager = siteWager > 0n ? siteWager : FALLBACK_WAGER;
  return value >= wager ? 100 : 10n * value >= wager ? 50 : 25;
}

/**
 * Returns the percentage of the gas reserve that the sponsor may use for a transaction that protects `value` wei. Half
 * of the reserve always remains for fraud proofs and for the claims that repay the sponsor.
 */
export const reservePercentFor = (value: bigint, siteWager: bigint): number =>
  Math.floor(percentFor(value, siteWager) / 2);

const budgetSpent = (purpose: Purpose): HttpError =>
  new HttpError(
    429,
    "BUDGET_SPENT",
    `The sponsor's daily budget for ${purpose} is spent. Try again after midnight UTC.`,
  );

/**
 * Enforces the sponsor's spending limits per UTC day: in total, and either per IP address or by the value at risk. All
 * processes that use the same database share these limits.
 */
export class Budget {
  constructor(
    private readonly db: SponsorDb,
    private readonly limits: Pick<
      SponsorConfig,
      "dailyAccounts" | "accountsPerIp" | "dailyGifts" | "dailyGas" | "ipPercent" | "stake"
    >,
    private readonly clock: Pick<Clock, "now">,
  ) {}

  /** The current UTC day, as the number of days since the Unix epoch. */
  get day(): bigint {
    return BigInt(Math.floor(this.clock.now() / DAY_MS));
  }

  /** Returns the daily limit in wei for one client, or the total limit if no client is given. */
  limit(purpose: Purpose, client = EVERYBODY): bigint {
    const { dailyAccounts, accountsPerIp, dailyGifts, dailyGas, ipPercent } = this.limits;
    if (purpose === "accounts") return ACCOUNT_CHARGE * BigInt(client === EVERYBODY ? dailyAccounts : accountsPerIp);
    const all = purpose === "gifts" ? dailyGifts : dailyGas;
    return client === EVERYBODY ? all : (all * BigInt(Math.round(100 * ipPercent))) / 10_000n;
  }

  /** Returns how many wei were charged to a client today, or to all clients if none is given. */
  async spent(purpose: Purpose, client = EVERYBODY): Promise<bigint> {
    const row = await this.db
      .selectFrom("sponsor_spending")
      .select("gwei")
      .where((where) => where.and({ day: this.day, purpose, client }))
      .executeTakeFirst();
    return (row?.gwei ?? 0n) * GWEI;
  }

  /** Returns how many wei of the client's own limit remain today. */
  async left(purpose: Purpose, client = EVERYBODY): Promise<bigint> {
    return this.limit(purpose, client) - (await this.spent(purpose, client));
  }

  /** True if the budget covers `wei` for a transaction that protects `value` wei. See `percentFor`. */
  async covers(purpose: Purpose, wei: bigint, value: bigint): Promise<boolean> {
    const percent = BigInt(percentFor(value, this.limits.stake));
    return 100n * ((await this.spent(purpose)) + wei) <= percent * this.limit(purpose);
  }

  /** Throws BUDGET_SPENT unless `covers` is true. */
  async demandFor(purpose: Purpose, wei: bigint, value: bigint): Promise<void> {
    if (!(await this.covers(purpose, wei, value))) throw budgetSpent(purpose);
  }

  /**
   * Checks the limits of a purpose that is rationed by IP address.
   * @throws BUDGET_SPENT if the total budget does not cover `wei`.
   * @throws IP_RATE_LIMITED if the client's limit does not cover it.
   */
  async demand(purpose: Purpose, client: string, wei: bigint): Promise<void> {
    if ((await this.left(purpose)) < wei) throw budgetSpent(purpose);
    if ((await this.left(purpose, client)) >= wei) return;
    throw new HttpError(429, "IP_RATE_LIMITED", `Your IP address has reached today's limit for ${purpose}.`);
  }

  /** Records spending, and deletes the records of earlier days. */
  spend(purpose: Purpose, client: string, wei: bigint): Promise<void> {
    return this.record(purpose, [...new Set([EVERYBODY, client])], wei);
  }

  /** Charges only a client's own limit, for a later payment that is charged to the total budget when it is made. */
  spendAhead(purpose: Purpose, client: string, wei: bigint): Promise<void> {
    return this.record(purpose, [client], wei);
  }

  private async record(purpose: Purpose, clients: readonly string[], wei: bigint): Promise<void> {
    const day = this.day;
    const gwei = gweiOf(wei);
    await this.db.deleteFrom("sponsor_spending").where("day", "<", day).execute();
    await this.db
      .insertInto("sponsor_spending")
      .values(clients.map((each) => ({ day, purpose, client: each, gwei })))
      .onConflict((conflict) =>
        conflict.columns(["day", "purpose", "client"]).doUpdateSet({ gwei: sql`sponsor_spending.gwei + ${gwei}` }),
      )
      .execute();
  }

  /** Reverses spending that `spend` recorded on the given day. */
  async refund(purpose: Purpose, client: string, gwei: bigint, day: bigint): Promise<void> {
    await this.db
      .updateTable("sponsor_spending")
      .set({ gwei: sql`gwei - ${gwei}` })
      .where((where) => where.and({ day, purpose }).and("client", "in", [EVERYBODY, client]))
      .execute();
  }
}
