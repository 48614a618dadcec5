import { SWAPPED } from "../../../../protocol/abi/swapped";
import type { IndexerApp } from "../../app";
import { swapDeriver } from "./swaps";

export const SWAP_APP: IndexerApp = {
  name: "swap",
  contracts: { SwapRouter: { abi: SWAPPED } },
  deriver: swapDeriver,
};
