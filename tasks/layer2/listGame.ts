import { task } from "hardhat/config";
import { parseNumber } from "../parseValues";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { openAsset, openRollup, withAsset } from "./layer2";
import { enqueue, vaultCall } from "./queue";

interface ListGameArgs extends CommonArgs {
  readonly game: string;
  readonly asset: string;
}

withAsset(
  withCommonParams(task("layer2:list-game", "Lists a registered game on layer 2, with wagers in one asset"), "entry"),
)
  .addParam("game", "Game ID")
  .setAction(async (args: ListGameArgs, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const contracts = await openRollup(session);
    const gameId = parseNumber("game", args.game);
    const asset = await openAsset(session, contracts, args.asset);
    const data = contracts.vault.interface.encodeFunctionData("listGame", [gameId, asset.number]);
    const what = `List game ${gameId} on layer 2, with wagers in ${args.asset}`;
    return enqueue(session, contracts, what, await vaultCall(contracts, data));
  });
