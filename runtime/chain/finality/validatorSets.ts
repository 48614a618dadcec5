import { BscFinality } from "../../../protocol/bsc/finality";
import { FinalityError } from "../../../protocol/bsc/finalityError";
import { epochLengthsFrom, scheduleOf, type Fork, type Schedule } from "../../../protocol/bsc/forks";
import { announcedKeys, verifyLaterSet } from "../../../protocol/bsc/recovery";
import type { RpcHeader } from "../../../protocol/proofs/blockHeader";
import { within } from "../../async/abort";
import { RelayerError } from "../../errors";
import type { Clock } from "../../ports";
import type { Endpoint } from "../endpoints/endpointPool";
import { fields } from "../endpoints/quantity";
import { parseBlsKeys } from "./compiledBlsKeys";
import { endpointHeader } from "./endpointHeader";
import { verifyHeader, type VerifiedHeader } from "./verifyHeader";
import { headerOf, lacksVotes, provenBy, shownAt, unproven, type Shown } from "./votedHeaders";

/** A BSC epoch header whose validator set is known, because it was followed from a block that the operator trusts. */
export interface FollowedEpoch {
  readonly trustedBlock: string;
  readonly number: bigint;
  readonly hash: string;
  /** The BLS keys of recently verified validator sets, in lowercase hex. Recovery from a pause in voting needs them. */
  readonly keys: readonly string[];
}

/** Persists the last followed epoch, so that a restart needs no new trusted block. */
export interface EpochMemory {
  load(): Promise<FollowedEpoch | undefined>;
  save(epoch: FollowedEpoch): Promise<void>;
}

export interface VotesOptions {
  /** Hash of an epoch header that the operator compared at two independent places. */
  readonly trustedBlock: string;
  /** The epoch length before the first of `forks`. Default: BSC's epoch length. */
  readonly epochLength?: number | undefined;
  /** The chain's hard forks in order of activation. Default: none. */
  readonly forks?: readonly Fork[] | undefined;
  readonly memory: EpochMemory;
  readonly clock: Pick<Clock, "now">;
  /** Called after a pause in voting, with the numbers of the last epoch header before it and the first one after it. */
  readonly onRecovered?: (epochs: { readonly from: bigint; readonly to: bigint }) => void;
}

/**
 * Maximum age of a validator set that is still trusted. After seven days, validators can withdraw their stake and then
 * sign anything without penalty.
 */
const TRUST_SECONDS = 5 * 86_400;
/** Epochs whose headers are requested concurrently while catching up. */
const EPOCHS_AT_ONCE = 16;
/** Headers that are requested concurrently to link an epoch header to a final block. */
const HEADERS_AT_ONCE = 32;
/** The number of BLS keys to remember. BSC draws each set of 21 from 45 elected validators. */
const MAX_KNOWN_KEYS = 128;
/** How long an endpoint is not searched again for votes that it did not have, in milliseconds. */
const SEARCH_AGAIN_MS = 60_000;
/** How long a recovery waits for any endpoint to prove the next epoch header instead, in milliseconds. */
const CONFIRM_PAUSE_MS = 60_000;
const COMPARE =
  "Set votes.trustedBlock to the hash of a recent block, after checking that hash with two independent " +
  "sources. Run relayer doctor to see which block to use.";

/** The verified state, which advances with each new validator set. */
interface Followed {
  readonly finality: BscFinality;
  /** The header that announced the newest verified set. */
  readonly epoch: VerifiedHeader;
  /** The BLS keys of that set. */
  readonly trusted: readonly string[];
}

/** Follows BSC's validator sets from a trusted block. Headers may come from any endpoint, because each is proven. */
export class ValidatorSets {
  readonly schedule: Schedule;
  private followed: Followed | undefined;
  /** The keys of all verified sets, ordered by when they were last seen. */
  private readonly known = new Set<string>();
  /** For each endpoint, the last epoch header for which it had no votes, and the time at which it was searched. */
  private readonly gaps = new Map<Endpoint, { readonly epoch: number; readonly at: number }>();

  constructor(
    private readonly options: VotesOptions,
    private readonly endpoints: readonly Endpoint[],
  ) {
    this.schedule = scheduleOf(options.forks, options.epochLength);
  }

  /** The first block whose finality the known sets can prove, or 0 until the trusted block has been loaded. */
  get firstBlock(): bigint {
    return BigInt(this.followed?.finality.firstBlock ?? 0);
  }

  /**
   * Follows the validator sets up to the final block `to`. If an epoch header on the way has no votes, it stops there,
   * and the result's `nextEpoch` is at most `to`.
   * @throws `TRUST_EXPIRED` if the newest verified set is older than the trusting period.
   */
  async followTo(to: number, endpoint: Endpoint, signal: AbortSignal): Promise<BscFinality> {
    if (this.followed === undefined) await this.begin(endpoint, signal);
    for (;;) {
      const { finality } = this.unexpired();
      const gap = this.gaps.get(endpoint);
      const isGap = gap?.epoch === finality.nextEpoch && this.options.clock.now() - gap.at < SEARCH_AGAIN_MS;
      if (finality.nextEpoch > to || isGap) return finality;
      const epochs = finality.epochsAhead(EPOCHS_AT_ONCE).filter((epoch) => epoch <= to);
      // Requested concurrently, verified in order.
      const shown = await Promise.all(epochs.map((epoch) => shownAt(endpoint, BigInt(epoch), signal)));
      for (const each of shown) await this.follow(finality, endpoint, each, signal);
    }
  }

  /**
   * Skips the epochs of a pause in voting, and continues with the set whose votes in `carrier` finalize `final`.
   * @returns False if those votes cannot be verified yet, because a validator set change is in progress or because
   * another endpoint had the missing votes.
   * @throws `TRUST_EXPIRED` if the voters are not sufficiently trusted. See {@link verifyLaterSet}.
   */
  async recover(carrier: RpcHeader, final: RpcHeader, endpoint: Endpoint, signal: AbortSignal): Promise<boolean> {
    const last = verifyHeader(final);
    const lengths = epochLengthsFrom(this.schedule, Number(last.timestamp)).map(BigInt);
    const number = lengths.map((length) => last.number - (last.number % length)).reduce((a, b) => (a > b ? a : b));
    const epoch = await headerOf(endpoint, number, signal);
    const before = this.unexpired();
    let finality: BscFinality;
    try {
      if (announcedKeys(epoch).length === 0) return false;
      const keys = { trusted: before.trusted, known: this.known };
      finality = verifyLaterSet({ epoch, carrier, final }, keys, parseBlsKeys, this.schedule);
    } catch (error) {
      if (lacksVotes(error)) return false;
      if (error instanceof FinalityError && error.code === "UNTRUSTED_SET") throw untrusted(before.epoch, error);
      throw unproven(endpoint, error, epoch);
    }
    // The votes are verified first, so that invented ones cause no requests to other endpoints.
    if (await this.advancesTowards(Number(last.number), signal)) return false;
    const header = await linkedTo(last, epoch, endpoint, signal);
    const from = this.unexpired().epoch.number;
    // A concurrent call may already have advanced this far using another endpoint.
    if (from >= header.number) return true;
    this.adopt(finality, header, epoch);
    this.options.onRecovered?.({ from, to: header.number });
    await this.save(header);
    return true;
  }

  /**
   * Tries to follow the validator sets with every endpoint, and returns true if that makes any progress. Blocks before a
   * recovery can no longer be proven, so an endpoint must not be able to force one by withholding votes.
   */
  private async advancesTowards(to: number, signal: AbortSignal): Promise<boolean> {
    const { nextEpoch } = this.unexpired().finality;
    await within(CONFIRM_PAUSE_MS, signal, (limited) =>
      Promise.allSettled(this.endpoints.map((endpoint) => this.followTo(to, endpoint, limited))),
    );
    return this.unexpired().finality.nextEpoch !== nextEpoch;
  }

  private async follow(finality: BscFinality, endpoint: Endpoint, shown: Shown, signal: AbortSignal): Promise<void> {
    const number = Number(shown[0].number);
    // A concurrent call may already have followed this epoch using another endpoint.
    if (finality.nextEpoch !== number) return;
    let before: VerifiedHeader | undefined;
    try {
      await provenBy(endpoint, shown, signal, (...proof) => {
        if (finality.nextEpoch !== number) return finality.prove(...proof);
        const hash = finality.follow(...proof);
        const { epoch, finality: current } = this.followed as Followed;
        if (finality === current && finality.epoch === number) {
          before = epoch;
          this.adopt(finality, verifyHeader({ ...shown[0], hash }), shown[0]);
        }
        return hash;
      });
    } catch (error) {
      if (!(error instanceof RelayerError) || !lacksVotes(error.cause)) throw error;
      this.gaps.set(endpoint, { epoch: number, at: this.options.clock.now() });
    }
    // Save the previous epoch, because a new validator set starts voting only several turns after it is announced.
    if (before !== undefined) await this.save(before);
  }

  /** Starts from the last followed epoch, or from the block that the operator trusted. */
  private async begin(endpoint: Endpoint, signal: AbortSignal): Promise<void> {
    const { trustedBlock, memory } = this.options;
    const stored = await memory.load();
    const { hash, keys } = stored?.trustedBlock === trustedBlock ? stored : { hash: trustedBlock, keys: [] };
    const response = await endpoint.ask("eth_getBlockByHash", [hash, false], signal);
    if (response === null) throw new Error(`the endpoint does not have the trusted block ${hash}`);
    const header = fields(response, "block header");
    try {
      const finality = new BscFinality(header, hash, parseBlsKeys, this.schedule);
      if (this.followed !== undefined) return;
      for (const key of keys) this.known.add(key);
      this.adopt(finality, verifyHeader({ ...header, hash }), header);
    } catch (error) {
      throw unproven(endpoint, error, header);
    }
  }

  /** Makes the set that a verified epoch header announces the trusted one. `raw` is that header with all its fields. */
  private adopt(finality: BscFinality, epoch: VerifiedHeader, raw: RpcHeader): void {
    const trusted = announcedKeys(raw);
    this.followed = { finality, epoch, trusted };
    for (const key of trusted) {
      this.known.delete(key);
      this.known.add(key);
    }
    for (const key of [...this.known].slice(0, -MAX_KNOWN_KEYS)) this.known.delete(key);
  }

  private save({ number, hash }: VerifiedHeader): Promise<void> {
    const { memory, trustedBlock } = this.options;
    return memory.save({ trustedBlock, number, hash, keys: [...this.known] });
  }

  /** Returns the verified state. Call this before each use, because members of an old set may have left meanwhile. */
  private unexpired(): Followed {
    const followed = this.followed as Followed;
    const { number, hash, timestamp } = followed.epoch;
    const seconds = this.options.clock.now() / 1_000 - Number(timestamp);
    if (seconds <= TRUST_SECONDS) return followed;
    throw new RelayerError(
      "TRUST_EXPIRED",
      `Block ${number}, the last block with a known validator set, is ${Math.floor(seconds / 86_400)} ` +
        `days old and can be trusted for at most 5 days. ${COMPARE}`,
      { alert: true, retriable: true, context: { number, hash } },
    );
  }
}

/** Verifies by parent hashes that `ancestor` is an ancestor of a final block. */
async function linkedTo(
  final: VerifiedHeader,
  ancestor: RpcHeader,
  endpoint: Endpoint,
  signal: AbortSignal,
): Promise<VerifiedHeader> {
  const low = BigInt(Number(ancestor.number));
  let child = final;
  const link = (raw: RpcHeader): void => {
    const parent = endpointHeader(endpoint, raw);
    if (parent.hash !== child.parentHash) {
      const reason = `block ${parent.number} does not match the parent hash of the next block`;
      throw unproven(endpoint, new FinalityError("BLOCK_HASH_MISMATCH", reason), raw);
    }
    child = parent;
  };
  while (child.number > low + 1n) {
    const length = Math.min(HEADERS_AT_ONCE, Number(child.number - low - 1n));
    const numbers = Array.from({ length }, (_, back) => child.number - 1n - BigInt(back));
    (await Promise.all(numbers.map((number) => headerOf(endpoint, number, signal)))).forEach(link);
  }
  link(ancestor);
  return child;
}

/** Creates the error for a validator set that can be neither followed nor accepted after a pause in voting. */
function untrusted({ number }: VerifiedHeader, cause: FinalityError): RelayerError {
  return new RelayerError(
    "TRUST_EXPIRED",
    `BSC's votes paused during a validator set change after block ${number}, and the set that votes now cannot be ` +
      `verified, because ${cause.message}. Later votes may still be accepted. If this error persists, you need a ` +
      `new trusted block. ${COMPARE}`,
    { alert: true, retriable: true, context: { number }, cause },
  );
}
