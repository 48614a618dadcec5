import type { JsonRpcProvider, Provider } from "ethers";
import { DeploymentError } from "../../deploy/deploymentError";
import { RedactingProvider } from "../../deploy/redactingProvider";
import { lostEndpoint, nodeErrorOf } from "../../sdk/chain/rpcErrors";
import { BalancedProvider } from "../../deploy/transactions/balancedEndpoint";
import { chooseEndpoint } from "../../deploy/trial/trialEndpoints";
import { RPC_SETTING, TRIAL_CHAIN_ID } from "../../deploy/trial/trialNetwork";
import { requireTrialChain } from "../../deploy/trial/trialParameters";
import { defaultMinGasPrice } from "../../protocol/chains";
import { POLL_MS } from "../../sdk/chain/awaitReceipt";

/**
 * Connects to the best of several RPC endpoints. Reads never return state from before a transaction that was confirmed
 * through this provider, even if the endpoint is load-balanced.
 * @throws `DeploymentError` if the endpoint does not respond, or serves any chain but BSC's testnet.
 */
export async function connectTestnet(urls: readonly string[], signal: AbortSignal): Promise<Provider> {
  const url = await chooseEndpoint(urls, signal);
  const options = { staticNetwork: true, batchMaxCount: 1, cacheTimeout: -1 };
  const endpoint = new RedactingProvider(url, TRIAL_CHAIN_ID, options);
  const chainId = await endpoint.send("eth_chainId", []).catch((error: unknown) => {
    const reason = lostEndpoint(error) ?? nodeErrorOf(error).message;
    throw new DeploymentError(`cannot reach the RPC endpoint (${reason}). Check the URL.`, { key: RPC_SETTING });
  });
  requireTrialChain(BigInt(chainId));
  return new BalancedProvider(endpoint, POLL_MS);
}

/** Returns the gas price that the endpoint suggests, raised to the testnet's minimum, in wei. */
export async function gasPriceOf(provider: Provider): Promise<bigint> {
  const suggested = BigInt(await (provider as JsonRpcProvider).send("eth_gasPrice", []));
  const min = defaultMinGasPrice(TRIAL_CHAIN_ID);
  return suggested > min ? suggested : min;
}
