import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { IndexedChain, Supply } from "../../../protocol/api/indexApi";

/** Chains and tokens, by which all pages name things. */
export const Known = createContext<{ readonly chains: readonly IndexedChain[]; readonly tokens: readonly Supply[] }>({
  chains: [],
  tokens: [],
});

export function useKnown() {
  const { chains, tokens } = useContext(Known);
  const chainOf = (id: number) => chains.find(({ chainId }) => chainId === id);
  return {
    chains,
    tokens,
    chainOf,
    nameOf: (id: number): string => (id === 0 ? "layer 2" : (chainOf(id)?.name ?? `chain ${id}`)),
    tokenOf: (id: number, wanted: string) =>
      tokens.find(({ contracts }) => contracts.some(({ chainId, address }) => chainId === id && address === wanted)),
    /** Unix seconds; a local chain's clock may be ahead of this device's. */
    now: Math.max(Date.now() / 1_000, ...chains.map(({ read }) => read?.time ?? 0)),
  };
}
