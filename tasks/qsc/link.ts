import { task } from "hardhat/config";
import { symbolOf, unitOf } from "../currency";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { withRoleParams, type RoleArgs } from "../role/act";
import { openSession } from "../session";
import { openToken } from "../openDeployment";
import { parseChainId } from "../parseValues";
import { findCounterpart } from "./counterpart";
import { formatInboundLimit, parseInbound, withInboundParams, type InboundArgs } from "./inbound";
import { actForTokenRole } from "./actForTokenRole";

interface LinkArgs extends RoleArgs, InboundArgs {
  readonly token: string;
  readonly chain: string;
  readonly counterpart?: string;
}

withInboundParams(
  withRoleParams(
    task("qsc:link", "Permanently links a token to its counterpart on another chain. Run this on both chains"),
  ),
)
  .addParam("token", "Address or symbol of the token")
  .addParam("chain", "Chain ID of the counterpart's chain")
  .addOptionalParam(
    "counterpart",
    "Address of the token or its lockbox on the other chain (default: looked up through that chain's deployment file)",
  )
  .setAction(async (args: LinkArgs, hre): Promise<{ readonly transaction: string | undefined }> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    if (chainId === session.chainId) {
      throw new TaskError(
        `Cannot link to chain ${chainId} because you are connected to that chain. Set --chain to the ID of the other ` +
          "chain.",
      );
    }
    const token = await openToken(session, args.token);
    const address = await token.getAddress();
    const symbol = await symbolOf(token);
    const unit = await unitOf(token);
    const isHome = args.counterpart === undefined && (await token.HOME_CHAIN_ID()) === chainId;
    const counterpart = await findCounterpart(session, {
      named: args.counterpart,
      chainId,
      symbol,
      token: address,
      isHome,
    });
    const inbound = parseInbound(unit, args);
    const data = token.interface.encodeFunctionData("link", [chainId, counterpart, inbound]);
    const limit = formatInboundLimit(unit, inbound);
    const what = `Permanently link ${symbol} to ${counterpart} on chain ${chainId}, with an inbound limit of ${limit}`;
    const result = await actForTokenRole({ session, args }, token, ["linker"], what, data);
    const { from } = await token.inboundLimit(chainId);
    if (from !== 0n) session.say(`  incoming transfers are accepted from ${formatTime(from)} onward`);
    return { transaction: result.outcome === "executed" ? result.receipt.hash : undefined };
  });
