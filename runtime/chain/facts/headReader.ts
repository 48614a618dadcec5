import { LRUCache } from "lru-cache";
import type { ProvenAccount } from "../../../protocol/proofs/accountProof";
import { orAborted } from "../../async/abort";
import { RateLimit } from "../../http/rateLimit";
import type { ChainLog, Fact, FactReader, FinalWait, ViewWait, VerifiedBlock } from "../../ports";
import { FactChanges, lowest } from "./factChanges";
import { PollSchedule, type PollingPace } from "./pollSchedule";
import { ViewCache, type AskView } from "./viewCache";
import { Waiters } from "./waiters";
import { contractsOf, isChangedBy, isHeldBy, type WatchedFact } from "./watchedFact";

export interface PollingOptions extends PollingPace {
  /** Returns the facts that this process needs to react to. */
  readonly facts: () => readonly WatchedFact[];
}

export type ProvenStorage = Pick<ProvenAccount, "storageRoot" | "values">;

/** The requests that a {@link HeadReader} makes. */
export interface HeadSource {
  /** Whether finality is verified from validator votes. */
  readonly isVoted: boolean;
  newest(): Promise<VerifiedBlock>;
  /** Reads the contracts' unverified logs from a block to the latest one, starting with the endpoint at index `turn`. */
  latestLogs(contracts: readonly string[], from: bigint, turn: number): Promise<readonly ChainLog[]>;
  /** Proves a contract's storage root and some of its slots. */
  storage(contract: string, slots: readonly string[], block: VerifiedBlock): Promise<ProvenStorage>;
}

/** Number of logs that are remembered, so that a log in several hints counts once. It exceeds what one hint can hold. */
const SEEN_LOGS = 2_048;
/** All peers together can give this many hints at once, and then one in every {@link POLLS_PER_PEER_HINT} polls. */
const PEER_HINT_BURST = 4;
const POLLS_PER_PEER_HINT = 4;
/** A response must have expired when the next sweep wakes the loop that asked for it after the previous one. */
const VIEW_LIFETIME_IN_SWEEPS = 0.9;

/**
 * Decides for all loops in a process when a chain is read. The loops wait for named facts.
 *
 * - A **hint** says that a fact has changed. It comes from a peer, or from one endpoint's logs up to the latest block.
 *   Hints are not verified, but they only affect when something is read, never its content.
 * - A **sweep** reads the final block and proves the storage root of each contract that is in use. It finds every
 *   change that no hint has reported.
 *
 * Hints use logs because bloom filters match almost anything in a full block, and not every provider has subscriptions.
 */
export class HeadReader implements FactReader {
  /** True if the latest hint has reported no logs. */
  isQuiet = false;
  private readonly views: ViewCache;
  private readonly schedule: PollSchedule;
  private readonly changes = new FactChanges();
  private readonly waiters: Waiters;
  private readonly peerHints: RateLimit;
  private readonly seenLogs = new LRUCache<string, true>({ max: SEEN_LOGS });
  /** The block intervals with which loops have waited for each fact. */
  private readonly intervals = new Map<Fact, Set<bigint>>();
  /** The monotonic time at which each fact's views were last discarded, and at which the last sweep ended. */
  private readonly staleAt = new Map<Fact, number>();
  private sweptAt = -Infinity;
  /** The storage root or slot that the last sweep has proven for each fact. */
  private readonly swept = new Map<Fact, unknown>();
  /** The latest poll. It is repeated from the monotonic time `until`, which is infinite while it runs. */
  private poll: { readonly block: Promise<VerifiedBlock>; until: () => number } | undefined;
  /** The last final block read. Undefined after a failure. */
  private final: VerifiedBlock | undefined;
  /** The first block of the next hint. It trails the final block, which a peer's hint may have advanced. */
  private hintFrom: bigint | undefined;
  private hints = 0;

  constructor(
    private readonly source: HeadSource,
    private readonly options: PollingOptions,
  ) {
    const { facts, pollMs, clock } = options;
    this.schedule = new PollSchedule(options, source.isVoted);
    this.views = new ViewCache(facts, VIEW_LIFETIME_IN_SWEEPS * this.schedule.sweepMs, clock);
    this.waiters = new Waiters({ poll: () => this.current(), nextAt: () => this.nextPollAt }, clock);
    this.peerHints = new RateLimit(1_000 / (POLLS_PER_PEER_HINT * pollMs), PEER_HINT_BURST, clock);
  }

  /** Returns the final block, after making the requests that are due. These continue even if the caller aborts. */
  newest(signal: AbortSignal): Promise<VerifiedBlock> {
    return orAborted(this.current(), signal);
  }

  /** Returns a view's response from the cache, or by `ask`. */
  async view(to: string, data: string, ask: AskView): Promise<string> {
    // Hints and sweeps begin with the first final block, so an earlier response could miss a change.
    if (this.hintFrom === undefined) await this.current().catch(() => undefined);
    if (this.hintFrom === undefined) return (await ask(0)).result;
    return this.views.get(to, data, ask);
  }

  untilFinal({ facts, after, interval = 1n, timeoutMs }: FinalWait, signal: AbortSignal): Promise<void> {
    for (const fact of facts) this.intervals.getOrInsert(fact, new Set()).add(interval);
    const watched = this.options.facts().filter(({ name }) => facts.includes(name));
    const isMet = (): boolean => {
      const first = lowest(watched.map((fact) => this.changes.firstShowing(fact, after, interval)));
      return first !== undefined && first <= (this.final?.number ?? -1n);
    };
    return this.waiters.until(isMet, timeoutMs, signal);
  }

  untilStale({ facts, since }: ViewWait, signal: AbortSignal): Promise<void> {
    const isMet = (): boolean => this.sweptAt >= since || facts.some((fact) => (this.staleAt.get(fact) ?? -1) >= since);
    return this.waiters.until(isMet, Infinity, signal);
  }

  hint(fact: Fact, block: bigint): void {
    const { final, changes } = this;
    if (final === undefined || changes.hasHint(fact, block)) return;
    // A hint about a block that is already final causes no read of the final block.
    if (block > final.number && !this.peerHints.allows("peers")) return;
    changes.addHint(fact, block, final.number);
    if (block > final.number) this.schedule.readSoon();
    this.waiters.recheck();
  }

  /** Records a storage root that any read of this process has proven. */
  noteRoot(contract: string, block: VerifiedBlock, root: string): void {
    const isWatched = this.options.facts().some((fact) => isHeldBy(fact, contract));
    if (isWatched) this.changes.addRoot(contract, block.number, root);
  }

  /** A number that grows with each sweep interval. Unverified calls use it to change their endpoint. */
  get round(): number {
    return Math.floor(this.options.clock.monotonic() / this.schedule.sweepMs);
  }

  private get nextPollAt(): number {
    return this.poll?.until() ?? -Infinity;
  }

  private current(): Promise<VerifiedBlock> {
    const { clock, pollMs } = this.options;
    const now = clock.monotonic();
    if (this.poll !== undefined && now < this.nextPollAt) return this.poll.block;
    // Later callers wait for this poll, instead of adding requests to a slow endpoint.
    const poll = { block: this.read(), until: () => Infinity };
    this.poll = poll;
    const end = (until: () => number): void => {
      poll.until = until;
      this.waiters.recheck();
    };
    poll.block.then(
      () => end(() => this.schedule.nextAt),
      () => end(() => now + pollMs),
    );
    return poll.block;
  }

  private async read(): Promise<VerifiedBlock> {
    const { schedule, final } = this;
    if (final !== undefined && schedule.isHintDue) await this.askForHint(final.number);
    if (final !== undefined && !schedule.isReadDue) return final;
    const beganAt = this.options.clock.monotonic();
    try {
      const block = await this.source.newest();
      this.final = block;
      this.hintFrom ??= block.number + 1n;
      if (schedule.read(block.number, beganAt, this.awaitedAbove(block.number))) void this.sweep(block);
      return block;
    } catch (error) {
      this.final = undefined;
      throw error;
    }
  }

  /** Each hint starts with a different endpoint, so one that withholds logs does not hide them until the next sweep. */
  private async askForHint(final: bigint): Promise<void> {
    const { schedule, source, seenLogs } = this;
    const facts = this.options.facts();
    const from = this.hintFrom ?? final + 1n;
    this.hintFrom = final + 1n;
    schedule.hintAsked();
    // A filter without addresses would match all logs.
    const asking = facts.length === 0 ? Promise.resolve([]) : source.latestLogs(contractsOf(facts), from, this.hints++);
    const logs = await asking.catch(() => undefined);
    this.isQuiet = logs?.length === 0;
    if (logs === undefined) return schedule.sweepSoon();

    const changed = new Set<WatchedFact>();
    for (const log of logs) {
      const key = `${log.blockNumber} ${log.blockHash} ${log.address} ${log.topics[0]}`;
      const isNew = seenLogs.get(key) === undefined;
      seenLogs.set(key, true);
      for (const fact of facts.filter((each) => isChangedBy(each, log))) {
        this.changes.addHint(fact.name, log.blockNumber, final);
        if (isNew) changed.add(fact);
      }
    }
    this.discardViews([...changed]);
    this.scheduleRead(final, logs.at(-1)?.blockNumber);
  }

  /** @param seen The newest block that is known to exist. If it is undefined, nothing is scheduled. */
  private scheduleRead(final: bigint, seen: bigint | undefined): void {
    const target = this.awaitedAbove(final);
    if (target !== undefined && seen !== undefined) this.schedule.expect(target, seen);
  }

  /** Returns the first block above `final` that will show a change which needs finality. */
  private awaitedAbove(final: bigint): bigint | undefined {
    const needed = this.options.facts().filter(({ needsFinality }) => needsFinality);
    const targets = needed.flatMap((fact) => {
      const intervals = [...(this.intervals.get(fact.name) ?? [1n])];
      return intervals.map((interval) => this.changes.firstShowing(fact, final - (final % interval), interval));
    });
    return lowest(targets);
  }

  private async sweep(block: VerifiedBlock): Promise<void> {
    const facts = this.options.facts();
    // Whoever polls `newest` reads every block anyway, and needs no proof of a change.
    const relied = facts.filter(({ name, views }) => views !== undefined || this.intervals.has(name));
    await Promise.all(contractsOf(relied).map((contract) => this.prove(contract, block)));
    this.sweptAt = this.options.clock.monotonic();
    this.scheduleRead(this.final?.number ?? block.number, block.number);
    this.waiters.recheck();
  }

  private async prove(contract: string, block: VerifiedBlock): Promise<void> {
    const facts = this.options.facts().filter((fact) => isHeldBy(fact, contract) && fact.events?.length !== 0);
    const slots = facts.flatMap(({ slot }) => slot ?? []);
    // Without a proof, everything counts as changed.
    const proven = await this.source.storage(contract, slots, block).catch(() => undefined);
    this.changes.addRoot(contract, block.number, proven?.storageRoot);
    for (const fact of facts) {
      const state = fact.slot === undefined ? proven?.storageRoot : proven?.values[slots.indexOf(fact.slot)];
      const before = this.swept.has(fact.name) ? this.swept.get(fact.name) : state;
      if (state === undefined || state !== before) this.discardViews([fact]);
      this.swept.set(fact.name, state);
    }
  }

  private discardViews(facts: readonly WatchedFact[]): void {
    if (facts.length === 0) return;
    this.views.invalidate(facts);
    for (const { name } of facts) this.staleAt.set(name, this.options.clock.monotonic());
  }
}
