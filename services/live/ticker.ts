import { TICK_MS } from "../../protocol/game/live";
import { Notifier } from "../../runtime/async/notifier";
import type { Clock } from "../../runtime/ports";
import { TickSchedule } from "../../sdk/live/tickSchedule";

/** The number of groups that are spread over one tick period. More groups would wake the process more often. */
const GROUPS = 8;
/** The period over which late steps are counted. */
const WINDOW_MS = 2_000;
/** The referee is overloaded if more than this part of the steps was late enough to slow its match down. */
const OVERLOADED_SHARE = 0.5;
const IDLE_MS = 60_000;
/** Absorbs the rounding errors of adding up tick periods. */
const EPSILON_MS = 0.001;

/** Something that advances once per tick. `step` must not throw. */
export interface Stepped {
  step(): void;
}

/** The matches that share one moment of the tick period. */
interface Group {
  readonly offsetMs: number;
  readonly schedule: TickSchedule;
  readonly members: Set<Stepped>;
}

/** Returns the first of a group's moments that is not before `time`. */
const momentFrom = ({ offsetMs }: Group, time: number): number =>
  offsetMs + TICK_MS * Math.ceil((time - offsetMs - EPSILON_MS) / TICK_MS);

/**
 * Steps all matches `TICKS_PER_SECOND` times a second. They are divided into groups that take turns, so that a match
 * waits only for the others in its group, and sockets are read between two groups.
 */
export class Ticker {
  private readonly groups: readonly Group[] = Array.from({ length: GROUPS }, (_, index) => ({
    offsetMs: (index * TICK_MS) / GROUPS,
    schedule: new TickSchedule(0),
    members: new Set(),
  }));
  private readonly additions = new Notifier();
  private window = { endsAt: 0, steps: 0, lateSteps: 0 };
  private wasOverloaded = false;

  /** @param onStep Called after each step with the milliseconds since the step was due. */
  constructor(
    private readonly clock: Clock,
    private readonly onStep: (lateMs: number) => void,
  ) {}

  /** True if the matches have recently been running slower than they should. */
  get isOverloaded(): boolean {
    return this.wasOverloaded && this.nextGroup() !== undefined;
  }

  /** Adds a match to the smallest group. */
  add(member: Stepped): void {
    const now = this.clock.monotonic();
    if (this.nextGroup() === undefined) this.startWindow(now, false);
    const group = this.groups.reduce((least, each) => (each.members.size < least.members.size ? each : least));
    // The loop may be asleep for up to a tick period, so an earlier moment could be missed.
    if (group.members.size === 0) group.schedule.dueAt = momentFrom(group, now + TICK_MS);
    group.members.add(member);
    this.additions.notify();
  }

  remove(member: Stepped): void {
    for (const { members } of this.groups) members.delete(member);
  }

  /** Steps the matches until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const additions = this.additions.listen();
    while (!signal.aborted) {
      const group = this.nextGroup();
      if (group === undefined) {
        await additions.wait(IDLE_MS, signal);
        continue;
      }
      // The loop sleeps even if the group is overdue, because the players' inputs are read only in the meantime.
      const waitMs = Math.ceil(group.schedule.dueAt - this.clock.monotonic());
      await this.clock.sleep(Math.max(waitMs, 0), signal);
      this.stepIfDue(group);
    }
  }

  private nextGroup(): Group | undefined {
    let next: Group | undefined;
    for (const group of this.groups) {
      if (group.members.size > 0 && group.schedule.dueAt < (next?.schedule.dueAt ?? Infinity)) next = group;
    }
    return next;
  }

  private stepIfDue(group: Group): void {
    const { schedule, members } = group;
    const { dueAt } = schedule;
    if (this.clock.monotonic() < dueAt) return;
    for (const member of members) {
      member.step();
      this.record(dueAt);
    }
    // The tick is taken after the steps, so that a delay during them cannot bring two ticks of a match close together.
    schedule.take(this.clock.monotonic());
    // Without this, a single stall would leave all groups at the same moment forever.
    schedule.dueAt = momentFrom(group, schedule.dueAt);
  }

  private record(dueAt: number): void {
    const { window } = this;
    const now = this.clock.monotonic();
    window.steps += 1;
    if (now - dueAt > TICK_MS / 2) window.lateSteps += 1;
    if (now >= window.endsAt) this.startWindow(now, window.lateSteps > OVERLOADED_SHARE * window.steps);
    this.onStep(now - dueAt);
  }

  private startWindow(now: number, wasOverloaded: boolean): void {
    this.window = { endsAt: now + WINDOW_MS, steps: 0, lateSteps: 0 };
    this.wasOverloaded = wasOverloaded;
  }
}
