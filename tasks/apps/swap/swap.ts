import { formatUnits } from "ethers";
import { task } from "hardhat/config";
import { HIGH_IMPACT_BPS, minAmountOut, type SwapQuote } from "../../../sdk/chain/swapRouter";
import { openCurrency } from "../../currency";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";
import { SLIPPAGE_HELP, openRouter, parseSlippage, withRemedy } from "./openRouter";

interface SwapArgs extends CommonArgs, Readonly<Record<"sell" | "buy" | "amount" | "slippage", string>> {
  readonly quote: boolean;
  readonly highImpact: boolean;
}

withCommonParams(task("swap", "Swaps one token for another, routing through COS"))
  .addParam("sell", "Token to sell: BNB, COS, or a token's symbol or address")
  .addParam("buy", "Token to buy: BNB, COS, or a token's symbol or address")
  .addParam("amount", "Amount to sell, such as 12.5")
  .addOptionalParam("slippage", SLIPPAGE_HELP, "0.5")
  .addFlag("quote", "Only print the price")
  .addFlag("highImpact", "Accept a price impact above 3 %")
  .setAction(async (args: SwapArgs, hre): Promise<SwapQuote> => {
    const session = await openSession(hre, args);
    const { router, allow, deadline } = await openRouter(session);
    const sold = await openCurrency(session, args.sell);
    const bought = await openCurrency(session, args.buy);
    const slippage = parseSlippage(args.slippage);
    if (sold.address === bought.address) {
      throw new TaskError(`Cannot swap ${args.buy} for itself. Set --buy and --sell to different tokens.`);
    }
    const quote = await router.quote(sold.address, bought.address, sold.parse("amount", args.amount));
    if (quote === undefined) {
      throw new TaskError(
        `There are no pools with liquidity between ${args.sell} and ${args.buy}. Add liquidity with swap:pool.`,
      );
    }
    const { amountIn, amountOut, impactBps } = quote;
    if (amountOut === 0n) throw new TaskError(`--amount ${args.amount} is too small to buy any ${args.buy}.`);
    const impact = `price impact and pool fees are ${formatUnits(impactBps, 2)} %`;
    session.say(`${sold.show(amountIn)} buy ${bought.show(amountOut)}; ${impact}`);
    if (args.quote) return quote;
    if (impactBps > HIGH_IMPACT_BPS && !args.highImpact) {
      throw new TaskError(`The ${impact}. Swap a smaller amount, or add --high-impact to accept this.`);
    }
    await allow(sold, amountIn);
    const minOut = minAmountOut(amountOut, slippage);
    const call = router.swap(quote, { minOut, to: (await session.signer()).address, deadline: await deadline() });
    await submit(session, `Swap ${sold.show(amountIn)} for at least ${bought.show(minOut)}`, call).catch(withRemedy);
    return quote;
  });
