import { keccak256 } from "ethers";
import { ABSENT } from "../../protocol/game/live";
import {
  BOARD_LIMITS,
  SUMMARY_LIMITS,
  type ResponseMessage,
  type BoardError,
  type GameSummary,
  type HostMessage,
  type RoundSummary,
  type TableMessage,
} from "../../protocol/game/tableProtocol";
import { isHexBytes } from "../../protocol/hex";

/** The state of a table from the point of view of one seat. */
export type Position = Omit<TableMessage, "type" | "isBot" | "language">;

/** The settings of a `BoardHost` that stay the same for a whole game. */
export interface HostOptions extends Pick<TableMessage, "isBot" | "language"> {
  /** Called with each valid summary that the board sends. The board is untrusted, so use it only for display. */
  readonly onSummary?: (summary: GameSummary) => void;
  /** In a real-time match, called with each valid input that the board sets. Pass it to `MatchPlayer.input`. */
  readonly onInput?: (value: number) => void;
}

/** A move submitted by a board, which is a game's user interface. Byte fields are hex strings. */
export interface Move {
  readonly move: string;
  readonly note?: string | undefined;
  readonly reveals?: boolean;
  /** The nonce of the position that the move was made for. If omitted, the move applies to the current position. */
  readonly nonce?: number;
}

/**
 * Submits a move for one seat at one table. Resolves to `undefined` if the move is accepted, or to an error code if it
 * is rejected.
 */
export type Play = (move: Move) => Promise<BoardError | undefined>;

const fits = (value: unknown, bytes: number): value is string =>
  typeof value === "string" && value.length <= 2 + 2 * bytes && isHexBytes(value);

const isScore = (value: unknown): boolean =>
  typeof value === "number" && Number.isInteger(value) && Math.abs(value) <= SUMMARY_LIMITS.score;

const areScores = (value: unknown): value is number[] =>
  Array.isArray(value) && value.length <= SUMMARY_LIMITS.scores && Array.from(value).every(isScore);

const isAttempts = (value: unknown): boolean =>
  typeof value === "number" && Number.isInteger(value) && value >= 1 && value <= SUMMARY_LIMITS.attempts;

const areRounds = (value: unknown): value is RoundSummary[] =>
  Array.isArray(value) &&
  value.length <= SUMMARY_LIMITS.rounds &&
  Array.from(value).every((round) => isAttempts(round?.par) && isAttempts(round?.attempts));

const isInput = (value: unknown): value is number => typeof value === "number" && (value & ABSENT) === value;

const isDuration = (value: unknown): value is number =>
  typeof value === "number" && value >= 0 && value <= SUMMARY_LIMITS.animationMs;

/**
 * Implements the host's side of the table protocol. It sends positions to an untrusted board (a game's user interface,
 * running in an iframe or a game engine), and validates and rate-limits the board's requests.
 */
export class BoardHost {
  private shown = "";
  /** The timestamps of the most recent requests that passed the rate limit, in milliseconds. */
  private readonly asked: number[] = [];

  constructor(
    private readonly send: (message: HostMessage) => void,
    private readonly play: Play,
    private readonly options: HostOptions,
    private readonly now = (): number => performance.now(),
  ) {}

  /** Sends a position to the board, unless it is identical to the last position that was sent. */
  show(position: Position): void {
    const text = JSON.stringify(position);
    if (text === this.shown) return;
    this.shown = text;
    const { isBot, language } = this.options;
    this.send({ type: "table", ...position, isBot, language });
  }

  /**
   * Handles a request from the board and sends the response. An input has no response and no rate limit, because only
   * the newest one counts. Other messages without a numeric `id` are ignored.
   */
  async receive(message: unknown): Promise<void> {
    const request = (message ?? {}) as Record<string, unknown>;
    const { id, type, value } = request;
    if (type === "input" && isInput(value)) this.options.onInput?.(value);
    else if (typeof id === "number") this.send({ type: "response", id, ...(await this.respond(request)) });
  }

  private async respond(request: Record<string, unknown>): Promise<Partial<ResponseMessage>> {
    const { type, data, move, note, reveals, nonce } = request;
    const now = this.now();
    if (now - (this.asked.at(-BOARD_LIMITS.perSecond) ?? -Infinity) < 1_000) return { error: "RATE_LIMITED" };
    if (this.asked.push(now) > BOARD_LIMITS.perSecond) this.asked.shift();
    if (type === "hash" && fits(data, BOARD_LIMITS.data)) return { hash: keccak256(data) };
    if (type === "summary") return this.summarize(request);
    if (type !== "play" || !fits(move, BOARD_LIMITS.move) || !(note === undefined || fits(note, BOARD_LIMITS.note))) {
      return { error: "MALFORMED" };
    }
    const error = await this.play({
      move,
      note,
      reveals: reveals === true,
      ...(typeof nonce === "number" && { nonce }),
    });
    return error === undefined ? {} : { error };
  }

  private summarize({ scores, rounds, animationMs = 0 }: Record<string, unknown>): Partial<ResponseMessage> {
    if (!(scores === undefined || areScores(scores)) || !isDuration(animationMs)) return { error: "MALFORMED" };
    if (!(rounds === undefined || areRounds(rounds))) return { error: "MALFORMED" };
    this.options.onSummary?.({ scores, animationMs, ...(rounds && { rounds }) });
    return {};
  }
}
