import { task } from "hardhat/config";
import { symbolOf } from "../currency";
import { withRoleParams, type RoleArgs } from "../role/act";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { actForTokenRole, asNeeded } from "./actForTokenRole";
import { openBridgedToken } from "./openBridge";
import { TOKEN_ROLES, parseTokenRole, roleIdOf } from "./tokenRole";

interface GrantArgs extends RoleArgs {
  readonly token: string;
  readonly role: string;
  readonly account: string;
}

for (const [verb, method, description] of [
  ["Grant", "grantRole", "Grants a role of a token or lockbox, as its admin"],
  ["Revoke", "revokeRole", "Revokes a role of a token or lockbox, as its admin"],
] as const) {
  withRoleParams(task(`qsc:${verb.toLowerCase()}`, description))
    .addParam("token", "Address or symbol of the token, or the address of a lockbox")
    .addParam("role", `One of ${TOKEN_ROLES.join(", ")}`)
    .addParam("account", "Account whose role changes")
    .setAction(async (args: GrantArgs, hre): Promise<{ readonly isMember: boolean }> => {
      const session = await openSession(hre, args);
      const role = parseTokenRole(args.role);
      const account = await session.account("account", args.account);
      const { token, bridge } = await openBridgedToken(session, args.token);
      if (token !== bridge && (role === "banker" || role === "freezer")) {
        throw new TaskError(`--role ${role}: a lockbox has only a linker and a pauser.`);
      }
      const name = `the ${role} role of ${token === bridge ? "" : "the lockbox of "}${await symbolOf(token)}`;
      const isGrant = method === "grantRole";
      if (args.cancel === true || (await bridge.hasRole(roleIdOf(role), account)) !== isGrant) {
        const { data } = await bridge[method].populateTransaction(roleIdOf(role), account);
        const what = `${verb} ${name} ${isGrant ? "to" : "from"} ${account}`;
        await actForTokenRole(asNeeded({ session, args }), bridge, ["admin"], what, data);
      }
      const isMember = await bridge.hasRole(roleIdOf(role), account);
      session.say(`  ${account} ${isMember ? "has" : "does not have"} ${name}`);
      return { isMember };
    });
}
