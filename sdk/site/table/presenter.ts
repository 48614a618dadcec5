import { getBytes, hexlify } from "ethers";
import { isEncodableMove } from "../../../protocol/game/gameCall";
import type { BoardError } from "../../../protocol/game/tableProtocol";
import type { Move } from "../../board/host";
import { sharesOf } from "../../board/localTable";
import type { L2Session } from "../../layer2/sequencerApi";
import { Mutex } from "../../mutex";
import { ANYONE } from "../../rules/rules";
import { playsAt } from "../playerAccount";
import type { Inbox } from "./inbox";
import type { ResultLoop } from "./resultLoop";
import { noteAfter, parseSavedMoves, withMove, type SavedMove } from "./savedMoves";
import type { TableOptions } from "./tableOptions";
import { INITIAL_VIEW, type TableView } from "./tableView";

/** A stored move that the session does not have yet, and how far sending it has come. */
export interface PendingMove {
  readonly saved: SavedMove;
  /** The signed transaction. It is kept, so that the move is signed only once. */
  signed?: Uint8Array;
  /** When the sequencer acknowledged the move, as by `performance.now`. */
  acknowledgedAt?: number;
  /** The chain's time since which the move has been held back while no posted batch has the table. */
  heldSince?: number;
}

/** Builds a table's view from a session and the player's stored moves, and takes the player's next move. */
export class Presenter {
  view = INITIAL_VIEW;
  pending: PendingMove | undefined;
  /** Serializes the updates to `saved` and to the view. */
  private readonly mutex = new Mutex();
  private saved: readonly SavedMove[] = [];

  constructor(
    private readonly options: TableOptions,
    private readonly inbox: Inbox,
    private readonly result: Pick<ResultLoop, "isAwaited" | "postpone">,
  ) {}

  /** Loads the moves that an earlier page has stored. */
  async load(): Promise<void> {
    this.saved = parseSavedMoves(await this.options.store.get(this.name));
  }

  play(move: Move): Promise<BoardError | undefined> {
    return this.mutex.runExclusive(() => this.queue(move));
  }

  resign(): Promise<BoardError | undefined> {
    return this.mutex.runExclusive(async () => (this.view.canResign ? this.queue({ move: "0x" }, true) : "ILLEGAL"));
  }

  take(session: L2Session): Promise<void> {
    return this.mutex.runExclusive(() => this.describe(session));
  }

  /**
   * Updates the view for a session that has been closed.
   * @param state The final game state, if the session was paid out according to its outcome.
   */
  async end(state: string | undefined): Promise<void> {
    const { session } = this.view;
    if (state !== undefined && session !== undefined) await this.take({ ...session, phase: "running", state });
    // A provisional result that the sequencer no longer reports may have been lost together with its table.
    const isOver = this.view.phase === "over" && (state !== undefined || !this.result.isAwaited);
    this.show({ isPaid: isOver, isSending: false, ...(!isOver && { phase: "gone" }) });
  }

  show(change: Partial<TableView>): void {
    const isProvisional = (change.phase ?? this.view.phase) === "over" && this.inbox.state.result === undefined;
    if (this.view.phase === "playing" && change.phase === "over") this.result.postpone();
    this.view = { ...this.view, ...change, isProvisional };
    this.options.onView(this.view);
  }

  private get name(): string {
    return `table:${this.options.session.opening}:${this.options.player?.account.index}`;
  }

  /** Validates and stores a move, and causes a round that sends it. It must be called while holding the mutex. */
  private async queue(move: Move, resigns?: true): Promise<BoardError | undefined> {
    if (!isEncodableMove(move.move)) return "MALFORMED";
    const { session, seat, position } = this.view;
    if (session === undefined || seat === undefined || position?.canPlay !== true) return "BUSY";
    const nonce = Number(session.players[seat]?.nonce);
    if ((move.nonce ?? nonce) !== nonce) return "BUSY";
    if ((await this.after(session, seat, move.move)) === undefined) return "ILLEGAL";
    const { isFast, posted } = this.inbox.state;
    const settled = isFast ? nonce : Number(posted?.nonces[seat] ?? 0);
    const saved = withMove(this.saved, { ...move, nonce, resigns }, settled);
    try {
      await this.options.store.put(this.name, JSON.stringify(saved));
    } catch {
      return "NOT_STORED";
    }
    this.saved = saved;
    await this.describe(session);
    return void this.inbox.wake();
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
    if (next === undefined) this.pending = undefined;
    else if (open && this.pending?.saved !== open) this.pending = { saved: open };
    const note = this.pending?.saved.note ?? noteAfter(this.saved, nonce, session.state);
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
  async after({ state }: Pick<L2Session, "state">, seat: number, move: string): Promise<string | undefined> {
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
}
