import { task } from "hardhat/config";
import { symbolOf } from "../currency";
import { openSession } from "../session";
import { withLogParam, withSessionParams, type LogArgs } from "../taskParams";
import { listLinks } from "./listLinks";
import { listPowers, type TokenRoleMembers } from "./listPowers";
import { openBridgedToken } from "./openBridge";

withLogParam(withSessionParams(task("qsc:show", "Shows who has power over a token or lockbox, and all of its links")))
  .addParam("token", "Address or symbol of the token, or the address of a lockbox")
  .setAction(async (args: LogArgs & { readonly token: string }, hre): Promise<TokenRoleMembers> => {
    const session = await openSession(hre, args);
    const { token, bridge } = await openBridgedToken(session, args.token);
    session.say(`${await symbolOf(token)} is bridged by ${await bridge.getAddress()}`);
    const members = await listPowers(session, args, bridge);
    await listLinks(session, args, { token, bridge });
    return members;
  });
