import type { DeploymentRecord } from "../../deploy/record/record";
import { HOLDER_CONTRACT_NAMES, type HolderNetwork, type ListedChain } from "../../protocol/api/holderNetwork";
import { ASSET } from "../../sdk/layer2/rollupClient";
import type { LocalChain, LocalChains } from "../network";
import type { LocalTokens } from "../tokens";

/** Picks the contracts that holders' pages call from the home chain's record. */
export function holderContracts({ contracts }: DeploymentRecord): HolderNetwork["contracts"] {
  return Object.fromEntries(
    HOLDER_CONTRACT_NAMES.map((name) => [name, contracts[name]?.address]),
  ) as HolderNetwork["contracts"];
}

/** Describes the local chains and tokens for holders' pages. */
export function describeHolders({ home, away }: LocalChains, { gold, frost, cos }: LocalTokens): HolderNetwork {
  const chain = ({ node, deployment }: LocalChain, name: string, coin: string): ListedChain => {
    return { chainId: node.chainId, name, coin, walletRpc: node.url, gateway: `${deployment.gateway.target}` };
  };
  const on = ({ node }: LocalChain, token: { readonly target: unknown }, exchange = token) => {
    return { chainId: node.chainId, address: `${token.target}`, exchange: `${exchange.target}` };
  };
  return {
    chains: [chain(home, "Home", "BNB"), chain(away, "Away", "ETH")],
    contracts: holderContracts(home.deployment.record),
    tokens: [
      {
        symbol: "COS",
        decimals: 18,
        asset: ASSET.COS,
        contracts: [on(home, cos.home, cos.lockbox), on(away, cos.away)],
      },
      ...[gold, frost].map((token) => ({
        symbol: token.symbol,
        decimals: 18,
        contracts: [on(home, token.home), on(away, token.away)],
      })),
    ],
  };
}
