import { ZeroAddress } from "ethers";
import { SWAPPED } from "../../../../protocol/abi/swapped";
import { COS_TOKEN } from "../../../../protocol/abi/cosToken";
import { SWAP_PAIR } from "../../../../protocol/abi/swapPair";
import type { ChainLog } from "../../../../runtime/ports";
import { SwapRouter } from "../../../../sdk/chain/swapRouter";
import type { LogDeriver } from "../../app";
import type { ChainSource } from "../../chainSource";
import { decodeLog } from "../../chains/decodeLog";

const TRANSFER = COS_TOKEN.getEvent("Transfer").topicHash;

/** Returns the sender and the recipient of an ERC-20 `Transfer` log, or an empty list for any other log. */
const partiesOf = ({ topics: [topic, ...parties] }: ChainLog): readonly string[] =>
  topic === TRANSFER ? parties.map((party) => `0x${party.slice(-40)}`) : [];

/**
 * Finds swaps in the liquidity pools that pair COS with the wrapped native token or with a token created by
 * `QSCFactory`. All other pools, which anyone can create, are ignored.
 */
export class Swaps {
  /** Maps the address of each discovered pool to the token that it pairs with COS. */
  private readonly pools = new Map<string, string>();
  private wrapped: string | undefined;

  constructor(
    readonly router: string,
    readonly cos: string,
  ) {}

  /**
   * Returns the pools that sent or received COS in the given logs.
   * @param isToken Returns true for a token created by `QSCFactory`.
   */
  async poolsIn(
    logs: readonly ChainLog[],
    isToken: (address: string) => boolean,
    router: SwapRouter,
  ): Promise<string[]> {
    const parties = new Set(logs.filter(({ address }) => address === this.cos).flatMap(partiesOf));
    if (parties.size === 0) return [];
    this.wrapped ??= (await router.wrapped()).toLowerCase();
    const moved = logs.filter((log) => isToken(log.address) && partiesOf(log).some((party) => parties.has(party)));
    const known = new Set(this.pools.values());
    for (const token of new Set([this.wrapped, ...moved.map(({ address }) => address)])) {
      const pool = known.has(token) ? undefined : await router.poolOf(token);
      if (pool !== undefined) this.pools.set(pool.toLowerCase(), token);
    }
    return [...parties].filter((party) => this.pools.has(party));
  }

  /**
   * Replaces the pools' logs with one synthetic `Swapped` event per swap, however many hops the swap has. The event is
   * attributed to the router.
   */
  join(logs: readonly ChainLog[]): ChainLog[] {
    let open: { transaction?: string; payer?: string; input?: { tokenIn: string; amountIn: bigint } } = {};
    return logs.flatMap((log) => {
      if (open.transaction !== log.transactionHash) open = { transaction: log.transactionHash };
      if (!this.pools.has(log.address)) {
        const [from = "", to = ""] = partiesOf(log);
        if (this.pools.has(to) && !this.pools.has(from)) open.payer = from;
        return [log];
      }
      const step = this.stepOf(log);
      if (step === undefined) return [];
      open.input ??= step.input;
      if (this.pools.has(step.to)) return [];
      // The router unwraps the native token without logging its recipient, who is usually the payer.
      const to = step.to === this.router ? (open.payer ?? step.to) : step.to;
      const swapped = SWAPPED.encodeEventLog("Swapped", { to, ...open.input, ...step.output });
      open = {};
      return [{ ...log, ...swapped, address: this.router }];
    });
  }

  private stepOf(log: ChainLog) {
    const args = decodeLog(SWAP_PAIR, log)?.args;
    if (args === undefined) return undefined;
    const tokens = [this.cos, this.pools.get(log.address)]
      .sort()
      .map((token) => (token === this.wrapped ? ZeroAddress : token));
    const [sold, bought] = args.amount0Out === "0" ? ([0, 1] as const) : ([1, 0] as const);
    return {
      to: args.to,
      input: { tokenIn: tokens[sold] as string, amountIn: BigInt(args[`amount${sold}In`]) },
      output: { tokenOut: tokens[bought] as string, amountOut: BigInt(args[`amount${bought}Out`]) },
    };
  }
}

/** Returns the function that adds `Swapped` events to a chain's logs, if the chain has COS and a swap router. */
export function swapDeriver(chain: ChainSource): LogDeriver | undefined {
  const { contracts, external } = chain.config;
  if (external.SwapRouter === undefined || contracts.COSToken === undefined) return undefined;
  const swaps = new Swaps(external.SwapRouter.address, contracts.COSToken.address);
  return async (page, { final, names, addLogs }, signal) => {
    names.set(swaps.router, "SwapRouter");
    const router = new SwapRouter(swaps.router, swaps.cos, (to, data) => chain.reader.callAt(to, data, final, signal));
    const pools = await swaps.poolsIn(page.logs, (address) => names.get(address) === "QSC", router);
    const { logs, to } = await addLogs(page, pools);
    return { logs: swaps.join(logs), to };
  };
}
