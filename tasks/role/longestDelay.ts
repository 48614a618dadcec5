import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { LIVE_DELAYS } from "../../deploy/parameters";
import { memberChanges } from "../../deploy/roles/adminTxs";
import { ROLES } from "../../deploy/roles/roles";
import type { Session } from "../session";
import { knownAccounts } from "./roleMember";

/**
 * Returns the longest delay with which a pending call may have been scheduled, in seconds. A call keeps its date when
 * a delay is reduced, so former delays count too: those of the deployment, and those of imported admin transactions.
 */
export async function longestDelay(
  session: Session,
  { accessManager: manager, deploymentFile }: DeployedContracts,
): Promise<bigint> {
  const delays = [...Object.values(LIVE_DELAYS), ...memberChanges(deploymentFile).map(({ delay = 0n }) => delay)];
  for (const account of knownAccounts(session, deploymentFile)) {
    for (const { id } of ROLES) delays.push((await manager.getAccess(id, account)).currentDelay);
  }
  return delays.reduce((longest, delay) => (delay > longest ? delay : longest));
}
