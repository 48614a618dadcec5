import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { IndexedChain, Match, Supply } from "../../../../protocol/api/indexerApi";
import { readyNetwork } from "../../chain/networkState";
import type { Unit } from "../../ui/text";
import { chainName, listedToken } from "./format";

/** Chains and tokens, by which all pages name things. */
export const Known = createContext<{ readonly chains: readonly IndexedChain[]; readonly tokens: readonly Supply[] }>({
  chains: [],
  tokens: [],
});

export const hasEas = (): boolean => readyNetwork()?.onchain?.chains.some(({ optional }) => optional?.EAS) === true;

export const hasDistributions = (): boolean =>
  readyNetwork()?.onchain?.chains.some(({ optional }) => optional?.Distributions) === true;

export const pathOf = (kind: Match["kind"], id: unknown): string =>
  `${kind === "attestations" ? "" : "/explorer"}/${kind}/${id}`;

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
