/** Gas that the sample games are registered with: at least half as much again as their heaviest call uses. */
export const SAMPLE_CALL_GAS = {
  TicTacToe: 10_000,
  RockPaperScissors: 15_000,
  LiarsDice: 60_000,
  Heist: 40_000,
} as const;
