import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { SIDE, writeOrderFile, type MarketOrder, type SignedOrder } from "../../protocol/game/marketOrder";
import { SdkError } from "../../sdk/errors";
import type { OrderTerms } from "../../sdk/market/marketClient";
import { openCurrency, type Currency } from "../currency";
import { allowPayment } from "../transactions/allowance";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession, type Session } from "../session";
import { parseId, parseTime, parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submitFirst } from "../transactions/submit";
import { approveAssets, marketPayment, openMarket, formatOrder, type Market } from "./market";
import { writeTaskFile } from "../fileChanges";

interface ListArgs extends CommonArgs {
  readonly id: string;
  readonly amount: string;
  readonly price: string;
  readonly token: string;
  readonly bid?: boolean;
  readonly taker?: string;
  readonly expiry?: string;
  readonly out?: string;
}

const WEEK_SECONDS = 604_800n;
/** The parameter that sets each term of an order. */
const PARAMETERS = new Map<unknown, keyof ListArgs>([
  ["id", "id"],
  ["amount", "amount"],
  ["unitPrice", "price"],
  ["token", "token"],
  ["taker", "taker"],
  ["expiry", "expiry"],
]);

withCommonParams(task("market:list", "Signs a marketplace order to sell an asset, or to buy one with --bid"))
  .addParam("id", "ID of the asset")
  .addParam("price", "Price per unit, such as 0.25")
  .addOptionalParam("amount", "Quantity to sell or buy. The order can be filled partially", "1")
  .addOptionalParam("token", "Payment token: BNB, COS, the symbol of a QSC token, or a token address", "BNB")
  .addFlag("bid", "Buy instead of sell; a bid in BNB is paid from a deposit in the market")
  .addOptionalParam("taker", "The only account that may fill the order (default: anyone)")
  .addOptionalParam("expiry", "When the order expires, in Unix seconds or as a date and time (default: in one week)")
  .addOptionalParam("out", "File to write the order to (default: print it)")
  .setAction(async (args: ListArgs, hre): Promise<SignedOrder> => {
    const session = await openSession(hre, args);
    const here = await openMarket(session);
    const signer = await session.signer();
    const currency = await openCurrency(session, args.token);
    const now = await session.time();
    const terms: OrderTerms = {
      side: args.bid === true ? "bid" : "ask",
      maker: signer.address,
      taker: args.taker === undefined ? ZeroAddress : await session.account("taker", args.taker),
      id: parseId("id", args.id),
      amount: parseWhole("amount", args.amount),
      token: currency.address,
      unitPrice: currency.parse("price", args.price),
      expiry: args.expiry === undefined ? now + WEEK_SECONDS : parseTime("expiry", args.expiry),
    };
    const order = await withExplainedErrors(session, () =>
      here.market.createOrder(terms, now).catch((error: unknown) => rethrowForParameter(args, error)),
    );
    await session.requireServed({ to: here.market.venue.market, data: "0x" });
    session.say(formatOrder(order, order.amount, currency));
    await fund(session, here, order, currency);

    const signed = await here.market.sign(signer, order);
    const text = writeOrderFile(signed);
    if (args.out === undefined) session.say(text);
    else await writeTaskFile(args.out, text);
    session.say(`  expires at ${formatTime(order.expiry)}; to cancel it earlier, run market:cancel`);
    if (args.out !== undefined) {
      session.say(`  send ${args.out} to the other party, who can fill the order with market:buy`);
    }
    return signed;
  });

/** Rethrows an error. If it is about a term of the order, the new message names the parameter that sets it. */
function rethrowForParameter(args: ListArgs, error: unknown): never {
  if (!(error instanceof SdkError)) throw error;
  const key = PARAMETERS.get(error.context.field);
  throw key === undefined ? error : new TaskError(`Invalid --${key} ${args[key]}. ${error.context.message}`, error);
}

/** Sends the approval or the deposit that the maker must provide before the order can be filled. */
async function fund(session: Session, here: Market, order: MarketOrder, currency: Currency): Promise<void> {
  if (order.side === SIDE.ask) {
    const { fee, royalty } = await here.market.proceeds(order);
    session.say(
      `  the fee is ${currency.show(fee)} and the royalty is ${currency.show(royalty)}; you receive the rest`,
    );
    return approveAssets(session, here);
  }
  if (order.token !== ZeroAddress) {
    return allowPayment(session, marketPayment(here, currency, order.unitPrice * order.amount));
  }
  const deposit = await here.market.fund(order);
  if (deposit === undefined) return;
  await submitFirst(
    session,
    `Deposit ${currency.show(deposit.value)} in the market to fund the bid; it remains yours until the bid is filled`,
    { ...deposit, isRepeatable: true },
  );
}
