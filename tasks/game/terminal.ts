import { createInterface } from "node:readline/promises";
import { setTimeout as delay } from "node:timers/promises";
import { connect, type ContractTypes } from "../../deploy/contracts";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import type { Board, Position } from "./board";
import { printable } from "../../sdk/printable";
import { isDryRun } from "../dryRun/dryRun";

/** A game session from the point of view of one account, on either layer 1 or layer 2. */
export interface SeatView {
  readonly phase: string;
  readonly isOver: boolean;
  readonly accounts: readonly string[];
  readonly seat: number | undefined;
  /** The seat whose turn it is, or `anyone` if any player can move. */
  readonly turn: number | "anyone" | undefined;
  readonly state: string;
  /** Deadline for the next move, in Unix seconds. */
  readonly deadline: bigint;
  /** Amount that the account may withdraw now. */
  readonly owed: bigint;
}

/** The actions that one account can take in one game session. */
export interface Seat<View extends SeatView> {
  table(): Promise<View>;
  show(): Promise<View>;
  /** Describes how to type a move. */
  hint(view: View): Promise<string>;
  move(text: string): Promise<void>;
  /** Resolves the session after a missed deadline. */
  expire(): Promise<void>;
  withdraw(): Promise<void>;
}

const POLL_MS = 1_000;

/**
 * Plays a session interactively in the terminal, until it ends or the user quits. A dry run only shows it.
 * @throws TaskError after Ctrl-C or Ctrl-D, which keeps the command's record, so that it can go on with this session.
 */
export async function playInTerminal<View extends SeatView>(player: Seat<View>, session: Session): Promise<View> {
  if (isDryRun()) return player.show();
  // Each move is chosen from the current board, so a later run need not replay any of them.
  session.record.continueFromChain();
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const closed = new AbortController();
  terminal.once("close", () => closed.abort());
  const ask = (question: string): Promise<string> =>
    terminal.question(printable(question), { signal: closed.signal }).then(
      (answer) => answer.trim().toLowerCase(),
      (error: NodeJS.ErrnoException) => {
        if (error.code !== "ABORT_ERR" && !closed.signal.aborted) throw error;
        session.say("");
        throw interrupted();
      },
    );
  // Print task errors and continue, because the move may be mistyped or another player may have acted first.
  const attempt = (step: Promise<void>): Promise<void> =>
    step.catch((error: unknown) => {
      if (!(error instanceof TaskError) || session.record.stepInFlight !== undefined) throw error;
      session.say(`  ${error.message}`);
    });
  try {
    let shown = "";
    for (;;) {
      const table = await player.table();
      const key = `${table.phase} ${table.state} ${table.accounts.length}`;
      const changed = key !== shown;
      if (changed) await player.show();
      shown = key;
      if (table.isOver && table.owed === 0n) return table;
      if (closed.signal.aborted && table.seat === undefined) return table;
      if (closed.signal.aborted) throw interrupted();
      if (table.isOver) {
        if (!isYes(await ask("Withdraw your balance now? [y/N] "))) return table;
        await player.withdraw();
        return await player.table();
      }
      const mine = table.turn === "anyone" || (table.turn === table.seat && table.seat !== undefined);
      if (table.phase === "playing" && (await session.time()) > table.deadline) {
        const answer = await ask("The deadline has passed. Resolve the timeout? [y/N], q quits> ");
        if (answer === "q") return table;
        if (isYes(answer)) await attempt(player.expire());
      } else if (table.phase === "playing" && mine && table.seat !== undefined) {
        const text = await ask(`Your move, ${await player.hint(table)}; Enter refreshes, q quits> `);
        if (text === "q") return table;
        if (text !== "") await attempt(player.move(text));
      } else {
        if (changed) session.say("  waiting for the other players (Ctrl-C exits this program, but the game continues)");
        await delay(POLL_MS);
      }
    }
  } finally {
    terminal.close();
  }
}

/**
 * Converts a typed move to hex. A commitment has a random secret, so the command's record keeps the result.
 * @param where Prefix for the error message if the text is not a valid move.
 */
export function encodeMove(
  session: Session,
  board: Board,
  position: Position,
  text: string,
  where: string,
): Promise<string> {
  const encoding = session.remember(`move ${text}`, () => board.move(text.trim(), position));
  return encoding.catch((cause: Error) => {
    throw new TaskError(`${where}${cause.message}`, cause);
  });
}

const interrupted = (): TaskError => new TaskError("This program was interrupted, but the game continues.");

const isYes = (answer: string): boolean => answer === "y" || answer === "yes";

/**
 * Connects to a game's rules contract. All games implement the same functions, so the `TicTacToe` ABI works for any of
 * them.
 */
export const rulesAt = ({ provider, artifacts }: Session, address: string): Promise<ContractTypes["TicTacToe"]> =>
  connect("TicTacToe", address, provider, artifacts);

/** Queries the rules contract for the seat whose turn it is. Returns undefined if the call fails. */
export async function turnOf(session: Session, rules: string, state: string): Promise<SeatView["turn"]> {
  const turn = await (await rulesAt(session, rules)).turn(state).catch(() => undefined);
  if (turn === undefined) return undefined;
  return turn >= 16n ? "anyone" : Number(turn);
}

export function formatTurn({ turn, seat, deadline }: SeatView): string {
  const whose = turn === seat && seat !== undefined ? "your" : `player ${turn ?? "?"}'s`;
  return `${turn === "anyone" ? "anyone may" : `${whose} turn to`} move until ${formatTime(deadline)}`;
}
