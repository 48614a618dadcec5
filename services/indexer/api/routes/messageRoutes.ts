import * as z from "zod";
import { diagnosisSchema } from "../../../../protocol/api/indexedDiagnosis";
import * as api from "../../../../protocol/api/indexerApi";
import { deliveryCall, diagnose } from "../queries/diagnosis";
import { evidenceOf } from "../queries/evidence";
import { findMessage, lanesOf, messagesOf } from "../queries/messages";
import { BY_NUMBER, PAGING, PARAMETER, known, paged, requireOne, route, type Indexer, type Route } from "../../route";

const { hash, address, lane } = PARAMETER;

const messageOf = async (indexer: Indexer, id: string) => known(await findMessage(indexer, id), `message ${id}`);

export const MESSAGE_ROUTES: readonly Route[] = [
  route({
    path: "/lanes",
    summary: "List cross-chain lanes with their traffic statistics",
    cost: "shared",
    input: {},
    output: z.array(api.laneSchema),
    handler: ({ store }) => lanesOf(store),
  }),
  route({
    path: "/lanes/:lane/deliveries",
    summary: "List a lane's deliveries, newest first",
    cost: "stored",
    input: { lane, ...BY_NUMBER },
    output: api.pageOf(api.deliverySchema),
    async handler({ store }, { lane, before, limit }) {
      const text = `select body from indexer_deliveries where lane = ? and leg = 'message' and seq < ? order by seq desc limit ${limit + 1}`;
      return paged(await store.bodies<api.IndexedDelivery>(text, [lane, before]), limit, ({ last }) => `${last}`);
    },
  }),
  route({
    path: "/messages",
    summary: "List cross-chain messages from finalized blocks, newest first",
    cost: "stored",
    input: { lane: lane.optional(), address: address.optional(), transaction: hash.optional(), ...PAGING },
    output: api.pageOf(api.messageSchema),
    handler({ store }, query) {
      requireOne({ lane: query.lane, address: query.address, transaction: query.transaction });
      return messagesOf(store, query);
    },
  }),
  route({
    path: "/seen",
    summary: "List messages from blocks that are not finalized yet. A reorg can remove them",
    cost: "live",
    input: {},
    output: z.array(api.messageSchema),
    handler: async ({ seen }) => seen().map(({ payload: _payload, ...message }) => message),
  }),
  route({
    path: "/messages/:id",
    summary: "Get a message and its delivery status",
    cost: "live",
    input: { id: hash },
    output: api.wholeMessageSchema,
    handler: (indexer, { id }) => messageOf(indexer, id),
  }),
  route({
    path: "/messages/:id/diagnosis",
    summary: "Explain why a message is pending or failing, and list its signatures",
    cost: "remote",
    input: { id: hash },
    output: diagnosisSchema,
    handler: async (indexer, { id }, signal) => diagnose(indexer, await messageOf(indexer, id), signal),
  }),
  route({
    path: "/messages/:id/delivery",
    summary:
      "Build the transaction that delivers a message or its acknowledgment. " +
      "The `payout` address receives the message fees",
    cost: "remote",
    input: { id: hash, payout: address },
    output: api.deliveryCallSchema,
    handler: async (indexer, { id, payout }, signal) =>
      deliveryCall(indexer, await messageOf(indexer, id), payout, signal),
  }),
  route({
    path: "/messages/:id/evidence",
    summary: "Get the hashes and signatures that prove a message",
    cost: "remote",
    input: { id: hash },
    output: api.evidenceSchema,
    handler: async (indexer, { id }, signal) => evidenceOf(indexer, await messageOf(indexer, id), signal),
  }),
];
