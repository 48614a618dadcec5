import { task } from "hardhat/config";
import type { ConfigurableTaskDefinition, HardhatRuntimeEnvironment } from "hardhat/types";
import type { Receipt } from "../../sdk/layer2/sequencerApi";
import { timeInWords } from "../explain";
import { parseWhole } from "../parseValues";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { withCommonParams } from "../taskParams";
import { findItem, heldItem } from "./heldItem";
import { openAccount, openAsset, openBalance, openLayer2, withSpending, type SpendingArgs } from "./layer2";
import { onLayer2 } from "./onLayer2";

interface SaleArgs extends SpendingArgs {
  readonly item: string;
  readonly amount: string;
  readonly price: string;
}

function saleTask(name: string, description: string): ConfigurableTaskDefinition {
  return withSpending(withCommonParams(task(name, description)))
    .addParam("item", "Id of the item")
    .addParam("price", "Price of all pieces together, such as 0.25")
    .addOptionalParam("amount", "How many pieces", "1");
}

async function openSale(hre: HardhatRuntimeEnvironment, args: SaleArgs) {
  const session = await openSession(hre, args);
  const layer2 = await openLayer2(session, args);
  const asset = await openAsset(session, layer2.contracts, args.asset);
  const account = await openAccount(session, layer2, asset.number, args.account);
  const [amount, price] = [parseWhole("amount", args.amount), asset.parse("price", args.price)];
  return { session, sequencer: layer2.sequencer, asset, account, amount, price };
}

saleTask("layer2:offer", "Offers an item on layer 2 to anyone; --amount 0 ends the offer")
  .addOptionalParam("seconds", "How long the offer stands", "604800")
  .setAction(async (args: SaleArgs & { readonly seconds: string }, hre): Promise<Receipt> => {
    const { session, asset, account, amount, price } = await openSale(hre, args);
    const item = await heldItem(account, args.item, amount);
    const receive = await openBalance(account, asset, 0n);
    const until = (await session.time()) + parseWhole("seconds", args.seconds);
    await session.confirm(
      amount === 0n
        ? `End the offer of item ${item.id}`
        : `Offer ${amount} of item ${item.id} for ${asset.show(price)} until ${timeInWords(until)}`,
    );
    const receipt = await onLayer2(() => account.offerItem(item, receive, { amount, price, until }));
    session.say(`  done, in batch ${receipt.batch}: ${receipt.hash}`);
    return receipt;
  });

saleTask("layer2:buy", "Buys an item on layer 2 that is offered for at most a price").setAction(
  async (args: SaleArgs, hre): Promise<Receipt> => {
    const { session, sequencer, asset, account, amount, price } = await openSale(hre, args);
    const [id, now] = [parseWhole("item", args.item), await session.time()];
    const item = await findItem(
      (after) => sequencer.offersOf(id, after),
      async ({ offer, account: seller }) => {
        if (offer?.amount !== amount || offer.price > price || offer.until < now || seller === account.index)
          return false;
        const receive = await onLayer2(() => sequencer.leaf(offer.receive));
        return receive?.kind === "Balance" && receive.asset === asset.number;
      },
    );
    if (item?.offer === undefined)
      throw new TaskError(`--item ${id}: nobody offers ${amount} of it for ${asset.show(price)} or less`);
    const { index, offer } = item;
    const pay = await openBalance(account, asset, offer.price);
    await session.confirm(`Buy ${amount} of item ${id} for ${asset.show(offer.price)} on layer 2`);
    const receipt = await onLayer2(() => account.buyItem({ index, id }, offer, pay));
    session.say(`  bought, in batch ${receipt.batch}: ${receipt.hash}`);
    return receipt;
  },
);
