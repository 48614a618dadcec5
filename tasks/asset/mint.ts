import { task } from "hardhat/config";
import { GAME_ASSETS } from "../../protocol/abi/gameAssets";
import { readAssetId } from "../../protocol/game/assetId";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { parseId, parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openMarket } from "../market/market";
import { receiverOf } from "../receivers";

interface MintArgs extends CommonArgs {
  readonly item: string;
  readonly amount: string;
  readonly to?: string;
}

/** The range of token IDs that `asset:mint` minted. */
export interface Minted {
  readonly firstId: bigint;
  /** For a unique item, the ID of the last token minted. For other items, the same as `firstId`. */
  readonly lastId: bigint;
}

withCommonParams(task("asset:mint", "Mints an item. Requires the game's developer or a game operator"))
  .addParam("item", "Item ID, as printed by asset:define")
  .addOptionalParam("amount", "Quantity to mint", "1")
  .addOptionalParam("to", "Recipient (default: the sender)")
  .setAction(async (args: MintArgs, hre): Promise<Minted> => {
    const session = await openSession(hre, args);
    const itemId = parseId("item", args.item);
    const amount = parseWhole("amount", args.amount);
    const to = await receiverOf(session, "to", args.to);
    const parts = readAssetId(itemId);
    if (parts === undefined || parts.serial !== 0n) {
      throw new TaskError(`--item ${args.item}: not an item ID. Use the ID that asset:define printed.`);
    }
    const { assets } = await openMarket(session);

    const data = assets.interface.encodeFunctionData("mint", [to, itemId, amount]);
    const what = `Mint ${amount} of item ${parts.number} (${parts.kind}) of game ${parts.gameId} to ${to}`;
    const contract = await assets.getAddress();
    const receipt = await submit(session, what, { to: contract, data });
    const minted = receipt.logs
      .filter((log) => log.address === contract)
      .map((log) => GAME_ASSETS.parseLog(log))
      .flatMap((event) => {
        if (event?.name === "TransferSingle") return [event.args.id];
        return event?.name === "TransferBatch" ? [...event.args.ids] : [];
      });
    const firstId = minted[0] ?? itemId;
    const lastId = minted[minted.length - 1] ?? itemId;
    session.say(firstId === lastId ? `  id ${firstId}` : `  ids ${firstId} to ${lastId}`);
    session.say(`  supply is now ${await assets.supplyOf(itemId)}, with a cap of ${(await assets.itemOf(itemId)).cap}`);
    return { firstId, lastId };
  });
