import { ZeroAddress } from "ethers";
import type { AbiTypes, Args, ContractAbi, FunctionName, Returned } from "../../protocol/contractAbi";
import { SWAP_FACTORY } from "../../protocol/abi/swapFactory";
import { SWAP_PAIR } from "../../protocol/abi/swapPair";
import { SWAP_ROUTER } from "../../protocol/abi/swapRouter";

/** Price impact above which pages and tasks warn, in basis points. */
export const HIGH_IMPACT_BPS = 300n;
/** Time after which the router refuses a swap that was held back. */
export const SWAP_SECONDS = 1_200n;
const BPS = 10_000n;

/** A price for an exact input. The zero address is the chain's coin; amounts are in the tokens' smallest units. */
export interface SwapQuote {
  readonly tokenIn: string;
  readonly tokenOut: string;
  readonly amountIn: bigint;
  readonly amountOut: bigint;
  /** Tokens on the way, the coin as its wrapped form. */
  readonly path: readonly string[];
  /** One pool for each step. */
  readonly pools: readonly string[];
  /** Loss against the pools' present price, with their fees, in basis points. */
  readonly impactBps: bigint;
}

/** The bounds of a swap. `deadline` is in Unix seconds. */
export interface SwapLimits {
  readonly minOut: bigint;
  readonly to: string;
  readonly deadline: bigint;
}

/** Returns the least output at a slippage tolerance, rounded up: never 0 for an output above 0. */
export const minAmountOut = (amount: bigint, slippageBps: bigint): bigint => amount - (amount * slippageBps) / BPS;

/** An exchange of Uniswap v2's kind, on which each token trades against COS (QOS paper, 1.6). */
export class SwapRouter {
  /** @param call Executes `eth_call`. */
  constructor(
    readonly address: string,
    private readonly cos: string,
    private readonly call: (to: string, data: string) => Promise<string>,
  ) {}

  /** Returns the address of the coin's wrapped form. */
  async wrapped(): Promise<string> {
    return this.read(this.address, SWAP_ROUTER, "WETH");
  }

  /** Returns a token's pool with COS; undefined if nobody has made it. */
  async poolOf(token: string): Promise<string | undefined> {
    const factory = await this.read(this.address, SWAP_ROUTER, "factory");
    const pool = await this.read(factory, SWAP_FACTORY, "getPair", token, this.cos);
    return pool === ZeroAddress ? undefined : pool;
  }

  /** Quotes the way over COS between two different tokens; undefined if a pool on it is missing or empty. */
  async quote(tokenIn: string, tokenOut: string, amountIn: bigint): Promise<SwapQuote | undefined> {
    const ends = [tokenIn, tokenOut].map((token) => (token === ZeroAddress ? this.wrapped() : token));
    const [first = "", last = ""] = await Promise.all(ends);
    const path = [first, last].some((token) => this.isCos(token)) ? [first, last] : [first, this.cos, last];
    const pools: string[] = [];
    let [amountOut, atSpot] = [amountIn, amountIn * BPS];
    for (const [at, bought] of path.slice(1).entries()) {
      const sold = path[at] as string;
      const pool = await this.poolOf(this.isCos(sold) ? bought : sold);
      if (pool === undefined) return undefined;
      const [low, high] = await this.read(pool, SWAP_PAIR, "getReserves");
      if (low === 0n || high === 0n) return undefined;
      pools.push(pool);
      atSpot = BigInt(sold) < BigInt(bought) ? (atSpot * high) / low : (atSpot * low) / high;
      // Fees differ between routers. Asked step by step, because a router reverts where dust becomes 0 on the way.
      if (amountOut > 0n)
        [, amountOut = 0n] = await this.read(this.address, SWAP_ROUTER, "getAmountsOut", amountOut, [sold, bought]);
    }
    const impactBps = atSpot === 0n ? BPS : BPS - (amountOut * BPS * BPS) / atSpot;
    return { tokenIn, tokenOut, amountIn, amountOut, path, pools, impactBps };
  }

  /** Encodes a swap. Only the router's variants for tokens with a fee compare `minOut` with what the receiver really gets. */
  swap({ tokenIn, tokenOut, amountIn, path }: SwapQuote, { minOut, to, deadline }: SwapLimits) {
    const limits = [minOut, path, to, deadline] as const;
    if (tokenIn === ZeroAddress) {
      const data = SWAP_ROUTER.encodeFunctionData("swapExactETHForTokensSupportingFeeOnTransferTokens", limits);
      return { to: this.address, data, value: amountIn };
    }
    const method =
      tokenOut === ZeroAddress
        ? "swapExactTokensForETHSupportingFeeOnTransferTokens"
        : "swapExactTokensForTokensSupportingFeeOnTransferTokens";
    return { to: this.address, data: SWAP_ROUTER.encodeFunctionData(method, [amountIn, ...limits]), value: 0n };
  }

  private isCos(token: string): boolean {
    return BigInt(token) === BigInt(this.cos);
  }

  private async read<Abi extends AbiTypes, Name extends FunctionName<Abi>>(
    to: string,
    abi: ContractAbi<Abi>,
    method: Name,
    ...args: Args<Abi, Name>
  ): Promise<Returned<Abi, Name>> {
    return abi.decodeReturned(method, await this.call(to, abi.encodeFunctionData(method, args)));
  }
}
