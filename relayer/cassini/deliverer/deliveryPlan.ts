import { concat, dataLength, keccak256 } from "ethers";
import { MAX_TRANSACTION_BYTES } from "../../../protocol/chains";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { resultLeaf, type ResultRecord } from "../../../protocol/crosschain/hashChain";
import type { Header } from "../../../protocol/crosschain/header";
import { MAX_BATCH, gasLimitOf } from "../../../protocol/crosschain/message";
import { quorumProof, type QuorumProof } from "../../../protocol/crosschain/quorum";
import { wordToHex } from "../../../protocol/hex";
import type { AttestedHeader } from "../../store/repositories/attestationRepository";

/** Limits of one transaction on the target and of its contents. */
export interface DeliveryLimits {
  readonly maxGas: bigint;
  /** Length of the call's data. */
  readonly maxBytes: number;
  readonly maxMessages: number;
  readonly maxResults: number;
}

/** BSC's limits per transaction, minus the overhead of the envelope. */
export const DEFAULT_LIMITS: DeliveryLimits = {
  maxGas: 16_700_000n,
  maxBytes: MAX_TRANSACTION_BYTES - 512,
  maxMessages: MAX_BATCH,
  maxResults: 64,
};

/** Progress of a target: the last message it executed, and the last of its own messages with a known result. */
export interface TargetState {
  readonly inSeq: bigint;
  readonly ackSeq: bigint;
}

/** A header that the target accepts, with its quorum proof. */
export interface ProvenHeader {
  readonly header: Header;
  readonly digest: string;
  readonly proof: QuorumProof;
  /** Signers in the proof and in the set, such as `3/4`. */
  readonly quorum: string;
}

/** Headers that advance the target and have a quorum of an accepted epoch's set, newest first; one per block. */
export function provenHeaders(
  target: TargetState,
  candidates: readonly AttestedHeader[],
  sets: ReadonlyMap<bigint, readonly string[]>,
): readonly ProvenHeader[] {
  const proven: ProvenHeader[] = [];
  for (const { header, digest, signatures } of candidates) {
    if (!bringsForward(target, header)) continue;
    const set = sets.get(header.epoch);
    const proof = set && quorumProof(set, signatures);
    if (set === undefined || proof === undefined) continue;
    proven.push({ header, digest, proof, quorum: `${dataLength(proof.signatures) / 64}/${set.length}` });
  }
  return proven.sort((a, b) => Number(b.header.sourceBlock - a.header.sourceBlock));
}

/** True if a delivery with this header advances the target and is not behind it. */
export function bringsForward(target: TargetState, header: Header): boolean {
  const { toSeq, ackSeq } = header;
  return toSeq >= target.inSeq && ackSeq >= target.ackSeq && (toSeq > target.inSeq || ackSeq > target.ackSeq);
}

/** Everything that one header adds to the target's state, with the source blocks. */
export interface Backlog {
  readonly proven: ProvenHeader;
  /** Accumulator of the source's outbox before `leaves`. */
  readonly accBefore: string;
  /** Leaves of all messages in the backlog. */
  readonly leaves: readonly string[];
  /** The first messages, at least as many as fit into one delivery. */
  readonly messages: readonly { readonly packed: string; readonly block: bigint }[];
  readonly results: readonly (ResultRecord & { readonly block: bigint })[];
}

/** Number of messages and results that one delivery takes from a backlog. */
export interface Batch {
  readonly messages: number;
  readonly results: number;
  /** Upper bound of the gas needed. */
  readonly gas: bigint;
}

/** Size of a part of a delivery: its bytes, and its gas apart from them. */
interface Size {
  readonly bytes: number;
  readonly gas: bigint;
}

// Gas is rounded up; `test/relayer/cassini/fullLane.test.ts` checks it against the contract.
/** The call without signatures, messages, records and leaves, padded to words. */
const EMPTY: Size = { bytes: 4 + 64 + 163 + 32, gas: 100_000n };
const SIGNATURE: Size = { bytes: 64, gas: 5_000n };
const LEAF: Size = { bytes: 32, gas: 200n };
/** Calldata (EIP-2028), copied to memory and hashed. */
const GAS_PER_BYTE = 18n;
/** Minimum gas of a transaction (EIP-7623); nodes reject a lower limit regardless of execution. */
const FLOOR_GAS = 21_000n;
const FLOOR_GAS_PER_BYTE = 40n;
/** A failed message stores its leaf for a retry. */
const GAS_PER_MESSAGE = 30_000n;
/** A record may credit a new account and write two new slots of failures. */
const GAS_PER_RESULT = 90_000n;
/** Reading a message's fee takes a quarter of a slot. */
const GAS_PER_ACKNOWLEDGED = 700n;

const add = (a: Size, b: Size, times = 1): Size => ({
  bytes: a.bytes + b.bytes * times,
  gas: a.gas + b.gas * BigInt(times),
});

/** A recipient gets 63/64 of the remaining gas (EIP-150). */
const sizeOfMessage = (packed: string): Size => ({
  bytes: 3 + dataLength(packed),
  gas: (gasLimitOf(packed) * 64n) / 63n + GAS_PER_MESSAGE,
});

const sizeOfResult = ({ first, last }: ResultRecord): Size => ({
  bytes: 68,
  gas: GAS_PER_RESULT + GAS_PER_ACKNOWLEDGED * (last - first + 1n),
});

function gasOf({ bytes, gas }: Size): bigint {
  const [needed, floor] = [gas + GAS_PER_BYTE * BigInt(bytes), FLOOR_GAS + FLOOR_GAS_PER_BYTE * BigInt(bytes)];
  return needed > floor ? needed : floor;
}

/**
 * Fills one transaction, all leaves included: one item of each requested kind, then as many results as fit, then
 * messages. Undefined if not even the first items fit, or there are none.
 */
function fill({ proven, leaves, ...backlog }: Backlog, limits: DeliveryLimits): Batch | undefined {
  const sizes = {
    messages: backlog.messages.slice(0, limits.maxMessages).map(({ packed }) => sizeOfMessage(packed)),
    results: backlog.results.slice(0, limits.maxResults).map(sizeOfResult),
  };
  const taken = { messages: 0, results: 0 };
  let size = add(EMPTY, SIGNATURE, dataLength(proven.proof.signatures) / SIGNATURE.bytes);
  if (sizes.messages.length > 0) size = add(size, LEAF, leaves.length);
  if (sizes.results.length > 0) size = add(size, LEAF, backlog.results.length);

  /** Replaces the next leaf of a kind by its full item; false if it does not fit. */
  const take = (kind: keyof typeof sizes): boolean => {
    const next = sizes[kind][taken[kind]];
    if (next === undefined) return false;
    const grown = add(add(size, LEAF, -1), next);
    if (grown.bytes > limits.maxBytes || gasOf(grown) > limits.maxGas) return false;
    size = grown;
    taken[kind] += 1;
    return true;
  };
  const kinds = (["results", "messages"] as const).filter((kind) => sizes[kind].length > 0);
  if (kinds.length === 0 || !kinds.every(take)) return undefined;
  for (const kind of kinds) while (take(kind));
  return { ...taken, gas: gasOf(size) };
}

/**
 * Distinct deliveries of one backlog within the limits, largest first: after a rejection the next one is tried. If
 * messages and results do not fit together, the older kind goes first, so that neither blocks the other forever.
 */
export function batchesOf(backlog: Backlog, limits: DeliveryLimits): readonly Batch[] {
  const { maxMessages, maxResults } = limits;
  const [message, result] = [backlog.messages[0], backlog.results[0]];
  const alone = [
    [maxMessages, 0],
    [0, maxResults],
  ] as const;
  const resultsFirst = message !== undefined && result !== undefined && result.block < message.block;
  const shapes = [
    [maxMessages, maxResults],
    ...(resultsFirst ? alone.toReversed() : alone),
    [Math.min(maxMessages, 16), 0],
    [1, 0],
    [0, 1],
  ] as const;
  const batches = new Map<string, Batch>();
  for (const [messageCount, resultCount] of shapes) {
    const batch = fill(backlog, { ...limits, maxMessages: messageCount, maxResults: resultCount });
    const key = `${batch?.messages}:${batch?.results}`;
    if (batch !== undefined && !batches.has(key)) batches.set(key, batch);
  }
  return [...batches.values()];
}

/** Encodes the argument of `Gateway.deliver` for a batch of a backlog. */
export function deliveryOf(backlog: Backlog, { messages, results }: Batch, payout: string): string {
  const { header, proof } = backlog.proven;
  return encodeDelivery({
    header,
    signers: proof.signers,
    signatures: proof.signatures,
    accBefore: backlog.accBefore,
    messages: backlog.messages.slice(0, messages).map(({ packed }) => packed),
    messagesAfter: messages === 0 ? [] : backlog.leaves.slice(messages),
    results: backlog.results.slice(0, results),
    resultsAfter: results === 0 ? [] : backlog.results.slice(results).map(resultLeaf),
    payout,
  });
}

/**
 * Position of an operator in the delivery order for a target state. The order differs for each state and every operator
 * computes the same one. Non-members come last.
 */
export function turnOf(lane: string, target: TargetState, operators: readonly string[], self: string): number {
  const turn = keccak256(concat([lane, wordToHex(target.inSeq), wordToHex(target.ackSeq)]));
  const ticket = (operator: string): string => keccak256(concat([turn, operator]));
  const own = ticket(self);
  if (!operators.some((operator) => operator.toLowerCase() === self.toLowerCase())) return operators.length;
  return operators.filter((operator) => ticket(operator) < own).length;
}
