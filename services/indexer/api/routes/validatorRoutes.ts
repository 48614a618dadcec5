import * as api from "../../../../protocol/api/indexerApi";
import { ONLY } from "../../entities";
import { eventsNamed } from "../queries/events";
import { PAGING, PARAMETER, known, route, type Indexer, type Route } from "../route";
import { findSlashing, slashingOf, statementsOf } from "../queries/slashings";

const { key } = PARAMETER;

const slashingAt = async ({ store }: Indexer, at: string) => known(await findSlashing(store, at), `slashing ${at}`);

export const VALIDATOR_ROUTES: readonly Route[] = [
  route({
    path: "/validators",
    summary: "Validators, and the spread of nodes and signers",
    cost: "live",
    input: {},
    output: api.validatorsSchema,
    handler: async ({ store }) => known(await store.entity("validators", ONLY), "validators yet"),
  }),
  route({
    path: "/slashings",
    summary: "Proven offences of validators with their cost, newest first",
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
    summary: "A proven offence",
    cost: "stored",
    input: { key },
    output: api.slashingSchema,
    handler: (indexer, query) => slashingAt(indexer, query.key),
  }),
  route({
    path: "/slashings/:key/statements",
    summary: "The signed statements that proved an offence",
    cost: "remote",
    input: { key },
    output: api.statementsSchema,
    handler: async (indexer, query, signal) => statementsOf(indexer, await slashingAt(indexer, query.key), signal),
  }),
];
