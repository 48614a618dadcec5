import { task } from "hardhat/config";
import { parseChainId, parseWhole } from "../../parseValues";
import { actForRole, withRoleParams, type RoleArgs } from "../../role/act";
import { openSession } from "../../session";
import { openBridge, parseItemAmount } from "./openBridge";

interface LimitArgs extends RoleArgs {
  readonly chain: string;
  readonly item: string;
  readonly limit?: string;
}

withRoleParams(task("asset:limit", "Shows or raises how many pieces of an item may arrive from a chain in a day"))
  .addParam("chain", "Id of the chain that they come from")
  .addParam("item", "Id of the item")
  .addOptionalParam("limit", "A higher limit, which can never be lowered; set the same one on that chain")
  .setAction(async (args: LimitArgs, hre) => {
    const session = await openSession(hre, args);
    const [chainId, id] = [parseChainId("chain", args.chain), parseWhole("item", args.item)];
    const { deploymentFile, address, end } = await openBridge(session);
    const { capacity, available } = await end.inboundLimit(chainId, id);
    session.say(`${capacity} pieces a day may arrive from chain ${chainId}, and ${available} now`);
    if (args.limit === undefined) return { capacity, available };
    const data = end.interface.encodeFunctionData("raiseLimit", [chainId, id, parseItemAmount("limit", args.limit)]);
    return actForRole({ session, args, deploymentFile }, `Raise that limit to ${args.limit}`, { to: address, data });
  });
