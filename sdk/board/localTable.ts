import { isEncodableMove } from "../../protocol/game/gameCall";
import type { BoardError } from "../../protocol/game/tableProtocol";
import { bytesToHex, hexToBytes } from "../../protocol/hex";
import type { Rules } from "../rules/rules";
import { Mutex } from "../mutex";
import type { Move, Position } from "./host";

/** Returns each seat's share of the payout in basis points, or `null` if the game is not over in this state. */
export async function sharesOf(rules: Rules, state: string, seats: number): Promise<readonly number[] | null> {
  const outcome = await rules.outcome(hexToBytes(state), BigInt(seats));
  return outcome?.over === true ? outcome.shareBps.map(Number) : null;
}

/** A state that a game has passed through. */
export interface PastState {
  /** The game state, as 0x-prefixed hex. */
  readonly state: string;
  /** The seat whose move led to this state. It is `undefined` at the start and after a missed deadline. */
  readonly seat: number | undefined;
  /** Each seat's share of the pot in basis points, or `null` if the game was not over. */
  readonly shares: readonly number[] | null;
  /** The result of `Rules.turn` for this state. */
  readonly turn: bigint | undefined;
}

type OnChange = (positions: readonly Position[], turn: bigint | undefined) => void;

/**
 * Runs a game in memory with its real rules, without a network, wagers or deadlines. Use it for practice games and for
 * developing a board.
 */
export class LocalTable {
  private readonly notes: (string | undefined)[] = [];
  private readonly nonces: number[] = [];
  private readonly states: PastState[] = [];
  private readonly mutex = new Mutex();

  private constructor(
    private readonly rules: Rules,
    private state: string,
    private readonly seats: number,
    private readonly onChange: OnChange,
  ) {}

  /**
   * Starts a game.
   *
   * @param items One item ID per seat, or 0 for a seat without an item. Its length sets the number of players.
   * @param onChange Called at the start and after each move, with the position of every seat and the result of
   *   `Rules.turn`.
   * @param setup The game's options, or the seed of a single-player game. By default, it is empty.
   * @returns The table, or `undefined` if the rules reject this number of players or these items.
   */
  static async start(
    rules: Rules,
    items: readonly bigint[],
    onChange: OnChange,
    setup: Uint8Array = new Uint8Array(),
  ): Promise<LocalTable | undefined> {
    const state = await (items.some(Boolean)
      ? rules.startWithItems(setup, items)
      : rules.start(setup, BigInt(items.length)));
    const table = state && new LocalTable(rules, bytesToHex(state), items.length, onChange);
    await table?.show();
    return table;
  }

  /** Every state of the game so far, beginning with the initial one. */
  get history(): readonly PastState[] {
    return this.states;
  }

  /**
   * Applies a move for a seat, counted from 0. Concurrent calls are processed in order.
   *
   * @returns `undefined` if the move was applied. Otherwise, returns `MALFORMED` if it is not hex or is too long,
   *   `BUSY` if its `nonce` is not the seat's current one, or `ILLEGAL` if the rules reject it.
   */
  play(seat: number, { move, note, nonce }: Move): Promise<BoardError | undefined> {
    return this.mutex.runExclusive(async () => {
      if (!isEncodableMove(move)) return "MALFORMED";
      const own = this.nonces[seat] ?? 0;
      if ((nonce ?? own) !== own) return "BUSY";
      const next = await this.rules.play(hexToBytes(this.state), BigInt(seat), hexToBytes(move));
      if (next === undefined) return "ILLEGAL";
      this.state = bytesToHex(next);
      this.notes[seat] = note ?? this.notes[seat];
      this.nonces[seat] = own + 1;
      return void (await this.show(seat));
    });
  }

  private async show(mover?: number): Promise<void> {
    const { rules, state, seats } = this;
    const shares = await sharesOf(rules, state, seats);
    const turn = await rules.turn(hexToBytes(state));
    this.states.push({ state, seat: mover, shares, turn });
    const common = { seats, state, shares, canPlay: shares === null };
    const positions = Array.from({ length: seats }, (_, seat) => ({
      ...common,
      seat,
      note: this.notes[seat] ?? null,
      nonce: this.nonces[seat] ?? 0,
    }));
    this.onChange(positions, turn);
  }
}
