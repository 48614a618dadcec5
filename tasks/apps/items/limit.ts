import { task } from "hardhat/config";
import { parseChainId, parseId } from "../../parseValues";
import { actForRole, withRoleParams, type RoleArgs } from "../../role/act";
import { openSession } from "../../session";
import { openBridge, parseItemAmount } from "./openBridge";
import { requireItem } from "../../game/knownIds";

interface LimitArgs extends RoleArgs {
  readonly chain: string;
  readonly item: string;
  readonly limit?: string;
}

withRoleParams(
  task(
    "asset:limit",
    "Shows or raises the daily limit on the quantity of an item that can be bridged from another chain",
  ),
)
  .addParam("chain", "ID of the source chain")
  .addParam("item", "Item ID")
  .addOptionalParam("limit", "New daily limit. It can never be lowered. Set the same limit on the other chain")
  .setAction(async (args: LimitArgs, hre) => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    const id = parseId("item", args.item);
    const { deploymentFile, address, end } = await openBridge(session);
    await requireItem(session, "item", id);
    const { capacity, available } = await end.inboundLimit(chainId, id);
    session.say(`Daily limit from chain ${chainId}: ${capacity} items, of which ${available} are available now`);
    if (args.limit === undefined) return { capacity, available };
    const data = end.interface.encodeFunctionData("raiseLimit", [chainId, id, parseItemAmount("limit", args.limit)]);
    return actForRole({ session, args, deploymentFile }, `Raise the daily limit to ${args.limit}`, {
      to: address,
      data,
    });
  });
