import { ADMIN_ROLE } from "../../deploy/roles/roles";
import { loadDeployed, openDeployment } from "../openDeployment";
import { actForRole, type RoleArgs, type RoleOutcome } from "../role/act";
import { printStep } from "../role/print";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import { submit, type Call } from "../transactions/submit";
import type { Bridge } from "./openBridge";
import { findMembers, likelyMembers, managerOf, membersAmong, tokenCommand } from "./tokenMembers";
import { constantOf, type TokenRole } from "./tokenRole";

export interface TokenRoleContext {
  readonly session: Session;
  readonly args: RoleArgs;
}

type Roles = readonly [TokenRole, ...TokenRole[]];

interface Member {
  readonly role: TokenRole;
  readonly account: string;
}

/**
 * Makes a call that requires one of the token's own `roles`. If the sender has none of them, the call is printed for a
 * member. If that member is the AccessManager, the call takes its next step there, as in `actForRole`.
 */
export async function actForTokenRole(
  context: TokenRoleContext,
  bridge: Bridge,
  roles: Roles,
  what: string,
  data: string,
): Promise<RoleOutcome> {
  const { session, args } = context;
  const call: Call = { to: await bridge.getAddress(), data };
  const manager = await managerOf(session);
  const viaManager = async (): Promise<RoleOutcome> =>
    actForRole({ session, args, deploymentFile: await loadDeployed(session) }, what, call);
  if (args.cancel === true) return viaManager();
  const signer = args.safe === undefined ? await session.signerAtHand() : undefined;
  if ((await firstMember(bridge, roles, signer?.address)) !== undefined) {
    return { outcome: "executed", receipt: await submit(session, what, call) };
  }

  const caller = signer?.address ?? session.from;
  const member =
    (await firstMember(bridge, roles, caller)) ??
    (await managerFor(session, bridge, roles, caller)) ??
    (await findMember(session, bridge, roles));
  if (member.account === manager) return viaManager();
  const { account, role } = member;
  await printStep(session, args, { what, who: `${account} (${constantOf(role)})`, account, when: "calls now", call });
  return { outcome: "printed", step: "call", member: account, call };
}

/**
 * Returns the context for a call that the task has found to be needed, from the state of the chain. An earlier execution
 * of the same call through the AccessManager then does not count as this one.
 */
export function asNeeded({ session, args }: TokenRoleContext): TokenRoleContext {
  return { session, args: { ...args, again: true } };
}

async function firstMember(
  bridge: Bridge,
  roles: Roles,
  ...accounts: readonly (string | undefined)[]
): Promise<Member | undefined> {
  const candidates = accounts.filter((account) => account !== undefined);
  for (const role of roles) {
    const [account] = await membersAmong(bridge, role, candidates);
    if (account !== undefined) return { role, account };
  }
  return undefined;
}

/** Returns the AccessManager if it has one of the roles, and `caller` is its admin. */
async function managerFor(
  session: Session,
  bridge: Bridge,
  roles: Roles,
  caller: string | undefined,
): Promise<Member | undefined> {
  const member = await firstMember(bridge, roles, await managerOf(session));
  if (member === undefined || caller === undefined) return undefined;
  const { accessManager } = await openDeployment(session);
  return (await accessManager.hasRole(ADMIN_ROLE, caller)).isMember ? member : undefined;
}

/** Finds a member of one of the roles, and reads the logs only as a last resort. Throws if there is none. */
async function findMember(session: Session, bridge: Bridge, roles: Roles): Promise<Member> {
  const likely = await firstMember(bridge, roles, ...(await likelyMembers(session, bridge)));
  if (likely !== undefined) return likely;
  const { members, isComplete } = await findMembers(session, bridge);
  const found = await firstMember(bridge, roles, ...roles.flatMap((role) => members[role]));
  if (found !== undefined) return found;
  const [role] = roles;
  if (!isComplete && role !== "admin") {
    throw new TaskError(
      `No known account has the ${role} role. The RPC endpoint does not serve all logs, so name its member with --from.`,
    );
  }
  const remedy =
    members.admin.length === 0
      ? "There is no admin, so nobody can grant it."
      : `The admin can grant it: ${tokenCommand(session, "qsc:grant", bridge)} --role ${role} --account 0x…`;
  throw new TaskError(`Nobody has the ${role} role. ${remedy}`);
}
