import type { Deployment } from "../deployment";
import { finding, type Finding } from "../finding";

/** Compares the governor's rules and contracts with the deployment's. Its roles are checked with all other roles. */
export async function verifyGovernor({
  governor,
  parameters,
  deploymentFile,
}: Deployment): Promise<readonly Finding[]> {
  if (governor === undefined || parameters.governance === undefined) return [];
  const { AccessManager, COSStaking, Delegation, VestingFactory } = deploymentFile.contracts;
  const rules = await governor.rules();
  return [
    finding("StakeGovernor accessManager", AccessManager?.address, await governor.accessManager()),
    finding("StakeGovernor PLEDGES", COSStaking?.address, await governor.PLEDGES()),
    finding("StakeGovernor BONDS", Delegation?.address, await governor.BONDS()),
    finding("StakeGovernor VESTINGS", VestingFactory?.address, await governor.VESTINGS()),
    ...Object.entries(parameters.governance).map(([rule, value]) =>
      finding(`StakeGovernor ${rule}`, value, rules[rule as "quorum"]),
    ),
  ];
}
