import { ZeroAddress, type Signer } from "ethers";
import { createExternal } from "../../externalContracts";

/** Deploys Uniswap v2 and returns its router's address. It stands in for its fork, PancakeSwap v2. */
export async function createSwapRouter(signer: Signer): Promise<string> {
  const factory = await createExternal(signer, "UniswapV2Factory", ZeroAddress);
  const wrapped = await createExternal(signer, "WETH9");
  return createExternal(signer, "UniswapV2Router02", factory, wrapped);
}
