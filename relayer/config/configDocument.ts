import { resolve } from "node:path";
import type { ConfigFile } from "./configSchema";
import { readDeploymentFile } from "./deploymentFile";

/** A configuration file combined with the contents of its deployment files and the defaults derived from them. */
export type ConfigDocument = ReturnType<typeof withDeployments>;

/**
 * Reads the deployment files that a configuration file refers to and merges their contents into it. Paths are resolved
 * against `directory`.
 * @throws CONFIG_INVALID if a deployment file is unreadable, invalid or unfinished.
 */
export function withDeployments(file: ConfigFile, directory: string) {
  const chains = file.chains.map(({ deployment, ...chain }, index) => {
    const { chainId, contracts } = readDeploymentFile(resolve(directory, deployment), `chains.${index}.deployment`);
    return { ...chain, chainId: BigInt(chainId), contracts };
  });
  const home = chains.find(({ contracts }) => contracts.ValidatorRegistry !== undefined);
  const [rollup] = chains.flatMap(({ chainId, contracts: { Rollup, COSStaking } }) =>
    Rollup === undefined
      ? []
      : [{ ...file.rollup, chainId, address: Rollup.address, startBlock: BigInt(Rollup.block), staking: COSStaking }],
  );
  const watchesLayer2 = file.roles.attestor && rollup !== undefined;
  const { certifier = watchesLayer2, challenger = watchesLayer2 && file.send } = file.roles;
  const fromHome = chains.flatMap((chain): [string, string][] =>
    home === undefined || chain === home ? [] : [[home.name, chain.name]],
  );
  return {
    ...file,
    chains,
    rollup,
    hasRegistry: home !== undefined,
    roles: { ...file.roles, certifier, challenger },
    lanes: file.lanes ?? fromHome,
  };
}
