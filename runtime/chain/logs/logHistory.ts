import { ZeroAddress } from "ethers";
import { describeError } from "../../errors";
import type { ChainLog } from "../../ports";
import type { BlockRange, LogFilter } from "../../../sdk/chain/logs/logFilter";
import { SEARCH_BLOCKS } from "../../../sdk/chain/logs/logPager";
import { RETRY_PAUSE_MS, retrying } from "../../../sdk/chain/logs/retrying";
import { fields, quantity, toQuantity } from "../endpoints/quantity";
import type { Ask } from "../endpoints/rpc";
import { EndpointLogs, type LogEndpoint } from "./endpointLogs";
import { rejectionOf } from "./logRejection";
import { isPruned } from "./prunedLogs";
import type { Scan, ScanCache } from "./scanCache";

/** The result of a search of past logs. */
export interface LogSearch extends BlockRange {
  /** Every matching log in the blocks `from` to `to`, oldest first. If no block was read, `from` is `to + 1`. */
  readonly logs: readonly ChainLog[];
  /** Why the blocks before `from` could not be read. It is absent if the search has read all that it needed. */
  readonly failure?: string;
  /** True if the cause of `failure` is that the node has pruned those blocks, so that trying again cannot help. */
  readonly isPruned?: boolean;
}

export interface SearchOptions {
  /** The oldest block to read. */
  readonly from: bigint;
  /** The newest block to read. Defaults to the latest block. */
  readonly to?: bigint;
  /** Called with the logs of each page, oldest first, as soon as they are read. Returning true ends the search. */
  readonly until?: (logs: readonly ChainLog[]) => boolean | Promise<boolean>;
}

export interface ScanOptions extends SearchOptions {
  /** Returns false if the logs lack one that must exist. They are then not cached. */
  readonly isComplete?: (logs: readonly ChainLog[]) => boolean;
  /** True if no older log matters once `isComplete` holds, so that a search that `until` ends may be cached too. */
  readonly needsNoOlder?: boolean;
  /** Reads all blocks from the endpoint. The result is still cached. */
  readonly isFresh?: boolean | undefined;
}

export interface HistoryOptions {
  /** The pause before the first retry of a request. */
  readonly pauseMs?: number;
  readonly signal?: AbortSignal;
  readonly cache?: ScanCache | undefined;
}

/** The number of newest blocks that are not cached. They may be reorganized, or missing on a load balancer's node. */
const UNSETTLED_BLOCKS = 256n;
/** Distances from the latest block at which the time is read. A node behind a load balancer may lack the newest blocks. */
const LAGS = [0n, 16n, 256n];
/** A filter that matches no log. An endpoint that rejects it serves no logs for the block, however few there are. */
const NO_LOGS: LogFilter = { address: ZeroAddress, topics: [] };

/**
 * Searches past logs through a single RPC endpoint. A search goes from the newest block to the oldest,
 * so it can stop early, and a pruned node still yields the logs that it has.
 */
export class LogHistory {
  /** The share of its blocks that the running search has read, from 0 to 1. It is undefined between searches. */
  progress: number | undefined;
  private readonly pager: EndpointLogs;
  private readonly pauseMs: number;
  private readonly signal: AbortSignal;
  private readonly cache: ScanCache | undefined;

  /** @param ask Sends a request. It must throw an `RpcError` if the endpoint returns an error. */
  constructor(
    private readonly ask: Ask,
    { pauseMs = RETRY_PAUSE_MS, signal = new AbortController().signal, cache }: HistoryOptions = {},
  ) {
    const endpoint: LogEndpoint = {
      ask: (method, params, _signal, maxBytes) => ask(method, params, maxBytes),
      failed: () => undefined,
    };
    this.pager = new EndpointLogs(endpoint, SEARCH_BLOCKS, pauseMs);
    this.pauseMs = pauseMs;
    this.signal = signal;
    this.cache = cache;
  }

  /** Returns the number of the latest block. */
  async head(): Promise<bigint> {
    return quantity(await this.retrying(() => this.ask("eth_blockNumber", [])), "block number");
  }

  /** Returns a block's timestamp in Unix seconds, or undefined if the endpoint does not serve the block. */
  async timeOf(block: bigint): Promise<bigint | undefined> {
    const header = await this.headerOf(block);
    return header && quantity(header.timestamp, "timestamp");
  }

  /**
   * Finds the first block at or after `floor` whose timestamp is at least `time`, or else the block after the latest.
   * @returns The range in which that block lies. It is a single block unless the endpoint has pruned headers.
   */
  async blockAt(time: bigint, floor: bigint): Promise<BlockRange> {
    if (((await this.timeOf(floor)) ?? -1n) >= time) return { from: floor, to: floor };
    let from = floor;
    const to = await firstWhere(floor, (await this.head()) + 1n, async (block) => {
      const found = await this.timeOf(block);
      if (found !== undefined && found < time) from = block + 1n;
      return found !== undefined && found >= time;
    });
    return { from, to };
  }

  /** Returns the first block of the chain's last `seconds` seconds, or an earlier one. It is never before `floor`. */
  async blockBefore(seconds: bigint, floor: bigint): Promise<bigint> {
    const head = await this.head();
    for (const lag of LAGS.filter((each) => each <= head)) {
      const now = await this.timeOf(head - lag);
      if (now !== undefined) return (await this.blockAt(now - seconds, floor)).from;
    }
    return floor;
  }

  /** Reads the logs that match `filter`. If the endpoint does not serve some blocks, the result has a `failure`. */
  async search(filter: LogFilter, { from, to: newest, until }: SearchOptions): Promise<LogSearch> {
    const to = newest ?? (await this.head());
    const pages: (readonly ChainLog[])[] = [];
    let next = to;
    const result = (failure?: string, pruned = false): LogSearch => {
      this.progress = undefined;
      const logs = pages.reverse().flat();
      return { from: next + 1n, to, logs, ...(failure !== undefined && { failure, isPruned: pruned }) };
    };
    if (from > to) return result();
    const oldest = await this.oldestKept(from, to);
    while (next >= oldest) {
      this.progress = Number(to - next) / Number(to - oldest + 1n);
      const page = await this.page(filter, { from: oldest, to: next }).catch((error: unknown) => ({ error }));
      this.signal.throwIfAborted();
      if ("error" in page) return result(describeError(page.error), rejectionOf(page.error) === "pruned");
      pages.push(page.logs);
      next = page.from - 1n;
      if ((await until?.(page.logs)) === true) return result();
    }
    return oldest > from ? result("the node has pruned them", true) : result();
  }

  /**
   * Like {@link search}, but requests only the blocks after the last complete scan of the same filter, if the cache has
   * one. Use it for a search that would otherwise be long each time.
   */
  async scan(filter: LogFilter, options: ScanOptions): Promise<LogSearch> {
    const { from, until, isComplete, needsNoOlder = false, isFresh } = options;
    const to = options.to ?? (await this.head());
    const settled = to - UNSETTLED_BLOCKS;
    if (this.cache === undefined || settled < from) return this.search(filter, { ...options, to });
    // The hash is read first, so that a reorganization during the search invalidates its result.
    const blockHash = (await this.headerOf(settled))?.hash;
    const cached = isFresh === true ? undefined : await this.cachedScan(filter, { from, to });
    const start = cached === undefined ? from : cached.to + 1n;
    let isEnough = false;
    const isLastPage = async (page: readonly ChainLog[]): Promise<boolean> => {
      isEnough = (await until?.(page)) === true;
      return isEnough;
    };
    const newer = await this.search(filter, { from: start, to, until: isLastPage });
    if (newer.failure !== undefined) return newer;
    const logs = [...(cached?.logs ?? []), ...newer.logs].filter(({ blockNumber }) => blockNumber <= settled);
    const hasAllNeeded = newer.from <= start || (needsNoOlder && cached === undefined);
    const mayBeCached = hasAllNeeded && (isComplete?.(logs) ?? true);
    if (mayBeCached && typeof blockHash === "string") {
      await this.cache.save(filter, { from: cached?.from ?? from, to: settled, blockHash, logs });
    }
    if (cached === undefined || isEnough) return newer;
    const older = cached.logs.filter(({ blockNumber }) => blockNumber >= from);
    await until?.(older);
    return { from, to, logs: [...older, ...newer.logs] };
  }

  /** Returns the cached scan of a filter if it covers the start of `range` on the endpoint's present chain. */
  private async cachedScan(filter: LogFilter, { from, to }: BlockRange): Promise<Scan | undefined> {
    const scan = await this.cache?.load(filter);
    if (scan === undefined || scan.from > from || scan.to < from || scan.to > to) return undefined;
    return (await this.headerOf(scan.to))?.hash === scan.blockHash ? scan : undefined;
  }

  /** Returns undefined if the endpoint does not serve the block. */
  private async headerOf(block: bigint): Promise<Readonly<Record<string, unknown>> | undefined> {
    const read = (): Promise<unknown> => this.ask("eth_getBlockByNumber", [toQuantity(block), false]);
    const header = await this.retrying(read, 1).catch(() => null);
    return header === null ? undefined : fields(header, "block");
  }

  /** Returns the first block of a range whose logs the node still has, or the block after the range. */
  private async oldestKept(from: bigint, to: bigint): Promise<bigint> {
    const isKept = async (block: bigint): Promise<boolean> =>
      !(await this.retrying(() => isPruned(this.ask, block, to)));
    return (await isKept(from)) ? from : firstWhere(from + 1n, to + 1n, isKept);
  }

  private page(filter: LogFilter, range: BlockRange) {
    return this.retrying(async (attempt) => {
      // A repeated page may be read from receipts. That is meant for one full block, and would take days for a search.
      if (attempt > 1) await this.pager.probe(NO_LOGS, range.to, this.signal);
      return this.pager.page(filter, range, "newest first", this.signal);
    });
  }

  private retrying<Result>(step: (attempt: number) => Promise<Result>, attempts?: number): Promise<Result> {
    return retrying(step, { rejectionOf, pauseMs: this.pauseMs, signal: this.signal, attempts });
  }
}

/** Returns the first block from `low` to `high` that passes a test, by bisection. `high` is assumed to pass. */
async function firstWhere(low: bigint, high: bigint, passes: (block: bigint) => Promise<boolean>): Promise<bigint> {
  while (low < high) {
    const middle = (low + high) / 2n;
    if (await passes(middle)) high = middle;
    else low = middle + 1n;
  }
  return high;
}
