import { getAddress } from "ethers";
import { COS_TOKEN } from "../../protocol/abi/cosToken";
import {
  APP_CONTRACT_NAMES,
  OPTIONAL_CONTRACT_NAMES,
  type OnchainConfig,
  type ListedToken,
  type OptionalContracts,
} from "../../protocol/api/onchainConfig";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { isTestChain } from "../../protocol/chains";
import { ChainAccess } from "../../relayer/app/chainAccess";
import { configError } from "../../runtime/config/settings";
import { ASSET } from "../../sdk/layer2/rollupClient";
import type { SiteChain, SiteConfig } from "./siteConfig";
import type { SiteFacts } from "./siteFacts";

/** Names and public endpoints for wallets. Source: docs.bnbchain.org, "JSON-RPC Endpoint". */
const KNOWN: ReadonlyMap<
  bigint,
  { readonly title: string; readonly nativeSymbol: string; readonly walletRpc: string }
> = new Map([
  [56n, { title: "BNB Smart Chain", nativeSymbol: "BNB", walletRpc: "https://bsc-dataseed.bnbchain.org" }],
  [97n, { title: "BSC testnet", nativeSymbol: "tBNB", walletRpc: "https://bsc-testnet-dataseed.bnbchain.org" }],
]);

/** Describes a site's chains for wallets. Throws CONFIG_INVALID if one lacks a name that only the file can give. */
export function listedChains({ chains }: SiteConfig): OnchainConfig["chains"] {
  return chains.map((chain, at) => {
    const known = KNOWN.get(chain.chainId);
    const { title = known?.title, nativeSymbol = known?.nativeSymbol, walletRpc = known?.walletRpc } = chain;
    if (title === undefined || nativeSymbol === undefined || walletRpc === undefined) {
      throw configError([`chains.${at}: set title, nativeSymbol and walletRpc. Wallets need them to add the chain.`]);
    }
    const [gateway, optional] = [getAddress(chain.gateway), optionalContracts(chain.deploymentFile)];
    return { chainId: Number(chain.chainId), name: title, nativeSymbol, walletRpc, gateway, optional };
  });
}

type Addresses = Readonly<Record<string, { readonly address: string } | undefined>>;

/** Picks the optional contracts that a chain's record has. */
export function optionalContracts(deploymentFile: {
  readonly contracts: Addresses;
  readonly external?: Addresses;
}): OptionalContracts {
  const all = { ...deploymentFile.external, ...deploymentFile.contracts };
  return Object.fromEntries(
    OPTIONAL_CONTRACT_NAMES.flatMap((name) => (all[name] ? [[name, getAddress(all[name].address)]] : [])),
  );
}

/** Picks the contracts that holders' pages call from the home chain's record. */
export function appContracts(deploymentFile: { readonly contracts: Addresses }): OnchainConfig["contracts"] {
  const entries = APP_CONTRACT_NAMES.map((name) => [name, getAddress(deploymentFile.contracts[name]?.address ?? "")]);
  return Object.fromEntries(entries) as OnchainConfig["contracts"];
}

/** Derives what the pages need to know from the records and the home chain. */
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
    ...{ state: "ready", name: site.name ?? (chains[0]?.name as string), ...facts },
    ...{ chainId: home.deploymentFile.chainId, rollup: getAddress(facts.rollup), isTestnet: isTestChain(home.chainId) },
    ...{ stake: `${site.sponsor.stake}`, exitFee: `${site.sponsor.exitFee}` },
    certifiedAbove: `${site.certifiedAbove}`,
    tournaments: site.tournaments.map(({ gameId, ...times }) => {
      return { gameId: typeof gameId === "string" ? facts.games[gameId] : gameId, ...times };
    }),
    passkeyDomain: site.web.passkeyDomain,
    // A later token replaces one with its symbol.
    onchain: { chains, contracts, tokens: [...new Map(tokens.map((token) => [token.symbol, token])).values()] },
  };
}

/** Returns the tokens of the record's lockboxes, with their counterparts on the site's chains. */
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
