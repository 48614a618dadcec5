import { getBytes, hexlify } from "ethers";
import type { TableSettings } from "../../protocol/api/lobby";
import { isEncodableMove } from "../../protocol/game/gameCall";
import type { BoardError } from "../../protocol/game/tableProtocol";
import { encodeSigned } from "../../protocol/layer2/transactions/transactions";
import type { Move, Position } from "../board/host";
import { sharesOf } from "../board/localTable";
import { SdkError } from "../errors";
import { TEMPORARY_REJECTIONS } from "../layer2/l2Sender";
import { parseSession, type L2Session, type SequencerApi, type Submitted } from "../layer2/sequencerApi";
import { ANYONE, type Rules } from "../rules/rules";
import { Mutex } from "../mutex";
import { impatient, type Impatient } from "./impatient";
import { playsAt, type PlayerAccount, type KeyStore } from "./playerAccount";
import { noteAfter, parseSavedMoves, withMove, type SavedMove } from "./savedMoves";
import { SeatLane } from "./seatLane";
import type { FoundTable } from "./seatToken";
import type { Server } from "./server";
import { fetchReport, type TableReport } from "./tableReport";
import { isFast } from "./tableSettings";
import { POSTING_TIMEOUT_SECONDS, PostedWatch, type PostedSources } from "./postedWatch";
import { progressOf, type PostedTable } from "./postedApi";
import { PostedResult, RESULT_MS, type ResultSource } from "./postedResult";

const POLL_MS = 500;
/**
 * The polling interval while changes are pushed over a WebSocket, in milliseconds. Polling then only serves to catch a
 * lost notification.
 */
const CALM_MS = 30_000;
const CERTIFICATE_MS = 3_000;
/** How long the others leave the settlement to the player who moved last, while changes are pushed. */
const SETTLE_MS = 5_000;
/** In this many last seconds of a turn, a request that gets no prompt response is repeated over HTTP. */
const URGENT_SECONDS = 15;
/** The longest pause after a failure for a seated player, in milliseconds. */
const RETRY_MS = 1_000;
/** The longest pause after a failure for a spectator, in milliseconds. */
const MAX_PAUSE_MS = 8_000;
/** The rejection codes that are temporary. The move is sent again after such a rejection. */
const DELAYS = ["NONCE_USED", "NONCE_AHEAD", "WRONG_TIME", ...TEMPORARY_REJECTIONS];

/** A snapshot of a layer 2 game for display, from the perspective of one player or a spectator. */
export interface TableView {
  /**
   * The stage of the game:
   * - `waiting`: the session has free seats, or has not been loaded yet.
   * - `playing`: the game is in progress.
   * - `over`: the game has a result. See `isProvisional` for whether it can still change, and `isPaid` for the payout.
   * - `gone`: the session ended without a result, ended too long ago to be looked up, or never existed.
   */
  readonly phase: "waiting" | "playing" | "over" | "gone";
  /** The most recently loaded session. */
  readonly session?: L2Session;
  /** The player's seat, counted from 0. It is `undefined` for a spectator. */
  readonly seat?: number | undefined;
  /**
   * The data to send to the game's board, or `undefined` before the game starts. It already includes the player's own
   * move while that move is being sent.
   */
  readonly position?: Position | undefined;
  /** The seats whose turn it may be. If the rules let several players move at once, this lists all seats. */
  readonly due: readonly number[];
  /** True if the player can resign now. See `Table.resign`. */
  readonly canResign: boolean;
  /**
   * The state of the player's latest resignation: `queued` until the session shows it, and then `done`. A queued one is
   * being sent if `isSending` is true. Otherwise, it waits for a position in which the rules accept it.
   */
  readonly resignation?: "queued" | "done" | undefined;
  /** True once the pot has been paid out. */
  readonly isPaid: boolean;
  /**
   * True while the result and the payout are only the sequencer's word, because no batch on layer 1 contains them yet.
   * If the sequencer loses its data in that time, the game resumes and the table sends the player's moves again.
   * Without the `forcing` option, a result is never confirmed, so this stays true.
   */
  readonly isProvisional: boolean;
  /** True if this session key cannot play the player's seat, for example because another device took it. */
  readonly isElsewhere: boolean;
  /** True while the player's move is being sent. */
  readonly isSending: boolean;
  /** The time at which requests to the server began to fail, in Unix milliseconds, or `undefined` if it responds. */
  readonly unavailableSince?: number | undefined;
  /** The error code with which the sequencer rejected the last action, unless the code is reported in `delay`. */
  readonly rejection?: string | undefined;
  /** The error code of a temporary rejection, such as `RATE_LIMITED`. The move is sent again automatically. */
  readonly delay?: string | undefined;
  /**
   * Set once the site's sponsor was asked to force the move through layer 1 because the sequencer did not include it.
   * It is `accepted` if the sponsor took the request, and `rejected` if the request failed.
   */
  readonly forcing?: "accepted" | "rejected" | undefined;
  /** True if the sequencer contradicts the batches posted on layer 1. The view then follows the posted batches. */
  readonly differs: boolean;
  /** True while a move that reveals a secret is held back until validators have certified all commitments. */
  readonly awaitsCertificate: boolean;
}

/** What a `Table` needs to check the sequencer against posted batches, and to bypass it through layer 1. */
export interface Forcing extends PostedSources, ResultSource {
  /** Asks the sponsor to force a signed move, given in hex, through layer 1. */
  readonly ask: (signed: string) => Promise<void>;
  /** How long to retry a failing sequencer before forcing the move, in milliseconds. */
  readonly afterMs: number;
  /** Returns the chain's current time, in Unix seconds. Defaults to the device's clock. */
  readonly now?: () => number;
  /**
   * For wagers above this amount, in wei, a move that reveals a secret waits until the state is certified or the
   * deadline is near. Fast tables never wait. If this is not set, no move waits.
   */
  readonly certifiedAbove?: bigint | undefined;
}

/** Options of the `Table` constructor. */
export interface TableOptions {
  /** A client for the sequencer. */
  readonly api: SequencerApi;
  /** The signed-in player. Omit it to watch as a spectator. */
  readonly player?:
    | (Pick<PlayerAccount, "account" | "key"> & Partial<Pick<PlayerAccount, "venue" | "signText">>)
    | undefined;
  /** The session to follow, such as the result of `findTable`. */
  readonly session: FoundTable;
  /**
   * The wager and the time per move that the player agreed to. If omitted, the values reported by the sequencer are
   * trusted until a posted batch contains the table.
   */
  readonly agreed?: Pick<TableSettings, "stake" | "moveSeconds"> | undefined;
  /** The game's rules, which validate moves locally. */
  readonly rules: Rules;
  /** Stores the seat's note (its private data) and its unconfirmed move, so that both survive a page reload. */
  readonly store: KeyStore;
  /** Called with the new view after each update. */
  readonly onView: (view: TableView) => void;
  /** Enables checks against posted batches and forced moves. See `forcingAt`. */
  readonly forcing?: Forcing | undefined;
}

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
  /** The current view, which is the one last passed to `onView`. */
  view: TableView = {
    phase: "waiting",
    due: [],
    canResign: false,
    isPaid: false,
    isElsewhere: false,
    isSending: false,
    differs: false,
    awaitsCertificate: false,
    isProvisional: false,
  };
  /**
   * Set this to true while a push connection calls `poll` and `compare` for every change that the table `needs`. The
   * table then polls much less often. `watch` sets it for you.
   */
  isTold = false;
  /** Called when `needs` may have changed. */
  onNeeds: () => void = () => undefined;
  private readonly posted: PostedWatch;
  private readonly result: PostedResult;
  /** Serializes the updates to `saved` and to the view. */
  private readonly mutex = new Mutex();
  private saved: readonly SavedMove[] = [];
  private pending: SavedMove | undefined;
  /** The report that the last step went by, and a newer one that the next step will take. */
  private reported: TableReport | undefined;
  private pushed: TableReport | undefined;
  private signed: { readonly for: SavedMove; readonly bytes: Uint8Array; acknowledgedAt?: number } | undefined;
  private heldSince: number | undefined;
  private isForceWanted = false;
  /** The time before which a failure does not cause another request to the sponsor, as by `performance.now`. */
  private forceAt = 0;
  private lane: SeatLane | undefined;
  /**
   * True if the session must be fetched from the sequencer in the next step. It stays false after this player's own
   * changes, which saves a request.
   */
  private isOld = true;
  private isDue = false;
  private endPause: () => void = () => undefined;
  /** The reads from the indexer, which are interrupted so that a move is sent or shown without delay. */
  private readonly indexer: Impatient<PostedTable | undefined> | undefined;

  /** Creates a table. No request is made until `follow` is called. */
  constructor(private readonly options: TableOptions) {
    const sources: { -readonly [Name in keyof PostedSources]: PostedSources[Name] } = { ...options.forcing };
    const isHurried = (): boolean =>
      this.view.position !== undefined && this.view.phase !== "gone" && !this.view.isPaid;
    const reader = { isHurried, hasNews: () => this.pushed !== undefined, onLate: () => this.compare() };
    this.indexer = sources.posted && impatient(sources.posted, reader);
    if (this.indexer) sources.posted = this.indexer.read;
    this.posted = new PostedWatch(options.rules, sources, () => this.now());
    this.result = new PostedResult(options.forcing ?? {});
    this.posted.isFast = options.agreed !== undefined && isFast(options.agreed);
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
    await this.openLane(server);
    await this.run(signal).finally(() => this.lane?.stop(!signal.aborted));
  }

  /**
   * The notifications that the table needs from the site's web server. The seat lane reports moves itself, and only the
   * players of a protected table compare it with the posted batches.
   */
  get needs(): readonly ("moves" | "batches" | "result")[] {
    const isNeeded = {
      moves: this.lane?.reportsMoves !== true,
      batches: this.options.player !== undefined && !this.posted.isFast,
      result: this.result.isAwaited,
    };
    return (["moves", "batches", "result"] as const).filter((need) => isNeeded[need]);
  }

  private async openLane(server: Server | undefined): Promise<void> {
    const { key, venue, signText } = this.options.player ?? {};
    if (!server || !key || !venue || !signText) return;
    const { session, store } = this.options;
    const lane = new SeatLane({
      server,
      player: { key, venue, signText },
      session,
      store,
      isSeated: () => this.view.seat !== undefined && !this.view.isElsewhere && !this.view.isPaid,
      isUrgent: () => this.view.isSending && this.now() > Number(this.view.session?.deadline) - URGENT_SECONDS,
      onReport: (report) => this.receiveReport(report),
      onStatus: () => {
        this.onNeeds();
        // A change may have been missed.
        if (!lane.isLive) this.poll();
      },
    });
    this.lane = lane;
    const seat = session.seat?.key === key ? session.seat : undefined;
    if (seat !== undefined) {
      this.reported = { session: seat.session };
      this.isOld = false;
    }
    await lane.start(seat?.token);
  }

  private async run(signal: AbortSignal): Promise<void> {
    signal.addEventListener("abort", () => this.wake(), { once: true });
    this.saved = parseSavedMoves(await this.options.store.get(this.name));
    for (let failures = 0, failingSince = 0; !signal.aborted;) {
      let again = false;
      try {
        again = await this.step();
        failures = 0;
        this.isForceWanted = false;
        if ((this.view.unavailableSince ?? this.view.delay ?? this.view.rejection) !== undefined) {
          this.show({ unavailableSince: undefined, delay: undefined, rejection: undefined });
        }
      } catch (error) {
        if (failures++ === 0) failingSince = performance.now();
        this.explain(error);
        await this.goByPosted();
        const isLate = performance.now() - failingSince >= (this.options.forcing?.afterMs ?? Infinity);
        if ((isLate || this.isForceWanted) && this.pending && performance.now() >= this.forceAt) {
          // Do not wait for the sponsor, because the sequencer is tried again in a second.
          this.forceAt = performance.now() + MAX_PAUSE_MS;
          void this.force();
        }
      }
      if (await this.hasEnded()) return;
      this.onNeeds();
      if (!again) await this.pause(this.pauseMs(failures));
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
    return this.mutex.runExclusive(() => this.queue(move));
  }

  /**
   * Queues a resignation, which is the empty move (`0x`). In a two-player game, it rejects that move if it means
   * something else in the current position, such as passing.
   *
   * @returns The same as `play`, or `ILLEGAL` if `view.canResign` is false once any update in progress has finished.
   */
  resign(): Promise<BoardError | undefined> {
    return this.mutex.runExclusive(async () => (this.view.canResign ? this.queue({ move: "0x" }, true) : "ILLEGAL"));
  }

  /**
   * Refreshes the session without waiting for the next poll.
   *
   * @param pushed The session in the sequencer's JSON format, if a WebSocket delivered it. It saves a request if it is
   *   newer than the known state.
   */
  poll(pushed?: unknown): void {
    const session = parseSession(pushed);
    // Accept a pushed session only if it is newer. A timeout does not count as a move, so it causes a fetch instead.
    if (session !== undefined && this.movesAhead(session) > 0n) this.push({ session });
    // The seat lane reports every change first, so a second report of it is no reason to fetch the session.
    else if (pushed === undefined || this.lane?.isLive !== true) this.refresh();
  }

  /** Takes a report from the seat lane. Those arrive in order, so one without a new move is newer too. */
  private receiveReport(report: TableReport): void {
    const { session, finalState } = report;
    if (session === undefined ? finalState !== undefined : this.movesAhead(session) >= 0n) this.push(report);
    else this.refresh();
  }

  /** Returns how many moves a session is ahead of the last report. It is negative if they cannot be compared. */
  private movesAhead({ opening, players }: L2Session): bigint {
    const last = (this.pushed ?? this.reported)?.session;
    return last?.opening === opening ? progressOf(players) - progressOf(last.players) : -1n;
  }

  /** Discards a session that was pushed during a read, if the response to that read is ahead of it. */
  private dropOlderPush(): void {
    const pushed = this.pushed?.session;
    const read = this.reported?.session;
    if (pushed && read && progressOf(pushed.players) < progressOf(read.players)) this.pushed = undefined;
  }

  private push(report: TableReport): void {
    this.pushed = report;
    this.indexer?.interrupt();
    this.wake();
  }

  private refresh(): void {
    this.isOld = true;
    if (this.pushed) this.indexer?.interrupt();
    this.wake();
  }

  /**
   * Compares the table with the posted batches again. Call it when a new batch has changed the table.
   *
   * @param result The final game state in hex, if a WebSocket delivered it from the indexer. It saves a request.
   */
  compare(result?: unknown): void {
    this.posted.isOld = true;
    this.result.receive(result);
    this.wake();
  }

  /** Retries the pending move now and, if the sequencer fails again, forces it without waiting for `afterMs`. */
  forceNow(): void {
    this.isForceWanted = true;
    this.forceAt = 0;
    this.wake();
  }

  /** Returns true if there is nothing left to follow. A posted result replaces the one that the sequencer reported. */
  private async hasEnded(): Promise<boolean> {
    if (this.posted.table !== undefined) return false;
    if (this.view.isPaid && (await this.result.read(this.isTold))) await this.end(this.result.state);
    return this.view.phase === "gone" || (this.view.isPaid && !this.result.isAwaited);
  }

  private read(): Promise<TableReport> {
    return this.lane?.isUsable ? this.lane.read() : fetchReport(this.options.api, this.options.session);
  }

  private async submit(signed: Uint8Array): Promise<Submitted | undefined> {
    return this.lane?.isUsable ? this.lane.submit(signed) : (await this.options.api.submit([signed]))[0];
  }

  private get name(): string {
    return `table:${this.options.session.opening}:${this.options.player?.account.index}`;
  }

  private playsIn({ players }: L2Session): boolean {
    const { player } = this.options;
    return players.some((seat) => seat.account === player?.account.index && playsAt(player, seat));
  }

  private now(): number {
    return this.options.forcing?.now?.() ?? Date.now() / 1_000;
  }

  private pauseMs(failures: number): number {
    const { differs, awaitsCertificate, phase, isPaid, seat } = this.view;
    if (failures > 0) return Math.min(POLL_MS * 2 ** (failures - 1), seat === undefined ? MAX_PAUSE_MS : RETRY_MS);
    const isTold = this.isTold || this.lane?.reportsMoves === true;
    if (differs || awaitsCertificate || this.signed?.acknowledgedAt) return isTold ? CERTIFICATE_MS : POLL_MS;
    if (isPaid && this.result.isAwaited) return this.isTold ? RESULT_MS : CERTIFICATE_MS;
    if (!isTold) return POLL_MS;
    return phase === "over" && !isPaid ? SETTLE_MS : CALM_MS;
  }

  /**
   * Runs one iteration of the `follow` loop, which updates the view and sends any pending transaction. Resolves to true
   * if the next iteration should run immediately.
   */
  private async step(): Promise<boolean> {
    // A move that is ready is sent first. A failure is reported after the reads, which may explain it.
    const { player } = this.options;
    const { pending } = this;
    const isReady = pending !== undefined && (pending.reveals !== true || this.posted.isFast) && !this.view.differs;
    const sent = isReady ? this.send() : undefined;
    await sent?.catch(() => {
      this.isOld = true;
    });
    const { differs, awaitsCertificate, unavailableSince, phase } = this.view;
    // Read the posted state first, because an honest sequencer is never behind a batch posted before it was queried.
    const isUrgent = differs || awaitsCertificate || unavailableSince !== undefined;
    const isPostedNew = player !== undefined && (await this.posted.read(isUrgent, phase !== "waiting"));
    const known = this.isOld || isPostedNew || isUrgent ? undefined : (this.pushed ?? this.reported);
    this.pushed = undefined;
    this.isOld = false;
    this.reported = known ?? (await this.read());
    const { session: found, finalState } = this.reported;
    this.dropOlderPush();
    if (found === undefined && this.view.session === undefined) await this.goByPosted();
    const isOther =
      (await this.posted.contradicts(found, finalState !== undefined || phase === "over", this.view.seat)) ||
      (await this.posted.shutsOut(found, (each) => this.playsIn(each)));
    if (isOther && (await this.posted.callWitness())) {
      this.isOld = true;
      return true;
    }
    if (isOther !== differs) this.show({ differs: isOther });
    if (isOther) {
      await this.goByPosted();
      await this.force();
    } else if (found === undefined) await this.end(finalState);
    else {
      const wasMover = this.pending !== undefined;
      await this.take(found);
      this.lane?.maintain();
      // The player who moved last settles immediately. The others settle on a later step, in case that player has left.
      if (this.view.phase === "over" && (wasMover || phase === "over")) return this.settle();
      await (sent !== undefined && this.pending === pending ? sent : this.send());
    }
    return false;
  }

  /** Updates the view from the posted table if the sequencer contradicts it or has reported less progress. */
  private async goByPosted(): Promise<void> {
    const { table } = this.posted;
    const { differs, session } = this.view;
    if (table === undefined || (!differs && session && table.progress <= progressOf(session.players))) return;
    const whole = await table.whole().catch(() => undefined);
    if (whole !== undefined) await this.take(whole);
  }

  /** Validates and stores a move, and wakes the `follow` loop. It must be called while holding the mutex. */
  private async queue(move: Move, resigns?: true): Promise<BoardError | undefined> {
    if (!isEncodableMove(move.move)) return "MALFORMED";
    const { session, seat, position } = this.view;
    if (session === undefined || seat === undefined || position?.canPlay !== true) return "BUSY";
    const nonce = Number(session.players[seat]?.nonce);
    if ((move.nonce ?? nonce) !== nonce) return "BUSY";
    if ((await this.after(session, seat, move.move)) === undefined) return "ILLEGAL";
    const settled = this.posted.isFast ? nonce : Number(this.posted.table?.nonces[seat] ?? 0);
    const saved = withMove(this.saved, { ...move, nonce, resigns }, settled);
    const stored = this.options.store.put(this.name, JSON.stringify(saved));
    if (
      !(await stored.then(
        () => true,
        () => false,
      ))
    ) {
      return "NOT_STORED";
    }
    this.saved = saved;
    await this.describe(session);
    this.indexer?.interrupt();
    return void this.wake();
  }

  private take(session: L2Session): Promise<void> {
    return this.mutex.runExclusive(() => this.describe(session));
  }

  /**
   * Updates the view from a session, including this player's pending move if there is one. It must be called while
   * holding the mutex.
   */
  private async describe(session: L2Session): Promise<void> {
    const { player, rules } = this.options;
    const own = session.players.find(({ account }) => account === player?.account.index);
    const seat = own?.player;
    const isElsewhere = own !== undefined && player !== undefined && !playsAt(player, own);
    if (session.phase === "waiting") {
      return this.show({ phase: "waiting", session, seat, isElsewhere, position: undefined, isPaid: false });
    }
    const nonce = Number(own?.nonce);
    const open = isElsewhere ? undefined : this.saved.find((each) => each.nonce === nonce && !each.isReplaced);
    const next = open && (await this.after(session, seat as number, open.move));
    this.pending = next === undefined ? undefined : open;
    if (next === undefined) {
      this.signed = undefined;
      this.heldSince = undefined;
    }
    const note = this.pending?.note ?? noteAfter(this.saved, nonce, session.state);
    const { seats } = session;
    const state = next ?? session.state;
    const shares = await sharesOf(rules, session.state, seats);
    const turn = await rules.turn(getBytes(session.state));
    const canPlay = seat !== undefined && !isElsewhere && next === undefined && shares === null;
    const resigned = this.saved.findLast((each) => each.resigns && !each.isReplaced);
    this.show({
      phase: shares === null ? "playing" : "over",
      session,
      seat,
      isElsewhere,
      isPaid: shares !== null && this.view.isPaid,
      position: { seat: seat ?? null, seats, state, note, ...(own && { nonce }), shares, canPlay },
      due:
        shares === null ? [...session.players.keys()].filter((each) => turn === ANYONE || turn === BigInt(each)) : [],
      canResign: canPlay && (await this.resigns(session, seat)),
      resignation: resigned && (resigned.nonce < nonce ? "done" : "queued"),
      isSending: next !== undefined,
      ...(next === undefined && { forcing: undefined, awaitsCertificate: false }),
    });
  }

  /** Returns the game state after a move, or `undefined` if the rules reject the move. */
  private async after({ state }: Pick<L2Session, "state">, seat: number, move: string): Promise<string | undefined> {
    const next = await this.options.rules.play(getBytes(state), BigInt(seat), getBytes(move));
    return next && hexlify(next);
  }

  /**
   * Returns true if the empty move resigns the game. In a two-player game, an empty move that does not lose means
   * something else, such as passing.
   */
  private async resigns(session: L2Session, seat: number): Promise<boolean> {
    const next = await this.after(session, seat, "0x");
    return next !== undefined && (session.seats > 2 || (await sharesOf(this.options.rules, next, 2))?.[seat] === 0);
  }

  /**
   * Signs the pending move, and caches the signature so that the move is signed only once. Returns `undefined` if there
   * is no pending move, or if it would reveal a secret too early.
   */
  private async sign(): Promise<Table["signed"]> {
    const pending = this.pending;
    const { session, seat } = this.view;
    const { player } = this.options;
    if (pending === undefined || session === undefined || seat === undefined || player === undefined) return undefined;
    if (this.signed?.for === pending) return this.signed;
    const awaitsCertificate = pending.reveals === true && !(await this.mayReveal(session, seat, pending.move));
    if (awaitsCertificate !== this.view.awaitsCertificate) this.show({ awaitsCertificate });
    if (awaitsCertificate) return undefined;
    this.signed = {
      for: pending,
      bytes: await player.account.signMove(session, seat, getBytes(pending.move)),
    };
    return this.signed;
  }

  /**
   * Returns true if a move that reveals a secret may be sent now. That is the case at a fast table or with a low wager,
   * if this exact move is legal in a certified state, or if the deadline is near. The decision is based on the agreed
   * settings and the posted batches, so that the sequencer cannot trigger an early reveal.
   */
  private async mayReveal(session: L2Session, seat: number, move: string): Promise<boolean> {
    const wager = BigInt((this.options.agreed ?? this.posted.table ?? session).stake);
    if (this.posted.isFast || wager <= (this.options.forcing?.certifiedAbove ?? wager)) return true;
    const isNear = (deadline: bigint): boolean => this.now() > Number(deadline) - POSTING_TIMEOUT_SECONDS;
    // After an interrupted read, the deadline may be that of an earlier turn.
    if (this.posted.table && isNear(this.posted.table.deadline) && (await this.indexer?.finish())) {
      if (await this.posted.read(true, true)) this.isOld = true;
    }
    const { table } = this.posted;
    if (table !== undefined && isNear(table.deadline)) return true;
    // Check with the witness, because an indexer that reports too late a deadline would delay the reveal until the turn
    // is lost.
    if (isNear(session.deadline) && (await this.posted.callWitness())) return this.mayReveal(session, seat, move);
    if (table === undefined) {
      this.heldSince ??= this.now();
      return this.now() > this.heldSince + POSTING_TIMEOUT_SECONDS;
    }
    const isDue = table.nonces[seat] === BigInt(this.pending?.nonce ?? -1);
    return (
      isDue && (await this.after(table, seat, move)) !== undefined && this.posted.isCertified(table).catch(() => false)
    );
  }

  private async send(): Promise<void> {
    const signed = await this.sign();
    if (signed === undefined) return;
    if (signed.acknowledgedAt) {
      // If the sequencer acknowledges a move but does not include it in the session, treat that as a rejection.
      if (performance.now() < signed.acknowledgedAt + CERTIFICATE_MS) return;
      throw new SdkError("L2_REJECTED", { context: { error: "BUSY" } });
    }
    const result = await this.submit(signed.bytes);
    if (result === undefined || !("status" in result)) throw new SdkError("L2_REJECTED", { context: { ...result } });
    signed.acknowledgedAt = performance.now();
  }

  /** Sends the pending move to the sponsor, which forces it through layer 1. */
  private async force(): Promise<void> {
    const { forcing } = this.options;
    try {
      const signed = await this.sign();
      if (signed === undefined || forcing === undefined) return;
      await forcing.ask(hexlify(signed.bytes));
      this.show({ forcing: "accepted" });
    } catch {
      if (this.view.forcing === undefined) this.show({ forcing: "rejected" });
    }
  }

  /** Settles the session, which pays out the pot. One player's call pays all players. */
  private async settle(): Promise<boolean> {
    if (this.view.seat === undefined) return false;
    // The sequencer rejects this if another player settled first, or while moves are halted.
    const transaction = { kind: "SessionSettle", session: this.options.session.index } as const;
    const result = await this.submit(encodeSigned({ transaction, signature: undefined }));
    // The seat lane reports the payout together with the receipt.
    if (this.pushed === undefined) this.isOld = true;
    return result !== undefined && "status" in result;
  }

  /**
   * Updates the view for a session that has been closed.
   * @param state The final game state, if the session was paid out according to its outcome.
   */
  private async end(state: string | undefined): Promise<void> {
    const { session } = this.view;
    if (state !== undefined && session !== undefined) await this.take({ ...session, phase: "running", state });
    // A provisional result that the sequencer no longer reports may have been lost together with its table.
    const isOver = this.view.phase === "over" && (state !== undefined || !this.result.isAwaited);
    this.show({ isPaid: isOver, isSending: false, ...(!isOver && { phase: "gone" }) });
  }

  private explain(error: unknown): void {
    if (!(error instanceof SdkError)) throw error;
    this.isOld = true;
    if (error.code === "L2_REJECTED") {
      const code = String(error.context.error);
      // The rejection is not trusted. The move stays pending while the rules allow it, and is eventually forced.
      const [delay, rejection] = DELAYS.includes(code) ? [code] : [undefined, code];
      this.show({ delay, rejection, unavailableSince: undefined });
    } else if (this.view.unavailableSince === undefined) this.show({ unavailableSince: Date.now() });
  }

  private show(change: Partial<TableView>): void {
    const isProvisional = (change.phase ?? this.view.phase) === "over" && this.result.state === undefined;
    if (this.view.phase === "playing" && change.phase === "over") this.result.postpone();
    this.view = { ...this.view, ...change, isProvisional };
    this.options.onView(this.view);
  }

  private wake(): void {
    this.isDue = true;
    this.endPause();
  }

  private async pause(milliseconds: number): Promise<void> {
    if (!this.isDue) {
      await new Promise<void>((resolve) => {
        const timer = setTimeout(() => {
          this.isOld = true;
          resolve();
        }, milliseconds);
        this.endPause = () => resolve(clearTimeout(timer));
      });
    }
    this.isDue = false;
  }
}
