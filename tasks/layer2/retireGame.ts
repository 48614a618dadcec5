import { task } from "hardhat/config";
import { taskCommand } from "../../runtime/hints";
import { parseNumber } from "../parseValues";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import { changeGame } from "./closeGame";
import { openLayer2, withSequencer } from "./layer2";
import { sequencerUrl, type SequencerArgs } from "../sequencerClient";
import { submitFirst } from "../transactions/submit";
import { openGames } from "../game/openGames";

withSequencer(withCommonParams(task("game:retire", "Permanently retires a game, and closes it on layer 2"), "entries"))
  .addParam("game", "Game ID")
  .setAction(async (args: SequencerArgs & { readonly game: string }, hre): Promise<readonly bigint[]> => {
    const session = await openSession(hre, args);
    const { registry } = await openGames(session);
    const gameId = parseNumber("game", args.game);
    const layer2 = sequencerUrl(args) === undefined ? undefined : await openLayer2(session, args);
    const data = registry.interface.encodeFunctionData("retire", [gameId]);
    const what = `Permanently retire game ${gameId}. No new sessions or channels can start, and its quests end. Its items can still be minted and sold`;
    await submitFirst(session, what, { to: await registry.getAddress(), data });
    const close = `${taskCommand("layer2:close-game")} --network ${session.network} --game ${gameId} --sequencer <url>`;
    const remedy = `If the game is listed on layer 2, it accepts wagers there until someone runs:\n  ${close}`;
    if (layer2 === undefined) {
      session.say(`  ${remedy}`);
      return [];
    }
    return changeGame(session, layer2, "closeGame", gameId).catch((error: unknown) => {
      throw error instanceof TaskError
        ? new TaskError(`The game is retired, but closing it on layer 2 failed: ${error.message}\n${remedy}`, error)
        : error;
    });
  });
