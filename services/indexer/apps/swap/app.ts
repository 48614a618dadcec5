import { SWAPPED } from "../../../../protocol/abi/swapped";
import type { IndexerApp } from "../../app";

export const SWAP_APP: IndexerApp = {
  name: "swap",
  contracts: { SwapRouter: { abi: SWAPPED } },
};
