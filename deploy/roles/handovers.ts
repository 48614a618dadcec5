import type { GovernorKind } from "../../protocol/governance/proposal";
import { DeploymentError } from "../deploymentError";
import { finding, type Finding } from "../finding";
import type { DeployedContracts } from "../record/deployedContracts";
import { ADMIN_ROLE, ARBITER_ROLE, MANAGER_FUNCTIONS, PARAMETERS_ROLE, TREASURER_ROLE, roleName } from "./roles";

/** The roles that the multisig can give to a governor. ADMIN is last, because each of the calls needs it. */
export const HANDOVERS = {
  parameters: { governor: "ordinary", roles: [PARAMETERS_ROLE] },
  arbitration: { governor: "ordinary", roles: [ARBITER_ROLE] },
  constitution: { governor: "constitutional", roles: [TREASURER_ROLE, ADMIN_ROLE] },
} as const satisfies Record<string, { readonly governor: GovernorKind; readonly roles: readonly bigint[] }>;
export type Handover = keyof typeof HANDOVERS;

/** Quorums that must be locked before a hand-over, so that a vote can pass although most holders stay away. */
export const LOCKED_QUORUMS = 3n;

/** A call of the access manager. */
export interface HandoverCall {
  readonly what: string;
  readonly data: string;
  /** True if the chain is already as the call would make it. */
  readonly isDone: boolean;
}

/** Lists the calls by which `from` hands roles over: all grants, then all revocations. */
export async function handoverCalls(
  { accessManager: manager, governors }: DeployedContracts,
  handover: Handover,
  from: string,
): Promise<readonly HandoverCall[]> {
  if (governors === undefined) throw new DeploymentError("the governors are on the home chain");
  const { governor: kind, roles } = HANDOVERS[handover];
  const [to, { delaySeconds }] = [await governors[kind].getAddress(), await governors[kind].rules()];
  const grants = roles.map(async (role) => ({
    what: `Give ${roleName(role)} to the ${kind} governor ${to}`,
    data: manager.interface.encodeFunctionData("grantRole", [role, to, delaySeconds]),
    isDone: (await manager.hasRole(role, to)).isMember,
  }));
  const revocations = roles.map(async (role) => ({
    what: `Take ${roleName(role)} from ${from}`,
    data: manager.interface.encodeFunctionData("revokeRole", [role, from]),
    isDone: !(await manager.hasRole(role, from)).isMember,
  }));
  return Promise.all([...grants, ...revocations]);
}

/** Reads the manager's settings for itself. With other ones the guardian could cancel ADMIN's calls, or a governor make none. */
export async function managerFindings({ accessManager: manager }: DeployedContracts): Promise<readonly Finding[]> {
  const roles = MANAGER_FUNCTIONS.map(async (name) => {
    const role = await manager.getTargetFunctionRole(manager, manager.interface.getFunction(name).selector);
    return finding(`AccessManager.${name} role`, "ADMIN", roleName(role));
  });
  return Promise.all([...roles, finding("AccessManager closed", false, await manager.isTargetClosed(manager))]);
}

/** Returns the wei of COS that could vote now: pledges that earn, and the bonds of all operators. */
export async function lockedVotes({ cosStaking, delegation, validatorRegistry }: DeployedContracts): Promise<bigint> {
  if (!cosStaking || !delegation || !validatorRegistry) return 0n;
  const bonds = await Promise.all((await validatorRegistry.operators()).map((operator) => delegation.bondOf(operator)));
  return bonds.reduce((sum, bond) => sum + bond, await cosStaking.totalEarning());
}
