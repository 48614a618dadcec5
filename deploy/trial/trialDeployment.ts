import { programCommand } from "../../runtime/hints";
import { DeploymentError } from "../deploymentError";
import { NewerDeploymentError, fileDeploymentStore, type DeploymentFile } from "../deploymentFile/deploymentFile";
import type { TrialAccounts } from "./trialAccounts";
import { deployTrialCommand, type TrialPaths } from "./trialNetwork";

/**
 * Returns the trial's deployment file, or undefined if no deployment has begun.
 * @throws `DeploymentError` if the file is damaged, or a newer release wrote it.
 */
export async function loadTrialDeployment({ deployment }: TrialPaths): Promise<DeploymentFile | undefined> {
  try {
    return await fileDeploymentStore(deployment).load();
  } catch (error) {
    if (!(error instanceof DeploymentError) || error instanceof NewerDeploymentError) throw error;
    throw new DeploymentError(
      `${deployment} is damaged. Run \`${programCommand("trial", "end")} --to <your address>\`, and deploy a new ` +
        "trial.",
      { cause: error },
    );
  }
}

/** Throws a `DeploymentError` unless the trial key made this deployment. */
export function requireOwnDeployment(paths: TrialPaths, { deployer }: DeploymentFile, accounts: TrialAccounts): void {
  if (deployer === accounts.deployer.address) return;
  throw new DeploymentError(
    `${paths.deployment} was deployed by ${deployer}, which is not the trial key. Restore that key, or delete the ` +
      `file and run: ${deployTrialCommand()}`,
  );
}
