import { JsonRpcProvider, Network } from "ethers";
import { isLocalChain } from "../deploy/parameters";
import { fileDeploymentStore, type DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { TaskError } from "./taskError";
import { deploymentPathOf, type Session } from "./session";

/** Chain id of a node on this machine that was given no other. */
const LOCALHOST_CHAIN_ID = 31_337;

/**
 * The network of hardhat.config.ts that has this chain id, where one is configured. From a chain of this machine no public one is
 * asked.
 */
export function networkOf({ hre, live }: Session, chainId: bigint): string | undefined {
  if (!live && !isLocalChain(chainId)) return undefined;
  const networks = Object.entries(hre.config.networks);
  const found = networks.find(([name, network]) => {
    const known = network.chainId ?? (name === "localhost" ? LOCALHOST_CHAIN_ID : undefined);
    return "url" in network && known === Number(chainId);
  });
  return found?.[0];
}

/** The record of another chain's deployment, where this checkout has it. */
export async function loadOtherDeployment(session: Session, chainId: bigint): Promise<DeploymentFile | undefined> {
  const network = networkOf(session, chainId);
  const deploymentFile =
    network === undefined ? undefined : await fileDeploymentStore(deploymentPathOf(network)).load();
  return deploymentFile?.chainId === Number(chainId) ? deploymentFile : undefined;
}

/**
 * Runs `action` with an endpoint of another chain.
 * @param key Parameter that names it: a network of hardhat.config.ts, or a URL.
 */
export async function onOtherChain<Result>(
  { hre }: Session,
  { key, named, chainId }: { readonly key: string; readonly named: string; readonly chainId: bigint },
  action: (provider: JsonRpcProvider) => Promise<Result>,
): Promise<Result> {
  const configured = hre.config.networks[named];
  const url = configured !== undefined && "url" in configured ? configured.url : named;
  if (url === undefined || !/^https?:\/\//.test(url)) {
    throw new TaskError(`--${key} ${named}: expected a network name from hardhat.config.ts or an HTTP URL.`);
  }
  const options = { staticNetwork: true, batchMaxCount: 1, cacheTimeout: -1 } as const;
  const provider = new JsonRpcProvider(url, Network.from(chainId), options);
  try {
    const served = BigInt((await provider.send("eth_chainId", [])) as string);
    if (served !== chainId)
      throw new TaskError(
        `--${key} ${named}: this RPC endpoint serves chain ${served}, not ${chainId}. Use an endpoint of chain ` +
          `${chainId}.`,
      );
    return await action(provider);
  } finally {
    provider.destroy();
  }
}
