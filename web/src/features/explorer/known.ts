import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { IndexedChain, Match, Supply } from "../../../../protocol/api/indexerApi";
import type { Unit } from "../../ui/text";
import { chainName, listedToken } from "./format";
import { installedApps } from "../../chain/webApps";

/** Chains and tokens, by which all pages name things. */
export const Known = createContext<{ readonly chains: readonly IndexedChain[]; readonly tokens: readonly Supply[] }>({
  chains: [],
  tokens: [],
});

/** Returns the page of a search result. It is the explorer's own, unless an application has a page for that kind. */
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
    /** Unix seconds; a local chain's clock may be ahead of this device's. */
    now: Math.max(Date.now() / 1_000, ...chains.map(({ read }) => read?.time ?? 0)),
  };
}
