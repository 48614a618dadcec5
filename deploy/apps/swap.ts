import { SWAP_ROUTER } from "../../protocol/abi/swapRouter";
import type { Application, ExternalParameters } from "../application";

const KEY = "SWAP_ROUTER";
const DESCRIPTION = "PancakeSwap v2 or Uniswap v2 router";

/** Token swaps through an existing PancakeSwap v2 or Uniswap v2 router. */
export const SWAP_APP = {
  name: "swap",
  keys: [KEY],
  requiredKey: () => KEY,
  read: (read): ExternalParameters => ({ address: read.address(KEY, `the address of the ${DESCRIPTION}`) }),
  contracts: {},
  external: {
    name: "SwapRouter",
    key: KEY,
    description: DESCRIPTION,
    views: () => [SWAP_ROUTER.encodeFunctionData("factory"), SWAP_ROUTER.encodeFunctionData("WETH")],
  },
} as const satisfies Application<ExternalParameters>;
