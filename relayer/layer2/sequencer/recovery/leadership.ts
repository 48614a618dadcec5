import { orAborted } from "../../../../runtime/async/abort";
import type { RoleReport } from "../sequencerEvents";
import { SessionEnded, type LogListener, type LogSession, type LogStore } from "../storage/logPort";
import { Failover, type FailoverDeps, type Health } from "./failover";

/** Shortest time between two reports of a role that has not changed. */
const REPORT_MS = 500;
/** Time that a stopping leader gives a standby to withdraw, in case both were told to stop at once. */
const WITHDRAW_MS = 1_000;

/** What `Leadership` needs from the sequencer. */
export interface Leader extends Health {
  /** Recovers, and then leads until `signal` aborts or the next recovery is needed. */
  lead(session: LogSession, failover: Failover, signal: AbortSignal): Promise<void>;
  /** Returns true while the recovered state exists. */
  isRecovered(): boolean;
  /** Called when the lease has lapsed or the session has ended, so that the outcome of pending writes is unknown. */
  interrupt(): void;
}

/** Runs the sequencer's sessions with its log, and reports its role. */
export class Leadership {
  private current: { readonly session: LogSession; readonly failover: Failover } | undefined;
  private reported = { text: "", at: -Infinity };

  /** @param pollMs Interval at which layer 1 is polled. */
  constructor(
    private readonly deps: FailoverDeps & { readonly logs: LogStore },
    private readonly pollMs: number,
    private readonly leader: Leader,
  ) {}

  /** True if this process has recovered, and no other one can have become the leader since. */
  get isLeader(): boolean {
    return this.leader.isRecovered() && this.current?.session.isCurrent === true;
  }

  /** True if this process has taken the lease, and has failed to renew it in time. */
  get hasLapsed(): boolean {
    const session = this.current?.session;
    return session?.term !== undefined && !session.isCurrent && !session.ended.aborted;
  }

  /** See `Failover.isBypassed`. */
  get isBypassed(): boolean {
    return this.current?.failover.isBypassed === true;
  }

  get role(): RoleReport {
    const { session, failover } = this.current ?? {};
    const term = session?.term;
    if (term === undefined && this.deps.logs.isShared) {
      const lagSeconds = Math.round(failover?.lagMs ?? 0) / 1_000;
      return { role: "standby", term: 0, holdsLease: false, isReady: failover?.isReady === true, lagSeconds };
    }
    const holdsLease = session?.isCurrent === true;
    const { isLeader } = this;
    return { role: isLeader ? "leader" : "recovering", term: term ?? 0, holdsLease, isReady: isLeader, lagSeconds: 0 };
  }

  /**
   * Call this when the process is told to stop. Resolves to true if it holds the lease and no standby will continue its
   * work. A leader keeps serving meanwhile. A standby gets false at once, so that it withdraws without delay.
   */
  async isLastToStop(signal: AbortSignal): Promise<boolean> {
    const { clock, logs } = this.deps;
    const session = this.current?.session;
    if (session?.isCurrent !== true) return false;
    if (await orAborted(session.hasStandby(), signal)) {
      await clock.sleep(WITHDRAW_MS, signal);
      if (await orAborted(session.hasStandby(), signal)) return false;
    }
    // The previous leader may have stopped just now, and left its open batch to this process.
    while (logs.isShared && session.isCurrent && !this.leader.isRecovered()) await clock.sleep(this.pollMs, signal);
    return true;
  }

  /** Emits the role if it has changed, or if it was last emitted some time ago. */
  report(): void {
    const { clock, emit } = this.deps;
    const report = this.role;
    const at = clock.monotonic();
    const text = `${report.role} ${report.holdsLease} ${report.isReady}`;
    if (text === this.reported.text && at - this.reported.at < REPORT_MS) return;
    this.reported = { text, at };
    emit({ kind: "role", report });
  }

  /** Runs one session. It resolves if the next one can begin at once, for example after another process took over. */
  async runSession(signal: AbortSignal): Promise<void> {
    const { deps, leader } = this;
    const session = await deps.logs.begin(this.listener(), signal);
    const failover = new Failover(session, deps, this.pollMs, leader);
    this.current = { session, failover };
    const watched = new AbortController();
    const until = AbortSignal.any([signal, session.ended, watched.signal]);
    const onTick = () => this.report();
    const watching = deps.logs.isShared ? failover.watch(onTick, until) : undefined;
    watching?.catch((error: unknown) => watched.abort(error));
    try {
      await leader.lead(session, failover, until);
      until.throwIfAborted();
    } catch (error) {
      if (!until.aborted) throw error;
      leader.interrupt();
      const reason: unknown = until.reason;
      if (signal.aborted || !(reason instanceof SessionEnded)) throw reason;
      deps.emit({ kind: "session_ended", reason: reason.reason });
    } finally {
      watched.abort();
      this.current = undefined;
      this.report();
      await session.close();
    }
  }

  private listener(): LogListener {
    const { emit } = this.deps;
    return {
      leaseChanged: (isCurrent) => {
        if (!isCurrent) this.leader.interrupt();
        this.report();
      },
      failed: (error, retryInMs) => emit({ kind: "failed", part: "log", error, retryInMs }),
      framesLost: (frame) => emit({ kind: "frames_lost", ...frame }),
    };
  }
}
