import { ARBITER_ROLE } from "../../../deploy/apps/world";
import { DeploymentError } from "../../../deploy/deploymentError";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { PARAMETERS_ROLE, roleName } from "../../../deploy/roles/roles";

/** The roles that the multisig can hand over to the governor. */
export const HANDOVERS = { parameters: PARAMETERS_ROLE, arbitration: ARBITER_ROLE } as const;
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

/** Returns the two calls with which `from` hands a role over to the governor: the grant, and then the revocation. */
export async function handoverCalls(
  { accessManager: manager, governor }: DeployedContracts,
  handover: Handover,
  from: string,
): Promise<readonly HandoverCall[]> {
  if (governor === undefined)
    throw new DeploymentError("This chain has no governor. The governor exists only on the home chain.");
  const role = HANDOVERS[handover];
  const [to, { delaySeconds }] = [await governor.getAddress(), await governor.rules()];
  return [
    {
      what: `Give ${roleName(role)} to the governor ${to}`,
      data: manager.interface.encodeFunctionData("grantRole", [role, to, delaySeconds]),
      isDone: (await manager.hasRole(role, to)).isMember,
    },
    {
      what: `Take ${roleName(role)} from ${from}`,
      data: manager.interface.encodeFunctionData("revokeRole", [role, from]),
      isDone: !(await manager.hasRole(role, from)).isMember,
    },
  ];
}

/** Returns the wei of COS that could vote now: pledges that earn, and the bonds of all operators. */
export async function lockedVotes({ cosStaking, delegation, validatorRegistry }: DeployedContracts): Promise<bigint> {
  if (!cosStaking || !delegation || !validatorRegistry) return 0n;
  const bonds = await Promise.all((await validatorRegistry.operators()).map((operator) => delegation.bondOf(operator)));
  return bonds.reduce((sum, bond) => sum + bond, await cosStaking.totalEarning());
}
