import { expect } from "chai";
import { forcedBytes } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import { SCOPE, type Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { TIME } from "../../../support/layer2/ledger";
import {
  ALICE,
  ALLOWANCE,
  BOB,
  CAROL,
  CAROLS_SWORDS,
  EMIL,
  FUNDS,
  GAME,
  LISTING,
  MANY_SWORDS,
  MARKET,
  NEXT,
  SWORD,
  SWORDS,
  Scene,
  addressOf,
  buyOf,
  depositOf,
  grantOf,
  offerOf,
} from "../../../support/layer2/scene";

const { Applied, WrongLeaf, WrongAmount, Overflow, NotAuthorized, WrongTerms, WrongTime } = RESULT;

describe("L2 ledger (Solidity and TypeScript): item sales", () => {
  it("accepts a sale offer only from the owner, for a quantity held, at a nonzero price and in the matching market", async () => {
    const scene = await Scene.open();
    await scene.consume({ ...LISTING, id: 2n << 128n }, { ...LISTING, asset: 1 });
    await scene.expectAll([
      [offerOf({ item: ALLOWANCE }), WrongLeaf],
      ...[1, 4].map((receive) => [offerOf({ receive }), WrongLeaf] as const),
      ...[GAME, NEXT, NEXT + 1].map((market) => [offerOf({ market }), WrongLeaf] as const),
      [offerOf({ amount: 11n }), WrongAmount],
      [offerOf({ price: 0n }), WrongAmount],
      [offerOf(), NotAuthorized, BOB],
      [offerOf({ amount: 10n }), Applied],
    ]);
  });

  it("accepts a purchase only from another account with enough funds, at the offered price and within the offered quantity", async () => {
    const scene = await Scene.open();
    await scene.consume(depositOf(BOB, { asset: 1 }), depositOf(BOB, { amount: 299n }));
    await scene.expectAll([
      [buyOf(), WrongTerms],
      [offerOf(), Applied],
      [buyOf({ item: ALLOWANCE }), WrongLeaf],
      ...[2, 3, NEXT + 1].map((pay) => [buyOf({ pay }), WrongLeaf] as const),
      [buyOf({ into: CAROLS_SWORDS }), WrongLeaf],
      [buyOf({ into: MANY_SWORDS }), Overflow],
      [buyOf({ amount: 0n }), WrongAmount],
      [buyOf({ price: 99n }), WrongTerms],
      [buyOf({ price: 101n }), WrongTerms],
      [buyOf({ amount: 4n }), WrongTerms],
      [buyOf({ amount: 3n, pay: NEXT + 3 }), WrongAmount],
      [buyOf(), NotAuthorized, ALICE],
      [buyOf({ amount: 2n, pay: 6, into: CAROLS_SWORDS }), Applied],
      [buyOf({ amount: 2n }), WrongTerms],
      [buyOf(), Applied],
      [buyOf(), WrongTerms],
    ]);
    expect([SWORDS, CAROLS_SWORDS, NEXT + 4].map((index) => scene.leaf(index, "Item").amount)).to.deep.equal([
      7n,
      7n,
      1n,
    ]);
  });

  it("fills one offer of ten items with ten separate purchases, without further transactions from the seller", async () => {
    const scene = await Scene.open();
    await scene.apply(offerOf({ amount: 10n }), ...Array<Transaction>(10).fill(buyOf()));
    expect(scene.amounts()).to.deep.equal([FUNDS + 880n, 0n]);
    expect(scene.leaf(SWORDS, "Item")).to.deep.equal({ kind: "Item", account: 3, id: SWORD, amount: 1n });
  });

  it("deducts the royalty and the fee from a sale, rounded down, and turns them into a withdrawal on CollectFees", async () => {
    const scene = await Scene.open();
    const collect = { kind: "CollectFees", leaf: MARKET } as const;
    await scene.expectAll([
      [collect, WrongAmount],
      [offerOf({ price: 101n }), Applied],
      [buyOf({ price: 101n, amount: 3n }), Applied],
      [collect, Applied],
      [collect, WrongAmount],
      [{ ...collect, leaf: NEXT + 1 }, WrongLeaf],
    ]);
    // Of 303, 10 % are 30.3 and 2.5 % are 7.575.
    expect(scene.amounts()).to.deep.equal([FUNDS + 266n, FUNDS - 303n]);
    expect(scene.leaf(NEXT + 1, "MarketExit")).to.include({ id: LISTING.id, asset: 0, royalties: 30n, fees: 7n });
  });

  it("updates a market's royalty and fee, and rejects a sale if the fee is higher than the seller signed for", async () => {
    const scene = await Scene.open();
    const renewal = { ...LISTING, market: MARKET, feeBps: 251 };
    const wrong = [
      { ...renewal, market: GAME },
      { ...renewal, id: 2n << 128n },
      { ...renewal, asset: 1 },
    ];
    await scene.apply(offerOf());
    const signed = scene.signed(offerOf());
    expect(await scene.consume(...wrong, renewal)).to.deep.equal([WrongLeaf, WrongLeaf, WrongLeaf, Applied]);
    expect(await scene.run([signed, scene.signed(buyOf())])).to.deep.equal([NotAuthorized, WrongTerms]);
    await scene.consume({ ...renewal, royaltyBps: 500, feeBps: 0 });
    await scene.apply(buyOf(), { kind: "CollectFees", leaf: MARKET });
    expect(scene.leaf(NEXT + 1, "MarketExit")).to.include({ royalties: 5n, fees: 0n });
  });

  it("rejects a purchase by any other account if the offer specifies a buyer", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [offerOf({ buyer: addressOf(BOB) }), Applied],
      [buyOf({ pay: 6 }), WrongTerms],
      [buyOf(), Applied],
    ]);
  });

  it("rejects a purchase with WrongTime once the batch's timestamp is past the offer's or the purchase's deadline", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [offerOf({ until: TIME }), Applied],
      [buyOf({ validUntil: TIME - 1n }), WrongTime],
      [buyOf({ validUntil: TIME }), Applied],
    ]);
    scene.time += 1n;
    expect(await scene.run([scene.signed(buyOf())], { entries: [scene.forced(buyOf(), TIME)] })).to.deep.equal([
      WrongTime,
      WrongTime,
    ]);
  });

  it("invalidates an offer when the session key that made it is revoked, is replaced, loses its scope or expires", async () => {
    const scene = await Scene.open();
    const grant = { scope: SCOPE.Items, slot: 2, expiry: TIME + 1n };
    const offer = [grantOf(grant), offerOf({ signerSlot: 2 }), buyOf()];
    await scene.apply(grantOf({ scope: SCOPE.Items, key: addressOf(EMIL) }));
    for (const end of [
      { kind: "RevokeKey", account: 1, slot: 2 } as const,
      grantOf({ ...grant, key: addressOf(CAROL) }),
      grantOf({ slot: 2 }),
    ]) {
      await scene.apply(...offer, end);
      expect(await scene.do(buyOf())).to.equal(WrongTime);
    }
    await scene.apply(...offer);
    scene.time += 1n;
    expect(await scene.do(buyOf())).to.equal(WrongTime);
  });

  it("accepts a forced sale offer that omits the optional hash of the state that it was made for", async () => {
    const scene = await Scene.open();
    expect(await scene.consume(scene.queued(forcedBytes(offerOf()), ALICE))).to.deep.equal([Applied]);
    await scene.apply(buyOf());
  });

  it("removes an offer when the seller cancels it or burns or transfers any of the items, but not when more items arrive", async () => {
    const scene = await Scene.open();
    await scene.apply(offerOf(), { kind: "ItemTransfer", item: MANY_SWORDS, to: 1, into: SWORDS, amount: 1n }, buyOf());
    for (const end of [
      offerOf({ amount: 0n, price: 0n }),
      { kind: "ItemBurn", item: SWORDS, amount: 1n },
      { kind: "ItemTransfer", item: SWORDS, to: 5, into: 0, amount: 9n },
    ] as const) {
      await scene.apply(offerOf(), end);
      expect(scene.leaf(SWORDS, "Item").offer, end.kind).to.equal(undefined);
    }
  });
});
