import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { SIDE } from "../../protocol/game/marketOrder";
import { openCurrency } from "../currency";
import { allowPayment } from "../transactions/allowance";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { approveAssets, loadOrder, marketPayment, openMarket, formatOrder } from "./market";

interface BuyArgs extends CommonArgs {
  readonly order: string;
  readonly amount?: string;
}

/** The result of `market:buy`: the quantity that was filled and its total price. */
export interface Trade {
  readonly amount: bigint;
  readonly total: bigint;
  /** Quantity that remains unfilled. */
  readonly left: bigint;
}

withCommonParams(task("market:buy", "Fills a marketplace order: buys from a sell order, or sells to a bid"))
  .addParam("order", "Path to an order file created by market:list")
  .addOptionalParam("amount", "Quantity to fill (default: the whole remaining quantity)")
  .setAction(async (args: BuyArgs, hre): Promise<Trade> => {
    const session = await openSession(hre, args);
    const here = await openMarket(session);
    const { order, signature } = await loadOrder(args.order, here);
    const left = await here.market.remaining(order);
    if (left === 0n) throw new TaskError(`The order in ${args.order} is already filled or cancelled.`);
    const amount = args.amount === undefined ? left : parseWhole("amount", args.amount);
    if (amount === 0n || amount > left) {
      throw new TaskError(
        `Invalid --amount ${amount}. Choose a quantity from 1 to ${left}, which is what remains of the order.`,
      );
    }
    const currency = await openCurrency(session, order.token);
    const total = order.unitPrice * amount;
    const asks = order.side === SIDE.ask;

    const what = `${asks ? "Buy from" : "Sell to"} an order: ${formatOrder(order, amount, currency)}`;
    // The confirmation prompt shows these terms before anything is sent.
    const call = await here.market.fill({ order, signature }, amount, { ...order, side: asks ? "ask" : "bid" });
    if (asks) await allowPayment(session, marketPayment(here, currency, total), call);
    else await approveAssets(session, here, call);
    await submit(session, what, call);
    const { address } = await session.signer();
    session.say(`  you now own ${await here.assets.balanceOf(address, order.id)} of this asset`);
    if (!asks && order.token === ZeroAddress) {
      session.say("  the market holds your proceeds; withdraw them with payouts --withdraw");
    }
    return { amount, total, left: left - amount };
  });
