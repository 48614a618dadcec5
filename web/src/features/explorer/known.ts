import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { IndexedChain, Match, Supply } from "../../../../protocol/api/indexerApi";
import type { Unit } from "../../ui/text";
import { chainName, listedToken } from "./format";
import { installedApps } from "../../chain/webApps";

/** Provides the indexed chains and tokens, which explorer pages use to display names. */
export const Known = createContext<{ readonly chains: readonly IndexedChain[]; readonly tokens: readonly Supply[] }>({
  chains: [],
  tokens: [],
});

/**
 * Returns the path of a search result's page. The page is in the explorer, unless an application provides one for that
 * kind of result.
 */
export function pathOf(kind: Match["kind"], id: unknown): string {
  const isAppPage = installedApps().some(({ pages }) => pages?.[`/${kind}/:id`]);
  return `${isAppPage ? "" : "/explorer"}/${kind}/${id}`;
}

export function useKnown() {
  const { chains, tokens } = useContext(Known);
  const chainOf = (id: number) => chains.find(({ chainId }) => chainId === id);
  return {
    chains,
    tokens,
    chainOf,
    nameOf: (id: number): string => chainName(id, chainOf(id)?.name),
    tokenOf: (id: number, wanted: string): Unit | undefined =>
      listedToken(id, wanted) ??
      tokens.find(({ contracts }) => contracts.some(({ chainId, address }) => chainId === id && address === wanted)),
    /**
     * The current time in Unix seconds. It uses the latest block time if that is later, because a local chain's clock
     * may be ahead of this device's.
     */
    now: Math.max(Date.now() / 1_000, ...chains.map(({ read }) => read?.time ?? 0)),
  };
}
