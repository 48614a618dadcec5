import { LRUCache } from "lru-cache";
import type { BodyReader, ChainReader } from "../../../runtime/ports";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { logsOfPostings, postingOf, postingsIn, type Posting } from "../contract/postings";

/** Location of a batch: its block contains the transaction that posted it. */
export interface BatchPlace {
  readonly number: bigint;
  /** Lowercase hex. */
  readonly hash: string;
  readonly blockNumber: bigint;
}

/** The number of blocks whose batch-posting transactions are cached. */
const CACHED_BLOCKS = 16;
/** The number of blocks that are fetched concurrently during a long backward search for batches. */
const BLOCKS_AHEAD = 8;
/** The maximum block range of one log query for earlier batches. It corresponds to about 37 minutes on BSC. */
const SEARCHED_BLOCKS = 5_000n;

/**
 * Finds the transactions that posted batches. A block is read once for all of its batches, and only their transactions
 * are read if an endpoint has logs. Whole blocks are a last resort, because anyone can fill one with megabytes of data.
 * A transaction cannot be looked up by its position, because the contract does not know that position.
 */
export class PostingReader {
  private readonly blocks = new LRUCache<bigint, readonly Posting[]>({ max: CACHED_BLOCKS });
  /** The numbers of earlier blocks that contain batches, in descending order, as reported by an RPC endpoint. */
  private earlier: readonly bigint[] = [];
  /**
   * The block range of the next log query. It shrinks when an RPC endpoint returns a smaller range than was requested.
   */
  private range = SEARCHED_BLOCKS;

  constructor(
    private readonly rollup: string,
    private readonly deps: {
      readonly reader: BodyReader & Pick<ChainReader, "logs">;
      readonly crypto: LedgerCrypto;
    },
  ) {}

  /** Returns the posting whose batch has this hash. */
  async find(place: BatchPlace, signal: AbortSignal): Promise<Posting> {
    const { reader, crypto } = this.deps;
    const { blockNumber } = place;
    const known = postingOf(crypto, this.blocks.get(blockNumber) ?? [], place);
    if (known !== undefined) return known;
    return reader.fromBody(
      blockNumber,
      (body) => {
        const postings = postingsIn(crypto, this.rollup, body);
        const found = postingOf(crypto, postings, place);
        if (found !== undefined) this.blocks.set(blockNumber, postings);
        return found;
      },
      signal,
      logsOfPostings(this.rollup),
    );
  }

  /**
   * Concurrently prefetches block `last` and the preceding blocks that contain batches. Failures are ignored, because
   * {@link find} fetches again whatever turns out to be missing or wrong.
   */
  async readAhead(last: bigint, signal: AbortSignal): Promise<void> {
    if (this.blocks.get(last) !== undefined) return;
    const numbers = await this.search(last, signal).catch(() => []);
    await Promise.all(numbers.map((number) => this.keep(number, signal).catch(() => undefined)));
  }

  private async search(last: bigint, signal: AbortSignal): Promise<readonly bigint[]> {
    this.earlier = this.earlier.filter((number) => number <= last);
    if (this.earlier[0] !== last) {
      const from = last < this.range ? 0n : last - this.range + 1n;
      const query = { ...logsOfPostings(this.rollup), from, to: last, attempt: 0 };
      const { logs, to } = await this.deps.reader.logs(query, signal);
      const wider = 2n * this.range < SEARCHED_BLOCKS ? 2n * this.range : SEARCHED_BLOCKS;
      this.range = to === last ? wider : to - from + 1n;
      this.earlier = [...new Set(logs.map(({ blockNumber }) => blockNumber))].reverse();
    }
    return this.earlier[0] === last ? this.earlier.slice(0, BLOCKS_AHEAD) : [];
  }

  private async keep(number: bigint, signal: AbortSignal): Promise<void> {
    const { reader, crypto } = this.deps;
    const read = reader.fromBody(
      number,
      (body) => postingsIn(crypto, this.rollup, body),
      signal,
      logsOfPostings(this.rollup),
    );
    this.blocks.set(number, await read);
  }
}
