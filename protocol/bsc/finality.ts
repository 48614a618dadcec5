import { getBytes } from "ethers";
import { hashesTo, type RpcHeader } from "../proofs/blockHeader";
import type { BlsKeys, ParseBlsKeys } from "./blsKeys";
import { parseExtraData, type Announcement, type Checkpoint, type Votes } from "./extraData";
import { FinalityError } from "./finalityError";

export interface BscRules {
  /** The number of blocks in a BSC epoch. The validator set is announced once per epoch. */
  readonly epochLength: number;
  /** The number of blocks between two votes. It is 1, and becomes 2 once BEP-667 is active. */
  readonly voteInterval: number;
}

/** BSC's rules since the Maxwell hardfork. */
export const BSC_RULES: BscRules = { epochLength: 1_000, voteInterval: 1 };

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
    private readonly rules: BscRules = BSC_RULES,
  ) {
    const epoch = numberOf(trusted);
    if (!hashesTo(trusted, trustedHash)) {
      throw new FinalityError(
        "BLOCK_HASH_MISMATCH",
        `the header of block ${epoch} does not have the trusted hash ${trustedHash}`,
      );
    }
    const announcement = this.announcementIn(trusted);
    const { validators, turnLength } = announcement;
    // The genesis set votes from the first block on.
    this.add(announcement, epoch, epoch === 0 ? 0 : firstTarget(epoch, validators.length, turnLength));
  }

  /** Number of the newest epoch header whose validator set is known. */
  get epoch(): number {
    return this.newest.epoch;
  }

  /** The block number of the epoch header that must be passed to {@link follow} next. */
  get nextEpoch(): number {
    return this.newest.epoch + this.rules.epochLength;
  }

  /** First block whose finality the known sets can prove. */
  get firstBlock(): number {
    return (this.sets[0] as FollowedSet).from;
  }

  /**
   * Verifies the votes in the header `carrier`, and returns the block that they finalize. The other fields of `carrier`
   * are not verified.
   * @throws FinalityError if the votes are missing, invalid or finalize no block.
   */
  finalBy(carrier: RpcHeader): Checkpoint {
    const votes = this.votesIn(carrier);
    this.verify(votes);
    return votes.source;
  }

  /**
   * Returns the number of the block that {@link finalBy} would return, without verifying the votes. The validator sets
   * up to that block must be added with {@link follow} before the votes can be verified.
   * @throws FinalityError if the votes are missing, malformed or finalize no block.
   */
  claimedBy(carrier: RpcHeader): number {
    return this.votesIn(carrier).source.number;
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
    const final = this.finalBy(carrier);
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
    return hashes[0];
  }

  /**
   * Verifies that the next epoch header is final, as {@link prove} does, and adds the validator set that it announces.
   * Returns the header's hash.
   * @throws FinalityError if the header is not the next epoch header, or is not proven to be final.
   */
  follow(header: RpcHeader, carrier: RpcHeader, descendants: readonly RpcHeader[] = []): string {
    const number = numberOf(header);
    if (number !== this.nextEpoch) throw notAnEpoch(number);
    const hash = this.prove(header, carrier, descendants);
    const { size, turnLength } = this.newest;
    this.add(this.announcementIn(header), number, firstTarget(number, size, turnLength));
    return hash;
  }

  private get newest(): FollowedSet {
    return this.sets[this.sets.length - 1] as FollowedSet;
  }

  private isEpoch(number: number): boolean {
    return number % this.rules.epochLength === 0;
  }

  private votesIn(carrier: RpcHeader): Votes {
    const number = numberOf(carrier);
    const { votes } = parseExtraData(carrier, this.isEpoch(number));
    if (votes === undefined) throw new FinalityError("NO_VOTES", `block ${number} contains no votes`);
    const { source, target } = votes;
    if (target.number !== source.number + this.rules.voteInterval) {
      throw new FinalityError(
        "NOT_ADJACENT",
        `the votes finalize no block, because blocks ${source.number} and ${target.number} are not adjacent`,
      );
    }
    return votes;
  }

  private announcementIn(header: RpcHeader): Announcement {
    const number = numberOf(header);
    if (!this.isEpoch(number)) throw notAnEpoch(number);
    return parseExtraData(header, true).announcement as Announcement;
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
    if (bits >> BigInt(size) !== 0n)
      throw new FinalityError("MALFORMED", "the votes include a validator that is not in the set");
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

const notAnEpoch = (number: number): FinalityError =>
  new FinalityError("NOT_AN_EPOCH", `block ${number} is not the expected BSC epoch header`);
