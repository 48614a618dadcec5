import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { symbolOf } from "../currency";
import { formatTime } from "../explain";
import { openSession, type Session } from "../session";
import { withSafeParam, type SafeArgs } from "../role/print";
import { TaskError } from "../taskError";
import type { LogArgs } from "../taskParams";
import { listLinks } from "./listLinks";
import { openBridgedToken, type BridgedToken } from "./openBridge";
import { TOKEN_ROLES, actForTokenRole, constantOf, roleIdOf } from "./tokenRole";

interface RenounceArgs extends SafeArgs, LogArgs {
  readonly token: string;
  readonly cancel: boolean;
  readonly role?: string;
}

/** The step that this run reached in renouncing the token's roles. */
export interface Renounced {
  readonly step: "role" | "linker" | "begun" | "waiting" | "admin" | "done" | "cancelled";
}

/** Returns the account that renounces: the one in `--from`, or else the sender, or else the token's admin. */
async function memberOf(session: Session, { safe }: SafeArgs, admin: string): Promise<string> {
  return session.from ?? (safe === undefined ? (await session.signerAtHand())?.address : undefined) ?? admin;
}

/** Renounces the role in `--role`. */
async function renounceOne(session: Session, args: RenounceArgs, bridge: BridgedToken["bridge"], symbol: string) {
  if (args.cancel) throw new TaskError("--cancel applies only to the admin role. Leave out --role or --cancel.");
  const role = TOKEN_ROLES.find((each) => each === args.role);
  if (role === undefined) throw new TaskError(`--role: expected one of ${TOKEN_ROLES.join(", ")}.`);
  const member = await memberOf(session, args, await bridge.defaultAdmin());
  if (!(await bridge.hasRole(roleIdOf(role), member))) {
    throw new TaskError(`${member} is not a ${role} of ${symbol}. Set --from to an account that qsc:show lists.`);
  }
  if (role === "pauser" && (await bridge.paused())) {
    throw new TaskError(`${symbol} is paused, and could stay so forever. Run qsc:pause with --unpause first.`);
  }
  const data = bridge.interface.encodeFunctionData("renounceRole", [roleIdOf(role), member]);
  const warning = role === "freezer" ? ". It can then no longer unfreeze balances" : "";
  const what = `Renounce the ${role} role of ${member} for ${symbol}${warning}`;
  await actForTokenRole({ session, args }, bridge, [constantOf(role)], what, data);
}

withSafeParam(
  task(
    "qsc:renounce",
    "Permanently renounces a token's linker role and then its admin role, one step per run. Without a linker, " +
      "nobody can link chains or raise limits. Without an admin, nobody can do that, pause the token or lower its limits",
  ),
)
  .addParam("token", "Address or symbol of the token")
  .addOptionalParam("role", `Renounce only this role instead: ${TOKEN_ROLES.join(", ")}`)
  .addFlag("cancel", "Stop renouncing the admin role, so that links and limits can be changed again")
  .addFlag("withoutLogs", "Continue if the RPC endpoint does not serve logs. The list of links may then be incomplete")
  .setAction(async (args: RenounceArgs, hre): Promise<Renounced> => {
    const session = await openSession(hre, args);
    const { token, bridge } = await openBridgedToken(session, args.token);
    const symbol = await symbolOf(token);
    if (args.role !== undefined) {
      await renounceOne(session, args, bridge, symbol);
      return { step: "role" };
    }
    const { newAdmin, schedule } = await bridge.pendingDefaultAdmin();
    const isBegun = schedule !== 0n && newAdmin === ZeroAddress;
    if (args.cancel) {
      if (!isBegun) throw new TaskError(`--cancel: the admin role of ${symbol} is not being renounced.`);
      const data = bridge.interface.encodeFunctionData("cancelDefaultAdminTransfer");
      const what = `Stop renouncing the admin role of ${symbol}`;
      await actForTokenRole({ session, args }, bridge, ["DEFAULT_ADMIN_ROLE"], what, data);
      return { step: "cancelled" };
    }
    await listLinks(session, args, { token, bridge });
    const admin = await bridge.defaultAdmin();
    const member = await memberOf(session, args, admin);

    const linker = await bridge.LINKER_ROLE();
    if (await bridge.hasRole(linker, member)) {
      const data = bridge.interface.encodeFunctionData("renounceRole", [linker, member]);
      const what = `Permanently renounce the right of ${member} to link ${symbol} and raise its limits`;
      await actForTokenRole({ session, args }, bridge, ["LINKER_ROLE"], what, data);
      return { step: "linker" };
    }
    if (admin === ZeroAddress) {
      session.say(`${symbol} has no admin, so nobody can grant its roles`);
      return { step: "done" };
    }
    const pendingUntil = await bridge.limitsPendingUntil();
    if ((await session.time()) < pendingUntil) {
      session.say(
        `a link or limit of ${symbol} was scheduled for ${formatTime(pendingUntil)}. Renouncing the admin role makes ` +
          "the limits final, so it cannot start earlier; run this command again then",
      );
      return { step: "waiting" };
    }
    if (isBegun && (await session.time()) <= schedule) {
      session.say(
        `the admin role of ${symbol} can be renounced after ${formatTime(schedule)}; run this command again then`,
      );
      return { step: "waiting" };
    }
    const role = await bridge.DEFAULT_ADMIN_ROLE();
    const data = isBegun
      ? bridge.interface.encodeFunctionData("renounceRole", [role, admin])
      : bridge.interface.encodeFunctionData("beginDefaultAdminTransfer", [ZeroAddress]);
    const what = isBegun
      ? `Permanently renounce the admin role of ${symbol}, so that nobody can grant its roles again. Its links ` +
        "and limits become permanent"
      : `Start the delay for renouncing the admin role of ${symbol}`;
    await actForTokenRole({ session, args }, bridge, ["DEFAULT_ADMIN_ROLE"], what, data);
    return { step: isBegun ? "admin" : "begun" };
  });
