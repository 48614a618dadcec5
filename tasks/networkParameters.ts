import { networkSettings } from "../deploy/networkFile";
import { parametersOf, type DeploymentParameters } from "../deploy/parameters";
import { withExplainedErrors, type Session } from "./session";

/**
 * Loads the deployment parameters for the task's network, and prints where they come from. On a local node, accounts 1
 * to 7 serve as the multisig, the guardian, four validator operators and the sequencer.
 */
export async function networkParameters(session: Session): Promise<DeploymentParameters> {
  const accounts = (await session.hre.ethers.getSigners()).map(({ address }) => address);
  const [, multisig = "", guardian = "", ...others] = accounts;
  const { network, chainId, say } = session;
  return withExplainedErrors(session, () =>
    Promise.resolve().then(() => {
      const { settings, file, overridden } = networkSettings(network, process.env);
      if (file !== undefined) say(`Using the deployment parameters in ${file}`);
      for (const { key, value, inFile } of overridden) {
        const instead = inFile === "" ? "which the file leaves empty" : `overriding ${inFile} in the file`;
        say(`  caution: the environment sets ${key} to ${value}, ${instead}`);
      }
      return parametersOf(network, chainId, settings, {
        multisig,
        guardian,
        operators: others.slice(0, 4),
        sequencer: others[4] ?? "",
      });
    }),
  );
}
