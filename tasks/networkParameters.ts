import { collectNetworkSettings, type NetworkSettings, type Override } from "../deploy/networkFile";
import { parametersOf, type DeploymentParameters } from "../deploy/parameters";
import { EnvironmentReader } from "../deploy/parameters/environment";
import { Problems } from "../deploy/parameters/problems";
import { loadTrialAccounts } from "../deploy/trial/trialAccounts";
import { TRIAL_NETWORK, trialPaths } from "../deploy/trial/trialNetwork";
import { trialParameters } from "../deploy/trial/trialParameters";
import { loadDeploymentFile } from "./openDeployment";
import { withExplainedErrors, type Session } from "./session";

/** A network's parameters as they were read. They contain placeholders if there are problems. */
export interface ParameterDraft extends NetworkSettings {
  readonly parameters: DeploymentParameters;
  /** The unknown keys, and the values that are missing or malformed. */
  readonly problems: Problems;
}

/**
 * Loads the deployment parameters for the task's network, and prints where they come from.
 *
 * @throws TaskError with a line for each unknown key, and for each value that is missing or malformed.
 */
export function networkParameters(session: Session): Promise<DeploymentParameters> {
  return withExplainedErrors(session, async () => {
    if (session.network === TRIAL_NETWORK) return deployedTrialParameters(session);
    const { parameters, problems } = await draftParameters(session);
    problems.throwIfAny();
    return parameters;
  });
}

async function deployedTrialParameters(session: Session): Promise<DeploymentParameters> {
  const { trialStart = 0 } = await loadDeploymentFile(session);
  const accounts = await loadTrialAccounts(trialPaths(process.env), session.provider);
  return trialParameters(session.chainId, accounts, trialStart);
}

/**
 * Like {@link networkParameters}, but returns the problems instead of throwing. On a local node, accounts 1 to 7 serve
 * as the multisig, the guardian, four validator operators and the sequencer.
 */
export async function draftParameters({ hre, live, network, chainId, say }: Session): Promise<ParameterDraft> {
  const signers = live ? [] : await hre.ethers.getSigners();
  const [, multisig = "", guardian = "", ...others] = signers.map(({ address }) => address);
  const accounts = { multisig, guardian, operators: others.slice(0, 4), sequencer: others[4] ?? "" };
  const problems = new Problems();
  const { settings, file, overridden } = collectNetworkSettings(network, process.env, problems);
  if (file !== undefined) say(`Using the deployment parameters in ${file}`);
  for (const caution of describeOverrides(overridden)) say(`  caution: ${caution}`);
  const parameters = parametersOf(network, chainId, new EnvironmentReader(settings, problems.unreadable), accounts);
  return { parameters, settings, file, overridden, problems };
}

/** Returns a line for each value that the environment replaces, and one line for all values that it only fills in. */
function describeOverrides(overridden: readonly Override[]): readonly string[] {
  const lines = overridden
    .filter(({ inFile }) => inFile !== "")
    .map(({ key, value, inFile }) => `the environment sets ${key} to ${value}, overriding ${inFile} in the file`);
  const added = overridden.filter(({ inFile }) => inFile === "").map(({ key, value }) => `${key}=${value}`);
  if (added.length > 0) lines.push(`the environment sets values that the file leaves empty: ${added.join(", ")}`);
  return lines;
}
