import { setTimeout as delay } from "node:timers/promises";
import { describeError } from "../../errors";
import type { ChainLog, LogFilter, LogPage } from "../../ports";
import type { Endpoint } from "../endpoints/endpointPool";
import { toQuantity } from "../endpoints/quantity";
import { BLOCK_BYTES } from "../endpoints/rpc";
import { DIMENSIONS, LogLimits, sizeOf, splitFilter, type Dimension, type RequestSize } from "./logLimits";
import { parseLogs, sortLogs, valuesOf } from "./logQuery";
import { rejectionOf, type LogRejection } from "./logRejection";
import { receiptLogs } from "./receiptLogs";

/** The RPC endpoint that a {@link LogPager} reads. `failed` reports a response with logs that were not requested. */
export type LogSource = Pick<Endpoint, "ask" | "failed">;

/** The blocks `from` to `to`, inclusive. */
export interface BlockRange {
  readonly from: bigint;
  readonly to: bigint;
}

/** Whether a page starts at the oldest block of a range or ends at its newest block. */
export type PageOrder = "oldest first" | "newest first";

/** Maximum size of the responses for one page, in bytes. A page of a single block may be larger. */
export const PAGE_BYTES = 4 * 1024 * 1024;
/** Maximum number of rejected single-block queries that are remembered. */
const MAX_REJECTED = 256;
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
interface Draft {
  readonly order: PageOrder;
  range: BlockRange;
  limits: RequestSize;
  /** The filters that have not been requested yet. */
  parts: LogFilter[];
  logs: readonly ChainLog[];
  /** The limit that was reduced last. If the page succeeds, this is the one that the endpoint enforces. */
  reduced?: Dimension;
}

/**
 * Reads logs from one RPC endpoint, and adapts to its limits. Every program and task reads logs through this class.
 *
 * When a request is rejected, the pager halves its blocks, then its addresses, and then its topics, until the endpoint
 * accepts it. It remembers only the last reduction, because that one made the difference. This works for any error
 * message, and an error that no smaller request avoids leaves the limits as they were.
 */
export class LogPager {
  private readonly limits: LogLimits;
  private readonly rejected = new Set<string>();
  /** True if the endpoint rejected even the smallest request of the last page. */
  private isRejecting = false;

  /**
   * @param maxBlocks Maximum number of blocks per request.
   * @param pauseMs By how much the pause grows with each repetition of a rejected request. The first has no pause.
   */
  constructor(
    private readonly source: LogSource,
    maxBlocks: number,
    private readonly pauseMs = 250,
  ) {
    this.limits = new LogLimits(maxBlocks);
  }

  /**
   * Reads as many blocks from one end of `range` as the endpoint serves at once. Anyone can fill a block with logs, so
   * if the same block is rejected a second time, its logs are read from its receipts.
   * @returns The logs in the order of the chain, and the blocks that they cover.
   * @throws The endpoint's error if no smaller request helps, or `LOGS_INCOMPLETE` if it returns an unrequested log.
   */
  async page(
    filter: LogFilter,
    range: BlockRange,
    order: PageOrder,
    signal: AbortSignal,
  ): Promise<LogPage & BlockRange> {
    const limits = this.limits.current;
    const parts = splitFilter(filter, limits);
    const draft: Draft = { order, range: endOf(range, limits.blocks, order), limits, parts, logs: [] };
    try {
      if (this.isRejecting) await this.probe(filter, endOf(range, 1, order).from, signal);
      await this.complete(draft, signal);
    } catch (error) {
      if (!this.isRejecting || signal.aborted) throw error;
      const block = endOf(range, 1, order);
      const kind = rejectionOf(error);
      const mayBeFull = kind === "results" || kind === "rejected" || kind === "overload";
      if (!mayBeFull || !this.isRejectedAgain(filter, block.from)) throw error;
      const response = await receiptLogs(this.source, filter, block.from, signal);
      return { ...block, logs: sortLogs(this.parse(response, filter, block)) };
    }
    if (draft.reduced === undefined) this.limits.succeeded();
    else this.limits.reduce(draft.reduced, draft.limits[draft.reduced]);
    return { ...draft.range, logs: sortLogs(draft.logs) };
  }

  /**
   * Requests one block for one address and topic, which every endpoint that serves that block's logs accepts.
   * @throws The endpoint's error.
   */
  async probe(filter: LogFilter, block: bigint, signal: AbortSignal): Promise<void> {
    const [smallest] = splitFilter(filter, { blocks: 1, addresses: 1, topics: 1 });
    await this.request(smallest as LogFilter, { from: block, to: block }, signal);
    this.isRejecting = false;
  }

  /**
   * Reads the logs from block `from` to the latest block, within the limits that earlier pages have revealed.
   * @throws The endpoint's error, or `ResponseTooLargeError` if a response exceeds `maxBytes`.
   */
  async latest(filter: LogFilter, from: bigint, maxBytes: number, signal: AbortSignal): Promise<readonly ChainLog[]> {
    const logs: ChainLog[] = [];
    for (const { address, topics } of splitFilter(filter, this.limits.current)) {
      const params = [{ address, topics, fromBlock: toQuantity(from), toBlock: "latest" }];
      const response = await this.source.ask("eth_getLogs", params, signal, maxBytes);
      logs.push(...parseLogs(response, { address, topics }, from, 2n ** 64n));
    }
    return sortLogs(logs);
  }

  private async complete(draft: Draft, signal: AbortSignal): Promise<void> {
    let responses = 0;
    let waits = 0;
    let repeats = 0;
    for (let part = draft.parts[0]; part !== undefined; part = draft.parts[0]) {
      const size = sizeOf(part, Number(draft.range.to - draft.range.from) + 1);
      const used = draft.logs.reduce((sum, { data }) => sum + LOG_BYTES + data.length, 0);
      try {
        const logs = await this.request(
          part,
          draft.range,
          signal,
          (size.blocks === 1 ? BLOCK_BYTES : PAGE_BYTES) - used,
        );
        responses = responses + 1;
        repeats = 0;
        this.limits.accepted(size);
        if (mayBeTruncated(logs.length) && this.shrink(draft, size, "results")) continue;
        draft.logs = draft.logs.concat(logs);
        draft.parts.shift();
      } catch (error) {
        const kind = rejectionOf(error);
        // Starting over would hit the same rate limit every time, so a page that is partly read waits.
        if (kind === "rate limit" && responses > 0 && waits++ < MAX_WAITS) await delay(WAIT_MS, undefined, { signal });
        else if (kind === "rate limit" || kind === "failed") throw error;
        else if (kind === "rejected" && repeats < MAX_REPEATS && this.limits.hasAccepted(size)) {
          await delay(this.pauseMs * repeats++, undefined, { signal });
        }
        // A node prunes its oldest blocks, so fewer blocks help only if the page ends at the newest one.
        else if (kind === "pruned" && draft.order === "oldest first") throw error;
        else if (!this.shrink(draft, size, kind)) {
          this.isRejecting = true;
          throw error;
        } else if (kind === "overload") {
          // Another endpoint may serve the full range, so the smaller one is kept for the next page.
          this.limits.reduce("blocks", draft.limits.blocks);
          throw error;
        }
      }
    }
  }

  /** Halves a request of this size in one dimension. Returns false if it cannot get smaller. */
  private shrink(draft: Draft, size: RequestSize, kind: LogRejection): boolean {
    const { widened } = this.limits;
    const suspects = draft.reduced === undefined && widened !== undefined ? [widened, ...DIMENSIONS] : DIMENSIONS;
    const dimension = suspects.find((each) => size[each] > 1 && (each === "blocks" || kind === "rejected"));
    if (dimension === undefined) return false;
    draft.reduced = dimension;
    draft.limits = { ...draft.limits, [dimension]: Math.floor(size[dimension] / 2) };
    draft.range = endOf(draft.range, draft.limits.blocks, draft.order);
    const { from, to } = draft.range;
    draft.logs = draft.logs.filter(({ blockNumber }) => from <= blockNumber && blockNumber <= to);
    draft.parts = draft.parts.flatMap((each) => splitFilter(each, draft.limits));
    return true;
  }

  private async request({ address, topics }: LogFilter, range: BlockRange, signal: AbortSignal, maxBytes?: number) {
    const params = [{ address, topics, fromBlock: toQuantity(range.from), toBlock: toQuantity(range.to) }];
    return this.parse(await this.source.ask("eth_getLogs", params, signal, maxBytes), { address, topics }, range);
  }

  private parse(response: unknown, filter: LogFilter, { from, to }: BlockRange): readonly ChainLog[] {
    try {
      return parseLogs(response, filter, from, to);
    } catch (error) {
      this.source.failed(describeError(error));
      throw error;
    }
  }

  /**
   * Records that the endpoint rejected a single block, and returns true if it has done so before. A first rejection may
   * be due to overload, or may mean that the endpoint only serves logs by block hash.
   */
  private isRejectedAgain({ address, topics }: LogFilter, block: bigint): boolean {
    const query = JSON.stringify([`${block}`, valuesOf(address)[0], topics[0]]);
    if (this.rejected.has(query)) return true;
    if (this.rejected.size === MAX_REJECTED) this.rejected.clear();
    this.rejected.add(query);
    return false;
  }
}

/** Returns at most `blocks` blocks from the end of `range` at which a page starts. */
function endOf({ from, to }: BlockRange, blocks: number, order: PageOrder): BlockRange {
  const reach = BigInt(blocks) - 1n;
  if (to - from <= reach) return { from, to };
  return order === "oldest first" ? { from, to: from + reach } : { from: to - reach, to };
}
