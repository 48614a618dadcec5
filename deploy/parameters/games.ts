import type { SAMPLE_CALL_GAS } from "../../protocol/game/sampleCallGas";
import { DeploymentError } from "../deploymentError";
import type { EnvironmentReader } from "./environment";

/** The games, on the home chain. */
export interface GameParameters {
  /** Division of revenue for games registered before `setShares` changes it, in basis points; 10,000 in all. */
  readonly developerBps: bigint;
  readonly stakersBps: bigint;
  readonly treasuryBps: bigint;
  /** Part of a sale of items that is the item's game's revenue, in basis points. */
  readonly marketFeeBps: bigint;
  /** Games to create and register, in this order. Heist must be linked with its number, which a site's launch does. */
  readonly samples: readonly Exclude<keyof typeof SAMPLE_CALL_GAS, "Heist">[];
}

/** The white paper leaves the parts open; the environment may say otherwise. */
export const LIVE_GAMES: GameParameters = {
  developerBps: 7_000n,
  stakersBps: 2_000n,
  treasuryBps: 1_000n,
  // The usual fee of markets. PARAMETERS can change it.
  marketFeeBps: 250n,
  // Whoever wants one there registers it.
  samples: [],
};

/** As on a live network, and something to play. */
export const LOCAL_GAMES: GameParameters = { ...LIVE_GAMES, samples: ["TicTacToe", "RockPaperScissors", "LiarsDice"] };

/** `Marketplace.MAX_FEE_BPS` */
const MAX_MARKET_FEE_BPS = 1_000n;

export function readGames(read: EnvironmentReader): GameParameters {
  const marketFeeBps = read.integer("MARKET_FEE_BPS", LIVE_GAMES.marketFeeBps);
  return { ...LIVE_GAMES, ...read.integers("GAME_SHARES", "developerBps", "stakersBps", "treasuryBps"), marketFeeBps };
}

/** Refuses shares that are not whole, a fee above the market's bound, and sample games on a live network. */
export function validateGames(games: GameParameters, live: boolean): void {
  const whole = games.developerBps + games.stakersBps + games.treasuryBps;
  if (whole !== 10_000n) {
    throw new DeploymentError(`must add up to 10000 basis points, but add up to ${whole}.`, { key: "GAME_SHARES" });
  }
  if (games.marketFeeBps > MAX_MARKET_FEE_BPS) {
    throw new DeploymentError(
      `must be at most ${MAX_MARKET_FEE_BPS} basis points (10%), but is ${games.marketFeeBps}.`,
      {
        key: "MARKET_FEE_BPS",
      },
    );
  }
  if (live && games.samples.length > 0) {
    throw new DeploymentError("sample games cannot be deployed on a live network.", { key: "games.samples" });
  }
}
