import { LIVE_CALL_GAS } from "./live";

/**
 * The gas limit per rules call with which each sample game is registered. It is at least 1.5 times the gas that the
 * game's most expensive call uses.
 */
export const SAMPLE_CALL_GAS = {
  TicTacToe: 10_000,
  RockPaperScissors: 15_000,
  LiarsDice: 60_000,
  Heist: 40_000,
  Putt: 800_000,
  LightCycles: LIVE_CALL_GAS,
} as const;
