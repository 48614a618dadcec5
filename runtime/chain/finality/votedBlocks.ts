import { keccak256 } from "ethers";
import { LRUCache } from "lru-cache";
import type { RpcHeader } from "../../../protocol/proofs/blockHeader";
import { BSC_RULES, BscFinality } from "../../../protocol/bsc/finality";
import { byLaterVotes } from "../../../sdk/chain/laterVotes";
import { FinalityError, provesNothing } from "../../../protocol/bsc/finalityError";
import type { Checkpoint } from "../../../protocol/bsc/extraData";
import { orAborted } from "../../async/abort";
import { RelayerError, describeError } from "../../errors";
import type { Clock } from "../../ports";
import { changedBlock } from "./agreedBlocks";
import { endpointsFailed, type Agreement } from "../endpoints/agreement";
import { verifyHeader, type VerifiedHeader } from "./verifyHeader";
import { parseBlsKeys } from "./compiledBlsKeys";
import { endpointHeader } from "./endpointHeader";
import { type Endpoint } from "../endpoints/endpointPool";
import { notFinalYet, type FinalBlocks, CACHED_BLOCKS } from "./finalBlocks";
import { fields, quantity, toQuantity } from "../endpoints/quantity";

/** A BSC epoch header whose validator set is known, because it was followed from a block that the operator trusts. */
export interface FollowedEpoch {
  readonly trustedBlock: string;
  readonly number: bigint;
  readonly hash: string;
}

/** Persists the last followed epoch, so that a restart needs no new trusted block. */
export interface EpochMemory {
  load(): Promise<FollowedEpoch | undefined>;
  save(epoch: FollowedEpoch): Promise<void>;
}

export interface VotesOptions {
  /** Hash of an epoch header that the operator compared at two independent places. */
  readonly trustedBlock: string;
  /** Default: BSC's epoch length. */
  readonly epochLength?: number | undefined;
  readonly memory: EpochMemory;
  readonly clock: Pick<Clock, "now">;
}

/**
 * Maximum age of a validator set that is still trusted. After seven days, validators can withdraw their stake and then
 * sign anything without penalty.
 */
export const TRUST_SECONDS = 5 * 86_400;
/** Epochs whose headers are requested concurrently while catching up. */
const EPOCHS_AT_ONCE = 16;
/**
 * Number of earlier headers searched for votes at startup. This is longer than the turn of a single validator, which
 * may omit votes from its blocks.
 */
const LOOK_BACK = 20n;
const COMPARE =
  "Set votes.trustedBlock to the hash of a recent block, after checking that hash with two independent " +
  "sources. Run relayer doctor to see which block to use.";
/** Number of verified vote sets that are cached, because several endpoints return the same votes. */
const CACHED_VOTES = 64;
/** While the final block is at most this old, no other endpoint is queried for a newer one. */
const RECENT_SECONDS = 5;

type Shown = readonly [header: RpcHeader, twoLater: RpcHeader];

/**
 * A BSC light client. It provides final blocks that are proven by the votes of two thirds of BSC's validators. RPC
 * endpoints can withhold blocks but cannot forge them, so one honest endpoint is enough.
 */
export class VotedBlocks implements FinalBlocks {
  private readonly blocks = new LRUCache<bigint, VerifiedHeader>({ max: CACHED_BLOCKS });
  private readonly votes = new LRUCache<string, Checkpoint>({ max: CACHED_VOTES });
  private readonly heads = new Map<Endpoint, Promise<void>>();
  private followed: BscFinality | undefined;
  /** The last followed epoch header. */
  private epoch: VerifiedHeader | undefined;
  private last: VerifiedHeader | undefined;
  /** Index of the endpoint that is queried on its own while `wasRecent` is true. */
  private turn = 0;
  private wasRecent = false;

  constructor(
    private readonly agreement: Agreement,
    private readonly options: VotesOptions,
  ) {}

  /**
   * Returns the newest final block. Queries a single endpoint as long as its blocks are recent, and all endpoints
   * otherwise. Votes cover a block's timestamp, so an endpoint cannot fake recency.
   */
  async newest(signal: AbortSignal): Promise<VerifiedHeader> {
    if (this.wasRecent) {
      const { pool } = this.agreement;
      const ask = (endpoint: Endpoint, abort: AbortSignal): Promise<number> =>
        orAborted(this.refresh(endpoint), abort).then(() => pool.endpoints.indexOf(endpoint));
      const first = await pool.first(ask, signal, this.turn).catch(() => undefined);
      if (first !== undefined) this.turn = this.isRecent() ? first : first + 1;
      if (first !== undefined && this.isRecent()) return this.last as VerifiedHeader;
    }
    let responded = false;
    await this.agreement.collect(
      "a final block",
      async (endpoint) => {
        await this.refresh(endpoint);
        responded = true;
        return this.last === undefined ? "that the latest votes make no block final" : `block ${this.last.number}`;
      },
      () => (responded && this.last !== undefined ? true : undefined),
      signal,
    );
    this.wasRecent = this.isRecent();
    return this.last as VerifiedHeader;
  }

  /**
   * Returns true if the last final block is recent. Returns false if it is well ahead of this machine's clock, because
   * its age is then unknown.
   */
  private isRecent(): boolean {
    return Math.abs(this.options.clock.now() / 1_000 - Number(this.last?.timestamp)) <= RECENT_SECONDS;
  }

  async at(number: bigint, signal: AbortSignal): Promise<VerifiedHeader> {
    const cached = this.blocks.get(number);
    if (cached !== undefined) return cached;
    const last = this.last !== undefined && this.last.number >= number ? this.last : await this.newest(signal);
    if (last.number === number) return last;
    const { pool, chainId } = this.agreement;
    if (last.number < number) throw notFinalYet(number, last.number);
    const first = BigInt((this.followed as BscFinality).firstBlock);
    if (number + 1n < first) throw forgotten(number, first);
    try {
      const header = await pool.first(async (endpoint, abort) => {
        const finality = await this.finality(endpoint, abort);
        return provenBy(endpoint, await shownAt(endpoint, number, abort), abort, (...proof) =>
          finality.prove(...proof),
        );
      }, signal);
      this.blocks.set(number, header);
      return header;
    } catch (error) {
      throw endpointsFailed(error, chainId, "FINALITY_UNPROVEN", `Could not prove that block ${number} is final`, [
        "TRUST_EXPIRED",
      ]);
    }
  }

  /**
   * Fetches and processes an endpoint's latest header. Only one request per endpoint is in flight at a time, and it
   * continues even if its caller aborts.
   */
  private refresh(endpoint: Endpoint): Promise<void> {
    const asked = this.heads.get(endpoint);
    if (asked !== undefined) return asked;
    const asking = this.askHead(endpoint).finally(() => this.heads.delete(endpoint));
    this.heads.set(endpoint, asking);
    return asking;
  }

  private async askHead(endpoint: Endpoint): Promise<void> {
    const { signal } = new AbortController();
    const carrier = await headerOf(endpoint, "latest", signal);
    const latest = quantity(carrier.number, "block number");
    let final = await this.finalBy(endpoint, carrier, signal);
    for (let back = 1n; (final ?? this.last) === undefined && back <= LOOK_BACK && back < latest; back++) {
      final = await this.finalBy(endpoint, await headerOf(endpoint, latest - back, signal), signal);
    }
    if (final === undefined || BigInt(final.number) < (this.last?.number ?? 0n)) return;
    if (final.hash === this.last?.hash) return;
    const header = endpointHeader(endpoint, await endpoint.ask("eth_getBlockByHash", [final.hash, false], signal));
    if (header.hash !== final.hash) {
      throw new Error(`the endpoint returned the wrong block: ${header.hash} instead of ${final.hash}`);
    }
    // Another endpoint may have returned a later block meanwhile.
    if (this.last !== undefined && header.number < this.last.number) return;
    // Two final blocks at the same height mean that at least a third of the validators are dishonest. Stop until an
    // operator has investigated.
    if (header.number === this.last?.number && header.hash !== this.last.hash) throw changedBlock(this.last, header);
    this.last = header;
    this.blocks.set(header.number, header);
  }

  /** Returns the block that the votes in a header make final, or undefined if the header's votes finalize no block. */
  private async finalBy(endpoint: Endpoint, carrier: RpcHeader, signal: AbortSignal): Promise<Checkpoint | undefined> {
    const key = `${String(carrier.number)} ${keccak256(String(carrier.extraData))}`;
    const known = this.votes.get(key);
    if (known !== undefined) return known;
    const finality = await this.finality(endpoint, signal);
    try {
      await this.finality(endpoint, signal, BigInt(finality.claimedBy(carrier)));
      const final = finality.finalBy(carrier);
      this.votes.set(key, final);
      return final;
    } catch (error) {
      if (provesNothing(error)) return undefined;
      throw unproven(endpoint, error);
    }
  }

  /** Follows the validator sets up to the final block `to`. Headers may come from any endpoint: each is proven. */
  private async finality(endpoint: Endpoint, signal: AbortSignal, to = 0n): Promise<BscFinality> {
    const begun = this.followed ?? (await this.begin(endpoint, signal));
    const finality = (this.followed ??= begun);
    for (;;) {
      // Check before each use: members of an old set may have left meanwhile.
      this.requireNotExpired();
      if (BigInt(finality.nextEpoch) > to) return finality;
      const { epochLength = BSC_RULES.epochLength } = this.options;
      const ahead = Array.from({ length: EPOCHS_AT_ONCE }, (_, index) =>
        BigInt(finality.nextEpoch + index * epochLength),
      );
      const reached = ahead.filter((epoch) => epoch <= to);
      // Requested concurrently, verified in order.
      const shown = await Promise.all(reached.map((epoch) => shownAt(endpoint, epoch, signal)));
      for (const [index, epoch] of reached.entries()) {
        await this.follow(finality, endpoint, epoch, shown[index] as Shown, signal);
      }
    }
  }

  private async follow(
    finality: BscFinality,
    endpoint: Endpoint,
    epoch: bigint,
    shown: Shown,
    signal: AbortSignal,
  ): Promise<void> {
    // A concurrent call may already have followed this epoch using another endpoint.
    if (BigInt(finality.nextEpoch) !== epoch) return;
    const header = await provenBy(endpoint, shown, signal, (...proof) =>
      BigInt(finality.nextEpoch) === epoch ? finality.follow(...proof) : finality.prove(...proof),
    ).catch((error: unknown) => {
      throw isUnknownSet(error) ? brokenOff(epoch) : error;
    });
    const before = this.epoch;
    if (before === undefined || before.number >= epoch) return;
    this.epoch = header;
    // Save the previous epoch, because a new validator set starts voting only several turns after it is announced.
    const { memory, trustedBlock } = this.options;
    await memory.save({ trustedBlock, number: before.number, hash: before.hash });
  }

  /** Starts from the last followed epoch, or from the block that the operator trusted. */
  private async begin(endpoint: Endpoint, signal: AbortSignal): Promise<BscFinality> {
    const { trustedBlock, memory, epochLength } = this.options;
    const known = await memory.load();
    const hash = known?.trustedBlock === trustedBlock ? known.hash : trustedBlock;
    const response = await endpoint.ask("eth_getBlockByHash", [hash, false], signal);
    if (response === null) throw new Error(`the endpoint does not have the trusted block ${hash}`);
    const header = fields(response, "block header");
    const rules = { ...BSC_RULES, ...(epochLength !== undefined && { epochLength }) };
    try {
      const finality = new BscFinality(header, hash, parseBlsKeys, rules);
      this.epoch ??= verifyHeader({ ...header, hash });
      return finality;
    } catch (error) {
      throw unproven(endpoint, error);
    }
  }

  private requireNotExpired(): void {
    const { number, hash, timestamp } = this.epoch as VerifiedHeader;
    const seconds = this.options.clock.now() / 1_000 - Number(timestamp);
    if (seconds <= TRUST_SECONDS) return;
    throw new RelayerError(
      "TRUST_EXPIRED",
      `Block ${number}, the last block with a known validator set, is ${Math.floor(seconds / 86_400)} ` +
        `days old and can be trusted for at most 5 days. ${COMPARE}`,
      { alert: true, retriable: true, context: { number, hash } },
    );
  }
}

async function headerOf(endpoint: Endpoint, at: bigint | "latest", signal: AbortSignal): Promise<RpcHeader> {
  const response = await endpoint.ask("eth_getBlockByNumber", [at === "latest" ? at : toQuantity(at), false], signal);
  if (response === null) throw new Error(`the endpoint does not have block ${at}`);
  const header = fields(response, "block header");
  // Votes prove that a header is final, but not that it is the requested one.
  if (at !== "latest" && quantity(header.number, "block number") !== at)
    throw new Error(`the endpoint returned another block instead of block ${at}`);
  return header;
}

function shownAt(endpoint: Endpoint, number: bigint, signal: AbortSignal): Promise<Shown> {
  return Promise.all([headerOf(endpoint, number, signal), headerOf(endpoint, number + 2n, signal)]);
}

/** Proves that a header is final, using the votes in later headers from the same endpoint. */
async function provenBy(
  endpoint: Endpoint,
  shown: Shown,
  signal: AbortSignal,
  prove: BscFinality["prove"],
): Promise<VerifiedHeader> {
  try {
    const hash = await byLaterVotes(shown, (number) => headerOf(endpoint, BigInt(number), signal), prove);
    return verifyHeader({ ...shown[0], hash });
  } catch (error) {
    throw unproven(endpoint, error);
  }
}

/** Creates the error for a block that cannot be proven because it predates the first known validator set. */
function forgotten(number: bigint, first: bigint): RelayerError {
  return new RelayerError(
    "FINALITY_UNPROVEN",
    `Cannot prove that block ${number} is final, because validator sets are known only from block ${first} on.`,
    {
      retriable: true,
      alert: true,
      context: { number, first },
    },
  );
}

const isUnknownSet = (error: unknown): boolean =>
  error instanceof RelayerError && error.cause instanceof FinalityError && error.cause.code === "SET_UNKNOWN";

/**
 * Creates the error for an epoch header that cannot be proven because the previous validator set did not vote for it
 * before the new set took over.
 */
function brokenOff(epoch: bigint): RelayerError {
  return new RelayerError(
    "TRUST_EXPIRED",
    `The validator set changed after block ${epoch}, but too few validators voted to prove the change, ` +
      `so no newer block can be verified. ${COMPARE}`,
    { alert: true, retriable: true, context: { number: epoch } },
  );
}

/**
 * Converts a failed finality proof into a retriable error. It also counts as a failure of the endpoint, unless the
 * votes or the validator set are merely not available yet.
 */
function unproven(endpoint: Endpoint, error: unknown): unknown {
  if (!(error instanceof FinalityError)) return error;
  if (error.code !== "SET_UNKNOWN" && !provesNothing(error)) endpoint.failed(describeError(error));
  return new RelayerError("FINALITY_UNPROVEN", error.message, {
    retriable: true,
    alert: error.code !== "SET_UNKNOWN",
    context: { reason: error.code },
    cause: error,
  });
}
