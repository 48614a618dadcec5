import { task } from "hardhat/config";
import { openSession } from "../session";
import { withLogParam, withSessionParams, type LogArgs } from "../taskParams";
import { listLinks, type TokenLinks } from "./listLinks";
import { listPowers, type TokenPowers } from "./listPowers";
import { openBridgedToken } from "./openBridge";
import { showSupply, type TokenSupply } from "./showSupply";

export type TokenStatus = TokenSupply & TokenPowers & TokenLinks;

withLogParam(withSessionParams(task("qsc:show", "Shows the supply, cap, pause, roles and links of a token or lockbox")))
  .addParam("token", "Address or symbol of the token, or the address of a lockbox")
  .setAction(async (args: LogArgs & { readonly token: string }, hre): Promise<TokenStatus> => {
    const session = await openSession(hre, args);
    const { token, bridge } = await openBridgedToken(session, args.token);
    const supply = await showSupply(session, { token, bridge });
    const powers = await listPowers(session, args, bridge);
    const links = await listLinks(session, args, { token, bridge });
    return { ...supply, ...powers, ...links };
  });
