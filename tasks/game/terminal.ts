import { createInterface } from "node:readline/promises";
import { setTimeout as delay } from "node:timers/promises";
import { connect, type ContractTypes } from "../../deploy/contracts";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import type { Session } from "../session";

/** A session as the account that looks at it sees it, wherever it is played. */
export interface SeatView {
  readonly phase: string;
  readonly isOver: boolean;
  readonly accounts: readonly string[];
  readonly seat: number | undefined;
  /** Seat that may move, or `anyone`. */
  readonly turn: number | "anyone" | undefined;
  readonly state: string;
  /** Unix seconds. */
  readonly deadline: bigint;
  /** Amount that the account may withdraw now. */
  readonly owed: bigint;
}

/** One account at one session. */
export interface Seat<View extends SeatView> {
  table(): Promise<View>;
  show(): Promise<View>;
  /** Describes how to type a move. */
  hint(view: View): Promise<string>;
  move(text: string): Promise<void>;
  /** Has a missed deadline decided. */
  expire(): Promise<void>;
  withdraw(): Promise<void>;
}

const POLL_MS = 1_000;

/** Plays a session to its end with whoever sits at the terminal. */
export async function playInTerminal<View extends SeatView>(player: Seat<View>, session: Session): Promise<View> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  // Ctrl-C and Ctrl-D: they end a question as q does, and the waiting.
  let isClosed = false;
  terminal.once("close", () => (isClosed = true));
  const ask = (question: string): Promise<string> =>
    terminal.question(question).then(
      (answer) => answer.trim().toLowerCase(),
      (error: NodeJS.ErrnoException) => {
        if (error.code !== "ABORT_ERR") throw error;
        session.say("");
        return "q";
      },
    );
  // Another may have been faster, or the text be no move: the game goes on.
  const attempt = (step: Promise<void>): Promise<void> =>
    step.catch((error: unknown) => {
      if (!(error instanceof TaskError)) throw error;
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
      if (isClosed) return table;
      if (table.isOver) {
        if (table.owed === 0n || !isYes(await ask("Withdraw your balance now? [y/N] "))) return table;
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

const isYes = (answer: string): boolean => answer === "y" || answer === "yes";

/** Connects to a game's rules. Any game has these functions; the name only chooses the interface. */
export const rulesAt = ({ provider, artifacts }: Session, address: string): Promise<ContractTypes["TicTacToe"]> =>
  connect("TicTacToe", address, provider, artifacts);

/** Asks the rules which seat may move; undefined if they fail. */
export async function turnOf(session: Session, rules: string, state: string): Promise<SeatView["turn"]> {
  const turn = await (await rulesAt(session, rules)).turn(state).catch(() => undefined);
  if (turn === undefined) return undefined;
  return turn >= 16n ? "anyone" : Number(turn);
}

export function formatTurn({ turn, seat, deadline }: SeatView): string {
  const whose = turn === seat && seat !== undefined ? "your" : `player ${turn ?? "?"}'s`;
  return `${turn === "anyone" ? "anyone may" : `${whose} turn to`} move until ${formatTime(deadline)}`;
}
