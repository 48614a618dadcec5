import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { GAME_ASSETS } from "../../protocol/abi/gameAssets";
import { KIND, type KindName } from "../../protocol/game/assetId";
import { openMarket } from "../market/market";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { parseBps, parseId, parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit, eventIn } from "../transactions/submit";
import { receiverOf } from "../receivers";

interface DefineArgs extends CommonArgs {
  readonly game: string;
  readonly kind: string;
  readonly cap: string;
  readonly unique?: boolean;
  readonly bound?: boolean;
  readonly royalty: string;
  readonly royaltyTo?: string;
  readonly uri: string;
}

export interface DefinedItem {
  readonly itemId: bigint;
}

withCommonParams(
  task(
    "asset:define",
    "Defines a new item, which asset:mint can then mint. Requires the game's developer or a game operator",
  ),
)
  .addParam("game", "Game ID")
  .addParam("kind", "Kind of item: character, item or equipment")
  .addParam("cap", "Maximum quantity that can ever be minted. It cannot be changed")
  .addFlag("unique", "Give each minted token its own ID. Characters are always unique")
  .addFlag("bound", "Make the item non-transferable")
  .addOptionalParam("royalty", "Royalty as a percentage of each sale, at most 10. It can only be lowered later", "0")
  .addOptionalParam("royaltyTo", "Recipient of the royalty (default: the sender)")
  .addOptionalParam("uri", "URI of the item's metadata", "")
  .setAction(async (args: DefineArgs, hre): Promise<DefinedItem> => {
    if (!Object.hasOwn(KIND, args.kind)) {
      throw new TaskError(`--kind ${args.kind}: expected character, item or equipment.`);
    }
    const kind = args.kind as KindName;
    const session = await openSession(hre, args);
    const gameId = parseId("game", args.game);
    const { assets } = await openMarket(session);
    const royaltyBps = parseBps("royalty", args.royalty, await assets.MAX_ROYALTY_BPS());
    const receiver = await receiverOf(session, "royalty-to", args.royaltyTo);
    const item = {
      kind: KIND[kind],
      unique: kind === "character" || args.unique === true,
      bound: args.bound === true,
      cap: parseWhole("cap", args.cap),
      royaltyReceiver: royaltyBps === 0n ? ZeroAddress : receiver,
      royaltyBps,
      uri: args.uri,
    };

    const traits = [...(item.unique ? ["unique"] : []), ...(item.bound ? ["bound"] : []), kind].join(" ");
    const what = `Define an item in game ${gameId}: ${traits}, maximum supply ${item.cap}, royalty ${args.royalty} %`;
    const contract = await assets.getAddress();
    const data = assets.interface.encodeFunctionData("defineItem", [gameId, item]);
    const receipt = await submit(session, what, { to: contract, data });
    const itemId = eventIn(receipt, assets, GAME_ASSETS, "ItemDefined").itemId;
    session.say(`  item ${itemId}`);
    return { itemId };
  });
