import { isLocalChain } from "../../../protocol/chains";
import type { ChainConfig } from "../../config/config";

/**
 * Returns a warning for each live chain that the outage of a single RPC provider makes unreadable. URLs of one host
 * count as one provider, even if the configuration does not name their operator.
 */
export function providerWarnings(
  chains: readonly Pick<ChainConfig, "name" | "chainId" | "endpoints" | "quorum" | "votes">[],
): readonly string[] {
  return chains.flatMap(({ name, chainId, endpoints, quorum, votes }) => {
    const providers = new Set(endpoints.map(({ url, operator }) => (operator === url ? new URL(url).host : operator)));
    // Where the votes of BSC's validators prove finality, any one provider is enough.
    const needed = votes === undefined ? quorum : 1;
    if (isLocalChain(chainId) || providers.size > needed) return [];
    const cause =
      providers.size === 1
        ? "there is only one RPC provider, so its outage"
        : `the quorum needs all ${providers.size} RPC providers, so the outage of any of them`;
    return [`! ${name}: ${cause} stops all work on this chain. Add an endpoint from another provider to rpcUrls.`];
  });
}
