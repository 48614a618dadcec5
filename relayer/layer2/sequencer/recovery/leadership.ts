import { orAborted } from "../../../../runtime/async/abort";
import type { RoleReport } from "../sequencerEvents";
import { SessionEnded, type LogListener, type LogSession, type LogStore } from "../storage/logPort";
import { Failover, type FailoverDeps } from "./failover";

/** Shortest time between two reports of a role that has not changed. */
const REPORT_MS = 500;

/** What `Leadership` needs from the sequencer. */
export interface Leader {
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

  get role(): RoleReport {
    const { session, failover } = this.current ?? {};
    const term = session?.term;
    if (term === undefined && this.deps.logs.isShared) {
      const lagSeconds = Math.round(failover?.lagMs ?? 0) / 1_000;
      return { role: "standby", term: 0, isReady: failover?.isReady === true, lagSeconds };
    }
    const { isLeader } = this;
    return { role: isLeader ? "leader" : "recovering", term: term ?? 0, isReady: isLeader, lagSeconds: 0 };
  }

  /** Resolves to true if a standby is ready to take over. */
  async hasStandby(signal: AbortSignal): Promise<boolean> {
    return this.current !== undefined && orAborted(this.current.session.hasStandby(), signal);
  }

  /** Emits the role if it has changed, or if it was last emitted some time ago. */
  report(): void {
    const { clock, emit } = this.deps;
    const [report, at] = [this.role, clock.monotonic()];
    const text = `${report.role} ${report.isReady}`;
    if (text === this.reported.text && at - this.reported.at < REPORT_MS) return;
    this.reported = { text, at };
    emit({ kind: "role", report });
  }

  /** Runs one session. It resolves if the next one can begin at once, for example after another process took over. */
  async runSession(signal: AbortSignal): Promise<void> {
    const { deps, leader } = this;
    const session = await deps.logs.begin(this.listener(), signal);
    const failover = new Failover(session, deps, this.pollMs);
    this.current = { session, failover };
    const watched = new AbortController();
    const until = AbortSignal.any([signal, session.ended, watched.signal]);
    const watching = deps.logs.isShared ? failover.watch(() => this.report(), until) : undefined;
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
