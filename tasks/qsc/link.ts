import { task } from "hardhat/config";
import { symbolOf, unitOf } from "../currency";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { withSafeParam, type SafeArgs } from "../role/print";
import { openSession } from "../session";
import { openToken } from "../openDeployment";
import { parseChainId } from "../parseValues";
import { findCounterpart } from "./counterpart";
import { formatInboundLimit, parseInbound, withInboundParams, type InboundArgs } from "./inbound";
import { actForTokenRole } from "./tokenRole";

interface LinkArgs extends SafeArgs, InboundArgs {
  readonly token: string;
  readonly chain: string;
  readonly counterpart?: string;
}

withInboundParams(
  withSafeParam(task("qsc:link", "Names a token's counterpart on another chain, for good; needed on both chains")),
)
  .addParam("token", "The token: its address, or its symbol")
  .addParam("chain", "Chain id of the counterpart")
  .addOptionalParam(
    "counterpart",
    "The token on that chain, or its lockbox; default: what the record of that chain's deployment leads to",
  )
  .setAction(async (args: LinkArgs, hre): Promise<{ readonly transaction: string | undefined }> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    if (chainId === session.chainId) throw new TaskError(`--chain ${chainId}: this is that chain`);
    const token = await openToken(session, args.token);
    const [address, symbol, unit] = [await token.getAddress(), await symbolOf(token), await unitOf(token)];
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
    const what = `Link ${symbol} to ${counterpart} on chain ${chainId}, for good; it may release ${limit}`;
    const receipt = await actForTokenRole({ session, args }, token, ["LINKER_ROLE"], what, data);
    const { from } = await token.inboundLimit(chainId);
    if (from !== 0n) session.say(`  it releases from ${formatTime(from)} on`);
    return { transaction: receipt?.hash };
  });
