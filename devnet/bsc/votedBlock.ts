import { concat, encodeRlp, getBytes, hexlify, keccak256, toBeArray, toBeHex, toUtf8Bytes } from "ethers";
import { headerHash, type RpcHeader } from "../../protocol/proofs/blockHeader";
import type { Checkpoint } from "../../protocol/bsc/extraData";
import { firstTarget } from "../../protocol/bsc/finality";
import { aggregateSignature, testValidators, type TestValidator } from "./testValidators";
import { rosterOf } from "./roster";

export interface EpochRules {
  /** Blocks per epoch; each epoch's header announces the validators. */
  readonly epochLength: number;
  /** Consecutive blocks per validator. */
  readonly turnLength: number;
  /** The votes for every so many blocks come three, two and one header later by turns (BEP-590); all others, one. */
  readonly lateEvery: number;
}

/** A block in BSC's form: the node's header with votes, and the resulting hashes. */
export interface VotedBlock extends Checkpoint {
  readonly parentHash: string;
  readonly extraData: string;
  /** Milliseconds of the block's time after `timestamp`. */
  readonly mixHash: string;
  /** Unix seconds. */
  readonly timestamp: number;
  readonly baseFee: bigint;
  /** The previous set of validators, and the newest one. */
  readonly sets: readonly VoterSet[];
  readonly offline: number;
  /** The last block with votes in a header up to this one. */
  readonly justified: Checkpoint;
  /** Number of the last block made final by these votes. */
  readonly proven: number;
  /** Votes for this block or an ancestor that no header carries yet. Those for blocks behind it are lost. */
  readonly pending: PendingVotes | undefined;
}

interface PendingVotes {
  readonly rlp: string;
  readonly target: Checkpoint;
  /** Number of the header that will carry them. */
  readonly due: number;
  /** Number of the last block that is final with them. */
  readonly proven: number;
}

interface VoterSet {
  readonly validators: readonly TestValidator[];
  /** First block that this set votes for. */
  readonly from: number;
}

const VANITY = concat([toUtf8Bytes("test validators"), new Uint8Array(17)]);
/**
 * Padding of the seal. BSC has the producer's signature there; here it is the node's own hash, so that all blocks
 * differ.
 */
const SEAL_REST = new Uint8Array(33);
const BLOCK_MS = 450;
const LAST_MS = 999;
/** Number of its ancestors whose votes a header may carry. */
const LATEST_VOTES = 3;

const knownValidators = new Map<string, readonly TestValidator[]>();

function validatorsOf(miner: string): readonly TestValidator[] {
  const { first, count } = rosterOf(miner);
  const known = knownValidators.get(`${first} ${count}`) ?? testValidators(first, count);
  knownValidators.set(`${first} ${count}`, known);
  return known;
}

/** Converts a node's header into a voted block, from the header and its parent alone. */
export function voteOn(header: RpcHeader, parent: VotedBlock | undefined, rules: EpochRules): VotedBlock {
  const number = Number(header.number);
  const timestamp = Number(header.timestamp);
  const isEpoch = number % rules.epochLength === 0;
  const sets = isEpoch ? [...(parent?.sets.slice(-1) ?? []), nextSet(header, parent, rules)] : (parent?.sets ?? []);
  const votes = parent?.pending?.due === number ? parent.pending : undefined;
  const extraData = concat([
    VANITY,
    isEpoch ? announcementOf(sets.at(-1)?.validators ?? [], rules.turnLength) : "0x",
    votes?.rlp ?? "0x",
    String(header.hash),
    SEAL_REST,
  ]);
  const shown = {
    parentHash: parent?.hash ?? String(header.parentHash),
    extraData,
    mixHash: toBeHex(millisecondsAfter(parent, timestamp), 32),
  };
  const hash = headerHash({ ...header, ...shown });
  const block = {
    ...shown,
    number,
    hash,
    timestamp,
    baseFee: BigInt(String(header.baseFeePerGas ?? 0)),
    sets,
    offline: rosterOf(String(header.miner)).offline,
    justified: votes?.target ?? parent?.justified ?? { number, hash },
    proven: votes?.proven ?? parent?.proven ?? 0,
  };
  return { ...block, pending: (votes === undefined ? parent?.pending : undefined) ?? votesFor(block, rules) };
}

/**
 * Returns the number of the final block while `latest` is the newest: validators have voted, though no header shows it
 * yet.
 */
export function finalBehind({ number, pending, proven }: VotedBlock): number {
  return pending?.target.number === number && pending.due === number + 1 ? pending.proven : proven;
}

/** Returns the votes for a block; undefined if fewer than two thirds vote, since headers carry no such votes. */
function votesFor(block: Omit<VotedBlock, "pending">, { lateEvery }: EpochRules): PendingVotes | undefined {
  const { number, hash, sets, offline, justified: source } = block;
  const { validators } = sets.findLast(({ from }) => from <= number) as VoterSet;
  const voters = validators.slice(offline);
  if (number === 0 || 3 * voters.length < 2 * validators.length) return undefined;
  const data = [toBeArray(source.number), source.hash, toBeArray(number), hash];
  const bits = ((1n << BigInt(voters.length)) - 1n) << BigInt(offline);
  return {
    rlp: encodeRlp([toBeArray(bits), aggregateSignature(voters, getBytes(keccak256(encodeRlp(data)))), data, "0x"]),
    target: { number, hash },
    due: number + (number % lateEvery === 0 ? LATEST_VOTES - ((number / lateEvery - 1) % LATEST_VOTES) : 1),
    proven: source.number === number - 1 ? source.number : block.proven,
  };
}

function nextSet({ number, miner }: RpcHeader, parent: VotedBlock | undefined, { turnLength }: EpochRules): VoterSet {
  const size = parent?.sets.at(-1)?.validators.length;
  const from = size === undefined ? 0 : firstTarget(Number(number), size, turnLength);
  return { validators: validatorsOf(String(miner)), from };
}

function announcementOf(validators: readonly TestValidator[], turnLength: number): string {
  const members = validators.flatMap(({ address, blsKey }) => [address, hexlify(blsKey)]);
  return concat([toBeHex(validators.length, 1), ...members, toBeHex(turnLength, 1)]);
}

/** Spreads blocks with the same timestamp over milliseconds as on BSC; the node's clock has seconds only. */
function millisecondsAfter(parent: VotedBlock | undefined, timestamp: number): number {
  return parent?.timestamp === timestamp ? Math.min(Number(parent.mixHash) + BLOCK_MS, LAST_MS) : 0;
}
