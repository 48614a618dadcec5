import { ZeroAddress, ZeroHash } from "ethers";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import type { Diagnosis } from "../../../../protocol/api/indexedDiagnosis";
import type { DeliveryCall, IndexedMessage, SignedHeader, WholeMessage } from "../../../../protocol/api/indexerApi";
import { headerOf, packMessage, recordOf } from "../../../../protocol/api/indexedMessage";
import type { Failure, Obstacle } from "../../../../protocol/api/messageDiagnosis";
import { decodeMessage } from "../../../../protocol/crosschain/message";
import { quorumProof } from "../../../../protocol/crosschain/quorum";
import { decodeCallResult } from "../../../../runtime/chain/callResult";
import { HttpError } from "../../../../runtime/http/httpError";
import {
  DEFAULT_LIMITS,
  batchesOf,
  deliveryOf,
  type Backlog,
} from "../../../../relayer/cassini/deliverer/deliveryPlan";
import { diagnoseMessage, type MessageFacts } from "../../../../sdk/bridge/diagnosis/diagnoseMessage";
import { findObstacle, type Transit } from "../../../../sdk/bridge/diagnosis/findObstacle";
import { simulateDelivery } from "../../../../sdk/bridge/diagnosis/simulateDelivery";
import { laneId } from "../../entities";
import { leavesOf, resultsOf } from "./messages";
import { chainOf, type Indexer } from "../../route";
import { openLeg, publishedHeader, signaturesOf, type Leg } from "./signatures";

/** Maximum number of messages in a delivery transaction that a user sends manually. */
const MAX_MESSAGES = 32;

/** Why a leg has not ended, and the signatures for it if they were requested. */
interface Waiting {
  readonly obstacle: Obstacle;
  readonly signed?: SignedHeader | undefined;
}

const proofOf = ({ members, signatures }: SignedHeader) =>
  quorumProof(members, new Map(signatures.map(({ signer, signature }) => [signer, signature])));

/** Finds the first reason why a message or its acknowledgment has not been delivered yet. */
async function obstacleOf(indexer: Indexer, leg: Leg, signal: AbortSignal): Promise<Waiting> {
  const { store } = indexer;
  const { from, to } = leg;
  const [near, far, here, there, accepted] = await Promise.all([
    store.entity("lane", laneId(from, to)),
    store.entity("lane", laneId(to, from)),
    store.entity("cursor", from),
    store.entity("cursor", to),
    store.entity("epoch", `${to}:current`),
  ]);
  if (!near || !far || !here || !there) return { obstacle: { code: "NOT_INDEXED", chainId: to } };
  // A lane header carries its source's epoch, so the first one the target accepts may be later than the message.
  const shared = accepted && (await store.entity("epoch", `${from}:${accepted.epoch}`));
  const block = Math.max(leg.block, shared?.block ?? 0);
  let signed: SignedHeader | undefined;
  const signing: Transit["signing"] = async () => {
    const published = await publishedHeader(indexer, { ...leg, block }, signal);
    if (typeof published !== "object") return published;
    signed = published;
    const { header, members, signatures } = published;
    return { epoch: Number(header.epoch), members, signers: signatures.map(({ signer }) => signer) };
  };
  const obstacle = await findObstacle({
    from,
    to,
    pause: far.pausedSince === undefined ? undefined : { since: far.pausedSince },
    accepted,
    time: there.time,
    isHeaderDue: here.block >= Math.ceil(block / near.headerInterval) * near.headerInterval,
    signing,
  });
  return { obstacle, signed };
}

async function factsOf(
  indexer: Indexer,
  message: WholeMessage,
  obstacle: Obstacle | undefined,
  signal: AbortSignal,
): Promise<MessageFacts> {
  const { status, source, target, delivered, reclaimable } = message;
  const lane = {
    sourceChainId: BigInt(source),
    sourceGateway: chainOf(indexer, source).gateway,
    targetChainId: BigInt(target),
    // A target that is not indexed has no simulator, so its gateway is never used.
    targetGateway: indexer.chains.find(({ config }) => config.chainId === target)?.gateway ?? ZeroAddress,
  };
  if (status === "executed" || status === "retried" || status === "reclaimed") return { lane, status, obstacle };
  const cursor = await indexer.store.entity("cursor", target);
  const inbox = await indexer.store.entity("lane", laneId(target, source));
  return {
    lane,
    status: status === "failed" ? status : "pending",
    obstacle,
    message: decodeMessage(packMessage(message)),
    received: BigInt(inbox?.received ?? 0),
    isPaused: inbox?.pausedSince !== undefined,
    attemptTime: BigInt((reclaimable ? delivered?.time : undefined) ?? cursor?.time ?? 0),
    simulator: cursor && {
      ask: (method, params) => chainOf(indexer, target).ask(method, params, signal),
      minGas: () => minGasOf(indexer, source, target, signal),
    },
  };
}

/** Diagnoses a cross-chain message, and reports which validators have signed for it. */
export async function diagnose(indexer: Indexer, message: WholeMessage, signal: AbortSignal): Promise<Diagnosis> {
  const isFinal = message.status !== "seen";
  const leg = openLeg(message);
  const notFinal: Waiting = { obstacle: { code: "NOT_FINAL", chainId: message.source } };
  const waiting = isFinal ? leg && (await obstacleOf(indexer, leg, signal)) : notFinal;
  const obstacle = waiting?.obstacle;
  const facts = await factsOf(indexer, message, obstacle, signal);
  const { cause, failure, next } = await diagnoseMessage(facts);
  // `revert` describes the recipient even if the message has expired.
  const isUntried = failure?.code === "EXPIRED" && "simulator" in facts;
  const simulated = isUntried
    ? facts.simulator && (await simulateDelivery(facts.simulator, facts.lane, facts.message))
    : failure;
  const hasTarget = isFinal && (await indexer.store.entity("cursor", message.target)) !== undefined;
  const since = obstacle && "since" in obstacle ? obstacle.since : undefined;
  return {
    waiting: obstacle && { leg: leg?.leg ?? "message", reason: obstacle.code, chainId: obstacle.chainId, since },
    isExpired: failure?.code === "EXPIRED",
    revert: typeof simulated === "object" ? revertOf(simulated) : undefined,
    signed:
      (leg?.leg === "message" ? waiting?.signed : undefined) ??
      (hasTarget ? await signaturesOf(indexer, message, signal) : undefined),
    cause,
    failure,
    next,
  };
}

/** Words a failure for the field `revert`, whose texts clients may depend on. */
function revertOf(failure: Failure): string | undefined {
  if (failure.code === "EXPIRED") return undefined;
  if (failure.code === "OUT_OF_GAS") return "it needs more gas than the message's gas limit";
  if (failure.code !== "REVERTED") return "it is not a contract that accepts messages";
  const { selector, error } = failure;
  if (error !== undefined) return error.meaning ?? `it reverts with ${error.name}(${error.args})`;
  return selector === undefined ? "it reverts without a reason" : `it reverts with ${selector}`;
}

/** Returns the minimum gas with which the gateway on `target` executes messages from `source`. */
async function minGasOf(indexer: Indexer, source: number, target: number, signal: AbortSignal): Promise<bigint> {
  const chain = chainOf(indexer, target);
  const call = { to: chain.gateway, data: GATEWAY.encodeFunctionData("laneState", [source]) };
  return decodeCallResult(GATEWAY, "laneState", `${await chain.ask("eth_call", [call, "latest"], signal)}`).minGas;
}

/**
 * Builds the next delivery transaction for a pending message or acknowledgment. Lanes deliver in order, so the
 * transaction starts with any that are queued before it.
 */
export async function deliveryCall(
  indexer: Indexer,
  message: IndexedMessage,
  payout: string,
  signal: AbortSignal,
): Promise<DeliveryCall> {
  const leg = message.status === "seen" ? undefined : openLeg(message);
  const { obstacle, signed } = (leg && (await obstacleOf(indexer, leg, signal))) ?? {};
  const reason = obstacle?.code ?? "nothing is waiting for delivery";
  const proof = signed && proofOf(signed);
  const rejection = (why: string): HttpError =>
    new HttpError(409, "NOT_DELIVERABLE", `Nothing can be delivered now: ${why}`);
  if (reason !== "AWAITING_DELIVERY" || !leg || !signed || !proof) throw rejection(reason);
  const header = headerOf(signed.header);
  const waiting = await backlogOf(indexer, leg, Number(leg.leg === "message" ? header.toSeq : header.ackSeq));
  const backlog = waiting && { ...waiting, proven: { header, proof, digest: "", quorum: "" } };
  const minGas = await minGasOf(indexer, leg.from, leg.to, signal);
  const batch = backlog && batchesOf(backlog, DEFAULT_LIMITS, { minGas, failures: 0 })[0];
  if (!backlog || !batch) throw rejection("the signed block is not indexed yet");
  const data = GATEWAY.encodeFunctionData("deliver", [deliveryOf(backlog, batch, payout)]);
  return { chainId: leg.to, to: chainOf(indexer, leg.to).gateway, data, ...batch, gas: `${batch.gas}` };
}

async function backlogOf(
  { store }: Indexer,
  { leg, from, to }: Leg,
  last: number,
): Promise<Omit<Backlog, "proven"> | undefined> {
  const { received = 0, acknowledged = 0 } = (await store.entity("lane", laneId(to, from))) ?? {};
  if (leg === "result") {
    const { records = [] } = (await resultsOf(store, laneId(to, from), acknowledged + 1, last)) ?? {};
    const results = records.map((record) => ({ ...recordOf(record), block: BigInt(record.block) }));
    return records.at(-1)?.last === last ? { accBefore: ZeroHash, leaves: [], messages: [], results } : undefined;
  }
  const found = await leavesOf(store, laneId(from, to), received + 1, last);
  if (found?.leaves.length !== last - received) return undefined;
  const text = `select body, payload from indexer_messages where lane = ? and seq > ? and seq <= ? order by seq limit ${MAX_MESSAGES}`;
  const rows = await store.query<Record<"body" | "payload", string>>(text, [laneId(from, to), received, last]);
  const messages = rows.map(({ body, payload }) => ({ ...(JSON.parse(body) as IndexedMessage), payload }));
  return {
    ...found,
    results: [],
    messages: messages.map((each) => ({ packed: packMessage(each), block: BigInt(each.sent.block) })),
  };
}
