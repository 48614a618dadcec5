import { useSignal } from "@preact/signals";
import { createContext } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import type { GameSummary } from "../../../../../protocol/game/tableProtocol";
import type { Position } from "../../../../../sdk/board/host";

/** How long the last move stays in view before the result card covers it, unless the board asks for longer. */
const LAST_MOVE_MS = 900;

/** What a `Stage` tells its `ResultCard` about the finished game. */
export interface EndedGame {
  readonly game: HostedGame;
  /** The display name of each seat's player. */
  readonly names: readonly string[];
  /** Undefined for a spectator. */
  readonly seat: number | undefined;
  readonly shares: readonly number[];
  /** Each seat's score, if the board reported one. */
  readonly scores: readonly number[] | undefined;
  /** The rounds of a single-player game, if the board reported them. */
  readonly rounds: GameSummary["rounds"];
  /** True if the game ended while this page was open. */
  readonly isFresh: boolean;
  /** Absent if the page has no board, as after a real-time match that it did not play. */
  readonly showBoard?: () => void;
  /** Absent after a real-time match, whose inputs are not recorded. The same goes for `verify`. */
  readonly replay?: () => void;
  readonly verify?: () => void;
}

export const EndedGameContext = createContext<EndedGame | undefined>(undefined);

/**
 * Decides when a game's result is shown. A game that ends on screen first lets its board finish the last animation. The
 * wait is measured from the end of the game, so a board cannot extend it by sending more summaries.
 */
export function useEnding(position: Position | undefined) {
  const summary = useSignal<GameSummary>({});
  const hasWaited = useSignal(false);
  const hasRun = useRef(false);
  const endedAt = useRef<number | undefined>(undefined);
  const isOver = Boolean(position?.shares);
  hasRun.current ||= position?.shares === null;
  endedAt.current = isOver ? (endedAt.current ?? performance.now()) : undefined;
  const { scores, rounds, animationMs = 0 } = summary.value;
  useEffect(() => {
    // A player's own last move is shown before it is confirmed, so an ending can be taken back.
    if (endedAt.current === undefined) {
      hasWaited.value = false;
      return;
    }
    const left = endedAt.current + Math.max(LAST_MOVE_MS, animationMs) - performance.now();
    const timer = setTimeout(() => {
      hasWaited.value = true;
    }, left);
    return () => clearTimeout(timer);
  }, [isOver, animationMs]);
  return {
    isShown: isOver && (hasWaited.value || !hasRun.current),
    isFresh: hasRun.current,
    scores: scores?.length === position?.seats ? scores : undefined,
    rounds,
    onSummary: (next: GameSummary): void => {
      summary.value = next;
    },
  };
}

/** Returns true if this device had not finished a game of this kind when the component mounted. */
export function useFirstGame({ path }: HostedGame, isFinished: boolean): boolean {
  const key = `finished ${path}`;
  useEffect(() => void (isFinished && localStorage.setItem(key, "")), [isFinished]);
  return useRef(localStorage.getItem(key) === null).current;
}
