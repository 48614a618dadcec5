import { concat, encodeRlp, getBytes, hexlify, keccak256, toBeArray, toBeHex, toUtf8Bytes } from "ethers";
import { headerHash, type RpcHeader } from "../../protocol/proofs/blockHeader";
import type { Checkpoint } from "../../protocol/bsc/extraData";
import { firstTarget } from "../../protocol/bsc/finality";
import type { Fork } from "../../protocol/bsc/forks";
import { aggregateSignature, testValidators, type TestValidator } from "./testValidators";
import { rosterOf } from "./roster";

export interface EpochRules {
  /** The number of blocks in a BSC epoch. The first header of each epoch announces the validator set. */
  readonly epochLength: number;
  /** The number of consecutive blocks that each validator produces. */
  readonly turnLength: number;
  /**
   * Simulates late votes (BEP-590). For every `lateEvery`-th block, the votes appear three, two or one headers later,
   * in rotation. The votes for all other blocks appear in the next header.
   */
  readonly lateEvery: number;
  readonly fork?: SimulatedFork | undefined;
}

/** A hard fork of a local chain. */
export interface SimulatedFork extends Fork {
  /** Set to true to add Amsterdam's fields to the headers. */
  readonly hasAmsterdamFields?: boolean;
}

/**
 * A block in BSC's format. It is the development node's header with validator votes added, and with the hashes that
 * result from that.
 */
export interface VotedBlock extends Checkpoint {
  readonly parentHash: string;
  readonly extraData: string;
  /** The milliseconds part of the block's time, which is added to `timestamp`. */
  readonly mixHash: string;
  /** The block's Unix time, in seconds. */
  readonly timestamp: number;
  readonly baseFee: bigint;
  /** The header fields that the fork adds. */
  readonly added: Readonly<Record<string, string>>;
  readonly epochLength: number;
  readonly voteInterval: number;
  /** The previous validator set and the newest one. */
  readonly sets: readonly VoterSet[];
  readonly offline: number;
  /** The latest block whose votes appear in this header or an earlier one. */
  readonly justified: Checkpoint;
  /** The number of the latest block that is finalized by the votes in this header and earlier ones. */
  readonly proven: number;
  /**
   * The votes for this block or an ancestor that are not in any header yet. While they are pending, later blocks get no
   * votes.
   */
  readonly pending: PendingVotes | undefined;
}

interface PendingVotes {
  readonly rlp: string;
  readonly target: Checkpoint;
  /** The number of the first block whose header can contain these votes. */
  readonly due: number;
  /** The number of the latest block that is final once these votes are counted. */
  readonly proven: number;
}

interface VoterSet {
  readonly validators: readonly TestValidator[];
  /** First block that this set votes for. */
  readonly from: number;
}

const VANITY = concat([toUtf8Bytes("test validators"), new Uint8Array(17)]);
/**
 * Pads the header's seal to its full length. BSC puts the block producer's signature in the seal. Here it holds the
 * node's own block hash instead, so that every block is unique.
 */
const SEAL_REST = new Uint8Array(33);
const BLOCK_MS = 450;
const LAST_MS = 999;
/** A header can contain the votes for any of this many most recent ancestors. */
const LATEST_VOTES = 3;

const knownValidators = new Map<string, readonly TestValidator[]>();

function validatorsOf(miner: string): readonly TestValidator[] {
  const { first, count } = rosterOf(miner);
  const known = knownValidators.get(`${first} ${count}`) ?? testValidators(first, count);
  knownValidators.set(`${first} ${count}`, known);
  return known;
}

/**
 * Converts a development node's header into a BSC-style block with votes. The result depends only on the header, its
 * parent and the rules.
 */
export function voteOn(header: RpcHeader, parent: VotedBlock | undefined, rules: EpochRules): VotedBlock {
  const number = Number(header.number);
  const timestamp = Number(header.timestamp);
  const { added, epochLength, voteInterval } = forkedRules(header, parent, rules);
  const isEpoch = number % epochLength === 0;
  const sets = isEpoch ? [...(parent?.sets.slice(-1) ?? []), nextSet(header, parent, rules)] : (parent?.sets ?? []);
  const votes =
    number % voteInterval === 0 && (parent?.pending?.due ?? Infinity) <= number ? parent?.pending : undefined;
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
  const hash = headerHash({ ...header, ...shown, ...added });
  const block = {
    ...shown,
    added,
    epochLength,
    voteInterval,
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
 * Returns what the fork changes for a block. As on BSC, the header and the vote interval change at the activation time.
 * The epoch length changes at the first multiple of the new length whose parent belongs to the fork.
 */
function forkedRules(
  { number, timestamp, hash }: RpcHeader,
  parent: VotedBlock | undefined,
  { fork, epochLength: first }: EpochRules,
): Pick<VotedBlock, "added" | "epochLength" | "voteInterval"> {
  const before = parent?.epochLength ?? first;
  if (fork === undefined || Number(timestamp) < fork.time) return { added: {}, epochLength: before, voteInterval: 1 };
  const { epochLength = first, voteInterval = 1 } = fork;
  const switches = (parent?.timestamp ?? 0) >= fork.time && Number(number) % epochLength === 0;
  const added = { blockAccessListHash: keccak256(String(hash)), slotNumber: String(number) };
  return { added: fork.hasAmsterdamFields ? added : {}, epochLength: switches ? epochLength : before, voteInterval };
}

/**
 * Returns the number of the finalized block while the given block is the latest one. This counts votes that validators
 * have already cast but that will only appear in the next header.
 */
export function finalBehind({ number, pending, proven, voteInterval }: VotedBlock): number {
  return pending?.target.number === number && pending.due === number + voteInterval ? pending.proven : proven;
}

/**
 * Returns the votes for a block. Returns undefined if fewer than two thirds of the validators vote, because headers
 * only contain votes that reach that quorum.
 */
function votesFor(block: Omit<VotedBlock, "pending">, { lateEvery }: EpochRules): PendingVotes | undefined {
  const { number, hash, sets, offline, justified: source, voteInterval } = block;
  const { validators } = sets.findLast(({ from }) => from <= number) as VoterSet;
  const voters = validators.slice(offline);
  if (number === 0 || number % voteInterval !== 0 || 3 * voters.length < 2 * validators.length) return undefined;
  const data = [toBeArray(source.number), source.hash, toBeArray(number), hash];
  const bits = ((1n << BigInt(voters.length)) - 1n) << BigInt(offline);
  const delay = number % lateEvery === 0 ? LATEST_VOTES - ((number / lateEvery - 1) % LATEST_VOTES) : 1;
  return {
    rlp: encodeRlp([toBeArray(bits), aggregateSignature(voters, getBytes(keccak256(encodeRlp(data)))), data, "0x"]),
    target: { number, hash },
    due: number + Math.max(delay, voteInterval),
    proven: source.number === number - voteInterval ? source.number : block.proven,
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

/**
 * Returns the milliseconds part of a block's time. The node's clock only has whole seconds, so blocks with the same
 * timestamp are spaced by BSC's block time.
 */
function millisecondsAfter(parent: VotedBlock | undefined, timestamp: number): number {
  return parent?.timestamp === timestamp ? Math.min(Number(parent.mixHash) + BLOCK_MS, LAST_MS) : 0;
}
