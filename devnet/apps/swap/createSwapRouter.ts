import { ZeroAddress, type Signer } from "ethers";
import { createExternal } from "../../externalContracts";

/** Creates Uniswap v2, of which PancakeSwap v2 is a fork, and returns its router's address. */
export async function createSwapRouter(signer: Signer): Promise<string> {
  const factory = await createExternal(signer, "@uniswap/v2-core/build/UniswapV2Factory.json", ZeroAddress);
  const wrapped = await createExternal(signer, "@uniswap/v2-periphery/build/WETH9.json");
  return createExternal(signer, "@uniswap/v2-periphery/build/UniswapV2Router02.json", factory, wrapped);
}
