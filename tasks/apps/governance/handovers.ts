import { ARBITER_ROLE } from "../../../deploy/apps/world";
import { DeploymentError } from "../../../deploy/deploymentError";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { PARAMETERS_ROLE, roleName } from "../../../deploy/roles/roles";

/** The roles that the multisig can hand over to the governor. */
export const HANDOVERS = { parameters: PARAMETERS_ROLE, arbitration: ARBITER_ROLE } as const;
export type Handover = keyof typeof HANDOVERS;

/**
 * How much COS must be staked or delegated before a handover, as a multiple of the quorum. The margin lets proposals
 * pass even if most holders do not vote.
 */
export const LOCKED_QUORUMS = 3n;

/** A call to the access manager that is one step of a role handover. */
export interface HandoverCall {
  readonly what: string;
  readonly data: string;
  /** True if the call's effect is already in place on chain. */
  readonly isDone: boolean;
}

/** Returns the two calls with which `from` hands a role over to the governor: the grant, and then the revocation. */
export async function handoverCalls(
  { accessManager: manager, governor }: DeployedContracts,
  handover: Handover,
  from: string,
): Promise<readonly HandoverCall[]> {
  if (governor === undefined) {
    throw new DeploymentError("This chain has no governor. The governor exists only on the home chain.");
  }
  const role = HANDOVERS[handover];
  const to = await governor.getAddress();
  const { delaySeconds } = await governor.rules();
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

/**
 * Returns the amount of COS, in wei, that could vote now: all stake that is earning rewards, plus the COS delegated to
 * all validators.
 */
export async function lockedVotes({ cosStaking, delegation, validatorRegistry }: DeployedContracts): Promise<bigint> {
  if (!cosStaking || !delegation || !validatorRegistry) return 0n;
  const bonds = await Promise.all((await validatorRegistry.operators()).map((operator) => delegation.bondOf(operator)));
  return bonds.reduce((sum, bond) => sum + bond, await cosStaking.totalEarning());
}
