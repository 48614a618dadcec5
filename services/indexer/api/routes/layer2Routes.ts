import * as api from "../../../../protocol/api/indexerApi";
import { replayId } from "../../entities";
import { findReplay } from "../../layer2/history";
import { batchesOf, findBatch, leavesWhere } from "../queries/batches";
import { eventsNamed } from "../queries/events";
import { anchorOf } from "../queries/evidence";
import { layer2RevenueOf } from "../queries/revenue";
import { BY_NUMBER, PAGING, PARAMETER, known, paged, route, type Indexer, type Route } from "../../route";
import { certifiersOf } from "../queries/signatures";

const { whole, address, batch } = PARAMETER;

const batchOf = async ({ store }: Indexer, id: string) => known(await findBatch(store, id), `batch ${id}`);

export const LAYER2_ROUTES: readonly Route[] = [
  route({
    path: "/batches",
    summary: "List layer 2 batches, newest first",
    cost: "live",
    input: PAGING,
    output: api.pageOf(api.batchSchema),
    async handler({ store }, paging) {
      const { rows, next } = await eventsNamed(store, "BatchPosted", paging);
      return { rows: await batchesOf(store, rows), next };
    },
  }),
  route({
    path: "/batches/:id",
    summary: "Get a batch by number or hash",
    cost: "live",
    input: { id: batch },
    output: api.batchSchema,
    handler: (indexer, { id }) => batchOf(indexer, id),
  }),
  route({
    path: "/batches/:id/certifiers",
    summary: "Get the signers of a batch's certificate",
    cost: "remote",
    input: { id: batch },
    output: api.certifiersSchema,
    handler: async (indexer, { id }, signal) => certifiersOf(indexer, await batchOf(indexer, id), signal),
  }),
  route({
    path: "/batches/:id/replay",
    summary: "Get the data needed to re-execute a recent batch, including the state leaves that it reads",
    cost: "remote",
    input: { id: batch },
    output: api.replaySchema,
    async handler(indexer, { id }) {
      const { posted, hash } = await batchOf(indexer, id);
      const data = known(
        await findReplay(indexer.store, replayId(posted.time, hash)),
        `replay data for this batch. Replay data is kept for ${indexer.config.replayDays} days`,
      );
      const home = known(indexer.home, "rollup");
      return {
        ...data,
        anchor: await anchorOf(indexer, home),
        rollup: known(home.config.contracts.Rollup, "rollup").address,
      };
    },
  }),
  route({
    path: "/leaves/:leaf",
    summary: "Get a layer 2 state leaf: an account, balance, item, session or withdrawal",
    cost: "stored",
    input: { leaf: whole },
    output: api.leafSchema,
    handler: async ({ store }, { leaf }) => known((await leavesWhere(store, "leaf = ?", [leaf]))[0], `leaf ${leaf}`),
  }),
  route({
    path: "/revenue/layer2",
    summary: "List the layer 2 leaves with unpaid fees, newest first. A page can be empty although more follow",
    cost: "stored",
    input: { before: BY_NUMBER.before },
    output: api.pageOf(api.layer2RevenueSchema),
    handler: ({ store }, { before }) => layer2RevenueOf(store, before),
  }),
  route({
    path: "/addresses/:address/leaves",
    summary: "List the layer 2 accounts, balances, items and withdrawals of an address",
    cost: "stored",
    input: { address, ...BY_NUMBER },
    output: api.pageOf(api.leafSchema),
    async handler({ store }, { address, before, limit }) {
      const leaves = await leavesWhere(store, `owner = ? and leaf < ? order by leaf desc limit ${limit + 1}`, [
        address,
        before,
      ]);
      return paged(leaves, limit, ({ index }) => `${index}`);
    },
  }),
];
