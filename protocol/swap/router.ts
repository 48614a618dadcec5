import { Interface } from "ethers";

const EXACT_IN = "uint256 amountOutMin, address[] path, address to, uint256 deadline";

/** The used part of the router that Uniswap v2 and PancakeSwap v2 have in common. */
export const SWAP_ROUTER = new Interface([
  "function factory() view returns (address)",
  "function WETH() view returns (address)",
  "function getAmountsOut(uint256 amountIn, address[] path) view returns (uint256[])",
  `function swapExactETHForTokensSupportingFeeOnTransferTokens(${EXACT_IN}) payable`,
  `function swapExactTokensForETHSupportingFeeOnTransferTokens(uint256 amountIn, ${EXACT_IN})`,
  `function swapExactTokensForTokensSupportingFeeOnTransferTokens(uint256 amountIn, ${EXACT_IN})`,
  "function addLiquidity(address a, address b, uint256 mostA, uint256 mostB, uint256 leastA, uint256 leastB, address to, uint256 deadline)",
  "function addLiquidityETH(address token, uint256 most, uint256 least, uint256 leastCoins, address to, uint256 deadline) payable",
]);

export const SWAP_FACTORY = new Interface(["function getPair(address a, address b) view returns (address)"]);

export const SWAP_PAIR = new Interface([
  "function getReserves() view returns (uint112 reserve0, uint112 reserve1, uint32 time)",
  "event Swap(address indexed sender, uint256 amount0In, uint256 amount1In, uint256 amount0Out, uint256 amount1Out, address indexed to)",
]);
