import { orAborted, within } from "../../async/abort";
import { currentPoll } from "../../async/polls";
import type { Clock, VerifiedBlock } from "../../ports";
import type { EndpointPool } from "../endpoints/endpointPool";
import { list, toQuantity } from "../endpoints/quantity";
import type { FinalBlocks } from "./finalBlocks";

export interface PollingOptions {
  readonly pollMs: number;
  /** Returns the contracts whose logs are news for this process. */
  readonly contracts: () => readonly string[];
  /** Longest period, if it must be shorter than {@link MAX_PERIOD_MS}. */
  readonly maxPeriodMs?: number;
  readonly clock: Pick<Clock, "monotonic">;
}

/** Limits of a period, in which the final block is read at least once, whatever endpoints say about logs. */
const MAX_PERIOD_MS = 10_000;
const MAX_PERIOD_POLLS = 20;
/** Periods for which answers of single endpoints are kept without news. */
const CACHE_PERIODS = 3;
/** Polls that read the final block after a hint, before the next hint is requested. */
const BUSY_POLLS = 4;
/** Final blocks whose logs are still news: a lane has a header only at each fourth block. */
const RECENT_BLOCKS = 4n;
/** Time from a block of BSC to the header that makes it final. A hint that is as late delays nothing. */
const VOTES_MS = 900;
/** Longest hint; a longer answer counts as news. */
const HINT_BYTES = 256 * 1024;

/**
 * Reads a chain's final block for all loops of a process: at most once a poll, and without news once a period. News are
 * logs of the process's contracts up to the latest block, by one endpoint's word. Such a hint only decides when a block is
 * read, never what it contains.
 */
export class HeadReader {
  /** True if the latest poll had no reason to read the final block. */
  isQuiet = false;
  /** Answers of single endpoints in one round of {@link CACHE_PERIODS}, since its last news. */
  private responses = { round: NaN, byKey: new Map<string, Promise<string>>() };
  private readonly periodPolls: number;
  private readonly pollsPerHint: number;
  private latest: { poll: number; readonly block: Promise<VerifiedBlock> } | undefined;
  /** Undefined while a block is being read, and after a failure. */
  private known: { readonly block: VerifiedBlock; readonly period: number } | undefined;
  private busyUntil = -Infinity;
  private nextHint = -Infinity;
  private hints = 0;

  /** @param isVoted True if votes make blocks final. */
  constructor(
    private readonly final: Pick<FinalBlocks, "newest">,
    private readonly pool: EndpointPool,
    private readonly options: PollingOptions,
    private readonly isVoted: boolean,
  ) {
    const { pollMs, maxPeriodMs = MAX_PERIOD_MS } = options;
    const polls = Math.floor(Math.min(maxPeriodMs, MAX_PERIOD_MS) / pollMs);
    this.periodPolls = Math.max(1, Math.min(polls, MAX_PERIOD_POLLS));
    this.pollsPerHint = isVoted ? 1 + Math.min(2, Math.floor(VOTES_MS / pollMs)) : 1;
  }

  /** The final block of the current poll. Its requests survive the call that started them. */
  newest(signal: AbortSignal): Promise<VerifiedBlock> {
    const { poll } = this;
    if (this.latest === undefined || this.latest.poll < poll) {
      // Later polls wait for this one, instead of adding requests to a slow endpoint.
      const latest = { poll: Infinity, block: this.read(poll).finally(() => (latest.poll = poll)) };
      this.latest = latest;
    }
    return orAborted(this.latest.block, signal);
  }

  /**
   * Shares the answer under `key` until a poll has news, for at most three periods.
   * @param ask Gets the round's number, so that each round can ask another endpoint.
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
    [this.known, this.isQuiet] = [undefined, false];
    const block = await this.final.newest(signal);
    this.known = { block, period };
    // The latest header may lack votes: waiting for the next period would double the block's age.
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
    // No hint, or a slow one, counts as news.
    if (!(await asking.catch(() => true))) return false;
    this.busyUntil = poll + BUSY_POLLS;
    return true;
  }

  /** Asks another endpoint each time, so that one that withholds logs delays them by one hint. */
  private async hasLogs(from: bigint, signal: AbortSignal): Promise<boolean> {
    const address = this.options.contracts();
    // A filter without addresses would match all logs.
    if (address.length === 0) return false;
    const filter = { address, fromBlock: toQuantity(from), toBlock: "latest" };
    return this.pool.first(
      async (endpoint, abort) =>
        list(await endpoint.ask("eth_getLogs", [filter], abort, HINT_BYTES), "logs").length > 0,
      signal,
      this.hints++,
    );
  }
}
