import { getBytes, hexlify } from "ethers";
import { SdkError } from "../../../sdk/errors";
import type { GameBoard, Secrets } from "../../../sdk/games/gameBoard";
import { ignoreRefusal, playsAt, type Guest } from "./guest";
import type { LedgerSession } from "../../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../../sdk/layer2/terms";
import { progressOf, type PostedTable } from "./postedApi";

const POLL_MS = 500;
/** Pause while changes are told; it only catches one that was lost. */
const CALM_MS = 30_000;
const CERTIFICATE_MS = 3_000;
const MOST_PAUSE_MS = 8_000;
/**
 * Seconds that the posted table may stay behind with this player to move. Also the margin before a deadline from which a
 * secret is revealed without a certificate: a time-out loses for certain.
 */
const PATIENCE_SECONDS = 600;
/** Refusals that pass: the move is sent again. */
const DELAYS = ["NONCE_USED", "NONCE_AHEAD", "BUSY", "RATE_LIMITED", "WRONG_TIME"];

/** A table as seen from one seat. */
export interface TableView<View> {
  /** `gone`: the session ended without an outcome or long ago, or never existed. */
  readonly phase: "waiting" | "playing" | "over" | "gone";
  /** The last known state of the game; undefined before it begins. */
  readonly game: View | undefined;
  readonly seat: number | undefined;
  readonly seats: number;
  readonly taken: number;
  /** Stake of each player, in wei. */
  readonly stake: bigint;
  /** True once the pot has been paid. */
  readonly isPaid: boolean;
  /** Deadline for an opponent to sit down, or for the next move, in Unix milliseconds. A move counts until a time-out. */
  readonly deadline: number;
  /** True if the present turn was given again after its deadline. */
  readonly isExtended: boolean;
  /** True if the seat belongs to another session key than this browser's. */
  readonly isElsewhere: boolean;
  /** True while this player's choice is being sent. */
  readonly isSending: boolean;
  /** Start of the server's silence, in Unix milliseconds; undefined while it answers. */
  readonly silentSince: number | undefined;
  /** Layer 2's code for the refusal of the last action. */
  readonly refusal: string | undefined;
  /** Layer 2's code for the refusal of a move that is being sent again. */
  readonly delay: string | undefined;
  /** State of a move that the sequencer does not take: the sponsor forces it, or has refused to. */
  readonly forcing: "accepted" | "refused" | undefined;
  /** True if the sequencer contradicts the posted batches, by which the table goes then. */
  readonly differs: boolean;
  /** True while a secret choice is held back until all commitments are certified. */
  readonly awaitsCertificate: boolean;
}

/** The way around the sequencer. */
export interface Forcing {
  /** Hands a signed move, in hex, to the sponsor. */
  readonly ask: (signed: string) => Promise<void>;
  /** Time for which the sequencer is tried alone. */
  readonly afterMs: number;
  /** Reads the table from the posted batches; undefined if it does not run there. */
  readonly posted?: () => Promise<PostedTable | undefined>;
  /** Returns the chain's Unix seconds. */
  readonly now?: () => number;
  /** True if secrets are revealed only in a certified state. */
  readonly isCautious?: boolean;
}

interface Turn<View> {
  readonly session: LedgerSession;
  readonly game: View;
  readonly seat: number;
}

interface Wanted<Choice> {
  readonly choice: Choice;
  /** Hash of its signed transaction, if that was not acknowledged. */
  hash?: string;
}

/** Plays one seat of a session on layer 2: follows it, sends choices, and makes moves without a choice by itself. */
export class Table<View, Choice> {
  view: TableView<View> = {
    phase: "waiting",
    game: undefined,
    seat: undefined,
    seats: 2,
    taken: 0,
    stake: 0n,
    isPaid: false,
    deadline: 0,
    isExtended: false,
    isElsewhere: false,
    isSending: false,
    silentSince: undefined,
    refusal: undefined,
    delay: undefined,
    forcing: undefined,
    differs: false,
    awaitsCertificate: false,
  };
  /** Set it while `poll` and `compare` are called for each change. */
  isTold = false;
  private posted: PostedTable | undefined;
  private isPostedOld = true;
  private comparedAt = 0;
  /** The states that the sequencer has shown, by the number of moves. A time-out gives a second one. */
  private readonly history = new Map<bigint, string[]>();
  private shownProgress = -1n;
  /** Number of moves before the last one that was acknowledged. */
  private playedAt = -1n;
  /** The posted table that waits for this player while the sequencer is further, and since when. */
  private behind: { readonly progress: bigint; readonly since: number } | undefined;
  private heldSince: number | undefined;
  private isForceWanted = false;
  /** The running game as it was last seen, unless this player has moved since. */
  private seen: Turn<View> | undefined;
  /** The move that the sponsor has got. */
  private forced: { readonly nonce: bigint; readonly signed: string; readonly wanted?: Wanted<Choice> } | undefined;
  private wanted: Wanted<Choice> | undefined;
  private isDue = false;
  private endPause: () => void = () => undefined;

  constructor(
    private readonly guest: Guest,
    readonly session: SessionId,
    private readonly board: GameBoard<View, Choice>,
    private readonly secrets: Secrets,
    private readonly onView: (view: TableView<View>) => void,
    private readonly forcing?: Forcing,
  ) {}

  /** Follows the session until it has ended, also in the posted batches, or `signal` aborts. Failures are retried. */
  async follow(signal: AbortSignal): Promise<void> {
    signal.addEventListener("abort", () => this.wake(), { once: true });
    for (let failures = 0, failingSince = 0; !signal.aborted;) {
      let again = false;
      try {
        again = await this.step();
        failures = 0;
        this.isForceWanted = false;
        if ((this.view.silentSince ?? this.view.delay ?? this.view.refusal) !== undefined)
          this.show({ silentSince: undefined, delay: undefined, refusal: undefined });
      } catch (error) {
        if (failures++ === 0) failingSince = performance.now();
        this.explain(error);
        await this.goByPosted();
        const isLate = this.isForceWanted || performance.now() - failingSince >= (this.forcing?.afterMs ?? Infinity);
        if (isLate) await this.force();
      }
      if ((this.view.phase === "gone" || this.view.isPaid) && this.posted === undefined) return;
      if (!again) await this.pause(this.pauseMs(failures));
    }
  }

  private pauseMs(failures: number): number {
    const { differs, awaitsCertificate, phase, isPaid } = this.view;
    if (failures > 0) return Math.min(POLL_MS * 2 ** (failures - 1), MOST_PAUSE_MS);
    if (differs || awaitsCertificate) return CERTIFICATE_MS;
    return this.isTold && (phase !== "over" || isPaid) ? CALM_MS : POLL_MS;
  }

  /** Compares the table with the posted batches anew, for use after a batch has changed it. */
  compare(): void {
    this.isPostedOld = true;
    this.wake();
  }

  /** Stops waiting for a sequencer that does not take the move. */
  forceNow(): void {
    this.isForceWanted = true;
    this.wake();
  }

  /** Sends a choice, and repeats it until layer 2 has it. */
  choose(choice: Choice): void {
    if (this.wanted !== undefined) return;
    this.wanted = { choice };
    this.show({ isSending: true, refusal: undefined });
    this.wake();
  }

  /** Polls at once, for use after the device wakes up or is online again. */
  poll(): void {
    this.wake();
  }

  /** Leaves a table without an opponent; the stake is returned. */
  async leave(): Promise<void> {
    await this.guest.account.leaveSession(this.session, this.guest.balance);
    this.wake();
  }

  /** Polls and acts once. Resolves to true if another step should follow at once. */
  private async step(): Promise<boolean> {
    // First: an honest sequencer is never behind what was posted before it is asked.
    await this.readPosted();
    const found = await this.guest.api.session(this.session);
    const differs = await this.contradicts(found);
    if (differs !== this.view.differs) this.show({ differs });
    if (differs) {
      await this.goByPosted();
      await this.force();
      return false;
    }
    if (found === undefined) return this.end();
    this.take(found);
    const { phase, seat } = this.view;
    if (phase === "over") return seat !== undefined && this.settle();
    return this.seen !== undefined && this.move(this.seen);
  }

  private async readPosted(): Promise<void> {
    const { differs, awaitsCertificate, silentSince, phase } = this.view;
    const isDue = this.isPostedOld || differs || awaitsCertificate || silentSince !== undefined;
    if (!isDue && (phase === "waiting" || performance.now() < this.comparedAt + CALM_MS)) return;
    [this.isPostedOld, this.comparedAt] = [false, performance.now()];
    this.posted = await this.forcing?.posted?.().catch(() => {
      this.isPostedOld = true;
      return this.posted;
    });
  }

  /** True if the sequencer hides a posted move or the table, has shown another state, or does not post what it shows. */
  private async contradicts(found: LedgerSession | undefined): Promise<boolean> {
    const { posted, history } = this;
    const progress = found?.phase === "running" ? progressOf(found.players) : -1n;
    if (found !== undefined && !history.get(progress)?.includes(found.state))
      history.set(progress, [...(history.get(progress) ?? []), found.state]);
    if (posted === undefined) return false;
    const isEnded = found === undefined;
    if (isEnded && this.view.phase !== "over" && !(await this.guest.api.finished(this.session))) return true;
    if (isEnded && this.view.seat === undefined) this.take(await posted.whole());
    const isAhead = isEnded || progress > posted.progress;
    const isDue = isAhead && this.board.waitingFor(this.gameOf(posted)).includes(this.view.seat ?? -1);
    if (!isDue) this.behind = undefined;
    else if (this.behind?.progress !== posted.progress) this.behind = { progress: posted.progress, since: this.now() };
    else if (this.now() > this.behind.since + PATIENCE_SECONDS) return true;
    if (isEnded) return false;
    // A time-out changes the state without a move, and gives a new deadline.
    const isOther = history.get(posted.progress)?.includes(posted.state) === false;
    return progress < posted.progress || (isOther && (progress > posted.progress || this.now() <= posted.deadline));
  }

  private gameOf({ state }: PostedTable): View {
    return this.board.read(getBytes(state));
  }

  private now(): number {
    return this.forcing?.now?.() ?? Date.now() / 1_000;
  }

  /** Shows the posted table, if the sequencer contradicts it or has not shown so much. */
  private async goByPosted(): Promise<void> {
    const { posted } = this;
    if (posted === undefined || (!this.view.differs && posted.progress <= this.shownProgress)) return;
    const whole = await posted.whole().catch(() => undefined);
    if (whole !== undefined) this.take(whole);
  }

  /** Shows a session, and notes the move that may be due. */
  private take(found: LedgerSession): void {
    const own = found.players.find(({ account }) => account === this.guest.account.index);
    const seat = own?.player;
    const isElsewhere = own !== undefined && !playsAt(this.guest, own);
    if (isElsewhere) this.wanted = undefined;
    if (this.forced !== undefined && this.forced.nonce !== own?.nonce) {
      // A forced move has no receipt.
      if (this.wanted === this.forced.wanted) this.wanted = undefined;
      this.forced = undefined;
    }
    const common = {
      isSending: this.wanted !== undefined,
      seat,
      seats: found.seats,
      taken: found.players.length,
      stake: found.stake,
      deadline: Number(found.phase === "waiting" ? found.startBy : found.deadline) * 1_000,
      isExtended: found.extensions > 0,
      isElsewhere,
      isPaid: false,
      forcing: this.forced && this.view.forcing,
    };
    if (found.phase === "waiting") return this.show({ phase: "waiting", ...common });
    this.shownProgress = progressOf(found.players);
    const game = this.board.read(getBytes(found.state));
    const isOver = this.board.result(game) !== undefined;
    this.show({ phase: isOver ? "over" : "playing", game, ...common });
    this.seen = isOver || isElsewhere || seat === undefined ? undefined : { session: found, game, seat };
  }

  /** Returns the move without a choice that is due, unless it reveals a secret too early. */
  private async followUp({ game, seat }: Turn<View>): Promise<Uint8Array | undefined> {
    let reveals = false;
    const { secrets } = this;
    const find: Secrets["find"] = (name) => {
      reveals = true;
      return secrets.find(name);
    };
    const due = await this.board.followUp(game, seat, { keep: (...given) => secrets.keep(...given), find });
    const awaitsCertificate =
      due !== undefined && reveals && this.forcing?.isCautious === true && !(await this.mayReveal(seat, due));
    if (!awaitsCertificate) this.heldSince = undefined;
    if (awaitsCertificate !== this.view.awaitsCertificate) this.show({ awaitsCertificate });
    return awaitsCertificate ? undefined : due;
  }

  /** True if this very move is due in a certified state, or time runs out. Nothing here is the sequencer's word. */
  private async mayReveal(seat: number, move: Uint8Array): Promise<boolean> {
    const { posted, board, secrets } = this;
    if (posted === undefined) return this.now() > (this.heldSince ??= this.now()) + PATIENCE_SECONDS;
    if (this.now() > Number(posted.deadline) - PATIENCE_SECONDS) return true;
    const due = await board.followUp(this.gameOf(posted), seat, secrets);
    return due !== undefined && hexlify(due) === hexlify(move) && posted.isCertified().catch(() => false);
  }

  private async move(turn: Turn<View>): Promise<boolean> {
    const { game, seat } = turn;
    if (await this.wasTaken()) return true;
    const due = await this.followUp(turn);
    if (due !== undefined) return this.play(seat, due);
    const { wanted } = this;
    if (wanted !== undefined) {
      const isPossible = this.board.choices(game, seat).some((choice) => isSame(choice, wanted.choice));
      if (isPossible) return this.play(seat, await this.board.move(game, seat, wanted.choice, this.secrets));
      this.drop();
    }
    return false;
  }

  /** True if a choice without an answer was executed, so that it is not sent twice. */
  private async wasTaken(): Promise<boolean> {
    const hash = this.wanted?.hash;
    if (hash === undefined) return false;
    const receipt = await this.guest.api.receipt(hash);
    if (receipt === undefined || receipt.status === "rolledBack") return false;
    this.drop();
    return true;
  }

  private async play(seat: number, move: Uint8Array): Promise<boolean> {
    try {
      await this.guest.account.play(this.session, seat, move);
    } catch (error) {
      if (!(error instanceof SdkError)) throw error;
      const { hash } = error.context;
      if (error.code === "NONCE_MOVED") {
        // A move without an acknowledgement was executed: this choice, or an earlier one.
        if (hash === this.wanted?.hash) this.drop();
        return true;
      }
      if (this.wanted !== undefined && typeof hash === "string") this.wanted.hash = hash;
      throw error;
    }
    // Still shown as sent until the state contains the move.
    this.wanted = this.seen = undefined;
    // A sequencer that acknowledges and shows nothing must not keep the page sending.
    const isNew = this.playedAt !== this.shownProgress;
    this.playedAt = this.shownProgress;
    return isNew;
  }

  /** Hands the move that is due to the sponsor. It is signed once, without the sequencer. */
  private async force(): Promise<void> {
    const { seen, wanted, board, secrets, forcing } = this;
    if (seen === undefined || forcing === undefined) return;
    const { session, game, seat } = seen;
    try {
      if (this.forced === undefined) {
        const due = await this.followUp(seen);
        const move = due ?? (wanted && (await board.move(game, seat, wanted.choice, secrets)));
        if (move === undefined) return;
        const signed = hexlify(await this.guest.account.signMove(session, seat, move));
        this.forced = {
          nonce: session.players[seat]?.nonce ?? 0n,
          signed,
          ...(due === undefined && wanted && { wanted }),
        };
      }
      await forcing.ask(this.forced.signed);
      this.show({ forcing: "accepted" });
    } catch {
      if (this.view.forcing === undefined) this.show({ forcing: "refused" });
    }
  }

  /** Pays out the pot; one player's call pays all. */
  private async settle(): Promise<boolean> {
    this.drop();
    // Refused if another page was faster, or while moves are halted.
    return (await this.guest.account.settle(this.session).catch(ignoreRefusal)) !== undefined;
  }

  /** Handles a session that is closed: it was paid, or its player left before an opponent came. */
  private async end(): Promise<boolean> {
    const finished = await this.guest.api.finished(this.session);
    this.drop();
    if (finished !== undefined && this.view.seat !== undefined) {
      this.show({ phase: "over", game: this.board.read(getBytes(finished.state)), isPaid: true });
    } else this.show(this.view.phase === "over" ? { isPaid: true } : { phase: "gone" });
    return false;
  }

  private drop(): void {
    this.wanted = undefined;
    if (this.view.isSending) this.show({ isSending: false });
  }

  private explain(error: unknown): void {
    if (!(error instanceof SdkError)) throw error;
    if (error.code === "LEDGER_REFUSED") {
      const refusal = String(error.context.error);
      if (DELAYS.includes(refusal)) return this.show({ delay: refusal, silentSince: undefined });
      // The choice stays while the board allows it: a refusal is not believed, and ends in forcing.
      this.show({ refusal, delay: undefined });
    } else if (error.code === "SECRET_MISSING") this.show({ refusal: error.code });
    else if (this.view.silentSince === undefined) this.show({ silentSince: Date.now() });
  }

  private show(change: Partial<TableView<View>>): void {
    this.view = { ...this.view, ...change };
    this.onView(this.view);
  }

  private wake(): void {
    this.isDue = true;
    this.endPause();
  }

  private async pause(milliseconds: number): Promise<void> {
    if (!this.isDue) {
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, milliseconds);
        this.endPause = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
    this.isDue = false;
  }
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
