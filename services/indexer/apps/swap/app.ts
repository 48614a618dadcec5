import { SWAPPED } from "../../../../protocol/abi/swapped";
import type { IndexerApp } from "../../app";
import { swapDeriver } from "./swaps";

export const SWAP_APP: IndexerApp = {
  name: "swap",
  // The deriver finds the pools in the transfers of these tokens.
  contracts: { SwapRouter: { abi: SWAPPED, observes: { COSToken: {}, QSCFactory: {}, QSC: {} } } },
  deriver: swapDeriver,
};
