import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { symbolOf } from "../currency";
import { formatTime } from "../explain";
import { openSession, type Session } from "../session";
import { withSafeParam, type SafeArgs } from "../role/print";
import { TaskError } from "../taskError";
import type { LogArgs } from "../taskParams";
import { actForTokenRole, asNeeded } from "./actForTokenRole";
import { findFrozen, listOf, requireFreezerNotNeeded } from "./frozenBalances";
import { listLinks } from "./listLinks";
import { listPowers } from "./listPowers";
import { openBridgedToken, type Bridge } from "./openBridge";
import { managerOf, rolesOf, tokenCommand } from "./tokenMembers";
import { TOKEN_ROLES, parseTokenRole, roleIdOf, type GrantedRole, type TokenRole } from "./tokenRole";

interface RenounceArgs extends SafeArgs, LogArgs {
  readonly token: string;
  readonly cancel: boolean;
  readonly role?: string;
}

/** The step that this run reached in renouncing the token's roles. */
export interface Renounced {
  readonly step: "role" | "linker" | "begun" | "waiting" | "admin" | "done" | "cancelled";
}

const NEXT_STEPS: Partial<Record<Renounced["step"], string>> = {
  linker: "the admin role remains; after this step, run this command again to start renouncing it",
  begun: "the admin role remains during its delay; after this step, run this command again to see when that ends",
};

interface Renouncing {
  readonly session: Session;
  readonly args: RenounceArgs;
  readonly bridge: Bridge;
  readonly symbol: string;
  /** The zero address if the role has been renounced. */
  readonly admin: string;
}

withSafeParam(
  task(
    "qsc:renounce",
    "Permanently renounces a token's linker role and then its admin role, one step per run. The admin must give up " +
      "its other roles with --role before the last step. Without an admin, nobody can link chains, change limits or pause",
  ),
)
  .addParam("token", "Address or symbol of the token")
  .addOptionalParam("role", `Renounce only this role instead: ${TOKEN_ROLES.join(", ")}`)
  .addFlag("cancel", "Stop renouncing the admin role, so that links and limits can be changed again")
  .addFlag("withoutLogs", "Continue if the RPC endpoint does not serve logs. The list of links may then be incomplete")
  .setAction(async (args: RenounceArgs, hre): Promise<Renounced> => {
    const session = await openSession(hre, args);
    const { token, bridge } = await openBridgedToken(session, args.token);
    const renouncing = { session, args, bridge, symbol: await symbolOf(token), admin: await bridge.defaultAdmin() };
    if (args.role !== undefined) return renounceOne(renouncing, parseTokenRole(args.role));
    if (args.cancel) return stopRenouncing(renouncing);
    await listLinks(session, args, { token, bridge });
    const member = await memberOf(renouncing, "linker");
    if (await bridge.hasRole(roleIdOf("linker"), member)) {
      const data = bridge.interface.encodeFunctionData("renounceRole", [roleIdOf("linker"), member]);
      const what = `Permanently renounce the right of ${member} to link ${renouncing.symbol} and raise its limits`;
      return takeStep(renouncing, "linker", "linker", what, data);
    }
    return renouncing.admin === ZeroAddress ? confirmDone(renouncing, member) : renounceAdmin(renouncing);
  });

/**
 * Returns the account that renounces a role: the one in `--from`, or else the sender, or else the token's admin. An
 * account that lacks the role acts for the AccessManager, if that is the admin.
 */
async function memberOf({ session, args, bridge, admin }: Renouncing, role: GrantedRole): Promise<string> {
  const caller = session.from ?? (args.safe === undefined ? (await session.signerAtHand())?.address : undefined);
  if (caller === undefined) return admin;
  if (admin !== (await managerOf(session))) return caller;
  return (await bridge.hasRole(roleIdOf(role), caller)) ? caller : admin;
}

async function takeStep(
  { session, args, bridge }: Renouncing,
  step: Renounced["step"],
  role: TokenRole,
  what: string,
  data: string,
): Promise<Renounced> {
  // This task's `--cancel` makes a call of its own, instead of cancelling a scheduled one.
  const context = asNeeded({ session, args: { ...args, cancel: false } });
  const { outcome } = await actForTokenRole(context, bridge, [role], what, data);
  const next = NEXT_STEPS[step];
  if (outcome !== "scheduled" && next !== undefined) session.say(`  ${next}`);
  return { step: outcome === "scheduled" ? "waiting" : step };
}

async function renounceOne(renouncing: Renouncing, role: GrantedRole): Promise<Renounced> {
  const { session, args, bridge, symbol } = renouncing;
  if (args.cancel) throw new TaskError("--cancel applies only to the admin role. Leave out --role or --cancel.");
  const member = await memberOf(renouncing, role);
  if (!(await bridge.hasRole(roleIdOf(role), member))) {
    throw new TaskError(`${member} is not a ${role} of ${symbol}. Set --from to an account that qsc:show lists.`);
  }
  if (role === "pauser" && (await bridge.paused())) {
    throw new TaskError(`${symbol} is paused, and could stay so forever. Run qsc:pause with --unpause first.`);
  }
  if (role === "freezer") await requireFreezerNotNeeded(session, bridge, member);
  const data = bridge.interface.encodeFunctionData("renounceRole", [roleIdOf(role), member]);
  return takeStep(renouncing, "role", role, `Renounce the ${role} role of ${member} for ${symbol}`, data);
}

/** Returns the time after which the admin role can be renounced, or undefined if its delay has not been started. */
async function renounceableAfter(bridge: Bridge): Promise<bigint | undefined> {
  const { newAdmin, schedule } = await bridge.pendingDefaultAdmin();
  return schedule !== 0n && newAdmin === ZeroAddress ? schedule : undefined;
}

async function stopRenouncing(renouncing: Renouncing): Promise<Renounced> {
  const { bridge, symbol } = renouncing;
  if ((await renounceableAfter(bridge)) === undefined) {
    throw new TaskError(`--cancel: the admin role of ${symbol} is not being renounced.`);
  }
  const data = bridge.interface.encodeFunctionData("cancelDefaultAdminTransfer");
  return takeStep(renouncing, "cancelled", "admin", `Stop renouncing the admin role of ${symbol}`, data);
}

async function renounceAdmin(renouncing: Renouncing): Promise<Renounced> {
  const { session, bridge, symbol } = renouncing;
  const pendingUntil = await bridge.limitsPendingUntil();
  if ((await session.time()) < pendingUntil) {
    session.say(
      `a link or limit of ${symbol} was scheduled for ${formatTime(pendingUntil)}. Renouncing the admin role makes ` +
        "the limits final, so it cannot start earlier; run this command again then",
    );
    return { step: "waiting" };
  }
  const after = await renounceableAfter(bridge);
  if (after === undefined) {
    const data = bridge.interface.encodeFunctionData("beginDefaultAdminTransfer", [ZeroAddress]);
    return takeStep(renouncing, "begun", "admin", `Start the delay for renouncing the admin role of ${symbol}`, data);
  }
  if ((await session.time()) > after) return takeLastStep(renouncing);
  session.say(`the admin role of ${symbol} can be renounced after ${formatTime(after)}; run this command again then`);
  return { step: "waiting" };
}

async function takeLastStep(renouncing: Renouncing): Promise<Renounced> {
  const { session, args, bridge, symbol, admin } = renouncing;
  const caller = session.from ?? (args.safe === undefined ? (await session.signerAtHand())?.address : undefined);
  // The AccessManager is only the instrument of the account that calls it.
  const members = admin === (await managerOf(session)) && caller !== undefined ? [admin, caller] : [admin];
  for (const member of members) requireNoRoles(renouncing, member, await rolesOf(bridge, member));
  session.say(`the roles of ${symbol}, of which all but the admin's become permanent:`);
  const { freezer = [] } = (await listPowers(session, args, bridge)).roles;
  const frozen = freezer.length === 0 ? await findFrozen(session, bridge) : undefined;
  if (frozen !== undefined && frozen.commands.length > 0) {
    throw new TaskError(
      `Balances of ${symbol} are frozen, and without an admin or a freezer they would stay so forever. Appoint a ` +
        `freezer with qsc:grant, which can then unfreeze them:\n${listOf(frozen)}`,
    );
  }
  if (frozen?.isComplete === false && args.withoutLogs !== true) {
    throw new TaskError(
      `${symbol} has no freezer, and the RPC endpoint of ${session.network} does not serve the logs that show whether ` +
        "balances are frozen. Use an endpoint that serves logs back to the deployment.",
    );
  }
  const data = bridge.interface.encodeFunctionData("renounceRole", [roleIdOf("admin"), admin]);
  const what =
    `Permanently renounce the admin role of ${symbol}, so that nobody can grant its roles again. Its links ` +
    "and limits become permanent";
  return takeStep(renouncing, "admin", "admin", what, data);
}

async function confirmDone(renouncing: Renouncing, member: string): Promise<Renounced> {
  const { session, args, bridge, symbol } = renouncing;
  // Without an admin, a pauser has no power.
  const roles = (await rolesOf(bridge, member)).filter((role) => role !== "pauser");
  requireNoRoles(renouncing, member, roles);
  session.say(`${symbol} has no admin, so nobody can grant or revoke its roles:`);
  await listPowers(session, args, bridge);
  return { step: "done" };
}

function requireNoRoles({ session, bridge, symbol }: Renouncing, member: string, roles: readonly GrantedRole[]): void {
  if (roles.length === 0) return;
  const commands = roles.map((role) => `  ${tokenCommand(session, "qsc:renounce", bridge)} --role ${role}`);
  throw new TaskError(
    `${member} still has other roles of ${symbol}, which nobody can revoke without an admin. Give up each of them ` +
      `from that account, and then run this command again:\n${commands.join("\n")}`,
  );
}
