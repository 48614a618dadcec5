import type { Provider } from "ethers";
import { COUNCIL_ACCESS_MANAGER } from "../../protocol/abi/councilAccessManager";
import type { ChainLog } from "../../runtime/ports";
import type { DeploymentFile } from "../deploymentFile/deploymentFile";
import { firstBlockOf, logHistoryOf } from "../logHistory";
import { ADMIN_ROLE } from "./roles";

type Grant = readonly [role: bigint, account: string];

/**
 * Returns every pair of role and account that was ever granted. The access manager cannot list its members, and a
 * membership never expires, so this needs all logs since the deployment.
 * @param until Called with the grants of each page of logs, newest page first. Returning true ends the search.
 * @returns The grants that were found. `isComplete` is false if older logs were not read or are not served.
 */
export async function grantsOf(
  deploymentFile: DeploymentFile,
  provider: Provider,
  until?: (grants: readonly Grant[]) => Promise<boolean>,
): Promise<{ readonly grants: readonly Grant[]; readonly isComplete: boolean }> {
  const address = deploymentFile.contracts.AccessManager?.address as string;
  const { logs, failure } = await logHistoryOf(provider).search(
    { address, topics: [COUNCIL_ACCESS_MANAGER.getEvent("RoleGranted").topicHash] },
    { from: firstBlockOf(deploymentFile, "AccessManager"), until: (page) => until?.(page.map(grantOf)) ?? false },
  );
  const granted = new Map(logs.map(grantOf).map((grant) => [grant.join(), grant]));
  // The deployer became admin when the manager was created. If that log is missing, others may be missing too.
  const isComplete = failure === undefined && granted.has(`${ADMIN_ROLE},${deploymentFile.deployer}`);
  return { grants: [...granted.values()], isComplete };
}

function grantOf(log: ChainLog): Grant {
  const { roleId, account } = COUNCIL_ACCESS_MANAGER.decodeEventLog("RoleGranted", log);
  return [roleId, account];
}
