import { sleep } from "../../sleep";
import { DIMENSIONS, sizeOf, splitFilter, type BlockRange, type LogFilter, type RequestSize } from "./logFilter";
import { LogLimits, type Reduction } from "./logLimits";
import { statedBlocks, type LogRejection } from "./logRejection";

/** What the pager needs to know about a log. */
interface PagedLog {
  readonly blockNumber: bigint | number;
  readonly data: string;
}

/** The RPC endpoint that a {@link LogPager} reads. */
export interface LogSource<Log> {
  /**
   * Makes one `eth_getLogs` request.
   * @param usedBytes The approximate size of the responses that the same page has had so far.
   */
  request(filter: LogFilter, range: BlockRange, signal: AbortSignal, usedBytes: number): Promise<readonly Log[]>;
  rejectionOf(error: unknown): LogRejection;
}

/** Whether a page starts at the oldest block of a range or ends at its newest block. */
export type PageOrder = "oldest first" | "newest first";

/** The number of blocks in the first request of a search. An endpoint without limits serves them at once. */
export const SEARCH_BLOCKS = 1_000_000;
/** Few endpoints have a limit above this many blocks, so larger requests shrink by powers of ten. */
const USUAL_MAX_BLOCKS = 10_000;
/** The share of an accepted size that is tried first if the same size is rejected later. */
const EDGE = 63 / 64;
/** How often a page that is partly read waits for a rate limit, and for how long each time. */
const MAX_WAITS = 60;
const WAIT_MS = 500;
/**
 * How often a rejected request is repeated if the endpoint has accepted its size before. Otherwise an endpoint that
 * fails at random would reduce every limit to one, and each page would take hundreds of requests.
 */
const MAX_REPEATS = 3;
/** A lower bound for the size of a log in a response, without its data, in bytes. */
const LOG_BYTES = 256;

/** Returns true for the numbers of logs at which some endpoints cut off a response without reporting an error. */
const mayBeTruncated = (count: number): boolean => count === 100 || count === 256 || (count > 0 && count % 1_000 === 0);

/** A page while it is being read. */
interface Draft<Log> {
  readonly order: PageOrder;
  range: BlockRange;
  limits: RequestSize;
  /** The filters that have not been requested yet. */
  parts: LogFilter[];
  logs: readonly Log[];
  /** The last reduction. If the page succeeds, this is the one that the endpoint enforces. */
  reduction?: Reduction;
}

/**
 * Reads logs from one RPC endpoint, and adapts to its limits. The SDK, the tasks and the programs all read logs through
 * this class.
 *
 * When a request is rejected, the pager reduces its blocks, then its addresses, and then its topics, until the endpoint
 * accepts it. It remembers only the last reduction, because that one made the difference. This works for any error
 * message, and an error that no smaller request avoids leaves the limits as they were.
 */
export class LogPager<Log extends PagedLog> {
  /** True if the endpoint rejected even the smallest request of the last page. */
  isRejecting = false;
  private readonly limits: LogLimits;

  /**
   * @param maxBlocks Maximum number of blocks per request.
   * @param pauseMs By how much the pause grows with each repetition of a rejected request. The first has no pause.
   */
  constructor(
    private readonly source: LogSource<Log>,
    maxBlocks: number,
    private readonly pauseMs: number,
  ) {
    this.limits = new LogLimits(maxBlocks);
  }

  /** Splits a filter into those that the endpoint is believed to accept. */
  partsOf(filter: LogFilter): LogFilter[] {
    return splitFilter(filter, this.limits.current);
  }

  /**
   * Reads as many blocks from one end of `range` as the endpoint serves at once.
   * @returns The logs, and the blocks that they cover. The logs of each address and topic are in the endpoint's order.
   * @throws The endpoint's error if no smaller request helps.
   */
  async page(
    filter: LogFilter,
    range: BlockRange,
    order: PageOrder,
    signal: AbortSignal,
  ): Promise<BlockRange & { readonly logs: readonly Log[] }> {
    const limits = this.limits.current;
    const parts = this.partsOf(filter);
    const draft: Draft<Log> = { order, range: endOf(range, limits.blocks, order), limits, parts, logs: [] };
    if (this.isRejecting) await this.probe(filter, endOf(range, 1, order).from, signal);
    await this.complete(draft, signal);
    if (draft.reduction === undefined) this.limits.succeeded(sizeOf(filter, draft.range));
    else this.limits.reduce(draft.reduction);
    return { ...draft.range, logs: draft.logs };
  }

  /**
   * Requests one block for one address and topic, which every endpoint that serves that block's logs accepts.
   * @throws The endpoint's error.
   */
  async probe(filter: LogFilter, block: bigint, signal: AbortSignal): Promise<void> {
    const [smallest] = splitFilter(filter, { blocks: 1, addresses: 1, topics: 1 });
    await this.source.request(smallest as LogFilter, { from: block, to: block }, signal, 0);
    this.isRejecting = false;
  }

  private async complete(draft: Draft<Log>, signal: AbortSignal): Promise<void> {
    let responses = 0;
    let waits = 0;
    let repeats = 0;
    for (let part = draft.parts[0]; part !== undefined; part = draft.parts[0]) {
      signal.throwIfAborted();
      const size = sizeOf(part, draft.range);
      const usedBytes = draft.logs.reduce((sum, { data }) => sum + LOG_BYTES + data.length, 0);
      try {
        const logs = await this.source.request(part, draft.range, signal, usedBytes);
        responses = responses + 1;
        repeats = 0;
        if (mayBeTruncated(logs.length) && this.shrink(draft, size, "results")) continue;
        this.limits.accepted(size);
        draft.logs = draft.logs.concat(logs);
        draft.parts.shift();
      } catch (error) {
        const kind = this.source.rejectionOf(error);
        // Starting over would hit the same rate limit every time, so a page that is partly read waits.
        if (kind === "rate limit" && responses > 0 && waits++ < MAX_WAITS) await sleep(WAIT_MS, signal);
        else if (kind === "rate limit" || kind === "failed") throw error;
        else if (kind === "rejected" && repeats < MAX_REPEATS && this.limits.hasAccepted(size)) {
          await sleep(this.pauseMs * repeats++, signal);
        }
        // A node prunes its oldest blocks, so fewer blocks help only if the page ends at the newest one.
        else if (kind === "pruned" && draft.order === "oldest first") throw error;
        else if (!this.shrink(draft, size, kind, kind === "rejected" ? statedBlocks(error) : undefined)) {
          this.isRejecting = true;
          throw error;
        } else if (kind === "overload") {
          // Another endpoint may serve the full range, so the smaller one is kept for the next page.
          this.limits.reduce(draft.reduction as Reduction);
          throw error;
        }
      }
    }
  }

  /**
   * Reduces a request of this size in one dimension. Returns false if it cannot get smaller.
   * @param stated The number of blocks that the endpoint says it allows.
   */
  private shrink(draft: Draft<Log>, size: RequestSize, kind: LogRejection, stated = Infinity): boolean {
    const { widened } = this.limits;
    const suspects = draft.reduction === undefined && widened !== undefined ? [widened, ...DIMENSIONS] : DIMENSIONS;
    const dimension = suspects.find((each) => size[each] > 1 && (each === "blocks" || kind === "rejected"));
    if (dimension === undefined) return false;
    const rejected = size[dimension];
    const proven = this.limits.proven(dimension);
    // A size that was accepted before is only just too large if the endpoint limits its results.
    const isAtEdge = rejected <= proven && draft.reduction === undefined && kind !== "overload";
    const close =
      dimension === "blocks" && stated <= rejected ? stated : isAtEdge ? Math.floor(rejected * EDGE) : undefined;
    // An endpoint may count a range's blocks without its first or its last one.
    const guess = close === undefined ? guessBelow(rejected, kind) : Math.min(close, rejected - 1);
    const smaller = proven < rejected ? Math.max(guess, proven) : guess;
    const basis = kind === "overload" ? kind : close !== undefined && smaller === guess ? "stated" : "guessed";
    draft.reduction = { dimension, size: smaller, rejected, basis };
    draft.limits = { ...draft.limits, [dimension]: smaller };
    draft.range = endOf(draft.range, draft.limits.blocks, draft.order);
    const { from, to } = draft.range;
    draft.logs = draft.logs.filter(({ blockNumber }) => from <= blockNumber && blockNumber <= to);
    draft.parts = draft.parts.flatMap((each) => splitFilter(each, draft.limits));
    return true;
  }
}

function guessBelow(rejected: number, kind: LogRejection): number {
  const isFarAbove = kind === "rejected" && rejected > USUAL_MAX_BLOCKS;
  return isFarAbove ? 10 ** Math.floor(Math.log10(rejected - 1)) : Math.floor(rejected / 2);
}

/** Returns at most `blocks` blocks from the end of `range` at which a page starts. */
export function endOf({ from, to }: BlockRange, blocks: number, order: PageOrder): BlockRange {
  const reach = BigInt(blocks) - 1n;
  if (to - from <= reach) return { from, to };
  return order === "oldest first" ? { from, to: from + reach } : { from: to - reach, to };
}
