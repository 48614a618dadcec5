import { sql } from "kysely";
import { HttpError } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";
import type { SponsorConfig } from "./sponsorConfig";
import { GWEI, gweiOf, type SponsorDb } from "./sponsorTables";

const DAY_MS = 86_400_000;

/**
 * The categories of the sponsor's spending. Each has its own budget, so that gifts can never use up the funds that
 * protect players' wagers.
 */
export const PURPOSES = ["gifts", "exits", "forces", "quests", "names"] as const;
export type Purpose = (typeof PURPOSES)[number];

/** The client ID for spending that no request caused. Its row also holds the total spending of all clients. */
export const EVERYBODY = "";

/**
 * Enforces the sponsor's spending limits per UTC day, both in total and per IP address. All processes that use the same
 * database share these limits.
 */
export class Budget {
  constructor(
    private readonly db: SponsorDb,
    private readonly limits: Pick<SponsorConfig, "dailyGifts" | "dailyGas" | "ipPercent">,
    private readonly clock: Pick<Clock, "now">,
  ) {}

  /** The current UTC day, as the number of days since the Unix epoch. */
  get day(): bigint {
    return BigInt(Math.floor(this.clock.now() / DAY_MS));
  }

  /** Returns the daily limit in wei for one client, or the total limit if no client is given. */
  limit(purpose: Purpose, client = EVERYBODY): bigint {
    const { dailyGifts, dailyGas, ipPercent } = this.limits;
    const all = purpose === "gifts" ? dailyGifts : dailyGas;
    return client === EVERYBODY ? all : (all * BigInt(Math.round(100 * ipPercent))) / 10_000n;
  }

  /** Returns how many wei of the client's own limit remain today. */
  async left(purpose: Purpose, client = EVERYBODY): Promise<bigint> {
    const row = await this.db
      .selectFrom("sponsor_spending")
      .select("gwei")
      .where((where) => where.and({ day: this.day, purpose, client }))
      .executeTakeFirst();
    return this.limit(purpose, client) - (row?.gwei ?? 0n) * GWEI;
  }

  /** True if both the client's limit and the whole budget cover `wei`. */
  async covers(purpose: Purpose, client: string, wei: bigint): Promise<boolean> {
    return (await this.left(purpose, client)) >= wei && (await this.left(purpose)) >= wei;
  }

  /**
   * Checks the same limits as `covers`, but throws if one is exceeded.
   * @throws BUDGET_SPENT if the total budget does not cover `wei`.
   * @throws IP_RATE_LIMITED if the client's limit does not cover it.
   */
  async demand(purpose: Purpose, client: string, wei: bigint): Promise<void> {
    if ((await this.left(purpose)) < wei) {
      throw new HttpError(
        429,
        "BUDGET_SPENT",
        `The sponsor's daily budget for ${purpose} is spent. Try again after midnight UTC.`,
      );
    }
    if ((await this.left(purpose, client)) >= wei) return;
    throw new HttpError(429, "IP_RATE_LIMITED", `Your IP address has reached today's limit for ${purpose}.`);
  }

  /** Records spending, and deletes the records of earlier days. */
  async spend(purpose: Purpose, client: string, wei: bigint): Promise<void> {
    const [day, gwei] = [this.day, gweiOf(wei)];
    await this.db.deleteFrom("sponsor_spending").where("day", "<", day).execute();
    await this.db
      .insertInto("sponsor_spending")
      .values([...new Set([EVERYBODY, client])].map((each) => ({ day, purpose, client: each, gwei })))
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
