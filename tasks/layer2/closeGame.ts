import { task } from "hardhat/config";
import { parseNumber } from "../parseValues";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import { openLayer2, withSequencer, type Layer2, type SequencerArgs } from "./layer2";
import { onLayer2 } from "./onLayer2";
import { enqueue, vaultCall } from "./queue";

withSequencer(withCommonParams(task("layer2:close-game", "Stops a retired game from accepting new wagers on layer 2")))
  .addParam("game", "Game ID")
  .setAction(async (args: SequencerArgs & { readonly game: string }, hre): Promise<readonly bigint[]> => {
    const session = await openSession(hre, args);
    const entries = await closeGame(session, await openLayer2(session, args), parseNumber("game", args.game));
    if (entries.length === 0)
      throw new TaskError(
        `--game ${args.game}: the game is not open on layer 2 in any asset, so there is nothing to close.`,
      );
    return entries;
  });

/**
 * Closes a retired game in every asset in which it is still open, and returns the numbers of the resulting L1 queue
 * entries.
 */
export async function closeGame(session: Session, { contracts, sequencer }: Layer2, gameId: bigint): Promise<bigint[]> {
  const entries: bigint[] = [];
  for (const game of await onLayer2(() => sequencer.games())) {
    if (game.gameId !== gameId || game.retired !== 0) continue;
    const data = contracts.vault.interface.encodeFunctionData("closeGame", [gameId, game.index]);
    const what = `Close game ${gameId} on layer 2 in asset ${game.asset}`;
    entries.push(await enqueue(session, contracts, what, await vaultCall(contracts, data)));
  }
  return entries;
}
