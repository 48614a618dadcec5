import { orAborted, within } from "../../async/abort";
import { currentPoll } from "../../async/polls";
import type { ChainLog, Clock, LogFilter, VerifiedBlock } from "../../ports";
import type { EndpointPool } from "../endpoints/endpointPool";
import type { FinalBlocks } from "./finalBlocks";

/** Reads the logs from a block to the latest one, starting with the endpoint at index `turn`. */
interface LatestLogs {
  latest(
    filter: LogFilter,
    from: bigint,
    maxBytes: number,
    signal: AbortSignal,
    turn: number,
  ): Promise<readonly ChainLog[]>;
}

export interface PollingOptions {
  readonly pollMs: number;
  /** Returns the addresses of the contracts whose logs this process needs to react to. */
  readonly contracts: () => readonly string[];
  /** Maximum time between two reads of the final block, if it must be shorter than {@link MAX_PERIOD_MS}. */
  readonly maxPeriodMs?: number;
  readonly clock: Pick<Clock, "monotonic">;
}

/**
 * Maximum length of a period, in milliseconds and in polls. The final block is read at least once per period, even if
 * endpoints report no new logs.
 */
const MAX_PERIOD_MS = 10_000;
const MAX_PERIOD_POLLS = 20;
/** Number of periods for which responses from a single endpoint are cached while there are no new logs. */
const CACHE_PERIODS = 3;
/** After a hint reports new logs, the final block is read on this many polls before the next hint is requested. */
const BUSY_POLLS = 4;
/** Number of recent final blocks whose logs still count as new, because a lane has a header only every fourth block. */
const RECENT_BLOCKS = 4n;
/** Time from a BSC block to the header whose votes make it final. A hint that arrives this late causes no delay. */
const VOTES_MS = 900;
/** Maximum size of a hint response in bytes. A larger response is treated as containing new logs. */
const HINT_BYTES = 256 * 1024;

/**
 * Reads a chain's final block on behalf of all loops in a process. The block is read at most once per poll, and only
 * once per period (at most 10 seconds) while the chain is quiet.
 *
 * To detect activity, the reader requests a hint: it asks one RPC endpoint whether the process's contracts have emitted
 * logs up to the latest block. Hints are not verified, but they only affect when the final block is read, never its
 * content.
 */
export class HeadReader {
  /** True if the latest poll had no reason to read the final block. */
  isQuiet = false;
  /**
   * Cached responses from single endpoints for the current round of {@link CACHE_PERIODS} periods. The cache is cleared
   * when new logs are detected.
   */
  private responses = { round: NaN, byKey: new Map<string, Promise<string>>() };
  private readonly periodPolls: number;
  private readonly pollsPerHint: number;
  private latest: { poll: number; readonly block: Promise<VerifiedBlock> } | undefined;
  /** The last final block read and the period in which it was read. Undefined during a read and after a failure. */
  private known: { readonly block: VerifiedBlock; readonly period: number } | undefined;
  private busyUntil = -Infinity;
  private nextHint = -Infinity;
  private hints = 0;

  /** @param isVoted Whether finality is verified from validator votes. */
  constructor(
    private readonly final: Pick<FinalBlocks, "newest">,
    private readonly pool: EndpointPool,
    private readonly logs: LatestLogs,
    private readonly options: PollingOptions,
    private readonly isVoted: boolean,
  ) {
    const { pollMs, maxPeriodMs = MAX_PERIOD_MS } = options;
    const polls = Math.floor(Math.min(maxPeriodMs, MAX_PERIOD_MS) / pollMs);
    this.periodPolls = Math.max(1, Math.min(polls, MAX_PERIOD_POLLS));
    this.pollsPerHint = isVoted ? 1 + Math.min(2, Math.floor(VOTES_MS / pollMs)) : 1;
  }

  /**
   * Returns the final block for the current poll. The underlying requests are shared and continue even if the caller
   * aborts.
   */
  newest(signal: AbortSignal): Promise<VerifiedBlock> {
    const { poll } = this;
    if (this.latest === undefined || this.latest.poll < poll) {
      // Later polls wait for this one, instead of adding requests to a slow endpoint.
      const latest = {
        poll: Infinity,
        block: this.read(poll).finally(() => {
          latest.poll = poll;
        }),
      };
      this.latest = latest;
    }
    return orAborted(this.latest.block, signal);
  }

  /**
   * Caches a response under `key` until a poll detects new logs, for at most three periods.
   * @param ask Fetches the response. It receives the cache round's number, so that each round can use a different
   * endpoint.
   */
  cached(key: string, ask: (round: number, signal: AbortSignal) => Promise<string>): Promise<string> {
    const round = Math.floor(this.period / CACHE_PERIODS);
    if (this.responses.round !== round) this.responses = { round, byKey: new Map() };
    const { byKey } = this.responses;
    const known = byKey.get(key);
    if (known !== undefined) return known;
    const response = ask(round, new AbortController().signal);
    byKey.set(key, response);
    response.catch(() => byKey.delete(key));
    return response;
  }

  private get poll(): number {
    return currentPoll(this.options.clock, this.options.pollMs);
  }

  private get period(): number {
    return Math.floor(this.poll / this.periodPolls);
  }

  private async read(poll: number): Promise<VerifiedBlock> {
    const { known, period } = this;
    const { signal } = new AbortController();
    if (known?.period === period) {
      this.isQuiet = !(await this.hasChanges(known.block, poll, signal));
      if (this.isQuiet) return known.block;
      this.responses.byKey.clear();
    }
    this.known = undefined;
    this.isQuiet = false;
    const block = await this.final.newest(signal);
    this.known = { block, period };
    // The latest header may have had no votes. Retry soon, as waiting for the next period would double the block's age.
    const isStuck = this.isVoted && block.number === known?.block.number && known.period !== period;
    if (isStuck) this.busyUntil = poll + BUSY_POLLS;
    return block;
  }

  private async hasChanges(final: VerifiedBlock, poll: number, signal: AbortSignal): Promise<boolean> {
    if (poll < this.busyUntil) return true;
    if (poll < this.nextHint) return false;
    this.nextHint = poll + this.pollsPerHint;
    const from = final.number < RECENT_BLOCKS ? 0n : final.number - RECENT_BLOCKS + 1n;
    const asking = within(2 * this.pool.hedgeMs, signal, (limited) => this.hasLogs(from, limited));
    // If the hint request fails or is slow, assume that there are new logs.
    if (!(await asking.catch(() => true))) return false;
    this.busyUntil = poll + BUSY_POLLS;
    return true;
  }

  /**
   * Checks whether the process's contracts have emitted logs since block `from`. Each check starts with a different
   * endpoint, so one that withholds logs delays them by only one hint.
   */
  private async hasLogs(from: bigint, signal: AbortSignal): Promise<boolean> {
    const address = this.options.contracts();
    // A filter without addresses would match all logs.
    if (address.length === 0) return false;
    return (await this.logs.latest({ address, topics: [] }, from, HINT_BYTES, signal, this.hints++)).length > 0;
  }
}
