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
import type { Work } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { ASSET } from "../../sdk/layer2/rollupClient";
import { loadRoster } from "../bots/botKeys";
import type { SiteChain } from "../site/siteChain";
import type { SiteConfig } from "./siteConfig";
import type { SiteFacts } from "./siteFacts";

/** Interval between attempts to read a lockbox's token. */
const RETRY_MS = 15_000;

type Lockbox = SiteChain["deploymentFile"]["lockboxes"][number];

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

/**
 * Describes the network for the web app. A lockbox's token that cannot be read is left out, so that neither a token nor
 * an RPC outage keeps the web app offline.
 * @returns The current description, and a task that adds the missing tokens when they can be read.
 */
export async function openNetwork(
  site: SiteConfig,
  facts: SiteFacts,
  { clock, log }: { readonly clock: Pick<Clock, "sleep">; readonly log: Pick<Log, "warn"> },
  signal: AbortSignal,
): Promise<{ readonly network: () => ReadyNetwork; readonly complete: Work }> {
  const { lockboxes } = site.chains[0].deploymentFile;
  const tokens = new Map<Lockbox, ListedToken>();
  const describe = async (until: AbortSignal): Promise<ReadyNetwork> => {
    const read = async (lockbox: Lockbox): Promise<void> => {
      try {
        if (!tokens.has(lockbox)) tokens.set(lockbox, await lockedToken(site, lockbox, until));
      } catch (error) {
        log.warn({ symbol: lockbox.symbol, error }, "token not listed until it can be read");
      }
    };
    await Promise.all(lockboxes.map(read));
    const locked = lockboxes.flatMap((lockbox) => tokens.get(lockbox) ?? []);
    return describeNetwork(site, facts, locked);
  };
  let network = await describe(signal);
  const complete: Work = async (until) => {
    while (tokens.size < lockboxes.length) {
      await clock.sleep(RETRY_MS, until);
      network = await describe(until);
    }
  };
  return { network: () => network, complete };
}

/** Builds the network description from the configuration, the deployment files and the tokens of the lockboxes. */
export function describeNetwork(site: SiteConfig, facts: SiteFacts, locked: readonly ListedToken[]): ReadyNetwork {
  const [home] = site.chains;
  const chains = listedChains(site);
  const contracts = appContracts(home.deploymentFile);
  const cos = {
    symbol: "COS",
    decimals: 18,
    contracts: [{ chainId: home.deploymentFile.chainId, address: contracts.COSToken }],
  };
  const tokens = [cos, ...locked, ...site.tokens].map((token) =>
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

/** Reads the token of a lockbox on the home chain, and lists its counterparts on the site's other chains. */
async function lockedToken({ chains }: SiteConfig, lockbox: Lockbox, signal: AbortSignal): Promise<ListedToken> {
  const [home] = chains;
  const [token, , , links] = lockbox.args;
  return {
    symbol: lockbox.symbol,
    decimals: Number(await new ChainAccess(home).view(COS_TOKEN, token, "decimals", [], signal)),
    contracts: [
      { chainId: home.deploymentFile.chainId, address: getAddress(token), exchange: getAddress(lockbox.address) },
      ...links
        .filter(({ chainId }) => chains.some(({ deploymentFile }) => deploymentFile.chainId === chainId))
        .map(({ chainId, counterpart }) => ({ chainId, address: counterpart, exchange: counterpart })),
    ],
  };
}
