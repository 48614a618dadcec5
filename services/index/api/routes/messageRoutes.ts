import * as z from "zod";
import * as api from "../../../../protocol/api/indexApi";
import { deliveryCall, diagnose } from "../queries/diagnosis";
import { evidenceOf } from "../queries/evidence";
import { findMessage, lanesOf, messagesOf } from "../queries/messages";
import { BY_NUMBER, PAGING, PARAMETER, known, paged, requireOne, route, type Index, type Route } from "../route";

const { hash, address, lane } = PARAMETER;

const messageOf = async (index: Index, id: string) => known(await findMessage(index, id), `message ${id}`);

export const MESSAGE_ROUTES: readonly Route[] = [
  route({
    path: "/lanes",
    summary: "Lanes with their traffic",
    cost: "shared",
    input: {},
    output: z.array(api.laneSchema),
    handler: ({ store }) => lanesOf(store),
  }),
  route({
    path: "/lanes/:lane/deliveries",
    summary: "Deliveries of a lane, newest first",
    cost: "stored",
    input: { lane, ...BY_NUMBER },
    output: api.pageOf(api.deliverySchema),
    async handler({ store }, { lane, before, limit }) {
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
    handler({ store }, query) {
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
    handler: async ({ seen }) => seen().map(({ payload: _payload, ...message }) => message),
  }),
  route({
    path: "/messages/:id",
    summary: "A message with its progress",
    cost: "live",
    input: { id: hash },
    output: api.wholeMessageSchema,
    handler: (index, { id }) => messageOf(index, id),
  }),
  route({
    path: "/messages/:id/diagnosis",
    summary: "The reason for which a message waits or fails, and its signatures",
    cost: "remote",
    input: { id: hash },
    output: api.diagnosisSchema,
    handler: async (index, { id }, signal) => diagnose(index, await messageOf(index, id), signal),
  }),
  route({
    path: "/messages/:id/delivery",
    summary: "The transaction that delivers a message, or its result; `payout` earns the fees of the messages",
    cost: "remote",
    input: { id: hash, payout: address },
    output: api.deliveryCallSchema,
    handler: async (index, { id, payout }, signal) => deliveryCall(index, await messageOf(index, id), payout, signal),
  }),
  route({
    path: "/messages/:id/evidence",
    summary: "The hashes and signatures that prove a message",
    cost: "remote",
    input: { id: hash },
    output: api.evidenceSchema,
    handler: async (index, { id }, signal) => evidenceOf(index, await messageOf(index, id), signal),
  }),
];
