import { sql } from "kysely";
import { HttpError } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";
import type { SponsorConfig } from "./sponsorConfig";
import { GWEI, gweiOf, type SponsorDb } from "./sponsorTables";

const DAY_MS = 86_400_000;

/** Each has a budget of its own, so that gifts never use up what protects a stake. */
export const PURPOSES = ["gifts", "exits", "forces", "quests", "names"] as const;
export type Purpose = (typeof PURPOSES)[number];

/** The client of spending that no request caused. Its row has the sum of all. */
export const EVERYBODY = "";

/** Limits on spending in a day of UTC, in all and for one network address. All processes of a database share them. */
export class Budget {
  constructor(
    private readonly db: SponsorDb,
    private readonly limits: Pick<SponsorConfig, "dailyGifts" | "dailyGas" | "ipPercent">,
    private readonly clock: Pick<Clock, "now">,
  ) {}

  /** Number of the present day. */
  get day(): bigint {
    return BigInt(Math.floor(this.clock.now() / DAY_MS));
  }

  /** Wei of a whole day. */
  limit(purpose: Purpose, client = EVERYBODY): bigint {
    const { dailyGifts, dailyGas, ipPercent } = this.limits;
    const all = purpose === "gifts" ? dailyGifts : dailyGas;
    return client === EVERYBODY ? all : (all * BigInt(Math.round(100 * ipPercent))) / 10_000n;
  }

  /** Wei that are left today of the client's own limit. */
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

  /** Like `covers`; throws IP_RATE_LIMITED or BUDGET_SPENT. */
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

  /** Records spending, and deletes that of earlier days. */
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

  /** Takes back what `spend` has recorded on that day. */
  async refund(purpose: Purpose, client: string, gwei: bigint, day: bigint): Promise<void> {
    await this.db
      .updateTable("sponsor_spending")
      .set({ gwei: sql`gwei - ${gwei}` })
      .where((where) => where.and({ day, purpose }).and("client", "in", [EVERYBODY, client]))
      .execute();
  }
}
