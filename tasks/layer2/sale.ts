import { ZeroAddress, getBytes } from "ethers";
import { task } from "hardhat/config";
import type { ConfigurableTaskDefinition, HardhatRuntimeEnvironment } from "hardhat/types";
import { isOpen } from "../../protocol/layer2/transition/items";
import type { Receipt } from "../../sdk/layer2/sequencerApi";
import { formatTime } from "../explain";
import { parseId, parseWhole } from "../parseValues";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { withCommonParams } from "../taskParams";
import { heldItem, itemsIn } from "./heldItem";
import {
  openAccount,
  openAsset,
  openBalance,
  openLayer2,
  parsePayable,
  timeAfter,
  withSpending,
  type SpendingArgs,
} from "./layer2";
import { listItem, marketOf, formatShares } from "./market";
import { onLayer2 } from "./onLayer2";
import { followedBy } from "../dryRun/dryRun";

interface SaleArgs extends SpendingArgs {
  readonly item: string;
  readonly amount: string;
  readonly price: string;
}

function saleTask(name: string, description: string): ConfigurableTaskDefinition {
  return withSpending(withCommonParams(task(name, description)))
    .addParam("item", "Item ID")
    .addOptionalParam("price", "Price per item, such as 0.25. When buying, this is the maximum price", "0")
    .addOptionalParam("amount", "Quantity of the item", "1");
}

async function openSale(hre: HardhatRuntimeEnvironment, args: SaleArgs) {
  const session = await openSession(hre, args);
  const layer2 = await openLayer2(session, args);
  const asset = await openAsset(session, layer2.contracts, args.asset);
  const account = await openAccount(session, layer2, asset.number, args.account);
  return { session, layer2, asset, account, amount: parseWhole("amount", args.amount) };
}

type Sale = Awaited<ReturnType<typeof openSale>>;

saleTask(
  "layer2:offer",
  "Offers an item for sale on layer 2, and opens its market if needed. Use --amount 0 to cancel the offer",
)
  .addOptionalParam("seconds", "Seconds for which the offer stays valid", "604800")
  .addOptionalParam("buyer", "The only owner who can buy (default: anyone)")
  .setAction(async (args: SaleArgs & { readonly seconds: string; readonly buyer?: string }, hre): Promise<Receipt> => {
    const { session, layer2, asset, account, amount } = await openSale(hre, args);
    const price = parsePayable(asset, "price", args.price);
    if (amount > 0n && price === 0n) throw new TaskError("Specify a --price greater than 0.");
    const buyer = args.buyer === undefined ? ZeroAddress : await session.account("buyer", args.buyer);
    const until = await timeAfter(session, "seconds", args.seconds);
    const item = await heldItem(account, args.item, amount);
    const receive = await openBalance(account, asset, 0n);
    const market =
      (await marketOf(layer2, item.id, asset)) ??
      (await followedBy([`Offer item ${item.id} in that market`], () => listItem(session, layer2, item.id, asset)));
    await session.confirm(
      amount === 0n
        ? `Cancel the offer for item ${item.id}`
        : `Offer ${amount} of item ${item.id} to ${args.buyer ?? "anyone"} for ${asset.show(price)} each ` +
            `(less ${formatShares(market)}), until ${formatTime(until)}`,
    );
    const receipt = await onLayer2(() =>
      account.offerItem(item, market, receive.index, { amount, price, until, buyer }),
    );
    session.say(`  done, in batch ${receipt.batch}: ${receipt.hash}`);
    return receipt;
  });

saleTask("layer2:buy", "Buys an item on layer 2 from the cheapest offer at or below --price")
  .addOptionalParam("validFor", "Seconds for which the purchase transaction stays valid", "600")
  .setAction(async (args: SaleArgs & { readonly validFor: string }, hre): Promise<Receipt> => {
    const sale = await openSale(hre, args);
    const { session, asset, account, amount } = sale;
    const id = parseId("item", args.item);
    const max = asset.parse("price", args.price);
    if (amount === 0n) throw new TaskError("--amount 0: the quantity must be greater than 0.");
    const found = await cheapest(sale, id, max);
    if (found === undefined) {
      throw new TaskError(
        `--item ${id}: nobody offers ${amount} of this item for ${asset.show(max)} each or less. Raise --price ` +
          "or lower --amount.",
      );
    }
    const { index, price } = found;
    const pay = await openBalance(account, asset, amount * price);
    await session.confirm(`Buy ${amount} of item ${id} on layer 2 for a total of ${asset.show(amount * price)}`);
    const validUntil = await timeAfter(session, "valid-for", args.validFor);
    const receipt = await onLayer2(() => account.buyItem({ index, id }, { amount, price, validUntil }, pay));
    session.say(`  bought, in batch ${receipt.batch}: ${receipt.hash}`);
    return receipt;
  });

/**
 * Returns the leaf index and price of the cheapest offer that this account can buy from, or undefined if there is none
 * at or below `max`.
 */
async function cheapest({ session, layer2, asset, account, amount }: Sale, id: bigint, max: bigint) {
  const { sequencer } = layer2;
  const market = await marketOf(layer2, id, asset);
  const now = await session.time();
  const own = await onLayer2(() => sequencer.account(account.index));
  let best: { readonly index: number; readonly price: bigint } | undefined;
  for await (const { index, offer, account: seller } of itemsIn((after) => sequencer.offersOf(id, after))) {
    if (offer === undefined || offer.market !== market?.index || offer.feeBps < market.feeBps) continue;
    if (offer.amount < amount || offer.price > (best === undefined ? max : best.price - 1n)) continue;
    if (seller === account.index || (offer.buyer !== ZeroAddress && offer.buyer !== own?.owner)) continue;
    const holder = await onLayer2(() => sequencer.stateOf(seller));
    const terms = { ...offer, buyer: getBytes(offer.buyer), signer: getBytes(offer.signer) };
    if (holder?.kind === "Account" && isOpen(terms, holder, now)) best = { index, price: offer.price };
  }
  return best;
}
