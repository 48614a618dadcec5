import { pageOf } from "../../../../protocol/api/indexerApi";
import {
  openScheduledTxsSchema,
  scheduledTxSchema,
  saverSchema,
  type IndexedScheduledTx,
} from "../../../../protocol/apps/people/savingsApi";
import { PAGING, PARAMETER, chainTime, paged, route, type Indexer, type Route } from "../../route";

const MAX_SAFES = 8;
const MAX_SCHEDULED_TXS = 20;

type ScheduledTxRow = Record<"safe" | "body", string> & Record<"id" | "administers" | "due", bigint | number>;

/**
 * Returns scheduled transactions that have not expired.
 * @param rest SQL with an additional condition, the order and the limit.
 */
async function scheduledTxsOf(
  indexer: Indexer,
  rest: string,
  parameters: readonly (string | number)[],
): Promise<IndexedScheduledTx[]> {
  const text = `select * from indexer_scheduled_txs where expires_at > ? and ${rest}`;
  const rows = await indexer.store.query<ScheduledTxRow>(text, [await chainTime(indexer), ...parameters]);
  return rows.map(({ safe, id, administers, due, body }) => ({
    safe,
    txId: Number(id),
    administers: Number(administers) === 1,
    dueAt: Number(due),
    ...(JSON.parse(body) as Pick<IndexedScheduledTx, "everySeconds" | "call">),
  }));
}

/** The GET routes for savings Safes. */
export const SAVINGS_ROUTES: readonly Route[] = [
  route({
    path: "/savers/:account",
    summary:
      `List the savings Safes in which an account is the key or the recovery partner, at most ${MAX_SAFES} ` +
      "of each kind",
    cost: "live",
    input: { account: PARAMETER.address },
    output: saverSchema,
    async handler({ store }, { account }) {
      const safes = async (acted: number, order: string): Promise<string[]> => {
        const text = `select safe from indexer_savers where owner = ? and owns = 1 and acted = ? order by since ${order}`;
        const rows = await store.query<{ safe: string }>(`${text} limit ${MAX_SAFES}`, [account, acted]);
        return rows.map(({ safe }) => safe);
      };
      return { accepted: await safes(1, "asc"), invited: await safes(0, "desc") };
    },
  }),
  route({
    path: "/savings/:safe/scheduled-txs",
    summary: `List a Safe's ${MAX_SCHEDULED_TXS} newest open scheduled transactions, with administrative ones first`,
    cost: "stored",
    input: { safe: PARAMETER.address },
    output: openScheduledTxsSchema,
    async handler(indexer, { safe }) {
      const found = await scheduledTxsOf(
        indexer,
        `safe = ? order by administers desc, id desc limit ${MAX_SCHEDULED_TXS + 1}`,
        [safe],
      );
      return { scheduledTxs: found.slice(0, MAX_SCHEDULED_TXS), hasMore: found.length > MAX_SCHEDULED_TXS };
    },
  }),
  route({
    path: "/scheduled-txs",
    summary:
      "List due scheduled transactions that pay a tip, for verified Safes, ordered by Safe and ID. " +
      "`before` is `<safe>:<txId>`",
    cost: "live",
    input: PAGING,
    output: pageOf(scheduledTxSchema),
    async handler(indexer, { before = "", limit }) {
      const [, safe = "", id = 0] = /^(\w+):(\d{1,15})$/.exec(before) ?? [];
      const isGenuine = "exists (select 1 from indexer_safes where safe = indexer_scheduled_txs.safe and genuine = 1)";
      const rest = `tipped = 1 and due <= ? and (safe, id) > (?, ?) and ${isGenuine} order by safe, id limit ${limit + 1}`;
      const found = await scheduledTxsOf(indexer, rest, [await chainTime(indexer), safe, Number(id)]);
      return paged(found, limit, (scheduledTx) => `${scheduledTx.safe}:${scheduledTx.txId}`);
    },
  }),
];
