import { relative } from "node:path";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { contradicts, type NetworkSettings } from "../../deploy/networkFile";
import { requiredSettings } from "../../deploy/parameters";
import { EnvironmentReader } from "../../deploy/parameters/environment";
import type { Report } from "../../deploy/parameters/problems";
import { REHEARSAL_SETTING, isRehearsal } from "../../deploy/rehearsal";
import { isTestChain } from "../../protocol/chains";
import type { Session } from "../session";

type Target = Pick<Session, "live" | "network" | "chainId" | "deploymentPath" | "provider">;

/** The accounts that get their roles in a deployment's last transaction, and can be corrected until then. */
const HANDOVER_KEYS: readonly string[] = ["MULTISIG", "GUARDIAN", "SECURITY_COUNCIL", "SEQUENCER"];

/**
 * Reports the environment variables that would deploy something else on a public chain than its reviewed network file
 * says. Values that an earlier run may have put on the chain are exempt, so that the deployment can be resumed.
 */
export async function checkEnvironment(session: Target, network: NetworkSettings, report: Report): Promise<void> {
  if (!session.live) return;
  const deploymentFile = await fileDeploymentStore(session.deploymentPath).load();
  if (deploymentFile?.handedOver === true) return;
  const isStarted = Object.keys(deploymentFile?.contracts ?? {}).length > 0;
  const conflicts = (isReviewed(session, network) ? network.overridden : [])
    .filter(contradicts)
    .filter(({ key }) => !isStarted || HANDOVER_KEYS.includes(key));
  const hasRehearsalSettings = new EnvironmentReader(process.env).optional(REHEARSAL_SETTING) !== undefined;
  if ((conflicts.length === 0 && !hasRehearsalSettings) || (await isRehearsal(session.provider))) return;
  if (hasRehearsalSettings) {
    report(
      REHEARSAL_SETTING,
      "is set, so this terminal has a rehearsal's keys and accounts, but this is no rehearsal chain. Open a new terminal.",
    );
  }
  const file = relative(".", network.file ?? "");
  for (const { key, value, inFile } of conflicts) {
    report(key, `is ${value} in the environment, but ${inFile} in ${file}. Unset the variable, or change the file.`);
  }
}

/** A test chain's file that sets none of the required values is still a template, and holds only defaults. */
function isReviewed({ network, chainId }: Target, { settings, overridden }: NetworkSettings): boolean {
  if (!isTestChain(chainId)) return true;
  const inFile = (key: string): string => overridden.find((each) => each.key === key)?.inFile ?? settings[key] ?? "";
  return requiredSettings(network, chainId, settings).some((key) => inFile(key) !== "");
}
