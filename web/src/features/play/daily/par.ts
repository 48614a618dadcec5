import type { RoundSummary } from "../../../../../protocol/game/tableProtocol";

/** Returns how many attempts a run took beyond par. It is negative for a run under par. */
export const overPar = (rounds: readonly RoundSummary[]): number =>
  rounds.reduce((sum, { par, attempts }) => sum + attempts - par, 0);

/** A trophy needs a goal, so a game that reports no rounds has none. */
export const earnsTrophy = (rounds: readonly RoundSummary[]): boolean => rounds.length > 0 && overPar(rounds) <= 0;
