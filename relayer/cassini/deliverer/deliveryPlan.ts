import { concat, dataLength, keccak256 } from "ethers";
import { MAX_TRANSACTION_BYTES } from "../../../protocol/chains";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { resultLeaf, type ResultRecord } from "../../../protocol/crosschain/hashChain";
import type { Header } from "../../../protocol/crosschain/header";
import { MAX_BATCH, gasLimitOf } from "../../../protocol/crosschain/message";
import { quorumProof, type QuorumProof } from "../../../protocol/crosschain/quorum";
import { wordToHex } from "../../../protocol/hex";
import type { AttestedHeader } from "../../store/repositories/attestationRepository";

/** Limits on the size and contents of one delivery transaction on the target chain. */
export interface DeliveryLimits {
  readonly maxGas: bigint;
  /** The maximum calldata size, in bytes. */
  readonly maxBytes: number;
  readonly maxMessages: number;
  readonly maxResults: number;
}

/**
 * The default delivery limits, which are BSC's per-transaction limits minus the overhead of the transaction envelope.
 */
export const DEFAULT_LIMITS: DeliveryLimits = {
  maxGas: 16_700_000n,
  maxBytes: MAX_TRANSACTION_BYTES - 512,
  maxMessages: MAX_BATCH,
  maxResults: 64,
};

/**
 * The progress of a lane's target gateway. `inSeq` is the sequence number of the last incoming message that it
 * executed, and `ackSeq` is that of its last outgoing message that has been acknowledged.
 */
export interface TargetState {
  readonly inSeq: bigint;
  readonly ackSeq: bigint;
}

/** A lane header together with the quorum of signatures that the target gateway needs to accept it. */
export interface ProvenHeader {
  readonly header: Header;
  readonly digest: string;
  readonly proof: QuorumProof;
  /** The number of signatures in the proof and the size of the signer set, formatted like `3/4`. */
  readonly quorum: string;
}

/**
 * Selects the lane headers that would advance the target and are signed by a quorum of an accepted epoch's signer set.
 * The result has one header per source block, newest first.
 */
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

/**
 * Returns true if the lane header is ahead of the target in messages or acknowledgments, and is not behind it in
 * either.
 */
export function bringsForward(target: TargetState, header: Header): boolean {
  const { toSeq, ackSeq } = header;
  return toSeq >= target.inSeq && ackSeq >= target.ackSeq && (toSeq > target.inSeq || ackSeq > target.ackSeq);
}

/**
 * The messages and acknowledgments (`results`) that a lane header covers and the target has not processed yet, each
 * with its source block.
 */
export interface Backlog {
  readonly proven: ProvenHeader;
  /** The hash chain head of the source's outbox before the first of `leaves`. */
  readonly accBefore: string;
  /** The leaf hashes of all messages in the backlog. */
  readonly leaves: readonly string[];
  /** The first messages of the backlog in full. There are at least as many as can fit in one delivery. */
  readonly messages: readonly { readonly packed: string; readonly block: bigint }[];
  readonly results: readonly (ResultRecord & { readonly block: bigint })[];
}

/** The numbers of messages and acknowledgments (`results`) from a backlog that one delivery includes. */
export interface Batch {
  readonly messages: number;
  readonly results: number;
  /** Upper bound of the gas needed. */
  readonly gas: bigint;
}

/** What is known about the gas that a delivery needs on the target chain, beyond the constants in this file. */
export interface GasConditions {
  /** The target gateway's minimum gas for a message. */
  readonly minGas: bigint;
  /**
   * The number of deliveries of this backlog that reverted on chain or ran out of gas in simulation. Each one doubles
   * the gas that is allowed for the same contents, so that deliveries continue after a hard fork has made the constants
   * in this file too low.
   */
  readonly failures: number;
}

const USUAL_CONDITIONS: GasConditions = { minGas: 0n, failures: 0 };
/** After this many doublings, even the smallest delivery has the highest gas limit. */
const MAX_DOUBLINGS = 8;

/** The cost of one part of a delivery, as its size in bytes and the gas that it uses in addition to calldata gas. */
interface Size {
  readonly bytes: number;
  readonly gas: bigint;
}

// The gas constants below are rounded up. `test/relayer/cassini/fullLane.test.ts` checks them against the contract.
/**
 * The base cost of a `deliver` call, without signatures, messages, acknowledgments or leaf hashes. It includes the
 * padding to a whole number of words.
 */
const EMPTY: Size = { bytes: 4 + 64 + 163 + 32, gas: 100_000n };
const SIGNATURE: Size = { bytes: 64, gas: 5_000n };
const LEAF: Size = { bytes: 32, gas: 200n };
/** The gas per byte of calldata (EIP-2028), including the cost of copying the byte to memory and hashing it. */
const GAS_PER_BYTE = 18n;
/**
 * The base of a transaction's gas floor (EIP-7623). Nodes reject a gas limit below the floor, regardless of how much
 * gas execution needs.
 */
const FLOOR_GAS = 21_000n;
const FLOOR_GAS_PER_BYTE = 40n;
/** The gas overhead per message. It allows for a failed message, whose leaf hash the gateway stores for a retry. */
const GAS_PER_MESSAGE = 30_000n;
/**
 * The gas per acknowledgment. Processing one may credit fees to a new account and write two new storage slots to record
 * failed messages.
 */
const GAS_PER_RESULT = 90_000n;
/** The gas per acknowledged message. Each message's fee must be read, and it occupies a quarter of a storage slot. */
const GAS_PER_ACKNOWLEDGED = 700n;

const add = (a: Size, b: Size, times = 1): Size => ({
  bytes: a.bytes + b.bytes * times,
  gas: a.gas + b.gas * BigInt(times),
});

/**
 * Returns the cost of delivering one message. Its gas limit is multiplied by 64/63, because a call forwards at most
 * 63/64 of the remaining gas to the recipient (EIP-150).
 */
function sizeOfMessage(packed: string, minGas: bigint): Size {
  const gasLimit = gasLimitOf(packed);
  return {
    bytes: 3 + dataLength(packed),
    gas: ((gasLimit > minGas ? gasLimit : minGas) * 64n) / 63n + GAS_PER_MESSAGE,
  };
}

const sizeOfResult = ({ first, last }: ResultRecord): Size => ({
  bytes: 68,
  gas: GAS_PER_RESULT + GAS_PER_ACKNOWLEDGED * (last - first + 1n),
});

function gasOf({ bytes, gas }: Size): bigint {
  const needed = gas + GAS_PER_BYTE * BigInt(bytes);
  const floor = FLOOR_GAS + FLOOR_GAS_PER_BYTE * BigInt(bytes);
  return needed > floor ? needed : floor;
}

/**
 * Determines how much of a backlog fits in one transaction, counting the leaf hashes of the items that are left out. It
 * first takes one acknowledgment and one message, if the backlog and the limits include that kind. It then adds as many
 * acknowledgments as fit, followed by messages.
 *
 * Returns undefined if there is nothing to deliver or if even the first items do not fit.
 */
function fill(
  { proven, leaves, ...backlog }: Backlog,
  limits: DeliveryLimits,
  { minGas, failures }: GasConditions,
): Batch | undefined {
  const factor = 1n << BigInt(Math.min(failures, MAX_DOUBLINGS));
  const sizes = {
    messages: backlog.messages.slice(0, limits.maxMessages).map(({ packed }) => sizeOfMessage(packed, minGas)),
    results: backlog.results.slice(0, limits.maxResults).map(sizeOfResult),
  };
  const taken = { messages: 0, results: 0 };
  let size = add(EMPTY, SIGNATURE, dataLength(proven.proof.signatures) / SIGNATURE.bytes);
  if (sizes.messages.length > 0) size = add(size, LEAF, leaves.length);
  if (sizes.results.length > 0) size = add(size, LEAF, backlog.results.length);

  /**
   * Replaces the next leaf hash of this kind with the full item. Returns false if no item is left or it does not fit.
   */
  const take = (kind: keyof typeof sizes): boolean => {
    const next = sizes[kind][taken[kind]];
    if (next === undefined) return false;
    const grown = add(add(size, LEAF, -1), next);
    // A single item cannot be split, so it is tried even if there is no room for the whole factor.
    const gas = gasOf(grown) * (taken.messages + taken.results === 0 ? 1n : factor);
    if (grown.bytes > limits.maxBytes || gas > limits.maxGas) return false;
    size = grown;
    taken[kind] += 1;
    return true;
  };
  const kinds = (["results", "messages"] as const).filter((kind) => sizes[kind].length > 0);
  if (kinds.length === 0 || !kinds.every(take)) return undefined;
  for (const kind of kinds) while (take(kind));
  const gas = gasOf(size) * factor;
  return { ...taken, gas: gas < limits.maxGas ? gas : limits.maxGas };
}

/**
 * Returns the distinct deliveries that can be made from a backlog within the limits, largest first. If one is rejected,
 * the deliverer tries the next. When messages and acknowledgments do not fit together, the older kind goes first, so
 * that neither can block the other forever.
 */
export function batchesOf(backlog: Backlog, limits: DeliveryLimits, conditions = USUAL_CONDITIONS): readonly Batch[] {
  const { maxMessages, maxResults } = limits;
  const message = backlog.messages[0];
  const result = backlog.results[0];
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
    const batch = fill(backlog, { ...limits, maxMessages: messageCount, maxResults: resultCount }, conditions);
    const key = `${batch?.messages}:${batch?.results}`;
    if (batch !== undefined && !batches.has(key)) batches.set(key, batch);
  }
  return [...batches.values()];
}

/** Encodes the argument of `Gateway.deliver` for the part of a backlog that the batch selects. */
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

/** A validator's address in a signer set, or all the addresses that it may have there during a key rotation. */
export type Participant = string | readonly string[];

/**
 * Returns a validator's position in the delivery order for a given target state. The order is pseudorandom and changes
 * with each state, but all validators compute the same order. A validator that is not in `operators` comes last.
 */
export function turnOf(lane: string, target: TargetState, operators: readonly string[], self: Participant): number {
  const addresses = [self].flat().map((address) => address.toLowerCase());
  const member = operators.find((operator) => addresses.includes(operator.toLowerCase()));
  if (member === undefined) return operators.length;
  const turn = keccak256(concat([lane, wordToHex(target.inSeq), wordToHex(target.ackSeq)]));
  const ticket = (operator: string): string => keccak256(concat([turn, operator]));
  const own = ticket(member);
  return operators.filter((operator) => ticket(operator) < own).length;
}
