import * as api from "../../../../protocol/api/indexerApi";
import { ONLY } from "../../entities";
import { eventsNamed } from "../queries/events";
import { PAGING, PARAMETER, known, route, type Indexer, type Route } from "../../route";
import { findSlashing, slashingOf, statementsOf } from "../queries/slashings";

const { key } = PARAMETER;

const slashingAt = async ({ store }: Indexer, at: string) => known(await findSlashing(store, at), `slashing ${at}`);

export const VALIDATOR_ROUTES: readonly Route[] = [
  route({
    path: "/validators",
    summary: "List validators, with the distribution of node stakes and signers",
    cost: "live",
    input: {},
    output: api.validatorsSchema,
    handler: async ({ store }) => known(await store.entity("validators", ONLY), "validators yet"),
  }),
  route({
    path: "/slashings",
    summary: "List validator slashings with their penalties, newest first",
    cost: "stored",
    input: PAGING,
    output: api.pageOf(api.slashingSchema),
    async handler({ store }, paging) {
      const { rows, next } = await eventsNamed(store, "OperatorSlashed", paging);
      return { rows: await Promise.all(rows.map((event) => slashingOf(store, event))), next };
    },
  }),
  route({
    path: "/slashings/:key",
    summary: "Get a slashing",
    cost: "stored",
    input: { key },
    output: api.slashingSchema,
    handler: (indexer, query) => slashingAt(indexer, query.key),
  }),
  route({
    path: "/slashings/:key/statements",
    summary: "Get the signed statements that proved a slashed offense",
    cost: "remote",
    input: { key },
    output: api.statementsSchema,
    handler: async (indexer, query, signal) => statementsOf(indexer, await slashingAt(indexer, query.key), signal),
  }),
];
