import { Operations, type Trouble } from "../../runtime/async/operations";
import { DutyTracker } from "../../runtime/duties";
import type { Clock } from "../../runtime/ports";

/**
 * Everything that the holder of a table's lease must be able to do. Handovers, metrics and alerts are derived from this
 * list. A holder that cannot write to the database at all loses its leases anyway.
 */
export const BOT_DUTIES = {
  start: {
    description: "Seat the bots, load the game's rules from the web server, and keep the game's loops running.",
  },
  read: { description: "Get responses from the sequencer." },
  move: { description: "Choose each move, store it, and get the sequencer to execute it." },
} as const;

export type BotDuty = keyof typeof BOT_DUTIES;

export const BOT_DUTY_NAMES = Object.keys(BOT_DUTIES) as readonly BotDuty[];

/** How a running game is going. */
export interface GameStatus {
  /** True if the game's latest request to the sequencer failed. */
  readonly isUnavailable: boolean;
  /** A unique name for each move that a bot has to make now. */
  readonly dueMoves: readonly string[];
}

/** Tracks how well this process performs the duties of one table. */
export class TableDuties {
  private readonly tracker: DutyTracker<BotDuty>;
  private readonly moves: Operations;
  private dueMoves: readonly string[] = [];

  constructor(clock: Pick<Clock, "monotonic">) {
    this.tracker = new DutyTracker(clock);
    this.moves = new Operations(clock);
  }

  get failing(): readonly BotDuty[] {
    return this.tracker.failing;
  }

  /** The duties that have been failing for long enough to hand over. */
  get overdue(): readonly BotDuty[] {
    return this.tracker.overdue;
  }

  /**
   * Evaluates all duties. Call this every few seconds.
   * @param game The game's status, or undefined if it is not running.
   * @param unreachable The trouble with this process's probe of the sequencer, if there is any.
   */
  update(game: GameStatus | undefined, unreachable: Trouble | undefined): void {
    const dueMoves = game?.dueMoves ?? [];
    for (const move of this.dueMoves) if (!dueMoves.includes(move)) this.moves.end(move);
    for (const move of dueMoves) this.moves.begin(move);
    this.dueMoves = dueMoves;
    const late = this.moves.trouble();
    this.tracker.record("start", game === undefined);
    this.tracker.record("read", game?.isUnavailable === true || unreachable !== undefined, unreachable?.forMs);
    this.tracker.record("move", late !== undefined, late?.forMs);
  }
}
