import { ZeroAddress } from "ethers";
import type { AbiTypes, Args, ContractAbi, FunctionName, Returned } from "../../protocol/contractAbi";
import { SWAP_FACTORY } from "../../protocol/abi/swapFactory";
import { SWAP_PAIR } from "../../protocol/abi/swapPair";
import { SWAP_ROUTER } from "../../protocol/abi/swapRouter";
import { withContracts } from "../receivers/receiverRule";
import { requireReceiver } from "../receivers/requireReceiver";

/** The price impact above which the web app and the CLI tasks show a warning, in basis points. */
export const HIGH_IMPACT_BPS = 300n;
/** How long a swap stays valid, in seconds. The router reverts if the transaction is delayed for longer. */
export const SWAP_SECONDS = 1_200n;
const BPS = 10_000n;

/**
 * A quote for swapping an exact input amount. The zero address stands for the native token. Amounts are in each token's
 * smallest unit.
 */
export interface SwapQuote {
  readonly tokenIn: string;
  readonly tokenOut: string;
  readonly amountIn: bigint;
  readonly amountOut: bigint;
  /** The tokens on the swap route, in order. The native token appears as its wrapped ERC-20 token. */
  readonly path: readonly string[];
  /** The address of the pool for each hop of the route. */
  readonly pools: readonly string[];
  /** The price impact in basis points: how far the output falls short of the pools' spot price, including pool fees. */
  readonly impactBps: bigint;
}

/** The minimum output, recipient and deadline of a swap. `deadline` is in Unix seconds. */
export interface SwapLimits {
  readonly minOut: bigint;
  readonly to: string;
  readonly deadline: bigint;
}

/**
 * Returns the minimum output amount for a slippage tolerance in basis points. The result is rounded up, so a small
 * positive output is never rounded to 0.
 */
export const minAmountOut = (amount: bigint, slippageBps: bigint): bigint => amount - (amount * slippageBps) / BPS;

/** A client for a Uniswap V2-style exchange on which every token is paired with COS. */
export class SwapRouter {
  /** @param call Executes `eth_call`. */
  constructor(
    readonly address: string,
    private readonly cos: string,
    private readonly call: (to: string, data: string) => Promise<string>,
  ) {}

  /** Returns the address of the wrapped native token, such as WBNB. */
  async wrapped(): Promise<string> {
    return this.read(this.address, SWAP_ROUTER, "WETH");
  }

  /** Returns the address of the pool that pairs a token with COS, or `undefined` if that pool has not been created. */
  async poolOf(token: string): Promise<string | undefined> {
    const factory = await this.read(this.address, SWAP_ROUTER, "factory");
    const pool = await this.read(factory, SWAP_FACTORY, "getPair", token, this.cos);
    return pool === ZeroAddress ? undefined : pool;
  }

  /**
   * Quotes a swap between two different tokens, routed through COS. Returns `undefined` if a pool on the route is
   * missing or has no liquidity.
   */
  async quote(tokenIn: string, tokenOut: string, amountIn: bigint): Promise<SwapQuote | undefined> {
    const ends = [tokenIn, tokenOut].map(async (token) => (token === ZeroAddress ? this.wrapped() : token));
    const [first = "", last = ""] = await Promise.all(ends);
    const path = [first, last].some((token) => this.isCos(token)) ? [first, last] : [first, this.cos, last];
    const pools: string[] = [];
    let amountOut = amountIn;
    let atSpot = amountIn * BPS;
    for (const [at, bought] of path.slice(1).entries()) {
      const sold = path[at] as string;
      const pool = await this.poolOf(this.isCos(sold) ? bought : sold);
      if (pool === undefined) return undefined;
      const [low, high] = await this.read(pool, SWAP_PAIR, "getReserves");
      if (low === 0n || high === 0n) return undefined;
      pools.push(pool);
      atSpot = BigInt(sold) < BigInt(bought) ? (atSpot * high) / low : (atSpot * low) / high;
      // Query the router, since fees vary. Quote each hop separately, as it reverts if dust rounds to 0 mid-route.
      if (amountOut > 0n) {
        [, amountOut = 0n] = await this.read(this.address, SWAP_ROUTER, "getAmountsOut", amountOut, [sold, bought]);
      }
    }
    const impactBps = atSpot === 0n ? BPS : BPS - (amountOut * BPS * BPS) / atSpot;
    return { tokenIn, tokenOut, amountIn, amountOut, path, pools, impactBps };
  }

  /**
   * Encodes a swap. It always uses the router's fee-on-transfer functions, because only those compare `minOut` with the
   * amount that the recipient actually receives.
   * @throws `NOT_A_RECEIVER` if the recipient would lose the output.
   */
  swap({ tokenIn, tokenOut, amountIn, path, pools }: SwapQuote, { minOut, to, deadline }: SwapLimits) {
    const tokens = [...path, ...pools].map((address) => ["token", address] as const);
    requireReceiver(to, { contracts: withContracts({ SwapRouter: this.address }, tokens) });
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
