import { AbiCoder, dataSlice } from "ethers";
import type { ContractTypes } from "../../deploy/contracts";
import { memberChanges } from "../../deploy/roles/adminTxs";
import { grantsOf } from "../../deploy/roles/grants";
import type { DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { ADMIN_ROLE, roleName } from "../../deploy/roles/roles";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import type { Call } from "../transactions/submit";

export type Manager = ContractTypes["AccessManager"];

export interface RoleMember {
  readonly account: string;
  /** The member's execution delay: how many seconds a scheduled call must wait before it can be executed. */
  readonly delay: bigint;
}

/** Returns the ID of the AccessManager role that a call requires. */
export async function requiredRole(manager: Manager, { to, data }: Call): Promise<bigint> {
  const selector = dataSlice(data, 0, 4);
  const name = to === (await manager.getAddress()) ? manager.interface.getFunctionName(selector) : undefined;
  // The roles of OpenZeppelin's own functions are fixed, but those that the council's contract adds can be assigned.
  if (name === undefined || name === "appointCouncil" || name === "replaceGuardian") {
    return manager.getTargetFunctionRole(to, selector);
  }
  if (name !== "grantRole" && name !== "revokeRole") return ADMIN_ROLE;
  const [role] = AbiCoder.defaultAbiCoder().decode(["uint64"], dataSlice(data, 4));
  return manager.getRoleAdmin(role as bigint);
}

/**
 * Returns the accounts that might have a role: the sender, the members set at the handover, and those granted a role
 * since.
 */
export function knownAccounts(
  { from }: Pick<Session, "from">,
  deploymentFile: DeploymentFile,
  sender?: string,
): readonly string[] {
  const granted = memberChanges(deploymentFile).map(({ account }) => account);
  const all = [sender, from, ...Object.values(deploymentFile.roleMembers ?? {}), ...granted];
  return [...new Set(all.filter((account) => account !== undefined))];
}

/** Finds an account that has a role on chain, preferring the sender. Throws if no such account is found. */
export async function findRoleMember(
  session: Session,
  { manager, deploymentFile }: { readonly manager: Manager; readonly deploymentFile: DeploymentFile },
  role: bigint,
  sender?: string,
): Promise<RoleMember> {
  const among = async (accounts: readonly string[]): Promise<RoleMember | undefined> => {
    for (const account of accounts) {
      const [isMember, delay] = await manager.hasRole(role, account);
      if (isMember) return { account, delay };
    }
    return undefined;
  };
  const known = await among(knownAccounts(session, deploymentFile, sender));
  if (known !== undefined) return known;
  let found: RoleMember | undefined;
  const search = grantsOf(deploymentFile, session.history, {
    until: async (grants) => {
      found = await among(grants.filter(([id]) => id === role).map(([, account]) => account));
      return found !== undefined;
    },
  });
  const { isComplete } = await session.waitFor("the search for the role's members in the logs", search);
  if (found !== undefined) return found;
  const where = isComplete ? "" : ". The RPC endpoint does not serve all logs, so specify the role member with --from";
  throw new TaskError(`No known account has the role ${roleName(role)}${where}.`);
}
