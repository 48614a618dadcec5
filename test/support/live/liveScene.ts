import type { TableSettings } from "../../../protocol/api/lobby";
import { LIVE_TABLE } from "../../../protocol/game/live";
import { withScene, type Scene } from "../scenes/layer2Scene";
import { mockLiveCode, sourceOf } from "./liveTables";

/** The scene's limit on wagers at fast tables, in wei. */
export const FAST_STAKE = 10n ** 16n;
/** Each player's balance at the start, in wei. */
export const FUNDS = 2n * FAST_STAKE;
/** The settings of the free real-time table for two players. */
export const LIVE_FREE: TableSettings = { gameId: 1, stake: "0", seats: 2, ...LIVE_TABLE };
export const LIVE_WAGER: TableSettings = { ...LIVE_FREE, stake: "100" };

/** Runs a test with a real sequencer whose game is `LiveGameMock`. The test also gets that contract's bytecode. */
export async function withLiveScene(test: (scene: Scene, code: string) => Promise<void>): Promise<void> {
  const code = await mockLiveCode();
  const play = (scene: Scene) => test(scene, code);
  await withScene(() => undefined, FUNDS, play, { codes: sourceOf(code) });
}
