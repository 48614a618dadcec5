import { getAddress } from "ethers";
import { COS_TOKEN } from "../../protocol/abi/cosToken";
import {
  CORE_CONTRACT_NAMES,
  type OnchainConfig,
  type ListedToken,
  type OptionalContracts,
} from "../../protocol/api/onchainConfig";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { isTestChain, nativeSymbolOf } from "../../protocol/chains";
import { ChainAccess } from "../../relayer/app/chainAccess";
import { configError } from "../../runtime/config/settings";
import { ASSET } from "../../sdk/layer2/rollupClient";
import { loadRoster } from "../bots/botKeys";
import type { SiteChain, SiteConfig } from "./siteConfig";
import type { SiteFacts } from "./siteFacts";

/** Names and public endpoints for wallets. Source: docs.bnbchain.org, "JSON-RPC Endpoint". */
const KNOWN: ReadonlyMap<bigint, { readonly title: string; readonly walletRpc: string }> = new Map([
  [56n, { title: "BNB Smart Chain", walletRpc: "https://bsc-dataseed.bnbchain.org" }],
  [97n, { title: "BSC testnet", walletRpc: "https://bsc-testnet-dataseed.bnbchain.org" }],
]);

/**
 * Describes a site's chains for wallets. Throws CONFIG_INVALID if a chain has no built-in defaults and the
 * configuration file omits its title, native token symbol or wallet RPC URL.
 */
export function listedChains({ chains }: SiteConfig): OnchainConfig["chains"] {
  return chains.map((chain, at) => {
    const known = KNOWN.get(chain.chainId);
    const { title = known?.title, walletRpc = known?.walletRpc } = chain;
    const nativeSymbol = chain.nativeSymbol ?? (known && nativeSymbolOf(chain.chainId));
    if (title === undefined || nativeSymbol === undefined || walletRpc === undefined) {
      throw configError([`chains.${at}: set title, nativeSymbol and walletRpc. Wallets need them to add the chain.`]);
    }
    const gateway = getAddress(chain.gateway);
    const optional = optionalContracts(chain.deploymentFile);
    return { chainId: Number(chain.chainId), name: title, nativeSymbol, walletRpc, gateway, optional };
  });
}

type Addresses = Readonly<Record<string, { readonly address: string } | undefined>>;

interface DeployedAddresses {
  readonly contracts: Addresses;
  readonly external?: Addresses;
}

/**
 * Returns the addresses of the optional contracts in a deployment file, such as those of applications. The web app
 * cannot assume that they exist.
 */
export function optionalContracts({ contracts, external }: DeployedAddresses): OptionalContracts {
  const core = new Set<string>(CORE_CONTRACT_NAMES);
  return Object.fromEntries(
    Object.entries({ ...external, ...contracts }).flatMap(([name, contract]) =>
      contract === undefined || core.has(name) ? [] : [[name, getAddress(contract.address)]],
    ),
  );
}

/** Returns the addresses of the home chain's contracts. Throws if its deployment file lacks a core contract. */
export function appContracts({ contracts }: DeployedAddresses): OnchainConfig["contracts"] {
  const core = CORE_CONTRACT_NAMES.map((name) => [name, getAddress(contracts[name]?.address ?? "")]);
  return { ...optionalContracts({ contracts }), ...Object.fromEntries(core) } as OnchainConfig["contracts"];
}

/** Builds the network description that the web app needs, from the deployment files and the home chain. */
export async function describeNetwork(site: SiteConfig, facts: SiteFacts, signal: AbortSignal): Promise<ReadyNetwork> {
  const [home] = site.chains;
  const chains = listedChains(site);
  const contracts = appContracts(home.deploymentFile);
  const cos = {
    symbol: "COS",
    decimals: 18,
    contracts: [{ chainId: home.deploymentFile.chainId, address: contracts.COSToken }],
  };
  const tokens = [cos, ...(await lockedTokens(site, home, signal)), ...site.tokens].map((token) =>
    token.contracts[0]?.address === contracts.COSToken ? { ...token, asset: ASSET.COS } : token,
  );
  return {
    state: "ready",
    name: site.name ?? (chains[0]?.name as string),
    ...facts,
    chainId: home.deploymentFile.chainId,
    rollup: getAddress(facts.rollup),
    isTestnet: isTestChain(home.chainId),
    stake: `${site.sponsor.stake}`,
    exitFee: `${site.sponsor.exitFee}`,
    certifiedAbove: `${site.certifiedAbove}`,
    tournaments: site.tournaments.map(({ gameId, ...times }) => {
      return { gameId: typeof gameId === "string" ? facts.games[gameId] : gameId, ...times };
    }),
    bots: loadRoster(site.bots),
    wagers: site.wagers,
    links: site.links,
    passkeyDomain: site.web.passkeyDomain,
    filesOrigin: site.filesOrigin,
    // If two tokens have the same symbol, the later one is used.
    onchain: { chains, contracts, tokens: [...new Map(tokens.map((token) => [token.symbol, token])).values()] },
  };
}

/**
 * Returns the tokens of the lockboxes in the home chain's deployment file, with their counterparts on the site's other
 * chains.
 */
function lockedTokens({ chains }: SiteConfig, home: SiteChain, signal: AbortSignal): Promise<ListedToken[]> {
  const tokens = home.deploymentFile.lockboxes.map(async ({ symbol, address: lockbox, args: [token, , , links] }) => ({
    symbol,
    decimals: Number(await new ChainAccess(home).view(COS_TOKEN, token, "decimals", [], signal)),
    contracts: [
      { chainId: home.deploymentFile.chainId, address: getAddress(token), exchange: getAddress(lockbox) },
      ...links
        .filter(({ chainId }) => chains.some(({ deploymentFile }) => deploymentFile.chainId === chainId))
        .map(({ chainId, counterpart }) => ({ chainId, address: counterpart, exchange: counterpart })),
    ],
  }));
  return Promise.all(tokens);
}
