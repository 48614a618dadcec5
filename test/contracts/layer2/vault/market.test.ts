import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { NO_ADDRESS } from "../../../../protocol/layer2/ledger/leaves";
import { NEVER } from "../../../support/layer2/ledger";
import { BNB_ASSET, Bank, GAME, GOLD_ASSET, REPAID, deployVault, load, somebody } from "../../../support/layer2/vault";
import { loadSharedFixture } from "../../../support/sharedFixture";

const alice = somebody(0);
const bob = somebody(1);
const artist = somebody(2).address;
const MARKET = 6;
const PRICE = 40_000n;
/** The royalty: 10 % of the price of two pieces. */
const ROYALTY = 8_000n;
/** The fee: 2.5 % of the price of two pieces. */
const FEE = 2_000n;
/** The share of the fee that is reserved for posting. */
const RESERVED = 100n;

/** Bob has bought two of alice's crowns; royalty and fee are in the market's leaf. */
async function sold(feeBps = 250) {
  const fixture = await loadSharedFixture(deployVault);
  await fixture.marketplace.setFee(feeBps);
  const bankOf = new Bank(fixture);
  const studio = fixture.assets.connect(fixture.games.developer);
  const item = { kind: 1, unique: false, bound: false, cap: 9, royaltyReceiver: artist, royaltyBps: 1_000, uri: "" };
  const crown = await studio.defineItem.staticCall(GAME, item);
  await studio.defineItem(GAME, item);
  await studio.mint(fixture.payer, crown, 2);
  await bankOf.deposit(BNB_ASSET, 1n, alice.address);
  await bankOf.deposit(BNB_ASSET, 2n * PRICE, bob.address);
  await bankOf.depositItems(crown, 2n, alice.address, 1);
  await bankOf.listItem(crown, BNB_ASSET);
  await bankOf.post();
  const terms = { item: 5, amount: 2n, price: PRICE };
  await bankOf.post(
    [alice.key, { kind: "ItemOffer", ...terms, receive: 2, market: MARKET, until: NEVER, buyer: NO_ADDRESS }, 0n],
    [bob.key, { kind: "ItemBuy", ...terms, into: 0, pay: 4, validUntil: NEVER }, 0n],
  );
  return { ...fixture, bankOf, studio, crown };
}

describe("RollupVault: L2 item markets", () => {
  it("lists one market per item type and asset, and reverts with ListedAlready for another token ID of that type", async () => {
    const { bank, bankOf, hero, price } = await load(sold);
    const sent = bank.listItem(hero + 2n, GOLD_ASSET, MARKET, { value: price });
    await expect(sent).to.emit(bank, "ItemListed").withArgs(4, hero, GOLD_ASSET, 0, 250);
    await bankOf.entryOf(sent);
    await bankOf.post();
    expect(bankOf.ledger.committedLeaf(7)).to.include({ kind: "Market", id: hero, asset: GOLD_ASSET, feeBps: 250 });
    await expect(bankOf.listItem(hero + 1n, GOLD_ASSET))
      .to.be.revertedWithCustomError(bank, "ListedAlready")
      .withArgs(hero, GOLD_ASSET);
  });

  it("lets anyone update a market to the current royalty and fee rates, keeping its accrued royalties and fees", async () => {
    const { bankOf, studio, marketplace, crown } = await load(sold);
    await studio.setRoyalty(crown, artist, 300);
    await marketplace.setFee(100);
    await bankOf.listItem(crown, BNB_ASSET, MARKET);
    await bankOf.post();
    expect(bankOf.ledger.committedLeaf(MARKET)).to.include({
      royaltyBps: 300,
      feeBps: 100,
      royalties: ROYALTY,
      fees: FEE,
    });
  });

  it("reverts listItem for an unknown item or asset, or if a fee is set and the revenue splitter disallows the token", async () => {
    const { bank, bankOf, assets, games, marketplace, crown, sword, hero } = await load(sold);
    await expect(bankOf.listItem(crown + hero - sword, BNB_ASSET)).to.be.revertedWithCustomError(
      assets,
      "UnknownAsset",
    );
    await expect(bankOf.listItem(crown, 3)).to.be.revertedWithCustomError(bank, "AssetNotListed");
    await games.splitter.setTokenAllowed(games.gold, false);
    await expect(bankOf.listItem(crown, GOLD_ASSET)).to.be.revertedWithCustomError(games.splitter, "TokenNotAllowed");
    await marketplace.setFee(0);
    await bankOf.listItem(crown, GOLD_ASSET);
  });

  it("pays collected royalties to the item's royalty receiver and the market fee as the game's revenue, only once", async () => {
    const { bank, bankOf, games } = await load(sold);
    const { batch } = await bankOf.post([alice.key, { kind: "CollectFees", leaf: MARKET }, 0n]);
    await bankOf.finalize();
    await expect(bank.claimExit(batch, bankOf.proof(7))).to.be.revertedWithCustomError(bank, "WrongLeafKind");
    const sent = bank.claimFees(batch, bankOf.proof(7));
    await expect(sent)
      .to.emit(games.revenue, "GamePaid")
      .withArgs(GAME, bank, ZeroAddress, FEE - RESERVED);
    await expect(sent).to.changeEtherBalances([bank, artist, REPAID], [-ROYALTY - FEE, ROYALTY, RESERVED]);
    await expect(bank.claimFees(batch, bankOf.proof(7))).to.be.revertedWithCustomError(bank, "LeafClaimed");
  });

  it("pays a market's uncollected royalties and fees only after the rollup is frozen", async () => {
    const { bank, bankOf, rollup } = await load(sold);
    await bankOf.finalize();
    const claim = () => bank.claimFees(bankOf.layer2.latest.batch, bankOf.proof(MARKET));
    await expect(claim()).to.be.revertedWithCustomError(rollup, "RollupIsNotFrozen");
    await bankOf.freeze();
    await expect(claim()).to.changeEtherBalances([bank, artist], [-ROYALTY - FEE, ROYALTY]);
    await expect(claim()).to.be.revertedWithCustomError(bank, "LeafClaimed");
    expect(await bank.heldOf(BNB_ASSET)).to.equal(1n + 2n * PRICE - ROYALTY - FEE);
  });

  it("pays royalties once even while the revenue splitter disallows the asset, and pays the fees later", async () => {
    const { bank, bankOf, games } = await load(sold);
    const batch = await bankOf.freeze();
    const claim = () => bank.claimFees(batch, bankOf.proof(MARKET));
    await games.splitter.setTokenAllowed(ZeroAddress, false);
    await expect(claim()).to.changeEtherBalances([bank, artist], [-ROYALTY, ROYALTY]);
    await expect(claim()).to.be.revertedWithCustomError(games.splitter, "TokenNotAllowed");
    await games.splitter.setTokenAllowed(ZeroAddress, true);
    await expect(claim()).to.changeEtherBalances([bank, artist], [-FEE, 0n]);
    await expect(claim()).to.be.revertedWithCustomError(bank, "LeafClaimed");
  });

  it("pays the royalties of a market that has no fees and marks it as claimed, even if the revenue splitter disallows the asset", async () => {
    const { bank, bankOf, games } = await sold(0);
    await games.splitter.setTokenAllowed(ZeroAddress, false);
    await expect(bank.claimFees(await bankOf.freeze(), bankOf.proof(MARKET))).to.changeEtherBalance(artist, ROYALTY);
    expect(await bank.isClaimed(MARKET)).to.equal(true);
  });

  it("adds the royalties to the fees if the item no longer has a royalty receiver", async () => {
    const { bank, bankOf, studio, crown } = await load(sold);
    await studio.setRoyalty(crown, ZeroAddress, 0);
    await expect(bank.claimFees(await bankOf.freeze(), bankOf.proof(MARKET)))
      .to.emit(bank, "FeesClaimed")
      .withArgs(MARKET, GAME, BNB_ASSET, ROYALTY + FEE, 5n * RESERVED);
  });
});
