import { getBytes } from "ethers";
import { hashesTo, type RpcHeader } from "../proofs/blockHeader";
import type { BlsKeys, ParseBlsKeys } from "./blsKeys";
import { parseExtraData, type Announcement, type Checkpoint, type Votes } from "./extraData";
import { FinalityError } from "./finalityError";
import { BSC_RULES, epochLengthsFrom, voteIntervalAt, type Schedule } from "./forks";

/** An upper bound on the time between two blocks that are one vote interval apart, in seconds. */
const VOTE_SECONDS = 60;

/** The number of validator sets to retain, which covers more than five days. */
const RETAINED_SETS = 1_024;

/**
 * Returns the first block that the validator set announced in block `epoch` votes for. `size` is the size of the
 * previous set.
 */
export function firstTarget(epoch: number, size: number, turnLength: number): number {
  return epoch + (Math.floor(size / 2) + 1) * turnLength;
}

interface FollowedSet {
  /** Block that announced the set. */
  readonly epoch: number;
  /** First block whose votes come from this set. */
  readonly from: number;
  readonly size: number;
  readonly turnLength: number;
  readonly keys: BlsKeys;
}

/**
 * A light client for BSC's fast finality (BEP-126). Starting from one trusted epoch header, it tracks the validator
 * sets and verifies which blocks their votes finalize.
 *
 * It only uses keys from sets that it has verified, and never takes them on trust from the source of a header. A
 * dishonest RPC endpoint therefore cannot deceive it, as long as fewer than a third of the validators are dishonest.
 */
export class BscFinality {
  private readonly sets: FollowedSet[] = [];
  /** The trusted header, or the last one that was passed to {@link follow}. */
  private followed: RpcHeader;

  /**
   * Starts from an epoch header whose hash the caller trusts. The size of the previous validator set is unknown, so
   * this set's size is used instead. If the two differ, the first votes of the new set may be rejected for a few turns.
   * @throws FinalityError with the code `BLOCK_HASH_MISMATCH` if the header does not hash to `trustedHash`, or
   * `NOT_AN_EPOCH` if it is not an epoch header.
   */
  constructor(
    trusted: RpcHeader,
    trustedHash: string,
    private readonly parseKeys: ParseBlsKeys,
    private readonly schedule: Schedule = [BSC_RULES],
  ) {
    const epoch = numberOf(trusted);
    if (!hashesTo(trusted, trustedHash)) {
      throw new FinalityError(
        "BLOCK_HASH_MISMATCH",
        `the header of block ${epoch} does not have the trusted hash ${trustedHash}`,
      );
    }
    const { announcement } = parseExtraData(trusted);
    if (announcement === undefined) throw notAnEpoch(epoch);
    this.followed = trusted;
    const { validators, turnLength } = announcement;
    // The genesis set votes from the first block on.
    this.add(announcement, epoch, epoch === 0 ? 0 : firstTarget(epoch, validators.length, turnLength));
  }

  /** Number of the newest epoch header whose validator set is known. */
  get epoch(): number {
    return this.newest.epoch;
  }

  /**
   * The number of the header that must be passed to {@link follow} next. Around a change of the epoch length, this is
   * the next header that is an epoch header under either length.
   */
  get nextEpoch(): number {
    return this.epochsAhead(1)[0] as number;
  }

  /** Predicts the next `count` values of {@link nextEpoch}. After a fork, some of them may be skipped. */
  epochsAhead(count: number): readonly number[] {
    const lengths = epochLengthsFrom(this.schedule, timeOf(this.followed));
    let number = numberOf(this.followed);
    return Array.from({ length: count }, () => {
      number += Math.min(...lengths.map((each) => each - (number % each)));
      return number;
    });
  }

  /** First block whose finality the known sets can prove. */
  get firstBlock(): number {
    return (this.sets[0] as FollowedSet).from;
  }

  /**
   * Verifies the votes in the header `carrier`, and returns the block that they finalize. The other fields of `carrier`
   * are not verified.
   * @param final The header of the finalized block. It is required once the vote interval is above 1, because only its
   * verified timestamp shows that the fork is active. Before the fork, votes that skip a block finalize nothing.
   * @throws FinalityError if the votes are missing, invalid or finalize no block.
   */
  finalBy(carrier: RpcHeader, final?: RpcHeader): Checkpoint {
    const votes = this.votesIn(carrier);
    this.verify(votes);
    this.requireFinalizing(votes, final !== undefined && hashesTo(final, votes.source.hash) ? timeOf(final) : 0);
    return votes.source;
  }

  /**
   * Returns the block that {@link finalBy} would return, without verifying the votes. The validator sets
   * up to that block must be added with {@link follow} before the votes can be verified.
   * @throws FinalityError if the votes are missing, malformed or finalize no block.
   */
  claimedBy(carrier: RpcHeader): Checkpoint {
    return this.votesIn(carrier).source;
  }

  /**
   * Verifies that the votes in `carrier` finalize `header`, which must be the finalized block itself or one of its
   * ancestors.
   * @param descendants The headers after `header`, up to the finalized block. They are needed if no header has votes
   * that finalize `header` directly.
   * @returns The verified hash of `header`. Use this instead of the `hash` field that came with it, which is not
   * verified.
   * @throws FinalityError if the header is not proven to be final.
   */
  prove(header: RpcHeader, carrier: RpcHeader, descendants: readonly RpcHeader[] = []): string {
    const votes = this.votesIn(carrier);
    this.verify(votes);
    const final = votes.source;
    if (final.number < numberOf(header)) {
      throw new FinalityError(
        "EARLIER_BLOCK",
        `the votes in block ${numberOf(carrier)} only finalize blocks up to ${final.number}`,
      );
    }
    const chain = [header, ...descendants.filter((descendant) => numberOf(descendant) <= final.number)];
    // Each header must hash to the next one's `parentHash`, and the last one to the hash in the votes.
    const hashes = [...chain.slice(1).map(({ parentHash }) => String(parentHash)), final.hash] as const;
    const first = final.number - chain.length + 1;
    if (chain.some((link, index) => numberOf(link) !== first + index || !hashesTo(link, hashes[index] as string))) {
      throw new FinalityError(
        "BLOCK_HASH_MISMATCH",
        `the headers do not link this block to the finalized block ${final.hash}`,
      );
    }
    this.requireFinalizing(votes, timeOf(chain.at(-1) as RpcHeader));
    return hashes[0];
  }

  /**
   * Verifies that the next epoch header is final, as {@link prove} does, and adds the validator set that it announces,
   * if any. Returns the header's hash.
   * @throws FinalityError if the header is not the next epoch header, or is not proven to be final.
   */
  follow(header: RpcHeader, carrier: RpcHeader, descendants: readonly RpcHeader[] = []): string {
    const number = numberOf(header);
    if (number !== this.nextEpoch) throw notAnEpoch(number);
    const hash = this.prove(header, carrier, descendants);
    const { size, turnLength } = this.newest;
    const { announcement } = parseExtraData(header);
    if (announcement !== undefined) this.add(announcement, number, firstTarget(number, size, turnLength));
    this.followed = header;
    return hash;
  }

  private get newest(): FollowedSet {
    return this.sets[this.sets.length - 1] as FollowedSet;
  }

  private votesIn(carrier: RpcHeader): Votes {
    const { votes } = parseExtraData(carrier);
    if (votes === undefined) throw new FinalityError("NO_VOTES", `block ${numberOf(carrier)} contains no votes`);
    this.requireAdjacent(votes, timeOf(carrier));
    return votes;
  }

  /** Throws unless the votes finalize their source block, whose verified timestamp is `time`. */
  private requireFinalizing(votes: Votes, time: number): void {
    this.requireAdjacent(votes, time);
    // A fork that shortens the interval may have activated before the target block.
    this.requireAdjacent(votes, time + VOTE_SECONDS);
  }

  /** Throws unless the target is the next block after the source that validators could vote for at this time. */
  private requireAdjacent({ source, target }: Votes, time: number): void {
    const distance = target.number - source.number;
    if (distance > 0 && distance <= voteIntervalAt(this.schedule, time)) return;
    throw new FinalityError(
      "NOT_ADJACENT",
      `the votes finalize no block, because blocks ${source.number} and ${target.number} are not adjacent`,
    );
  }

  private add({ validators, turnLength }: Announcement, epoch: number, from: number): void {
    const keys = this.parseKeys(validators.map(({ blsKey }) => blsKey));
    this.sets.push({ epoch, from, size: validators.length, turnLength, keys });
    if (this.sets.length > RETAINED_SETS) this.sets.shift();
  }

  /** Returns the validator set whose votes count for this block. */
  private setFor(target: number): FollowedSet {
    const { size, turnLength } = this.newest;
    const set = this.sets.findLast(({ from }) => from <= target);
    if (set !== undefined && target < firstTarget(this.nextEpoch, size, turnLength)) return set;
    throw new FinalityError("SET_UNKNOWN", `the validator set for block ${target} is not known`);
  }

  private verify({ bits, signature, target, digest }: Votes): void {
    const { keys, size } = this.setFor(target.number);
    if (bits >> BigInt(size) !== 0n) {
      throw new FinalityError("MALFORMED", "the votes include a validator that is not in the set");
    }
    const voters = keys.usable.flatMap((usable, member) =>
      usable && ((bits >> BigInt(member)) & 1n) === 1n ? [member] : [],
    );
    const needed = Math.ceil((2 * size) / 3);
    if (voters.length < needed) {
      throw new FinalityError(
        "TOO_FEW_VOTES",
        `only ${voters.length} of ${size} validators voted, but ${needed} are required`,
      );
    }
    if (!keys.verify(voters, getBytes(digest), signature)) {
      throw new FinalityError(
        "SIGNATURE_INVALID",
        `the aggregate vote signature for block ${target.number} is invalid`,
      );
    }
  }
}

const numberOf = (header: RpcHeader): number => Number(header.number);
const timeOf = (header: RpcHeader): number => Number(header.timestamp);

const notAnEpoch = (number: number): FinalityError =>
  new FinalityError("NOT_AN_EPOCH", `block ${number} is not the expected BSC epoch header`);
