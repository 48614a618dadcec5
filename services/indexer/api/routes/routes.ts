import * as z from "zod";
import * as api from "../../../../protocol/api/indexerApi";
import { notFound } from "../../../../runtime/http/httpError";
import { isDeployed, type IndexerApp } from "../../app";
import { APPS } from "../../apps/apps";
import { LAYER2, ONLY } from "../../entities";
import { LAYER2_ROUTES } from "./layer2Routes";
import { MESSAGE_ROUTES } from "./messageRoutes";
import { findBatch } from "../queries/batches";
import { conditionsOf } from "../queries/conditions";
import { eventsOf } from "../queries/events";
import { descending, valuesOf } from "../queries/entityPages";
import { lanesOf } from "../queries/messages";
import { unforwardedRevenueOf } from "../queries/revenue";
import { rolesOf } from "../queries/roles";
import { PLAY_ROUTES } from "./playRoutes";
import { PAGING, PARAMETER, requireOne, route, type Indexer, type Route } from "../../route";
import { search } from "../queries/search";
import { rotationOf } from "../queries/signatures";
import { suppliesOf } from "../queries/supplies";
import { VALIDATOR_ROUTES } from "./validatorRoutes";

const { whole, hash, address } = PARAMETER;

const SUBJECT_KINDS = [
  "batch",
  "exit",
  "game",
  "item",
  "leaf",
  "session",
  "table",
  ...APPS.flatMap((app) => app.subjectKinds ?? []),
];
const SUBJECT = new RegExp(`^(${SUBJECT_KINDS.toSorted().join("|")}):(0x)?[0-9a-f]{1,78}$`);

const allRoles = ({ store, config }: Indexer) => Promise.all(config.chains.map((chain) => rolesOf(store, chain)));

function chainsOf({ store, config }: Indexer): Promise<api.IndexedChain[]> {
  return Promise.all(
    config.chains.map(async ({ chainId, name, contracts }) => ({
      chainId,
      name,
      contracts: Object.fromEntries(Object.entries(contracts).map(([contract, each]) => [contract, each.address])),
      read: await store.entity("cursor", chainId),
      epoch: await store.entity("epoch", `${chainId}:current`),
    })),
  );
}

async function operationsOf(indexer: Indexer): Promise<api.Condition[]> {
  const { store, clock } = indexer;
  const rollup = await store.entity("rollup", ONLY);
  const executed = (await store.entity("cursor", LAYER2))?.block ?? 0;
  return conditionsOf({
    now: clock.now() / 1_000,
    chains: await chainsOf(indexer),
    lanes: await lanesOf(store),
    supplies: await suppliesOf(store),
    roles: await allRoles(indexer),
    entities: {
      rollup,
      frozen: await store.entity("frozen", ONLY),
      halt: await store.entity("halt", ONLY),
      validators: await store.entity("validators", ONLY),
      rewards: await store.entity("rewards", ONLY),
      shortSince: await store.entity("shortSince", ONLY),
    },
    nextBatch: await findBatch(store, `${executed + 1}`),
    latestBatch: await findBatch(store, `${rollup?.latest}`),
  });
}

/** Returns an application's routes. On a network without the application, they respond with 404 `APP_NOT_DEPLOYED`. */
function routesOf(app: IndexerApp): readonly Route[] {
  return (app.routes ?? []).map((each) => ({
    ...each,
    async handler(indexer, input, signal) {
      if (isDeployed(app, indexer.config)) return each.handler(indexer, input, signal);
      throw notFound("APP_NOT_DEPLOYED", `The application "${app.name}" is not deployed on this network.`);
    },
  }));
}

/** The GET routes below `/api`. */
export const ROUTES: readonly Route[] = [
  route({
    path: "/chains",
    summary: "List the chains with their contracts, signers and indexing progress",
    cost: "shared",
    input: {},
    output: z.array(api.chainSchema),
    handler: chainsOf,
  }),
  route({
    path: "/chains/:chainId/rotations/:epoch",
    summary: "Get a signer set with the signatures that relayers published for a gateway",
    cost: "remote",
    input: { chainId: whole, epoch: whole },
    output: api.rotationSchema,
    handler: (indexer, { chainId, epoch }, signal) => rotationOf(indexer, chainId, epoch, signal),
  }),
  route({
    path: "/search",
    summary: "Search by address, hash, number or name",
    cost: "live",
    input: { q: z.string().trim().min(1).max(100) },
    output: z.array(api.matchSchema),
    handler: (indexer, { q }) => search(indexer, q),
  }),
  route({
    path: "/events",
    summary: "List events from all chains and layer 2 transactions, newest first",
    cost: "stored",
    input: {
      address: address.optional(),
      subject: z.string().regex(SUBJECT, "expected a kind and an id, such as leaf:7").optional(),
      name: z
        .string()
        .regex(/^\w{1,64}$/, "expected the name of an event")
        .optional(),
      transaction: hash.optional(),
      chainId: whole.optional(),
      ...PAGING,
    },
    output: api.pageOf(api.eventSchema),
    handler({ store }, { address, subject, name, transaction, chainId, ...paging }) {
      requireOne({ address, subject, transaction, chainId });
      requireOne({ name, transaction, chainId });
      return eventsOf(store, { subject: subject ?? address, name, hash: transaction, chain: chainId }, paging);
    },
  }),
  route({
    path: "/addresses/:address/balances",
    summary: "Get an address's token balances on all chains",
    cost: "stored",
    input: { address, ...PAGING },
    output: api.pageOf(api.balanceSchema),
    handler: async (indexer, query) => valuesOf(await descending(indexer, "balance", `${query.address}:`, query)),
  }),
  route({
    path: "/addresses/:address/positions",
    summary: "Get an address's node stakes, staking positions and delegations",
    cost: "stored",
    input: { address, ...PAGING },
    output: api.pageOf(api.positionSchema),
    handler: async (indexer, query) => valuesOf(await descending(indexer, "position", `${query.address}:`, query)),
  }),
  route({
    path: "/tokens",
    summary: "List tokens with their supply across all chains",
    cost: "shared",
    input: {},
    output: z.array(api.supplySchema),
    handler: ({ store }) => suppliesOf(store),
  }),
  route({
    path: "/revenue",
    summary: "Get the revenue distributed to node stakes and staking positions",
    cost: "shared",
    input: {},
    output: z.array(api.revenueSchema),
    handler: async ({ store }) =>
      [...(await store.entitiesUnder("revenue"))].map(([token, amount]) => ({ token, amount })),
  }),
  route({
    path: "/revenue/unforwarded",
    summary: "List the 50 games with the most unforwarded revenue for each contract and token, largest first",
    cost: "shared",
    input: {},
    output: z.array(api.unforwardedRevenueSchema),
    handler: ({ store }) => unforwardedRevenueOf(store),
  }),
  route({
    path: "/roles",
    summary: "List roles with their members and delays, and scheduled calls",
    cost: "shared",
    input: {},
    output: z.array(api.rolesSchema),
    handler: allRoles,
  }),
  route({
    path: "/operations",
    summary: "List current problems: anything that is halted, delayed or running low",
    cost: "shared",
    input: {},
    output: z.array(api.conditionSchema),
    handler: operationsOf,
  }),
  ...MESSAGE_ROUTES,
  ...LAYER2_ROUTES,
  ...VALIDATOR_ROUTES,
  ...PLAY_ROUTES,
  ...APPS.flatMap(routesOf),
];
