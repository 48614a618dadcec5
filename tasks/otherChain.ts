import { Network, isError, type JsonRpcProvider } from "ethers";
import { isLocalChain } from "../protocol/chains";
import { fileDeploymentStore, type DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { RedactingProvider } from "../deploy/redactingProvider";
import { lostEndpoint, nodeErrorOf } from "../sdk/chain/rpcErrors";
import { withoutCredentials } from "../runtime/secretUrl";
import { TaskError } from "./taskError";
import { deploymentPathOf, type Session } from "./session";
import { requireUrl } from "./parseValues";

/** The default chain ID of a local Hardhat node. */
const LOCALHOST_CHAIN_ID = 31_337;

/**
 * Returns the name of the network in hardhat.config.ts that has this chain ID, or undefined if there is none. A task
 * that runs on a local chain never gets a public network.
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

/** Loads another chain's deployment file. Returns undefined if the user's project does not have it. */
export async function loadOtherDeployment(session: Session, chainId: bigint): Promise<DeploymentFile | undefined> {
  const network = networkOf(session, chainId);
  const deploymentFile =
    network === undefined ? undefined : await fileDeploymentStore(deploymentPathOf(network)).load();
  return deploymentFile?.chainId === Number(chainId) ? deploymentFile : undefined;
}

/** A chain that a CLI parameter selects. */
interface NamedChain {
  /** The name of the parameter. */
  readonly key: string;
  /** Its value, which is a network in hardhat.config.ts or an RPC URL. */
  readonly named: string;
  readonly chainId?: bigint;
}

const servedBy = async (provider: JsonRpcProvider): Promise<bigint> =>
  BigInt((await provider.send("eth_chainId", [])) as string);

/** Returns the ID of the chain that a CLI parameter selects. */
export const otherChainId = (session: Session, chain: NamedChain): Promise<bigint> =>
  onOtherChain(session, chain, servedBy);

/**
 * Runs `action` with a provider for another chain, after checking that its RPC endpoint serves `chainId` if that is
 * given. Its responses go into the command's record, like those of the session's provider.
 */
export async function onOtherChain<Result>(
  { hre, waitFor, remember }: Session,
  { key, named, chainId }: NamedChain,
  action: (provider: JsonRpcProvider) => Promise<Result>,
): Promise<Result> {
  const configured = hre.config.networks[named];
  const url = configured !== undefined && "url" in configured ? configured.url : named;
  if (/^[\w-]*$/.test(url)) {
    throw new TaskError(`--${key} ${named}: expected a configured network's name or an HTTP URL.`);
  }
  requireUrl(`--${key}`, url);
  const given = `--${key} ${withoutCredentials(named)}`;
  const options = { staticNetwork: true, batchMaxCount: 1, cacheTimeout: -1 } as const;
  const provider = new RedactingProvider(url, Network.from(chainId ?? 0n), options);
  const send = provider.send.bind(provider);
  provider.send = (method, params) =>
    remember(JSON.stringify([`${chainId}`, method, params]), () => send(method, params));
  const read = async (): Promise<Result> => {
    const served = await servedBy(provider).catch((error: unknown) => {
      const lost = lostEndpoint(error);
      if (lost === undefined) throw error;
      throw new TaskError(`${given}: cannot reach the RPC endpoint (${withoutCredentials(lost)}). Check its URL.`);
    });
    if (chainId !== undefined && served !== chainId) {
      throw new TaskError(
        `${given}: this RPC endpoint serves chain ${served}, not ${chainId}. Use an endpoint of chain ${chainId}.`,
      );
    }
    return action(provider);
  };
  try {
    return await waitFor(`the RPC endpoint of ${chainId === undefined ? given : `chain ${chainId}`}`, read());
  } catch (error) {
    // The message of such an error contains the whole URL.
    if (!isError(error, "SERVER_ERROR")) throw error;
    throw new TaskError(
      `${given}: the RPC endpoint failed (${nodeErrorOf(error).message}). Check its URL and API key.`,
    );
  } finally {
    provider.destroy();
  }
}
