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

describe("sales, in Solidity and in TypeScript", () => {
  it("offers pieces that its seller has, for a price, in the market of their item and of the seller's balance", async () => {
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

  it("sells on the terms of the offer, to another account that can pay", async () => {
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

  it("sells a stock of ten in ten purchases while the seller is away", async () => {
    const scene = await Scene.open();
    await scene.apply(offerOf({ amount: 10n }), ...Array<Transaction>(10).fill(buyOf()));
    expect(scene.amounts()).to.deep.equal([FUNDS + 880n, 0n]);
    expect(scene.leaf(SWORDS, "Item")).to.deep.equal({ kind: "Item", account: 3, id: SWORD, amount: 1n });
  });

  it("pays royalty and fee, rounded down, and collects them as an exit", async () => {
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

  it("renews royalty and fee of a market, and sells for no higher fee than the seller has signed", async () => {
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

  it("sells to its named buyer alone", async () => {
    const scene = await Scene.open();
    await scene.expectAll([
      [offerOf({ buyer: addressOf(BOB) }), Applied],
      [buyOf({ pay: 6 }), WrongTerms],
      [buyOf(), Applied],
    ]);
  });

  it("sells until the last second of the offer and of the purchase, by the batch's clock", async () => {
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

  it("ends an offer with the key that made it: revoked, replaced, without the scope, or expired", async () => {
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

  it("takes a forced offer whose sender names no context", async () => {
    const scene = await Scene.open();
    expect(await scene.consume(scene.queued(forcedBytes(offerOf()), ALICE))).to.deep.equal([Applied]);
    await scene.apply(buyOf());
  });

  it("ends an offer when its seller says so, or any piece leaves, and not when one arrives", async () => {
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
