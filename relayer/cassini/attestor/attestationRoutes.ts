import type { FastifyInstance } from "fastify";
import * as z from "zod";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { linkAbort } from "../../../runtime/async/abort";
import { closingSignal } from "../../../runtime/http/closingSignal";
import { notFound, parseRequest } from "../../../runtime/http/httpError";
import { address, toJson, uint64, storable, wholeNumber } from "../../../runtime/json";
import { LongPoll } from "../../../runtime/http/longPoll";
import type { Clock } from "../../../runtime/ports";
import type { AttestationRepository } from "../../store/repositories/attestationRepository";
import type { BlockRepository } from "../../store/repositories/blockRepository";
import { prunedField } from "../../store/retention/prunedField";
import type { RetentionRepository } from "../../store/repositories/retentionRepository";
import { laneSeries, rotationSeries } from "../../store/retention/watermarks";
import { targetOf } from "../lane";
import { PAGE_LIMIT, WAIT_LIMIT_MS } from "./peerMessages";

export interface AttestationRoutesDeps {
  readonly store: {
    readonly attestations: Pick<AttestationRepository, "bySigner" | "rotations">;
    readonly blocks: Pick<BlockRepository, "messages">;
    readonly retention: Pick<RetentionRepository, "prunedThrough">;
    readonly isShared: boolean;
    onAttested(listener: () => void): () => void;
  };
  readonly lanes: readonly LaneEnds[];
  readonly clock: Clock;
}

const laneQuery = { source: uint64, target: uint64 };

const attestationsQuery = z.strictObject({
  ...laneQuery,
  after: uint64.default(0n),
  signer: address.optional(),
  waitMs: wholeNumber(WAIT_LIMIT_MS).default(0),
});

const rotationsQuery = z.strictObject({ target: uint64, afterEpoch: uint64.default(0n) });

const messagesQuery = z.strictObject({
  ...laneQuery,
  from: uint64.default(1n),
  limit: wholeNumber(PAGE_LIMIT).default(PAGE_LIMIT),
});

/**
 * Registers the public HTTP routes for cross-chain messaging. They serve signed lane headers, signed signer set
 * rotations and messages.
 */
export function attestationRoutes(api: FastifyInstance, { store, lanes, clock }: AttestationRoutesDeps): void {
  const closing = closingSignal(api);
  const longPoll = new LongPoll(clock, (listener) => store.onAttested(listener));

  const laneOf = (source: bigint, target: bigint): LaneEnds => {
    const lane = lanes.find((each) => each.sourceChainId === source && each.targetChainId === target);
    if (lane === undefined) {
      throw notFound("UNKNOWN_LANE", `This relayer does not serve a lane from ${source} to ${target}.`);
    }
    return lane;
  };

  api.get("/attestations", async (request, reply) => {
    const { source, target, after, signer, waitMs } = parseRequest(attestationsQuery, request.query);
    const lane = laneOf(source, target);
    const { controller: gone, unlink } = linkAbort(closing);
    reply.raw.once("close", () => {
      gone.abort();
      unlink();
    });
    const attestations = await longPoll.until(
      () => store.attestations.bySigner(lane, signer, after, PAGE_LIMIT),
      waitMs,
      gone.signal,
      // Another process's notification can be lost, and a signature that was collected from a peer has none.
      store.isShared || signer !== undefined,
    );
    const pruned = await prunedField(store.retention, laneSeries(lane, "block"), after + 1n);
    return { attestations: toJson(attestations), ...pruned };
  });

  api.get("/rotations", async (request) => {
    const { target, afterEpoch } = parseRequest(rotationsQuery, request.query);
    const lane = lanes.find(({ targetChainId }) => targetChainId === target);
    if (lane === undefined) return { rotations: [] };
    const page = { own: true, limit: PAGE_LIMIT };
    const rotations = toJson(await store.attestations.rotations(targetOf(lane), afterEpoch, page));
    return { rotations, ...(await prunedField(store.retention, rotationSeries(targetOf(lane)), afterEpoch + 1n)) };
  });

  api.get("/messages", async (request) => {
    const { source, target, from, limit } = parseRequest(messagesQuery, request.query);
    const lane = laneOf(source, target);
    const messages = toJson(await store.blocks.messages(lane, from, storable(from + BigInt(limit) - 1n)));
    return { messages, ...(await prunedField(store.retention, laneSeries(lane, "to_seq"), from)) };
  });
}
