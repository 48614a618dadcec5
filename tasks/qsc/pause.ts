import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { symbolOf } from "../currency";
import { withRoleParams, type RoleArgs } from "../role/act";
import { openSession } from "../session";
import { submit } from "../transactions/submit";
import { openBridgedToken } from "./openBridge";
import { actForTokenRole, asNeeded } from "./actForTokenRole";

interface PauseArgs extends RoleArgs {
  readonly token: string;
  readonly unpause: boolean;
}

withRoleParams(
  task("qsc:pause", "Pauses a token's transfers, issuance and bridging, or pauses a lockbox. Refunds are never paused"),
)
  .addParam("token", "Address or symbol of the token, or the address of a lockbox")
  .addFlag("unpause", "Unpause instead of pausing")
  .setAction(async (args: PauseArgs, hre): Promise<{ readonly paused: boolean }> => {
    const session = await openSession(hre, args);
    const { token, bridge } = await openBridgedToken(session, args.token);
    const name = `${token === bridge ? "" : "the lockbox of "}${await symbolOf(token)}`;
    const data = args.unpause
      ? bridge.interface.encodeFunctionData("unpause")
      : bridge.interface.encodeFunctionData("pause");
    const what = `${args.unpause ? "Unpause" : "Pause"} ${name}`;
    const needsNoRole = args.unpause && args.safe === undefined && (await bridge.defaultAdmin()) === ZeroAddress;
    if (needsNoRole) await submit(session, what, { to: await bridge.getAddress(), data });
    else await actForTokenRole(asNeeded({ session, args }), bridge, ["pauser"], what, data);
    const paused = await bridge.paused();
    session.say(`  ${name} is ${paused ? "paused" : "running"}`);
    return { paused };
  });
