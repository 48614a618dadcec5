import { networkSettings } from "../deploy/networkFile";
import { parametersOf, type DeploymentParameters } from "../deploy/parameters";
import { withExplainedErrors, type Session } from "./session";

/**
 * The deployment's parameters of the network that a task runs on; says where they come from. Accounts 1 to 7 of a local node
 * play their parts.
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
