import type { Network } from "ethers";
import type { HardhatRuntimeEnvironment, HttpNetworkConfig } from "hardhat/types";
import { DeploymentError } from "../deploy/deploymentError";
import { loadTrialAccounts, walletsOf } from "../deploy/trial/trialAccounts";
import { chooseEndpoint } from "../deploy/trial/trialEndpoints";
import { testnetRpcUrls, trialPaths } from "../deploy/trial/trialNetwork";
import { requireTrialChain } from "../deploy/trial/trialParameters";
import type { TaskSigner } from "./signers/accounts";
import { TaskError } from "./taskError";

/**
 * Points Hardhat's provider at the best of the trial's RPC endpoints, and returns its chain. Call this before
 * the provider's first request.
 * @throws TaskError if the endpoint serves any chain but BSC's testnet.
 */
export function connectTrial(hre: {
  readonly network: Pick<HardhatRuntimeEnvironment["network"], "config">;
  readonly ethers: Pick<HardhatRuntimeEnvironment["ethers"], "provider">;
}): Promise<Network> {
  return asTaskError(async () => {
    const config = hre.network.config as HttpNetworkConfig;
    config.url = await chooseEndpoint(testnetRpcUrls(process.env), new AbortController().signal);
    const network = await hre.ethers.provider.getNetwork().catch(explainWrongChain);
    requireTrialChain(network.chainId);
    return network;
  });
}

/** Hardhat checks the chain ID first, but its error does not name the setting that is wrong. */
function explainWrongChain(
  error: Error & { readonly messageArguments?: { readonly connectionChainId?: number } },
): never {
  const served = error.messageArguments?.connectionChainId;
  if (served !== undefined) requireTrialChain(BigInt(served));
  throw error;
}

/** Returns the trial's accounts in the order in which `--from` numbers them. */
export function trialSigners(hre: HardhatRuntimeEnvironment): Promise<readonly TaskSigner[]> {
  return asTaskError(async () => walletsOf(await loadTrialAccounts(trialPaths(process.env), hre.ethers.provider)));
}

function asTaskError<Result>(action: () => Promise<Result>): Promise<Result> {
  return action().catch((error: unknown) => {
    throw error instanceof DeploymentError ? new TaskError(error.message, error) : error;
  });
}
