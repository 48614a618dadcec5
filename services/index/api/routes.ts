import { z } from "zod";
import { distributionSchema } from "../../../protocol/api/distributionApi";
import * as api from "../../../protocol/api/indexApi";
import { HttpError } from "../../../runtime/http/httpError";
import { LAYER2, ONLY, replayId } from "../facts";
import { batchesOf, findBatch, leavesWhere } from "./queries/batches";
import { conditionsOf } from "./queries/conditions";
import { deliveryCall, diagnose } from "./queries/diagnosis";
import { eventsOf } from "./queries/events";
import { anchorOf, evidenceOf } from "./queries/evidence";
import { findMessage, lanesOf, messagesOf } from "./queries/messages";
import { rolesOf } from "./queries/roles";
import { PAYMENT_ROUTES } from "./paymentRoutes";
import { PLAY_ROUTES } from "./playRoutes";
import { PAGING, PARAMETER, known, paged, route, type Index, type Paging, type Route } from "./route";
import { search } from "./queries/search";
import { certifiersOf, rotationOf } from "./queries/signatures";
import { findSlashing, slashingOf, statementsOf } from "./queries/slashings";
import { suppliesOf } from "./queries/supplies";
import { GOVERNANCE_ROUTES } from "./governanceRoutes";
import { ITEM_BRIDGE_ROUTES } from "./itemBridgeRoutes";
import { NAME_ROUTES } from "./nameRoutes";
import { POLL_ROUTES } from "./pollRoutes";
import { RECORD_ROUTES } from "./recordRoutes";
import { SAVINGS_ROUTES } from "./savingsRoutes";
import { WORLD_ROUTES } from "./worldRoutes";

const { whole, hash, address, lane, batch, key } = PARAMETER;
const BY_NUMBER = { ...PAGING, before: whole.prefault("999999999999999") };

const messageOf = async (index: Index, id: string) => known(await findMessage(index, id), `message ${id}`);
const batchOf = async ({ store }: Index, id: string) => known(await findBatch(store, id), `batch ${id}`);
const slashingAt = async ({ store }: Index, at: string) => known(await findSlashing(store, at), `slashing ${at}`);
const allRoles = ({ store, config }: Index) => Promise.all(config.chains.map((chain) => rolesOf(store, chain)));

/** Refuses filters that no index of the database serves together. */
function requireOne(filters: Readonly<Record<string, unknown>>): void {
  const given = Object.keys(filters).filter((name) => filters[name] !== undefined);
  if (given.length > 1) throw new HttpError(400, "BAD_REQUEST", `${given.join(", ")}: give only one of these`);
}

function chainsOf({ store, config }: Index): Promise<api.IndexedChain[]> {
  return Promise.all(
    config.chains.map(async ({ chainId, name, contracts }) => ({
      chainId,
      name,
      contracts: Object.fromEntries(Object.entries(contracts).map(([contract, each]) => [contract, each.address])),
      read: await store.fact("cursor", chainId),
      epoch: await store.fact("epoch", `${chainId}:current`),
    })),
  );
}

async function heldBy<Kind extends "balance" | "position">(
  { store }: Index,
  kind: Kind,
  owner: string,
  { before, limit }: Paging,
) {
  const { rows, next } = paged(
    [...(await store.factsUnder(kind, `${owner}:`, before, limit + 1))],
    limit,
    ([id]) => id,
  );
  return { rows: rows.map(([, value]) => value), next };
}

async function operationsOf(index: Index): Promise<api.Condition[]> {
  const { store, clock } = index;
  const rollup = await store.fact("rollup", ONLY);
  const executed = (await store.fact("cursor", LAYER2))?.block ?? 0;
  return conditionsOf({
    now: clock.now() / 1_000,
    chains: await chainsOf(index),
    lanes: await lanesOf(store),
    supplies: await suppliesOf(store),
    roles: await allRoles(index),
    facts: {
      rollup,
      frozen: await store.fact("frozen", ONLY),
      halt: await store.fact("halt", ONLY),
      validators: await store.fact("validators", ONLY),
      rewards: await store.fact("rewards", ONLY),
      shortSince: await store.fact("shortSince", ONLY),
    },
    nextBatch: await findBatch(store, `${executed + 1}`),
    latestBatch: await findBatch(store, `${rollup?.latest}`),
  });
}

/** The GET routes below `/api`. */
export const ROUTES: readonly Route[] = [
  route({
    path: "/chains",
    summary: "Chains, their contracts and signers, and how far each is read",
    cost: "shared",
    input: {},
    output: z.array(api.chainSchema),
    answer: chainsOf,
  }),
  route({
    path: "/chains/:chainId/rotations/:epoch",
    summary: "A signer set with the signatures that relayers published for a gateway",
    cost: "remote",
    input: { chainId: whole, epoch: whole },
    output: api.rotationSchema,
    answer: (index, { chainId, epoch }, signal) => rotationOf(index, chainId, epoch, signal),
  }),
  route({
    path: "/search",
    summary: "Everything that an address, a hash, a number or a name may mean",
    cost: "live",
    input: { q: z.string().trim().min(1).max(100) },
    output: z.array(api.matchSchema),
    answer: (index, { q }) => search(index, q),
  }),
  route({
    path: "/events",
    summary: "Events of all chains and transactions of layer 2, newest first",
    cost: "stored",
    input: {
      address: address.optional(),
      subject: z
        .string()
        .regex(
          /^(batch|club|clubmoney|constitutional|exit|game|item|leaf|ordinary|record|session|table):(0x)?[0-9a-f]{1,78}$/,
          "give a kind and an id, such as leaf:7",
        )
        .optional(),
      name: z
        .string()
        .regex(/^\w{1,64}$/, "give the name of an event")
        .optional(),
      transaction: hash.optional(),
      chainId: whole.optional(),
      ...PAGING,
    },
    output: api.pageOf(api.eventSchema),
    answer({ store }, { address, subject, name, transaction, chainId, ...paging }) {
      requireOne({ address, subject, transaction, chainId });
      requireOne({ name, transaction, chainId });
      return eventsOf(store, { subject: subject ?? address, name, hash: transaction, chain: chainId }, paging);
    },
  }),
  route({
    path: "/lanes",
    summary: "Lanes with their traffic",
    cost: "shared",
    input: {},
    output: z.array(api.laneSchema),
    answer: ({ store }) => lanesOf(store),
  }),
  route({
    path: "/lanes/:lane/deliveries",
    summary: "Deliveries of a lane, newest first",
    cost: "stored",
    input: { lane, ...BY_NUMBER },
    output: api.pageOf(api.deliverySchema),
    async answer({ store }, { lane, before, limit }) {
      const text = `select body from index_deliveries where lane = ? and leg = 'message' and seq < ? order by seq desc limit ${limit + 1}`;
      return paged(await store.bodies<api.IndexedDelivery>(text, [lane, before]), limit, ({ last }) => `${last}`);
    },
  }),
  route({
    path: "/messages",
    summary: "Messages of final blocks, newest first",
    cost: "stored",
    input: { lane: lane.optional(), address: address.optional(), ...PAGING },
    output: api.pageOf(api.messageSchema),
    answer({ store }, query) {
      requireOne({ lane: query.lane, address: query.address });
      return messagesOf(store, query);
    },
  }),
  route({
    path: "/seen",
    summary: "Messages of blocks that are not final; a reorg removes them",
    cost: "live",
    input: {},
    output: z.array(api.messageSchema),
    answer: async ({ seen }) => seen().map(({ payload: _payload, ...message }) => message),
  }),
  route({
    path: "/messages/:id",
    summary: "A message with its progress",
    cost: "live",
    input: { id: hash },
    output: api.wholeMessageSchema,
    answer: (index, { id }) => messageOf(index, id),
  }),
  route({
    path: "/messages/:id/diagnosis",
    summary: "The reason for which a message waits or fails, and its signatures",
    cost: "remote",
    input: { id: hash },
    output: api.diagnosisSchema,
    answer: async (index, { id }, signal) => diagnose(index, await messageOf(index, id), signal),
  }),
  route({
    path: "/messages/:id/delivery",
    summary: "The transaction that delivers a message, or its result; `payout` earns the fees of the messages",
    cost: "remote",
    input: { id: hash, payout: address },
    output: api.deliveryCallSchema,
    answer: async (index, { id, payout }, signal) => deliveryCall(index, await messageOf(index, id), payout, signal),
  }),
  route({
    path: "/messages/:id/evidence",
    summary: "The hashes and signatures that prove a message",
    cost: "remote",
    input: { id: hash },
    output: api.evidenceSchema,
    answer: async (index, { id }, signal) => evidenceOf(index, await messageOf(index, id), signal),
  }),
  route({
    path: "/batches",
    summary: "Batches of layer 2, newest first",
    cost: "live",
    input: PAGING,
    output: api.pageOf(api.batchSchema),
    async answer({ store }, paging) {
      const { rows, next } = await eventsOf(store, { name: "BatchPosted" }, paging);
      return { rows: await batchesOf(store, rows), next };
    },
  }),
  route({
    path: "/batches/:id",
    summary: "A batch by its number or hash",
    cost: "live",
    input: { id: batch },
    output: api.batchSchema,
    answer: (index, { id }) => batchOf(index, id),
  }),
  route({
    path: "/batches/:id/certifiers",
    summary: "The signers of a batch's certificate",
    cost: "remote",
    input: { id: batch },
    output: api.certifiersSchema,
    answer: async (index, { id }, signal) => certifiersOf(index, await batchOf(index, id), signal),
  }),
  route({
    path: "/batches/:id/replay",
    summary: "A recent batch with the leaves that it reads, for executing it again",
    cost: "remote",
    input: { id: batch },
    output: api.replaySchema,
    async answer(index, { id }, signal) {
      const { posted, hash } = await batchOf(index, id);
      const data = known(
        await index.store.fact("replay", replayId(posted.time, hash)),
        `data of this batch: it keeps them for ${index.config.replayDays} days`,
      );
      const home = known(index.home, "rollup");
      return {
        ...data,
        anchor: await anchorOf(index, home, signal),
        rollup: known(home.config.contracts.Rollup, "rollup").address,
      };
    },
  }),
  route({
    path: "/leaves/:leaf",
    summary: "An account, balance, item, session or exit of layer 2",
    cost: "stored",
    input: { leaf: whole },
    output: api.leafSchema,
    answer: async ({ store }, { leaf }) => known((await leavesWhere(store, "leaf = ?", [leaf]))[0], `leaf ${leaf}`),
  }),
  route({
    path: "/addresses/:address/leaves",
    summary: "Accounts, balances, items and exits of an address on layer 2",
    cost: "stored",
    input: { address, ...BY_NUMBER },
    output: api.pageOf(api.leafSchema),
    async answer({ store }, { address, before, limit }) {
      const leaves = await leavesWhere(store, `owner = ? and leaf < ? order by leaf desc limit ${limit + 1}`, [
        address,
        before,
      ]);
      return paged(leaves, limit, ({ index }) => `${index}`);
    },
  }),
  route({
    path: "/addresses/:address/balances",
    summary: "Tokens of an address on all chains",
    cost: "stored",
    input: { address, ...PAGING },
    output: api.pageOf(api.balanceSchema),
    answer: (index, query) => heldBy(index, "balance", query.address, query),
  }),
  route({
    path: "/addresses/:address/positions",
    summary: "Nodes, pledges and delegations of an address",
    cost: "stored",
    input: { address, ...PAGING },
    output: api.pageOf(api.positionSchema),
    answer: (index, query) => heldBy(index, "position", query.address, query),
  }),
  route({
    path: "/tokens",
    summary: "Tokens, each with its supply over all chains",
    cost: "shared",
    input: {},
    output: z.array(api.supplySchema),
    answer: ({ store }) => suppliesOf(store),
  }),
  route({
    path: "/tokens/:chainId/:address/distribution",
    summary: "Allocations with which a token was created on its home chain, and their locks",
    cost: "stored",
    input: { chainId: PARAMETER.whole, address },
    output: distributionSchema,
    async answer({ store }, query) {
      const known = await store.fact("distribution", `${query.chainId}:${query.address}`);
      return { state: known?.state ?? "none", allocations: known?.state === "filled" ? known.allocations : [] };
    },
  }),
  route({
    path: "/revenue",
    summary: "Revenue that nodes and pledges have got",
    cost: "shared",
    input: {},
    output: z.array(api.revenueSchema),
    answer: async ({ store }) => [...(await store.factsUnder("revenue"))].map(([token, amount]) => ({ token, amount })),
  }),
  route({
    path: "/validators",
    summary: "Validators, and the spread of nodes and signers",
    cost: "live",
    input: {},
    output: api.validatorsSchema,
    answer: async ({ store }) => known(await store.fact("validators", ONLY), "validators yet"),
  }),
  route({
    path: "/slashings",
    summary: "Proven offences of validators with their cost, newest first",
    cost: "stored",
    input: PAGING,
    output: api.pageOf(api.slashingSchema),
    async answer({ store }, paging) {
      const { rows, next } = await eventsOf(store, { name: "OperatorSlashed" }, paging);
      return { rows: await Promise.all(rows.map((event) => slashingOf(store, event))), next };
    },
  }),
  route({
    path: "/slashings/:key",
    summary: "A proven offence",
    cost: "stored",
    input: { key },
    output: api.slashingSchema,
    answer: (index, query) => slashingAt(index, query.key),
  }),
  route({
    path: "/slashings/:key/statements",
    summary: "The signed statements that proved an offence",
    cost: "remote",
    input: { key },
    output: api.statementsSchema,
    answer: async (index, query, signal) => statementsOf(index, await slashingAt(index, query.key), signal),
  }),
  route({
    path: "/roles",
    summary: "Roles, their holders and delays, and scheduled calls",
    cost: "shared",
    input: {},
    output: z.array(api.rolesSchema),
    answer: allRoles,
  }),
  route({
    path: "/operations",
    summary: "All that is halted, late or low",
    cost: "shared",
    input: {},
    output: z.array(api.conditionSchema),
    answer: operationsOf,
  }),
  ...PLAY_ROUTES,
  ...SAVINGS_ROUTES,
  ...RECORD_ROUTES,
  ...PAYMENT_ROUTES,
  ...POLL_ROUTES,
  ...GOVERNANCE_ROUTES,
  ...WORLD_ROUTES,
  ...ITEM_BRIDGE_ROUTES,
  ...NAME_ROUTES,
];
