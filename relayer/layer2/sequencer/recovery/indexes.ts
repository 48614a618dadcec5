import type { WorkRates } from "../../../../protocol/layer2/batches/batchRateLimiter";
import type { SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import { TimeSlices } from "../../../../runtime/async/timeSlices";
import type { Clock } from "../../../../runtime/ports";
import { FreeLeaves } from "../batches/freeLeaves";
import { leafOf } from "../batches/pendingState";
import type { Change } from "../execution/draft";
import type { Engine } from "../execution/engine";
import { OwnerIndex } from "../execution/ownerIndex";
import { Timeouts } from "../intake/timeouts";
import { Reservations } from "../quotas/reservations";

/** Number of leaves that are indexed between two looks at the time slice. */
const LEAVES_PER_STEP = 256;

/** What a leader derives from the pending state. */
export interface PendingIndexes {
  readonly index: OwnerIndex;
  readonly freeLeaves: FreeLeaves;
  readonly timeouts: Timeouts;
  readonly reservations: Reservations;
  /** Changes of the pending state that are not published yet. */
  readonly unpublished: Change[];
}

/**
 * Keeps the indexes over an engine's state up to date. A standby does so while it replays the log, because building
 * them takes time in proportion to the number of accounts.
 */
export class Indexes {
  private readonly all: PendingIndexes;
  private readonly sessions = new Map<number, SessionLeaf>();
  private isStale = true;
  private isLeading = false;

  /** @param pollMs Interval at which layer 1 is polled. */
  constructor(
    private readonly engine: Engine,
    private readonly clock: Clock,
    { rates, pollMs }: { readonly rates: WorkRates; readonly pollMs: number },
  ) {
    const leaf = (index: number) => leafOf(engine, index);
    this.all = {
      index: new OwnerIndex(leaf),
      freeLeaves: new FreeLeaves(clock),
      timeouts: new Timeouts(leaf, clock, pollMs),
      reservations: new Reservations(leaf, rates),
      unpublished: [],
    };
    engine.listen({ changed: (changes) => this.changed(changes), takenBack: () => this.takenBack() });
  }

  /** Builds the indexes unless they are up to date. It yields meanwhile, so that a lease can be renewed. */
  async build(signal: AbortSignal): Promise<void> {
    if (!this.isStale) return;
    const slices = new TimeSlices();
    for (const index of this.rebuild()) {
      if (index % LEAVES_PER_STEP !== 0) continue;
      await slices.next();
      signal.throwIfAborted();
    }
  }

  /** Completes the indexes for a leader. If they are up to date, the time depends only on the number of open tables. */
  async promote(signal: AbortSignal): Promise<PendingIndexes> {
    await this.build(signal);
    this.isLeading = true;
    this.restoreReservations();
    return this.all;
  }

  private changed(changes: readonly Change[]): void {
    if (this.isStale) return;
    const { index, reservations, unpublished } = this.all;
    index.update(changes);
    this.track(changes, false);
    if (!this.isLeading) return;
    reservations.update(changes);
    unpublished.push(...changes);
  }

  private takenBack(): void {
    this.isStale = true;
    if (!this.isLeading) return;
    // A leader serves requests, which must never see indexes that are partly built.
    Array.from(this.rebuild());
    this.restoreReservations();
  }

  /** Indexes all leaves, and yields the index of each. */
  private *rebuild(): Generator<number> {
    const { index, freeLeaves, timeouts } = this.all;
    const { nextLeaf } = this.engine.ledger;
    for (const each of [freeLeaves, timeouts]) each.truncate(nextLeaf);
    this.sessions.clear();
    for (const change of index.rebuild(nextLeaf)) {
      this.track([change], true);
      yield change.index;
    }
    this.isStale = false;
  }

  private track(changes: readonly Pick<Change, "index" | "after">[], isRestored: boolean): void {
    this.all.freeLeaves.update(changes);
    this.all.timeouts.update(changes, isRestored);
    for (const { index, after } of changes) {
      if (after?.kind === "Session") this.sessions.set(index, after);
      else this.sessions.delete(index);
    }
  }

  private restoreReservations(): void {
    this.all.reservations.restore(this.sessions, BigInt(Math.floor(this.clock.now() / 1_000)));
  }
}
