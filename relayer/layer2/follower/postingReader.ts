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

/** Blocks whose postings are cached. */
const CACHED_BLOCKS = 16;
/** Blocks read concurrently on a long way back. */
const BLOCKS_AHEAD = 8;
/** Most blocks searched at once for earlier batches: 37 minutes on BSC. */
const SEARCHED_BLOCKS = 5_000n;

/**
 * Finds the transactions that posted batches. A block is read once for all of its batches, and only their transactions
 * are read if an endpoint has logs.
 */
export class PostingReader {
  private readonly blocks = new LRUCache<bigint, readonly Posting[]>({ max: CACHED_BLOCKS });
  /** Earlier blocks with batches according to an endpoint, descending. */
  private earlier: readonly bigint[] = [];
  /** Blocks to search at once: fewer after an answer for fewer. */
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
   * Reads a block and the ones with batches before it concurrently. What is missing or false afterwards is read again by
   * {@link find}, so failures do not matter.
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
