import { toQuantity } from "ethers";
import { GatewayClient, type BridgeProvider } from "../../../sdk/bridge/gatewayClient";
import { TokenBridge } from "../../../sdk/bridge/tokenBridge";
import { listReaderOf } from "./batchedReads";
import { timeOf, type Chain } from "./chain";
import type { Token } from "./site";

const providerOf = (chain: Chain): BridgeProvider => ({
  call: ({ value = 0n, gasLimit, ...request }) =>
    chain.rpc("eth_call", { ...request, value: toQuantity(value), gas: gasLimit && toQuantity(gasLimit) }, "latest"),
  getCode: (address) => chain.rpc("eth_getCode", address, "latest"),
  getBlock: async () => ({ timestamp: Number(await timeOf(chain)) }),
});

/** Returns the SDK's client for a chain's gateway. */
export const gatewayOf = (chain: Chain): GatewayClient =>
  new GatewayClient(chain.gateway, BigInt(chain.chainId), providerOf(chain));

/** Returns a message's progress. Calls that are started together take one request, because they are for a list. */
export function listedProgress(from: Chain, to: Chain, id: string): ReturnType<GatewayClient["progress"]> {
  const clientOf = (chain: Chain): GatewayClient =>
    new GatewayClient(chain.gateway, BigInt(chain.chainId), { ...providerOf(chain), ...listReaderOf(chain) });
  return clientOf(from).progress(id, clientOf(to));
}

/** Returns the SDK's client for the contract that bridges a token: its lockbox, or else the token itself. */
export const bridgeOf = ({ chain, address, exchange = address }: Pick<Token, "chain" | "address" | "exchange">) =>
  new TokenBridge(exchange, address, gatewayOf(chain));
