import { LRUCache } from "lru-cache";
import type { Checkpoint } from "../../../protocol/bsc/extraData";
import { provesNothing } from "../../../protocol/bsc/finalityError";
import { voteIntervalAt } from "../../../protocol/bsc/forks";
import type { RpcHeader } from "../../../protocol/proofs/blockHeader";
import { orAborted } from "../../async/abort";
import { RelayerError } from "../../errors";
import { asAncestor } from "./ancestors";
import { changedBlock } from "./agreedBlocks";
import { endpointsFailed, type Agreement } from "../endpoints/agreement";
import type { VerifiedHeader } from "./verifyHeader";
import { endpointHeader } from "./endpointHeader";
import { type Endpoint } from "../endpoints/endpointPool";
import { notFinalYet, type FinalBlocks, CACHED_BLOCKS } from "./finalBlocks";
import { quantity } from "../endpoints/quantity";
import { ValidatorSets, type VotesOptions } from "./validatorSets";
import { headerOf, provenBy, shownAt, unproven } from "./votedHeaders";

/**
 * Number of earlier headers searched for votes at startup. This is longer than the turn of a single validator, which
 * may omit votes from its blocks.
 */
const LOOK_BACK = 20n;
/** While the final block is at most this old, no other endpoint is queried for a newer one. */
const RECENT_SECONDS = 5;
/** A proof by votes takes at least this many headers, and a BLS verification, so parent hashes are cheaper up to here. */
const HEADERS_PER_PROOF = 2;

const NO_FINAL_BLOCK =
  "that the latest votes make no block final (voting has paused, or a hard fork has changed the vote interval)";

/** A header with unverified votes, and the block that they would finalize. */
interface Claim {
  readonly carrier: RpcHeader;
  readonly final: Checkpoint;
}

/**
 * A BSC light client. It provides final blocks that are proven by the votes of two thirds of BSC's validators. RPC
 * endpoints can withhold blocks but cannot forge them, so one honest endpoint is enough.
 *
 * It starts from a recent trusted block, because following BSC from its genesis block would take years of headers.
 */
export class VotedBlocks implements FinalBlocks {
  private readonly blocks = new LRUCache<bigint, VerifiedHeader>({ max: CACHED_BLOCKS });
  private readonly heads = new Map<Endpoint, Promise<void>>();
  private readonly sets: ValidatorSets;
  private last: VerifiedHeader | undefined;
  /** Index of the endpoint that is queried on its own while `wasRecent` is true. */
  private turn = 0;
  private wasRecent = false;

  constructor(
    private readonly agreement: Agreement,
    private readonly options: VotesOptions,
  ) {
    this.sets = new ValidatorSets(options, agreement.pool.endpoints);
  }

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
        return this.last === undefined ? NO_FINAL_BLOCK : `block ${this.last.number}`;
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
    const first = this.sets.firstBlock;
    if (number + 1n < first) throw forgotten(number, first);
    const linked = await asAncestor(number, HEADERS_PER_PROOF, { known: this.blocks, pool }, signal);
    if (linked !== undefined) return linked;
    try {
      const header = await pool.first(async (endpoint, abort) => {
        const finality = await this.sets.followTo(0, endpoint, abort);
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
    const claim = await this.newestClaim(endpoint, signal);
    if (claim === undefined || !this.isNew(claim.final)) return;
    const { carrier, final } = claim;
    await this.sets.followTo(final.number, endpoint, signal);
    const raw = (await endpoint.ask("eth_getBlockByHash", [final.hash, false], signal)) as RpcHeader;
    const header = endpointHeader(endpoint, raw);
    if (header.hash !== final.hash) {
      throw new Error(`the endpoint returned the wrong block: ${header.hash} instead of ${final.hash}`);
    }
    // Other endpoints may return this block or a later one while a request is in flight.
    if (!this.isNew(final) || !(await this.isProven(carrier, raw, endpoint, signal)) || !this.isNew(final)) return;
    // Two final blocks at the same height mean that at least a third of the validators are dishonest. Stop until an
    // operator has investigated.
    if (header.number === this.last?.number) throw changedBlock(this.last, header);
    this.last = header;
    this.blocks.set(header.number, header);
  }

  /** Returns true if a block is neither the last final block nor below it. */
  private isNew({ number, hash }: Checkpoint): boolean {
    return this.last === undefined || (BigInt(number) >= this.last.number && hash !== this.last.hash);
  }

  /**
   * Returns the finalizing votes in an endpoint's latest header that can have any. Until a final block is known,
   * earlier headers are searched too.
   */
  private async newestClaim(endpoint: Endpoint, signal: AbortSignal): Promise<Claim | undefined> {
    const head = await headerOf(endpoint, "latest", signal);
    const finality = await this.sets.followTo(0, endpoint, signal);
    const latest = quantity(head.number, "block number");
    const interval = BigInt(voteIntervalAt(this.sets.schedule, Number(head.timestamp)));
    for (let back = 0n; back <= (this.last === undefined ? LOOK_BACK : latest % interval) && back < latest; back++) {
      const carrier = back === 0n ? head : await headerOf(endpoint, latest - back, signal);
      try {
        return { carrier, final: finality.claimedBy(carrier) };
      } catch (error) {
        if (!provesNothing(error)) throw unproven(endpoint, error, carrier);
      }
    }
    return undefined;
  }

  /** Verifies that the votes in `carrier` finalize `final`. Returns false if only later votes can prove that. */
  private async isProven(
    carrier: RpcHeader,
    final: RpcHeader,
    endpoint: Endpoint,
    signal: AbortSignal,
  ): Promise<boolean> {
    const finality = await this.sets.followTo(0, endpoint, signal);
    if (finality.nextEpoch <= Number(final.number)) return this.sets.recover(carrier, final, endpoint, signal);
    try {
      finality.finalBy(carrier, final);
      return true;
    } catch (error) {
      if (provesNothing(error)) return false;
      throw unproven(endpoint, error, final);
    }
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
