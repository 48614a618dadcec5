import type { ListedChain } from "../../../protocol/api/onchainConfig";
import { readyNetwork } from "./networkState";
import { appsOn, installedApps, menuLinks, nameServiceOn, type Links, type Menu, type WebApp } from "./webApps";

/** Returns the optional contracts of the current network's home chain. */
export function homeChain(): Pick<ListedChain, "optional"> {
  const network = readyNetwork();
  return network?.onchain?.chains.find(({ chainId }) => chainId === network.chainId) ?? {};
}

/** Returns the applications of the current network. The list is empty until the network is ready. */
export const deployedApps = (): readonly WebApp[] => appsOn(homeChain());

/**
 * Returns the applications whose tabs and pages are shown. Until the network is ready these are all of them, so that
 * the main navigation of a complete network does not shift when its configuration arrives.
 */
export const shownApps = (): readonly WebApp[] => (readyNetwork() ? deployedApps() : installedApps());

/** Returns the links that the current network's applications add to a menu. */
export const appLinks = (menu: Menu): Links => menuLinks(homeChain(), menu);

/** Returns the name service of the current network, if it has one. */
export const currentNameService = () => nameServiceOn(homeChain());

/** Formats a name in ENS form for display. */
export const formatName = (name: string): string => currentNameService()?.format(name) ?? name;
