import { setTimeout as delay } from "node:timers/promises";
import { ZeroAddress } from "ethers";
import { describeError } from "../../errors";
import type { ChainLog, LogFilter } from "../../ports";
import { fields, quantity, toQuantity } from "../endpoints/quantity";
import type { Ask } from "../endpoints/rpc";
import { LogPager, type BlockRange, type LogSource } from "./logPager";
import { rejectionOf } from "./logRejection";
import { isPruned } from "./prunedLogs";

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

const MAX_BLOCKS = 1_000_000;
/** Number of attempts before a request counts as failed. The pause between attempts doubles each time. */
const ATTEMPTS = 4;
const RATE_LIMITED_ATTEMPTS = 9;
/** Distances from the latest block at which the time is read. A node behind a load balancer may lack the newest blocks. */
const LAGS = [0n, 16n, 256n];
/** A filter that matches no log. An endpoint that rejects it serves no logs for the block, however few there are. */
const NO_LOGS: LogFilter = { address: ZeroAddress, topics: [] };

/**
 * Searches past logs through a single RPC endpoint. A search goes from the newest block to the oldest,
 * so it can stop early, and a pruned node still yields the logs that it has.
 */
export class LogHistory {
  private readonly pager: LogPager;

  /**
   * @param ask Sends a request. It must throw an `RpcError` if the endpoint returns an error.
   * @param pauseMs The pause before the first retry of a request.
   */
  constructor(
    private readonly ask: Ask,
    private readonly pauseMs = 250,
    private readonly signal = new AbortController().signal,
  ) {
    const source: LogSource = {
      ask: (method, params, _signal, maxBytes) => ask(method, params, maxBytes),
      failed: () => undefined,
    };
    this.pager = new LogPager(source, MAX_BLOCKS, pauseMs);
  }

  /** Returns the number of the latest block. */
  async head(): Promise<bigint> {
    return quantity(await this.retrying(() => this.ask("eth_blockNumber", [])), "block number");
  }

  /** Returns a block's timestamp in Unix seconds, or undefined if the endpoint does not serve the block. */
  async timeOf(block: bigint): Promise<bigint | undefined> {
    const read = (): Promise<unknown> => this.ask("eth_getBlockByNumber", [toQuantity(block), false]);
    const header = await this.retrying(read, 1).catch(() => null);
    return header === null ? undefined : quantity(fields(header, "block").timestamp, "timestamp");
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
    const result = (failure?: string, pruned = false): LogSearch => ({
      from: next + 1n,
      to,
      logs: pages.reverse().flat(),
      ...(failure !== undefined && { failure, isPruned: pruned }),
    });
    if (from > to) return result();
    const oldest = await this.oldestKept(from, to);
    while (next >= oldest) {
      const page = await this.page(filter, { from: oldest, to: next }).catch((error: unknown) => ({ error }));
      this.signal.throwIfAborted();
      if ("error" in page) return result(describeError(page.error), rejectionOf(page.error) === "pruned");
      pages.push(page.logs);
      next = page.from - 1n;
      if ((await until?.(page.logs)) === true) return result();
    }
    return oldest > from ? result("the node has pruned them", true) : result();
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

  private async retrying<Result>(action: (attempt: number) => Promise<Result>, attempts = ATTEMPTS): Promise<Result> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await action(attempt);
      } catch (error) {
        const kind = rejectionOf(error);
        if (kind === "pruned" || attempt >= (kind === "rate limit" ? RATE_LIMITED_ATTEMPTS : attempts)) throw error;
        await delay(this.pauseMs * 2 ** (attempt - 1), undefined, { signal: this.signal });
      }
    }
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
