import { ZeroAddress, type Signer } from "ethers";
import { createExternal } from "../../externalContracts";

/** Deploys Uniswap v2 and returns its router's address. It stands in for its fork, PancakeSwap v2. */
export async function createSwapRouter(signer: Signer): Promise<string> {
  const factory = await createExternal(signer, "@uniswap/v2-core/build/UniswapV2Factory.json", ZeroAddress);
  const wrapped = await createExternal(signer, "@uniswap/v2-periphery/build/WETH9.json");
  return createExternal(signer, "@uniswap/v2-periphery/build/UniswapV2Router02.json", factory, wrapped);
}
