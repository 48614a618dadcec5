import { writeFile } from "node:fs/promises";
import { ZeroAddress, hexlify, randomBytes } from "ethers";
import { task } from "hardhat/config";
import { readAssetId } from "../../protocol/game/assetId";
import {
  ORDER_TYPES,
  SIDE,
  marketDomain,
  writeOrderFile,
  type MarketOrder,
  type SignedOrder,
} from "../../protocol/game/marketOrder";
import { openCurrency } from "../currency";
import { allowPayment } from "../transactions/allowance";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession, type Session } from "../session";
import { parseTime, parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { openRevenue } from "../revenue/splitter";
import { submit } from "../transactions/submit";
import { approveAssets, marketPayment, openMarket, formatOrder, type Market } from "./market";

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
const SALT_BYTES = 32;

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
    const order: MarketOrder = {
      side: args.bid === true ? SIDE.bid : SIDE.ask,
      maker: signer.address,
      taker: args.taker === undefined ? ZeroAddress : await session.account("taker", args.taker),
      id: parseWhole("id", args.id),
      amount: parseWhole("amount", args.amount),
      token: currency.address,
      unitPrice: currency.parse("price", args.price),
      maxFeeBps: await here.market.feeBps(),
      expiry: args.expiry === undefined ? now + WEEK_SECONDS : parseTime("expiry", args.expiry),
      salt: BigInt(hexlify(randomBytes(SALT_BYTES))),
      counter: await here.market.counterOf(signer.address),
    };
    if (order.amount === 0n) throw new TaskError("Invalid --amount 0. The quantity must be at least 1.");
    if (order.unitPrice === 0n)
      throw new TaskError(
        "Invalid --price 0. The price must be above zero. To give an asset away, transfer it instead.",
      );
    if (order.expiry <= now)
      throw new TaskError(`Invalid --expiry ${args.expiry ?? ""}. The expiry must be in the future.`);
    if (order.taker === order.maker)
      throw new TaskError(
        "--taker cannot be the account that signs the order. Choose another account, or omit --taker.",
      );
    await withExplainedErrors(session, () => here.assets.itemOf(order.id));
    await requireFillable(session, order, args.token);

    const total = order.unitPrice * order.amount;
    session.say(formatOrder(order, order.amount, currency));
    if (order.side === SIDE.ask) {
      const movable = await here.assets.transferableOf(order.maker, order.id);
      if (movable < order.amount) {
        throw new TaskError(
          `Cannot list a quantity of ${order.amount} because ${order.maker} can transfer only ${movable} of asset ` +
            `${order.id} right now. Lower --amount.`,
        );
      }
      const [, royalty] = await here.assets.royaltyInfo(order.id, total);
      const fee = (total * order.maxFeeBps) / 10_000n;
      session.say(
        `  the fee is ${currency.show(fee)} and the royalty is ${currency.show(royalty)}; you receive the rest`,
      );
      await approveAssets(session, here);
    } else if (order.token === ZeroAddress) {
      await depositFor(session, here, total);
    } else {
      await allowPayment(session, marketPayment(here, currency, total));
    }

    const signature = await signer.signTypedData(marketDomain(here.venue), ORDER_TYPES, order);
    const signed = { venue: here.venue, order, signature };
    const text = writeOrderFile(signed);
    if (args.out === undefined) session.say(text);
    else await writeFile(args.out, text);
    session.say(`  expires at ${formatTime(order.expiry)}; to cancel it earlier, run market:cancel`);
    if (args.out !== undefined)
      session.say(`  send ${args.out} to the other party, who can fill the order with market:buy`);
    return signed;
  });

/** Throws if nobody could ever fill the order. */
async function requireFillable(session: Session, { id, side, token }: MarketOrder, name: string): Promise<void> {
  const { splitter } = await openRevenue(session);
  if (token !== ZeroAddress && !(await splitter.isTokenAllowed(token))) {
    throw new TaskError(
      `Invalid --token ${name}. The market accepts only BNB, COS and tokens that the revenue splitter allows.`,
    );
  }
  if (side === SIDE.bid && readAssetId(id)?.bound === true) {
    throw new TaskError(`Cannot bid on asset ${id} because it is not transferable, so nobody could sell it to you.`);
  }
}

/** Tops up the sender's BNB deposit in the market so that it covers the bid. */
async function depositFor(session: Session, { market, venue }: Market, total: bigint): Promise<void> {
  const { address } = await session.signer();
  const deposited = await market.owed(address, ZeroAddress);
  if (deposited >= total) return;
  const currency = await openCurrency(session, "BNB");
  const data = market.interface.encodeFunctionData("deposit");
  await submit(
    session,
    `Deposit ${currency.show(total - deposited)} in the market to fund the bid; it remains yours until the bid is ` +
      "filled",
    {
      to: venue.market,
      data,
      value: total - deposited,
    },
  );
}
