import { ZeroAddress, id } from "ethers";
import { fill, deployMarket, orderOf, sign } from "../../../test/support/contracts/market";
import { SIDE, type MarketOrder } from "../../../protocol/game/marketOrder";
import { deployCOS } from "../../../test/support/contracts/token";
import { gasOf, type GasReport } from "../receipts";

/**
 * Measures the transaction gas of marketplace sales with a royalty and a fee. Each sale fills a new order, for a buyer
 * who does not own the item yet. `marketFill` is a sell order in BNB from a seller who has sold before, because a first
 * sale also initializes the seller's storage slot. Sales in COS pay the seller immediately.
 */
export async function marketGas(): Promise<GasReport> {
  const fixture = await deployMarket();
  const { market, venue, alice, bob, carol, rival, artist, admin, splitter, assets, operator, potion, sword } = fixture;
  let orders = 0;
  // Salts that look random but are the same in every run.
  const order = (change: Partial<MarketOrder>): Promise<MarketOrder> =>
    orderOf(fixture, {
      amount: 1n,
      salt: BigInt(id(`order ${++orders}`)),
      unitPrice: 123_456_789_012_345_678n,
      ...change,
    });
  const sell = async (buyer: typeof bob, change: Partial<MarketOrder> = {}): Promise<number> => {
    const made = await order(change);
    return gasOf(fill(fixture, buyer, made, await sign(venue, alice, made), 1n));
  };
  const cos = await deployCOS(admin.address);
  const token = await cos.getAddress();
  await splitter.connect(admin).setTokenAllowed(token, true);
  for (const buyer of [bob, carol]) {
    await cos.connect(admin).transfer(buyer, 10n ** 18n);
    await cos.connect(buyer).approve(market, 10n ** 18n);
  }
  const gas: Record<string, number> = {};

  await assets.connect(operator).mint(rival, potion, 1n);
  const others = await order({ maker: rival.address });
  gas.marketFillFirstOfGame = await gasOf(fill(fixture, carol, others, await sign(venue, rival, others), 1n));
  gas.marketFillFirstOfSeller = await sell(bob);
  gas.marketFill = await sell(rival);
  await market.connect(alice).withdraw(ZeroAddress, alice);
  gas.marketFillAfterWithdrawal = await sell(artist);
  gas.marketFillCOSFirstOfGame = await sell(bob, { id: sword, token });
  gas.marketFillCOS = await sell(carol, { id: sword, token });

  await market.connect(bob).deposit({ value: 10n ** 18n });
  const bid = await order({ side: SIDE.bid, maker: bob.address });
  gas.marketFillBid = await gasOf(fill(fixture, alice, bid, await sign(venue, bob, bid), 1n));
  gas.marketCancel = await gasOf(market.connect(alice).cancel([await order({})]));
  gas.marketRaiseCounter = await gasOf(market.connect(alice).raiseCounter());
  return gas;
}
