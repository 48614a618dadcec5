import type { BoardError } from "../../../protocol/game/tableProtocol";
import type { Move } from "../../board/host";
import { SdkError } from "../../errors";
import { TEMPORARY_REJECTIONS } from "../../layer2/l2Sender";
import { parseSession, type L2Session } from "../../layer2/sequencerApi";
import { playsAt } from "../playerAccount";
import { progressOf } from "../postedApi";
import type { Server } from "../server";
import { isFast } from "../tableSettings";
import { Inbox } from "./inbox";
import { MoveSender } from "./moveSender";
import { postedPauseMs, sequencerPauseMs } from "./pace";
import { PostedLoop } from "./postedLoop";
import { Presenter } from "./presenter";
import { ResultLoop } from "./resultLoop";
import { RevealGuard } from "./revealGuard";
import { SequencerLink } from "./sequencerLink";
import { chainTime, type TableOptions } from "./tableOptions";
import type { TableReport } from "./tableReport";
import { INITIAL_STATE, isPostedRunning } from "./tableState";
import type { TableView } from "./tableView";
import { Verifier } from "./verifier";

/** The shortest time between two requests to the sponsor while the sequencer fails, in milliseconds. */
const FORCE_MS = 8_000;
/** The rejection codes that are temporary. The move is sent again after such a rejection. */
const DELAYS = ["NONCE_USED", "NONCE_AHEAD", "WRONG_TIME", ...TEMPORARY_REJECTIONS];

/**
 * Follows a game session on layer 2 and plays one seat in it.
 *
 * `play` checks a move against the rules and stores it. The loop in `follow` then signs the move and resends it until
 * layer 2 has it, and settles the session when the game is over. Nothing is sent unless `follow` is running, so start
 * it directly or through `watch`.
 *
 * @example
 * ```ts
 * const forcing = forcingAt(server, network, session);
 * const table = new Table({ api: player.api, player, session, rules, store, forcing, onView: render });
 * button.onclick = () => table.play({ move: "0x04" });
 * await watch(server, table, session, signal);
 * ```
 */
export class Table {
  /**
   * Set this to true while a push connection calls `poll` and `compare` for every change that the table `needs`. The
   * table then polls much less often. `watch` sets it for you.
   */
  isTold = false;
  /** Called when `needs` may have changed. */
  onNeeds: () => void = () => undefined;
  private readonly inbox: Inbox;
  private readonly sequencer: SequencerLink;
  private readonly posted: PostedLoop;
  private readonly result: ResultLoop;
  private readonly verifier: Verifier;
  private readonly presenter: Presenter;
  private readonly sender: MoveSender;
  private isForceWanted = false;
  /** The time before which a failure does not cause another request to the sponsor, as by `performance.now`. */
  private forceAt = 0;

  /** Creates a table. No request is made until `follow` is called. */
  constructor(private readonly options: TableOptions) {
    const { agreed, forcing = {}, rules } = options;
    const inbox = new Inbox({ ...INITIAL_STATE, isFast: agreed !== undefined && isFast(agreed) });
    this.inbox = inbox;
    this.sequencer = new SequencerLink(options, inbox, this);
    this.verifier = new Verifier(rules, inbox, () => chainTime(options));
    this.posted = new PostedLoop(forcing, inbox, {
      intervalMs: () => postedPauseMs({ view: this.view, arePushed: this.arePushed }),
      isReported: (table) => this.verifier.hasSeen(table),
    });
    this.result = new ResultLoop(forcing, inbox, {
      isExpected: () => this.view.isPaid && !isPostedRunning(inbox.state),
      isPushed: () => this.isTold,
    });
    this.presenter = new Presenter(options, inbox, this.result);
    const guard = new RevealGuard(options, inbox, this.posted, this.presenter);
    this.sender = new MoveSender(options, this.presenter, this.sequencer, guard);
  }

  /** The current view, which is the one last passed to `onView`. */
  get view(): TableView {
    return this.presenter.view;
  }

  /**
   * The notifications that the table needs from the site's web server. The seat lane reports moves itself, and only the
   * players of a protected table compare it with the posted batches.
   */
  get needs(): readonly ("moves" | "batches" | "result")[] {
    const isNeeded = {
      moves: this.sequencer.lane?.reportsMoves !== true,
      batches: this.options.player !== undefined && !this.inbox.state.isFast,
      result: this.result.isAwaited,
    };
    return (["moves", "batches", "result"] as const).filter((need) => isNeeded[need]);
  }

  /**
   * Keeps the view up to date and sends the player's moves. Resolves when the session has ended, both at the sequencer
   * and in the posted batches, or when `signal` is aborted.
   *
   * An `SdkError`, such as a failed sequencer request, is reported in the view and the step is retried. Any other error
   * is thrown.
   *
   * @param server The site that `api` belongs to. If it is given and has a seat lane, a seated player obtains a seat
   *   token and plays through that lane, so that other traffic cannot delay the moves.
   */
  async follow(signal: AbortSignal, server?: Server): Promise<void> {
    try {
      if (server !== undefined) await this.sequencer.openLane(server);
      await this.presenter.load();
      if (signal.aborted) return;
      signal.addEventListener("abort", () => this.inbox.wake(), { once: true });
      if (this.options.player !== undefined) this.posted.start();
      this.result.start();
      await this.run(signal);
    } finally {
      this.posted.stop();
      this.result.stop();
      this.sequencer.lane?.stop(!signal.aborted);
    }
  }

  /**
   * Validates a move and queues it for sending. The move and its note are stored before the move is signed.
   *
   * @param move The move in hex, with the optional `note`, `nonce` and `reveals` fields described in `BoardRequest`.
   * @returns `undefined` once the move is queued, which does not mean that layer 2 has it yet. Otherwise, returns the
   *   reason for rejecting it: `MALFORMED`, `BUSY`, `ILLEGAL` or `NOT_STORED`.
   */
  play(move: Move): Promise<BoardError | undefined> {
    return this.presenter.play(move);
  }

  /**
   * Queues a resignation, which is the empty move (`0x`). In a two-player game, it rejects that move if it means
   * something else in the current position, such as passing.
   *
   * @returns The same as `play`, or `ILLEGAL` if `view.canResign` is false once any update in progress has finished.
   */
  resign(): Promise<BoardError | undefined> {
    return this.presenter.resign();
  }

  /**
   * Refreshes the session without waiting for the next poll.
   *
   * @param pushed The session in the sequencer's JSON format, if a WebSocket delivered it. It saves a request if it is
   *   newer than the known state.
   */
  poll(pushed?: unknown): void {
    if (pushed === undefined) return this.inbox.deliver({ type: "reportExpired" });
    const isLaneLive = this.sequencer.lane?.isLive === true;
    this.inbox.deliver({ type: "sitePushed", session: parseSession(pushed), isLaneLive });
  }

  /**
   * Compares the table with the posted batches again. Call it when a new batch has changed the table.
   *
   * @param result The final game state in hex, if a WebSocket delivered it from the indexer. It saves a request.
   */
  compare(result?: unknown): void {
    this.result.receive(result);
    if (!this.posted.announce()) this.inbox.wake();
  }

  /** Retries the pending move now and, if the sequencer fails again, forces it without waiting for `afterMs`. */
  forceNow(): void {
    this.isForceWanted = true;
    this.forceAt = 0;
    this.inbox.wake();
  }

  private get arePushed(): boolean {
    return this.isTold || this.sequencer.lane?.reportsMoves === true;
  }

  /** Runs a round whenever a source has news, or it is time to poll the sequencer. */
  private async run(signal: AbortSignal): Promise<void> {
    for (let failures = 0, failingSince = 0; !signal.aborted;) {
      let again = false;
      try {
        again = await this.round();
        failures = 0;
        this.recover();
      } catch (error) {
        if (failures++ === 0) failingSince = performance.now();
        this.explain(error);
        await this.goByPosted();
        this.forceIfDue(failingSince);
      }
      if (await this.hasEnded()) return;
      this.onNeeds();
      this.posted.schedule();
      this.result.schedule();
      if (!again && !signal.aborted) await this.inbox.untilNews(this.pauseMs(failures));
    }
  }

  /** Updates the view and sends any pending transaction. Resolves to true if the next round should run immediately. */
  private async round(): Promise<boolean> {
    const { inbox, presenter, sender } = this;
    // A move that is ready is sent first. A failure is reported after the read, which may explain it.
    const { pending } = presenter;
    const isReady = pending && (pending.saved.reveals !== true || inbox.state.isFast) && !this.view.differs;
    const sent = isReady ? sender.send() : undefined;
    await sent?.catch(() => inbox.apply({ type: "reportExpired" }));
    const { differs, awaitsCertificate, unavailableSince, phase, position, isPaid } = this.view;
    // Only a running game cannot afford to wait for the posted table.
    if (position === undefined || phase === "gone" || isPaid) await this.posted.reading;
    inbox.startRound(differs || awaitsCertificate || unavailableSince !== undefined);
    const report = await this.sequencer.report();
    const { session, finalState } = report;
    // The table would end on the sequencer's word alone.
    if (session === undefined && finalState === undefined) await this.posted.retryIfMissing();
    if (session === undefined && this.view.session === undefined) await this.goByPosted();
    const isContradicted = await this.contradictsPosted(report, phase === "over");
    if (isContradicted && (await this.posted.callWitness())) {
      inbox.apply({ type: "reportExpired" });
      return true;
    }
    if (isContradicted !== differs) presenter.show({ differs: isContradicted });
    if (isContradicted) {
      await this.goByPosted();
      await sender.force();
    } else if (session === undefined) await presenter.end(finalState ?? (await this.result.latest()));
    else {
      const wasMover = presenter.pending !== undefined;
      await presenter.take(session);
      this.sequencer.lane?.maintain();
      // The player who moved last settles immediately. The others settle in a later round, in case that player has left.
      if (this.view.phase === "over" && (wasMover || phase === "over")) return this.settle();
      await (sent !== undefined && presenter.pending === pending ? sent : sender.send());
    }
    return false;
  }

  private async contradictsPosted({ session, finalState }: TableReport, wasOver: boolean): Promise<boolean> {
    const { player } = this.options;
    const plays = ({ players }: L2Session): boolean =>
      players.some((seat) => seat.account === player?.account.index && playsAt(player, seat));
    if (await this.verifier.contradicts(session, finalState !== undefined || wasOver, this.view.seat)) return true;
    return this.verifier.shutsOut(session, plays);
  }

  /** Updates the view from the posted table if the sequencer contradicts it or has reported less progress. */
  private async goByPosted(): Promise<void> {
    const table = this.inbox.state.posted;
    const { differs, session } = this.view;
    if (table === undefined || (!differs && session && table.progress <= progressOf(session.players))) return;
    const whole = await table.whole().catch(() => undefined);
    if (whole !== undefined) await this.presenter.take(whole);
  }

  private async settle(): Promise<boolean> {
    if (this.view.seat === undefined) return false;
    const isSettled = await this.sender.settle();
    // The seat lane reports the payout together with the receipt.
    if (this.inbox.state.nextReport === undefined) this.inbox.apply({ type: "reportExpired" });
    return isSettled;
  }

  /** Returns true if there is nothing left to follow. A posted result replaces the one that the sequencer reported. */
  private async hasEnded(): Promise<boolean> {
    const { inbox } = this;
    if (this.view.phase !== "gone" && !this.view.isPaid) return false;
    // The read in progress may show that the game is still running.
    if (!isPostedRunning(inbox.state)) await this.posted.reading;
    if (isPostedRunning(inbox.state)) return false;
    if (this.view.isPaid && inbox.state.nextResult !== undefined) {
      inbox.apply({ type: "resultTaken" });
      await this.presenter.end(inbox.state.result);
    }
    return this.view.phase === "gone" || (this.view.isPaid && !this.result.isAwaited);
  }

  private recover(): void {
    const { unavailableSince, delay, rejection } = this.view;
    this.isForceWanted = false;
    if ((unavailableSince ?? delay ?? rejection) === undefined) return;
    this.presenter.show({ unavailableSince: undefined, delay: undefined, rejection: undefined });
  }

  private explain(error: unknown): void {
    if (!(error instanceof SdkError)) throw error;
    this.inbox.apply({ type: "reportExpired" });
    if (error.code === "L2_REJECTED") {
      const code = String(error.context.error);
      // The rejection is not trusted. The move stays pending while the rules allow it, and is eventually forced.
      const [delay, rejection] = DELAYS.includes(code) ? [code] : [undefined, code];
      this.presenter.show({ delay, rejection, unavailableSince: undefined });
    } else if (this.view.unavailableSince === undefined) this.presenter.show({ unavailableSince: Date.now() });
  }

  private forceIfDue(failingSince: number): void {
    const now = performance.now();
    const isLate = now - failingSince >= (this.options.forcing?.afterMs ?? Infinity);
    if (!(isLate || this.isForceWanted) || this.presenter.pending === undefined || now < this.forceAt) return;
    this.forceAt = now + FORCE_MS;
    // Do not wait for the sponsor, because the sequencer is tried again in a second.
    void this.sender.force();
  }

  private pauseMs(failures: number): number {
    return sequencerPauseMs({
      view: this.view,
      failures,
      isTold: this.isTold,
      arePushed: this.arePushed,
      isAcknowledged: this.presenter.pending?.acknowledgedAt !== undefined,
      isResultAwaited: this.result.isAwaited,
    });
  }
}
