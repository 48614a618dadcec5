import { pageOf } from "../../../../protocol/api/indexApi";
import { openPlansSchema, planSchema, saverSchema, type IndexedPlan } from "../../../../protocol/api/savingsApi";
import { PAGING, PARAMETER, chainTime, paged, route, type Index, type Route } from "../route";

const MAX_SAFES = 8;
const MAX_PLANS = 20;

type PlanRow = Record<"safe" | "body", string> & Record<"id" | "administers" | "due", bigint | number>;

/** Returns plans that have not lapsed. @param rest A further condition, the order and the limit. */
async function plansOf(index: Index, rest: string, parameters: readonly (string | number)[]): Promise<IndexedPlan[]> {
  const text = `select * from index_plans where expires_at > ? and ${rest}`;
  const rows = await index.store.query<PlanRow>(text, [await chainTime(index), ...parameters]);
  return rows.map(({ safe, id, administers, due, body }) => ({
    ...{ safe, planId: Number(id), administers: Number(administers) === 1, dueAt: Number(due) },
    ...(JSON.parse(body) as Pick<IndexedPlan, "everySeconds" | "call">),
  }));
}

/** The GET routes of savings. */
export const SAVINGS_ROUTES: readonly Route[] = [
  route({
    path: "/savers/:account",
    summary: `The savings in which an account is key or partner, at most ${MAX_SAFES} of each kind`,
    cost: "live",
    input: { account: PARAMETER.address },
    output: saverSchema,
    async handler({ store }, { account }) {
      const safes = async (acted: number, order: string): Promise<string[]> => {
        const text = `select safe from index_savers where owner = ? and owns = 1 and acted = ? order by since ${order}`;
        const rows = await store.query<{ safe: string }>(`${text} limit ${MAX_SAFES}`, [account, acted]);
        return rows.map(({ safe }) => safe);
      };
      return { accepted: await safes(1, "asc"), invited: await safes(0, "desc") };
    },
  }),
  route({
    path: "/savings/:safe/plans",
    summary: `The ${MAX_PLANS} newest open plans of a Safe, those that administer first`,
    cost: "stored",
    input: { safe: PARAMETER.address },
    output: openPlansSchema,
    async handler(index, { safe }) {
      const found = await plansOf(index, `safe = ? order by administers desc, id desc limit ${MAX_PLANS + 1}`, [safe]);
      return { plans: found.slice(0, MAX_PLANS), hasMore: found.length > MAX_PLANS };
    },
  }),
  route({
    path: "/plans",
    summary: "The due plans of genuine Safes that have a tip, by Safe and number. `before` is `<safe>:<planId>`",
    cost: "live",
    input: PAGING,
    output: pageOf(planSchema),
    async handler(index, { before = "", limit }) {
      const [, safe = "", id = 0] = /^(\w+):(\d{1,15})$/.exec(before) ?? [];
      const isGenuine = "exists (select 1 from index_safes where safe = index_plans.safe and genuine = 1)";
      const rest = `tipped = 1 and due <= ? and (safe, id) > (?, ?) and ${isGenuine} order by safe, id limit ${limit + 1}`;
      const found = await plansOf(index, rest, [await chainTime(index), safe, Number(id)]);
      return paged(found, limit, (plan) => `${plan.safe}:${plan.planId}`);
    },
  }),
];
