import type { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";
import type { EnvironmentReader } from "./environment";
import type { Report } from "./problems";

/** The parameters of the game contracts on the home chain. */
export interface GameParameters {
  /**
   * The developer's share of a game's revenue, in basis points. The three shares must add up to 10,000, and apply to
   * games that are registered before `setShares` changes them.
   */
  readonly developerBps: bigint;
  readonly stakersBps: bigint;
  readonly treasuryBps: bigint;
  /**
   * The marketplace fee on an item sale, in basis points. It counts as revenue of the game that the item belongs to.
   */
  readonly marketFeeBps: bigint;
  /**
   * The sample games to deploy and register, in order. Heist is excluded because it must be linked to its game ID,
   * which happens when a site is launched. Putt and LightCycles are excluded because only a site can run a daily
   * challenge or referee a real-time match.
   */
  readonly samples: readonly Exclude<keyof typeof SAMPLE_CALL_GAS, "Heist" | "Putt" | "LightCycles">[];
}

/** The defaults for a live network. The environment can override the revenue shares. */
export const LIVE_GAMES: GameParameters = {
  developerBps: 7_000n,
  stakersBps: 2_000n,
  treasuryBps: 1_000n,
  // This is a typical marketplace fee. The `PARAMETERS` role can change it.
  marketFeeBps: 250n,
  // Anyone who wants a sample game on a live network can register it separately.
  samples: [],
};

/** The defaults for a local network: those of a live network, plus three sample games. */
export const LOCAL_GAMES: GameParameters = { ...LIVE_GAMES, samples: ["TicTacToe", "RockPaperScissors", "LiarsDice"] };

/** Mirrors `Marketplace.MAX_FEE_BPS`. */
const MAX_MARKET_FEE_BPS = 1_000n;

export function readGames(read: EnvironmentReader): GameParameters {
  const marketFeeBps = read.integer("MARKET_FEE_BPS", LIVE_GAMES.marketFeeBps);
  return { ...LIVE_GAMES, ...read.integers("GAME_SHARES", "developerBps", "stakersBps", "treasuryBps"), marketFeeBps };
}

/**
 * Reports revenue shares that do not add up to 100%, a marketplace fee above its maximum, and sample games on a live
 * network.
 */
export function validateGames(games: GameParameters, live: boolean, report: Report): void {
  const { marketFeeBps, samples } = games;
  const whole = games.developerBps + games.stakersBps + games.treasuryBps;
  if (whole !== 10_000n) report("GAME_SHARES", `must add up to 10000 basis points, but add up to ${whole}.`);
  if (marketFeeBps > MAX_MARKET_FEE_BPS) {
    report("MARKET_FEE_BPS", `must be at most ${MAX_MARKET_FEE_BPS} basis points (10%), but is ${marketFeeBps}.`);
  }
  if (live && samples.length > 0) report("games.samples", "sample games cannot be deployed on a live network.");
}
