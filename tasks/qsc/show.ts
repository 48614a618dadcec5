import { ZeroAddress, dataSlice, getAddress } from "ethers";
import { task } from "hardhat/config";
import { symbolOf } from "../currency";
import { acceptWithoutLogs, openSession } from "../session";
import { withLogParam, withSessionParams, type LogArgs } from "../taskParams";
import { listLinks, searchBridgeLogs } from "./listLinks";
import { openBridgedToken } from "./openBridge";
import { TOKEN_ROLES, roleIdOf } from "./tokenRole";

/** The accounts that have each role of a token or lockbox, by the role's name. */
export type TokenRoleMembers = Readonly<Record<string, readonly string[]>>;

withLogParam(withSessionParams(task("qsc:show", "Shows who has the roles of a token or lockbox, and all of its links")))
  .addParam("token", "Address or symbol of the token, or the address of a lockbox")
  .setAction(async (args: LogArgs & { readonly token: string }, hre): Promise<TokenRoleMembers> => {
    const session = await openSession(hre, args);
    const { token, bridge } = await openBridgedToken(session, args.token);
    const { logs, failure } = await searchBridgeLogs(session, bridge, "RoleGranted", "roles");
    if (failure !== undefined) acceptWithoutLogs(session, args, "older role members");
    const admin = await bridge.defaultAdmin();
    const members: Record<string, readonly string[]> = { admin: admin === ZeroAddress ? [] : [admin] };
    for (const role of TOKEN_ROLES) {
      const id = roleIdOf(role);
      const grants = logs.filter(({ topics }) => topics[1] === id);
      const granted = [...new Set(grants.map(({ topics }) => getAddress(dataSlice(topics[2] as string, 12))))];
      const isMember = await Promise.all(granted.map((account) => bridge.hasRole(id, account)));
      members[role] = granted.filter((_, at) => isMember[at]);
    }
    session.say(`${await symbolOf(token)} is bridged by ${await bridge.getAddress()}`);
    const none = failure === undefined ? "nobody" : "nobody found";
    for (const [role, accounts] of Object.entries(members)) session.say(`  ${role}: ${accounts.join(", ") || none}`);
    await listLinks(session, args, { token, bridge });
    return members;
  });
