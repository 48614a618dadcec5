import { task } from "hardhat/config";
import { ROLLUP_VAULT } from "../../protocol/abi/rollupVault";
import { parseNumber } from "../parseValues";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import { openLayer2, withSequencer, type Layer2 } from "./layer2";
import type { SequencerArgs } from "../sequencerClient";
import { onLayer2 } from "./onLayer2";
import { enqueue, vaultCall } from "./queue";
import { followedBy } from "../dryRun/dryRun";

withSequencer(
  withCommonParams(task("layer2:close-game", "Stops a retired game from accepting new wagers on layer 2"), "entries"),
)
  .addParam("game", "Game ID")
  .setAction(async (args: SequencerArgs & { readonly game: string }, hre): Promise<readonly bigint[]> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    const entries = await changeGame(session, layer2, "closeGame", parseNumber("game", args.game));
    if (entries.length === 0) {
      throw new TaskError(
        `--game ${args.game}: the game is not open on layer 2 in any asset, so there is nothing to close.`,
      );
    }
    return entries;
  });

withSequencer(
  withCommonParams(task("layer2:reopen-game", "Lets a reinstated game accept wagers on layer 2 again"), "entries"),
)
  .addParam("game", "Game ID")
  .setAction(async (args: SequencerArgs & { readonly game: string }, hre): Promise<readonly bigint[]> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    const entries = await changeGame(session, layer2, "reopenGame", parseNumber("game", args.game));
    if (entries.length === 0) {
      throw new TaskError(
        `--game ${args.game}: the game is not closed on layer 2 in any asset, so there is nothing to reopen.`,
      );
    }
    return entries;
  });

/**
 * Closes or reopens a game in every asset in which that is still necessary, and returns the numbers of the resulting L1
 * queue entries.
 */
export async function changeGame(
  session: Session,
  { contracts, sequencer }: Layer2,
  method: "closeGame" | "reopenGame",
  gameId: bigint,
): Promise<bigint[]> {
  const closes = method === "closeGame";
  const entries: bigint[] = [];
  const steps = (await onLayer2(() => sequencer.games()))
    .filter((game) => game.gameId === gameId && (game.retired !== 0) !== closes)
    .map(({ index, asset }) => ({
      what: `${closes ? "Close" : "Reopen"} game ${gameId} on layer 2 in asset ${asset}`,
      data: ROLLUP_VAULT.encodeFunctionData(method, [gameId, index]),
    }));
  for (const [position, { what, data }] of steps.entries()) {
    const later = steps.slice(position + 1).map((step) => step.what);
    const call = await vaultCall(contracts, data);
    entries.push(await followedBy(later, () => enqueue(session, contracts, what, call)));
  }
  return entries;
}
