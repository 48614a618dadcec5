import { task } from "hardhat/config";
import { symbolOf } from "../currency";
import { withSafeParam, type SafeArgs } from "../role/print";
import { openSession } from "../session";
import { openBridgedToken } from "./openBridge";
import { actForTokenRole } from "./tokenRole";

interface PauseArgs extends SafeArgs {
  readonly token: string;
  readonly unpause: boolean;
}

withSafeParam(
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
    await actForTokenRole({ session, args }, bridge, ["PAUSER_ROLE"], what, data);
    const paused = await bridge.paused();
    session.say(`  ${name} is ${paused ? "paused" : "running"}`);
    return { paused };
  });
