import { randomUUID } from "node:crypto";
import type { QueryResultRow } from "pg";
import { linkAbort, within } from "../../../../../runtime/async/abort";
import type { HandOvers } from "../../../../../runtime/lease/handOvers";
import type { Clock } from "../../../../../runtime/ports";
import { SessionEnded, type LogListener, type Successor } from "../logPort";
import type { LogDatabase } from "./logDatabase";
import { LEASE, LEASE_MS } from "./statements";

/** Interval at which a leader renews its lease, and a standby announces itself. */
const RENEW_MS = 1_000;
/** Interval at which a leader checks whether its lease has lapsed, in order to tell its clients. */
const CHECK_MS = 100;
/** Time for releasing the lease. If that fails, the lease expires by itself. */
const RELEASE_MS = 1_000;

export interface ClaimDeps {
  readonly database: LogDatabase;
  readonly scope: string;
  readonly clock: Clock;
  readonly listener: LogListener;
}

/**
 * One session's claim on the lease of a log, through which the session runs all its statements.
 *
 * The safety of writes depends only on the term. Clocks decide when a standby may take over, and until when the leader
 * may serve reads.
 */
export class LogClaim {
  term: number | undefined;
  private readonly holder = randomUUID();
  private readonly ending = new AbortController();
  private readonly unlink: () => void;
  /** When the last successful renewal was sent, by both clocks. The monotonic one stops in a suspended machine. */
  private renewed = { monotonic: -Infinity, now: -Infinity };
  private hasExpired = false;
  private askedAt = -Infinity;
  private handingOver = Promise.resolve();

  /** @param stopping Aborts when the process stops. A leader can then finish its writes until its lease lapses. */
  constructor(
    private readonly deps: ClaimDeps,
    private readonly stopping: AbortSignal,
  ) {
    const { controller, unlink } = linkAbort(stopping);
    this.unlink = unlink;
    controller.signal.addEventListener("abort", () => this.check());
    this.check();
  }

  get ended(): AbortSignal {
    return this.ending.signal;
  }

  get isCurrent(): boolean {
    const { renewed, deps } = this;
    const elapsed = Math.max(deps.clock.monotonic() - renewed.monotonic, deps.clock.now() - renewed.now);
    return !this.ended.aborted && elapsed < LEASE_MS;
  }

  /** Runs a statement until it succeeds or the session ends. `values` start at $2. */
  query<Row extends QueryResultRow>(text: string, ...values: readonly unknown[]): Promise<readonly Row[]> {
    const { database, scope, listener } = this.deps;
    return database.query<Row>(text, [scope, ...values], listener.failed, this.ended);
  }

  /**
   * Runs a statement of `WRITE`. `values` start at $4.
   * @throws `SessionEnded` if the lease is lost or the frame has no predecessor. The write may still have taken effect
   *   in an earlier attempt.
   */
  async write(text: string, ...values: readonly unknown[]): Promise<void> {
    const [row] = await this.query<{ isLeader: boolean; isWritten?: boolean }>(text, this.holder, this.term, ...values);
    if (row?.isLeader !== true) throw this.end("deposed");
    if (row.isWritten === false) throw this.end("frames_lost");
  }

  /** See `LogSession.acquire`. */
  async acquire(isReady: boolean, isContacted: boolean): Promise<boolean> {
    if (this.term !== undefined) return true;
    const { clock } = this.deps;
    if (clock.monotonic() - this.askedAt >= RENEW_MS) {
      this.askedAt = clock.monotonic();
      await this.query(LEASE.add);
      if (isReady) await this.query(LEASE.announce, this.holder, isContacted);
    }
    if (!(await this.extend(LEASE.take, isReady))) return false;
    // Both loops end by rejecting when the session ends.
    Promise.all([this.keepRenewing(), this.keepChecking()]).catch(() => undefined);
    return true;
  }

  async hasStandby(): Promise<boolean> {
    return (await this.query(LEASE.standby, this.holder)).length > 0;
  }

  /** See `LogSession.successor`. */
  async successor(): Promise<Successor | undefined> {
    const [row] = await this.query<Omit<Successor, "handOvers"> & HandOvers>(LEASE.successor, this.holder);
    if (row === undefined) return undefined;
    const { holder, isContacted, count, sinceMs } = row;
    return { holder, isContacted, handOvers: { count, sinceMs } };
  }

  /** See `LogSession.handOver`. The session ends first, so that two processes never serve at the same time. */
  handOver(successor: string, count: number): void {
    this.end("handed_over");
    this.deps.listener.leaseChanged(false);
    this.handingOver = this.queryAfterEnd(LEASE_MS, LEASE.handOver, this.term, successor, count);
  }

  /** Ends the session, and returns the reason for which it first ended. */
  end(reason: SessionEnded["reason"]): unknown {
    this.ending.abort(new SessionEnded(reason));
    this.unlink();
    return this.ended.reason;
  }

  /** Ends the session, and lets a standby take over at once. */
  async release(): Promise<void> {
    this.end("closed");
    await this.handingOver;
    if (this.askedAt !== -Infinity) await this.queryAfterEnd(RELEASE_MS, LEASE.release);
  }

  /** Tries a statement that gives up the lease. `values` start at $3. If it fails, the lease expires by itself. */
  private async queryAfterEnd(timeoutMs: number, text: string, ...values: readonly unknown[]): Promise<void> {
    const { database, scope, listener } = this.deps;
    await within(timeoutMs, new AbortController().signal, (signal) =>
      database.query(text, [scope, this.holder, ...values], listener.failed, signal),
    ).catch(() => undefined);
  }

  /** Takes or renews the lease. Returns false if another process holds it. */
  private async extend(text: string, ...values: readonly unknown[]): Promise<boolean> {
    const { clock } = this.deps;
    const sent = { monotonic: clock.monotonic(), now: clock.now() };
    const [row] = await this.query<{ term: number }>(text, this.holder, ...values);
    if (row === undefined) return false;
    // A lapse that ends here may have begun after the last check.
    this.check();
    this.term = row.term;
    this.renewed = sent;
    this.check();
    return true;
  }

  private async keepRenewing(): Promise<void> {
    const { clock } = this.deps;
    for (;;) {
      await clock.sleep(Math.max(0, this.renewed.monotonic + RENEW_MS - clock.monotonic()), this.ended);
      if (this.stopping.aborted) return;
      if (!(await this.extend(LEASE.renew, this.term))) throw this.end("deposed");
    }
  }

  private async keepChecking(): Promise<void> {
    for (;;) {
      await this.deps.clock.sleep(CHECK_MS, this.ended);
      this.check();
    }
  }

  /** Reports a change of `isCurrent`, and ends the session of a stopping process that has no lease. */
  private check(): void {
    const { isCurrent } = this;
    if (this.stopping.aborted && !isCurrent) this.end("closed");
    if (this.term === undefined || this.ended.aborted || this.hasExpired !== isCurrent) return;
    this.hasExpired = !isCurrent;
    this.deps.listener.leaseChanged(isCurrent);
  }
}
