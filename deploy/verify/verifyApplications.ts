import type { Provider } from "ethers";
import type { DeployedChain } from "../application";
import { APPLICATIONS } from "../applications";
import type { ContractType } from "../contractTable";
import { connect, nameOf, type ArtifactSource } from "../contracts";
import { creationsOf } from "../creations";
import type { Deployment } from "../deployment";
import type { Finding } from "../finding";

/** Runs the checks of each application that the parameters include. */
export async function verifyApplications(
  { parameters, deploymentFile }: Deployment,
  provider: Provider,
  artifacts: ArtifactSource,
): Promise<readonly Finding[]> {
  const addresses = Object.fromEntries(
    Object.entries(deploymentFile.contracts).map(([name, { address }]) => [name, address]),
  );
  const chain: DeployedChain = {
    addresses,
    connect: <Contract>(row: { readonly type: ContractType<Contract> }) =>
      connect(nameOf(row), addresses[nameOf(row)] ?? "", provider, artifacts) as Promise<Contract>,
  };
  const missing = creationsOf(parameters, deploymentFile.deployer, artifacts).filter(
    ({ name }) => !(name in addresses),
  );
  const findings = APPLICATIONS.map(async (app) => {
    const values = parameters.apps[app.name];
    // `verifyCode` reports the contracts that are missing from the deployment file.
    if (values === undefined || missing.some(({ name }) => name in app.contracts)) return [];
    return (await app.verify?.(chain, values)) ?? [];
  });
  return (await Promise.all(findings)).flat();
}
