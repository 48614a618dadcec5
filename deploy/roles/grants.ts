import type { Provider } from "ethers";
import type { ContractTypes } from "../contracts";
import { eventsSince } from "../eventLogs";
import type { DeploymentFile } from "../deploymentFile/deploymentFile";
import { ADMIN_ROLE } from "./roles";

/**
 * Returns every pair of role and account that was ever granted, or undefined if the RPC endpoint does not serve the
 * logs.
 */
export async function grantsOf(
  accessManager: ContractTypes["AccessManager"],
  deploymentFile: DeploymentFile,
  provider: Provider,
): Promise<readonly (readonly [bigint, string])[] | undefined> {
  const events = await eventsSince(provider, deploymentFile.contracts.AccessManager?.block ?? 0, (from, to) =>
    accessManager.queryFilter(accessManager.filters.RoleGranted(), from, to),
  );
  if (events === undefined) return undefined;
  const granted = new Map<string, readonly [bigint, string]>();
  for (const { args } of events) granted.set(`${args.roleId}:${args.account}`, [args.roleId, args.account]);
  // The deployer became admin when the manager was created. If that log is missing, others may be missing too.
  return granted.has(`${ADMIN_ROLE}:${deploymentFile.deployer}`) ? [...granted.values()] : undefined;
}
