import { sharesIn } from "../../protocol/game/live";
import type { RefereeMessage } from "../../protocol/game/liveMessages";
import { bytesToHex } from "../../protocol/hex";
import type { Position } from "../board/host";
import type { LiveRules } from "./liveRules";
import { Predictor, type TimedWorld } from "./predictor";
import type { MatchResult } from "./room";

/** How often a player checks whether a new tick is to be shown or sent, in milliseconds. */
export const ADVANCE_MS = 8;

/** One seat's connection to a referee. */
export interface RefereeConnection {
  /** Sends a message to the referee. It is dropped while the connection is down. */
  send(message: Uint8Array): void;
  /** Sets the one function that receives the referee's messages. It first receives those since the last snapshot. */
  listen(listener: (message: RefereeMessage) => void): void;
}

/** Options of `MatchPlayer`. */
export interface MatchPlayerOptions {
  /** The game's rules. See `liveRulesOfCode`. */
  readonly rules: LiveRules;
  /** The connection to the referee, such as the `match` that `findMatch` returns. */
  readonly connection: RefereeConnection;
  /** The player's seat at the table, counted from 0. */
  readonly seat: number;
  /** The number of players. */
  readonly seats: number;
  /** Called with each new predicted world, at least 30 times a second while the match runs. Pass it to the board. */
  readonly onPosition: (position: Position) => void;
  /**
   * Called once, when the match has ended. `hasDiverged` is true if the referee's messages contradicted this seat's own
   * simulation, which the player should be told.
   */
  readonly onResult?: (result: MatchResult, hasDiverged: boolean) => void;
}

/**
 * Plays one seat of a real-time match. It sends the seat's input to the referee, predicts the world, and reports the
 * result. The referee counts the seat as present from the moment this object exists, so create it once the board has
 * loaded.
 *
 * @example
 * ```ts
 * const player = new MatchPlayer({ rules, connection, seat, seats, onPosition: (position) => board.show(position) });
 * player.input(1);
 * ```
 */
export class MatchPlayer {
  private readonly predictor: Predictor;
  private readonly timer = setInterval(() => this.advance(), ADVANCE_MS);
  private value = 0;
  private result: MatchResult | undefined;
  /** The world that was last passed to `onPosition`. */
  private shown: TimedWorld | undefined;
  private isClosed = false;

  constructor(private readonly options: MatchPlayerOptions) {
    const { rules, connection, seat, seats } = options;
    this.predictor = new Predictor(rules, seat, seats, (message) => connection.send(message));
    connection.listen((message) => this.receive(message));
  }

  /** Sets the seat's input, an integer from 0 to 65,535. It holds until it is set again, and is 0 at first. */
  input(value: number): void {
    this.value = value;
  }

  /** Stops playing. The seat becomes absent, and the match goes on without it. The connection stays open. */
  close(): void {
    this.isClosed = true;
    clearInterval(this.timer);
  }

  private receive(message: RefereeMessage): void {
    if (this.isClosed) return;
    this.predictor.receive(message);
    if (message.type !== "verdict" && message.type !== "cancelled") {
      // Browsers slow down the timers of a hidden tab, but not its messages.
      return this.advance();
    }
    this.result = message;
    this.shown = undefined;
    this.advance();
    this.close();
    this.options.onResult?.(message, this.predictor.hasDiverged);
  }

  private advance(): void {
    const { predictor, result } = this;
    const predicted = predictor.advance(performance.now(), this.value);
    if (predicted === undefined || predicted.world === this.shown?.world) return;
    this.shown = predicted;
    const { seat, seats, onPosition } = this.options;
    onPosition({
      seat,
      seats,
      state: bytesToHex(predicted.world),
      note: null,
      shares: result?.type === "verdict" ? sharesIn(result.move) : null,
      canPlay: result === undefined,
      tick: predicted.tick,
      confirmedTick: predictor.confirmed?.tick ?? 0,
      startsIn: result === undefined ? predictor.startsIn : 0,
    });
  }
}
