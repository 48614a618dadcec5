import { ZeroAddress } from "ethers";
import { grantsOf } from "../../deploy/roles/grants";
import { ADMIN_ROLE, PUBLIC_ROLE, roleName } from "../../deploy/roles/roles";
import { formatTime } from "../explain";
import { openDeployment } from "../openDeployment";
import { knownAccounts } from "../role/roleMember";
import { acceptWithoutLogs, type Session } from "../session";
import type { LogArgs } from "../taskParams";
import type { Bridge } from "./openBridge";
import { findMembers, managerOf } from "./tokenMembers";

/** The accounts that have each role of a token or lockbox, by the role's name. */
export type TokenRoleMembers = Readonly<Record<string, readonly string[]>>;

/** The accounts that can act through the AccessManager in one of its roles, with their delays in seconds. */
export interface ManagerRole {
  readonly role: string;
  readonly members: readonly { readonly account: string; readonly delay: bigint }[];
}

/** Everyone who has power over a token or lockbox. */
export interface TokenPowers {
  readonly roles: TokenRoleMembers;
  /** The Unix time after which the next admin can take the role. */
  readonly nextAdminAt: bigint | undefined;
  /** It is empty unless the AccessManager has a role. */
  readonly managerRoles: readonly ManagerRole[];
  /** False if members may be missing, because the RPC endpoint does not serve all logs. */
  readonly areMembersComplete: boolean;
}

const UNKNOWN_OTHERS = "unknown, because the logs are incomplete";

/**
 * Prints everyone who has power over a token or lockbox: the members of its roles, an account that may accept the admin
 * role (`nextAdmin`), and the accounts that act through the AccessManager.
 */
export async function listPowers(session: Session, args: LogArgs, bridge: Bridge): Promise<TokenPowers> {
  const { members, isComplete } = await findMembers(session, bridge);
  if (!isComplete) acceptWithoutLogs(session, args, "older role members");
  for (const [role, accounts] of Object.entries(members)) {
    session.say(`  ${role}: ${formatList(accounts, isComplete || role === "admin")}`);
  }
  if (members.admin.length === 0 && members.linker.length + members.pauser.length > 0) {
    session.say("  without an admin, a linker or pauser can do nothing");
  }
  const { newAdmin, schedule } = await bridge.pendingDefaultAdmin();
  const next = newAdmin === ZeroAddress ? [] : [newAdmin];
  if (next.length > 0) session.say(`  next admin: ${newAdmin}, which can take the role after ${formatTime(schedule)}`);
  const manager = await managerOf(session);
  const isManaged = manager !== undefined && [...Object.values(members).flat(), ...next].includes(manager);
  const managed = isManaged ? await listManagers(session, args, bridge) : { roles: [], isComplete: true };
  return {
    roles: next.length === 0 ? members : { ...members, nextAdmin: next },
    nextAdminAt: next.length === 0 ? undefined : schedule,
    managerRoles: managed.roles,
    areMembersComplete: isComplete && managed.isComplete,
  };
}

/** Prints the accounts that can make the AccessManager call the token or lockbox, with their delays. */
async function listManagers(
  session: Session,
  args: LogArgs,
  bridge: Bridge,
): Promise<{ readonly roles: readonly ManagerRole[]; readonly isComplete: boolean }> {
  const { accessManager: manager, deploymentFile } = await openDeployment(session);
  const selectors: string[] = [];
  bridge.interface.forEachFunction(({ constant, selector }) => {
    if (!constant) selectors.push(selector);
  });
  const assigned = await Promise.all(selectors.map((selector) => manager.getTargetFunctionRole(bridge, selector)));
  const search = grantsOf(deploymentFile, session.history);
  const { grants, isComplete } = await session.waitFor("the search for the AccessManager's members", search);
  if (!isComplete) acceptWithoutLogs(session, args, "older members of the AccessManager");
  const candidates = new Set([...grants.map(([, account]) => account), ...knownAccounts(session, deploymentFile)]);
  session.say(`  ${await manager.getAddress()} is the AccessManager, which acts for these of its roles:`);
  const roles: ManagerRole[] = [];
  for (const role of new Set([ADMIN_ROLE, ...assigned])) {
    const members: { account: string; delay: bigint }[] = [];
    for (const account of candidates) {
      const { isMember, executionDelay } = await manager.hasRole(role, account);
      if (isMember) members.push({ account, delay: executionDelay });
    }
    roles.push({ role: roleName(role), members });
    const found = members.map(({ account, delay }) => `${account} (delay ${delay} s)`);
    session.say(`    ${roleName(role)}: ${role === PUBLIC_ROLE ? "everyone" : formatList(found, isComplete)}`);
  }
  return { roles, isComplete };
}

function formatList(accounts: readonly string[], isComplete: boolean): string {
  if (accounts.length === 0) return isComplete ? "nobody" : UNKNOWN_OTHERS;
  return `${accounts.join(", ")}${isComplete ? "" : `; others are ${UNKNOWN_OTHERS}`}`;
}
