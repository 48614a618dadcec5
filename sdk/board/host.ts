import { keccak256 } from "ethers";
import {
  BOARD_LIMITS,
  type ResponseMessage,
  type BoardError,
  type HostMessage,
  type TableMessage,
} from "../../protocol/game/tableProtocol";
import { isHexBytes } from "../../protocol/hex";

/** A table as one seat sees it. */
export type Position = Pick<TableMessage, "seat" | "seats" | "state" | "note" | "nonce" | "shares" | "canPlay">;

/** A move of a board, with bytes in hex. */
export interface Move {
  readonly move: string;
  readonly note?: string | undefined;
  readonly reveals?: boolean;
  /** The position's that the move was made for; absent: any. */
  readonly nonce?: number;
}

/** Takes a move for one seat at one table, if the rules allow it. */
export type Play = (move: Move) => Promise<BoardError | undefined>;

const fits = (value: unknown, bytes: number): value is string =>
  typeof value === "string" && value.length <= 2 + 2 * bytes && isHexBytes(value);

/** Speaks the table protocol with a board that is not trusted, in a frame or in an engine. */
export class BoardHost {
  private shown = "";
  /** Times of the last requests that were not over the limit. */
  private readonly asked: number[] = [];

  constructor(
    private readonly send: (message: HostMessage) => void,
    private readonly play: Play,
    private readonly settings: Pick<TableMessage, "isBot" | "language">,
    private readonly now = (): number => performance.now(),
  ) {}

  /** Sends a position, unless the board has it. */
  show(position: Position): void {
    const text = JSON.stringify(position);
    if (text === this.shown) return;
    this.shown = text;
    this.send({ type: "table", ...position, ...this.settings });
  }

  /** Answers any message that has a number as its `id`. */
  async receive(message: unknown): Promise<void> {
    const request = (message ?? {}) as Record<string, unknown>;
    const { id } = request;
    if (typeof id === "number") this.send({ type: "response", id, ...(await this.respond(request)) });
  }

  private async respond(request: Record<string, unknown>): Promise<Partial<ResponseMessage>> {
    const { type, data, move, note, reveals, nonce } = request;
    const now = this.now();
    if (now - (this.asked.at(-BOARD_LIMITS.perSecond) ?? -Infinity) < 1_000) return { error: "RATE_LIMITED" };
    if (this.asked.push(now) > BOARD_LIMITS.perSecond) this.asked.shift();
    if (type === "hash" && fits(data, BOARD_LIMITS.data)) return { hash: keccak256(data) };
    if (type !== "play" || !fits(move, BOARD_LIMITS.move) || !(note === undefined || fits(note, BOARD_LIMITS.note)))
      return { error: "MALFORMED" };
    const error = await this.play({
      move,
      note,
      reveals: reveals === true,
      ...(typeof nonce === "number" && { nonce }),
    });
    return error === undefined ? {} : { error };
  }
}
