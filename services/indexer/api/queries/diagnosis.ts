import { ZeroAddress, ZeroHash } from "ethers";
import { BRIDGED_ITEMS } from "../../../../protocol/abi/bridgedItems";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { LOCKBOX } from "../../../../protocol/abi/lockbox";
import { QSC } from "../../../../protocol/abi/qsc";
import { CONTRACT_ERRORS } from "../../../../protocol/allContractErrors";
import type {
  DeliveryCall,
  Diagnosis,
  IndexedMessage,
  SignedHeader,
  WholeMessage,
} from "../../../../protocol/api/indexerApi";
import { headerOf, packMessage, recordOf } from "../../../../protocol/api/indexedMessage";
import { interoperableAddress } from "../../../../protocol/crosschain/message";
import { quorumProof } from "../../../../protocol/crosschain/quorum";
import { shorten } from "../../../../protocol/shorten";
import { decodeCallResult } from "../../../../runtime/chain/callResult";
import { ContractRevert } from "../../../../runtime/errors";
import { HttpError } from "../../../../runtime/http/httpError";
import {
  DEFAULT_LIMITS,
  batchesOf,
  deliveryOf,
  type Backlog,
} from "../../../../relayer/cassini/deliverer/deliveryPlan";
import { toQuantity } from "../../../../runtime/chain/endpoints/quantity";
import { laneId } from "../../entities";
import { leavesOf, resultsOf } from "./messages";
import { chainOf, type Indexer } from "../../route";
import { openLeg, publishedHeader, signaturesOf, type Leg } from "./signatures";

/** Maximum number of messages in a delivery transaction that a user sends manually. */
const MAX_MESSAGES = 32;
const REASON_CHARACTERS = 200;

type Waiting = Omit<NonNullable<Diagnosis["waiting"]>, "leg"> & { readonly signed?: SignedHeader };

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
  if (!near || !far || !here || !there) return { reason: "NOT_INDEXED", chainId: to };
  if (far.pausedSince !== undefined) return { reason: "LANE_PAUSED", chainId: to, since: far.pausedSince };
  if (accepted === undefined || accepted.validUntil < there.time) {
    return { reason: "EPOCH_OVER", chainId: to, since: accepted?.validUntil };
  }
  // A lane header carries its source's epoch, so the first one the target accepts may be later than the message.
  const shared = await store.entity("epoch", `${from}:${accepted.epoch}`);
  const block = Math.max(leg.block, shared?.block ?? 0);
  if (here.block < Math.ceil(block / near.headerInterval) * near.headerInterval) {
    return { reason: "HEADER_NOT_DUE", chainId: from };
  }
  const signed = await publishedHeader(indexer, { ...leg, block }, signal);
  if (signed === "unavailable") return { reason: "SIGNERS_UNAVAILABLE", chainId: from };
  if (signed === undefined) return { reason: "SIGNATURES_MISSING", chainId: from };
  const epoch = Number(signed.header.epoch);
  if (epoch !== accepted.epoch) return { reason: "EPOCH_BEHIND", chainId: epoch > accepted.epoch ? to : from, signed };
  return proofOf(signed)
    ? { reason: "AWAITING_DELIVERY", chainId: to, signed }
    : { reason: "SIGNATURES_MISSING", chainId: from, signed };
}

/**
 * Diagnoses a cross-chain message. It reports why the message or its acknowledgment is pending, which validators signed
 * for it, and whether the recipient would accept it.
 */
export async function diagnose(indexer: Indexer, message: WholeMessage, signal: AbortSignal): Promise<Diagnosis> {
  const { status, source, target, deadline, delivered, reclaimable } = message;
  if (status === "seen") return { waiting: { leg: "message", reason: "NOT_FINAL", chainId: source }, isExpired: false };
  const leg = openLeg(message);
  const cursor = await indexer.store.entity("cursor", target);
  const isOpen = status === "sent" || status === "failed";
  const [obstacle, revert] = await Promise.all([
    leg && obstacleOf(indexer, leg, signal),
    cursor && isOpen ? simulate(indexer, message, signal) : undefined,
  ]);
  const lastAttempt = (reclaimable ? delivered?.time : undefined) ?? cursor?.time ?? 0;
  return {
    waiting: leg &&
      obstacle && { leg: leg.leg, reason: obstacle.reason, chainId: obstacle.chainId, since: obstacle.since },
    isExpired: isOpen && deadline !== 0 && lastAttempt > deadline,
    revert,
    signed:
      (leg?.leg === "message" ? obstacle?.signed : undefined) ??
      (cursor && (await signaturesOf(indexer, message, signal))),
  };
}

/**
 * Simulates the gateway's call to the recipient, and returns the reason for a failure. Returns undefined if the
 * recipient accepts the message or no RPC endpoint responds.
 */
async function simulate(
  indexer: Indexer,
  { id, source, target, sender, recipient, payload, gasLimit }: WholeMessage,
  signal: AbortSignal,
) {
  const chain = chainOf(indexer, target);
  const data = QSC.encodeFunctionData("receiveMessage", [id, interoperableAddress(BigInt(source), sender), payload]);
  try {
    const minGas = Number(await minGasOf(indexer, source, target, signal));
    // The gas of an `eth_call` must also cover the transaction's base cost and calldata, as a call that runs no code does.
    const baseGas = Number(await chain.ask("eth_estimateGas", [{ to: ZeroAddress, data }], signal));
    const gas = toQuantity(BigInt(Math.max(gasLimit, minGas) + baseGas));
    const response = await chain.ask("eth_call", [{ from: chain.gateway, to: recipient, data, gas }, "latest"], signal);
    return String(response).startsWith(data.slice(0, 10).padEnd(66, "0"))
      ? undefined
      : "it is not a contract that accepts messages";
  } catch (error) {
    if (error instanceof ContractRevert) return reasonOf(error.data);
    return /out ?of ?gas/i.test(String(error)) ? "it needs more gas than the message's gas limit" : undefined;
  }
}

/** Returns the minimum gas with which the gateway on `target` executes messages from `source`. */
async function minGasOf(indexer: Indexer, source: number, target: number, signal: AbortSignal): Promise<bigint> {
  const chain = chainOf(indexer, target);
  const call = { to: chain.gateway, data: GATEWAY.encodeFunctionData("laneState", [source]) };
  return decodeCallResult(GATEWAY, "laneState", `${await chain.ask("eth_call", [call, "latest"], signal)}`).minGas;
}

function reasonOf(data: string): string {
  if (data.length < 10) return "it reverts without a reason";
  const error = QSC.parseError(data) ?? LOCKBOX.parseError(data) ?? BRIDGED_ITEMS.parseError(data);
  if (error === null) return `it reverts with ${data.slice(0, 10)}`;
  return (
    CONTRACT_ERRORS[error.name]?.[0] ??
    `it reverts with ${error.name}(${shorten(error.args.join(", "), REASON_CHARACTERS)})`
  );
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
  const { reason = "nothing is waiting for delivery", signed } =
    (leg && (await obstacleOf(indexer, leg, signal))) ?? {};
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
