import { loadFixture, setStorageAt } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { AbiCoder, ZeroAddress, ZeroHash, id, keccak256, parseEther } from "ethers";
import { params } from "../../../support/contracts/assets";
import { BNB, PRICE, divided, fill, orderOf, sign } from "../../../support/contracts/market";
import { LAND_PRICE, URI, deployWorld, publish, type WorldFixture } from "../../../support/contracts/world";

const SCENE = id("scene");
const SIDES = [
  [1, 0],
  [-1, 0],
  [0, 1],
  [0, -1],
] as const;

const loaded = () => loadFixture(deployWorld);

/** Marks a parcel as claimed, in the place of the 148 claims that would lead to it. */
async function mark({ world }: WorldFixture, x: number, y: number): Promise<void> {
  const slotOf = (key: number, slot: string) =>
    keccak256(AbiCoder.defaultAbiCoder().encode(["int16", "bytes32"], [key, slot]));
  await setStorageAt(await world.getAddress(), BigInt(slotOf(y, slotOf(x, ZeroHash))) + 1n, 999n << 32n);
}

/** Alice claims (1, 0), builds there, and sells it to Bob in the market. */
async function sold(): Promise<WorldFixture> {
  const fixture = await loadFixture(deployWorld);
  const { world, venue, land, alice, bob } = fixture;
  await world.connect(alice).claim(1, 0);
  await world.connect(alice).build(1, 0, SCENE, 100);
  const order = await orderOf(fixture, { id: land + 1n, amount: 1n });
  await fill(fixture, bob, order, await sign(venue, alice, order), 1n);
  return fixture;
}

describe("World (virtual land and user-created items)", () => {
  describe("land parcels", () => {
    it("mints a parcel for the land price on each of the four sides of the central plaza", async () => {
      const { world, assets, cos, land, alice } = await loaded();
      for (const [at, [x, y]] of SIDES.entries()) {
        const parcel = land + BigInt(at + 1);
        expect(await world.connect(alice).claim.staticCall(x, y)).to.equal(parcel);
        const sent = await world.connect(alice).claim(x, y);
        await expect(sent).to.emit(world, "ParcelClaimed").withArgs(x, y, parcel, alice);
        await expect(sent).to.changeTokenBalances(cos, [alice, world], [-LAND_PRICE, LAND_PRICE]);
        expect(await world.parcelAt(x, y)).to.deep.equal([ZeroHash, 0, at + 1]);
        expect([await assets.balanceOf(alice, parcel), await assets.uri(parcel)]).to.deep.equal([1, URI]);
      }
      expect(await assets.supplyOf(land)).to.equal(SIDES.length);
    });

    it("reverts a claim with ParcelTaken for an owned parcel, and with NoNeighbour for a parcel that borders no claimed land [WORLD-1]", async () => {
      const { world, alice, bob } = await loaded();
      await expect(world.claim(0, 0)).to.be.revertedWithCustomError(world, "ParcelTaken").withArgs(0, 0);
      await expect(world.claim(1, 1)).to.be.revertedWithCustomError(world, "NoNeighbour").withArgs(1, 1);
      await world.connect(alice).claim(1, 0);
      await expect(world.claim(1, 0)).to.be.revertedWithCustomError(world, "ParcelTaken").withArgs(1, 0);
      await expect(world.connect(bob).claim(1, 1)).to.emit(world, "ParcelClaimed");
    });

    it("reverts with OutsideWorld for a coordinate more than 150 parcels from the center", async () => {
      const fixture = await loaded();
      const { world, assets, land, alice } = fixture;
      for (const [x, y] of SIDES) {
        await mark(fixture, 149 * x, 149 * y);
        await world.connect(alice).claim(150 * x, 150 * y);
        await expect(world.connect(alice).claim(151 * x, 151 * y))
          .to.be.revertedWithCustomError(world, "OutsideWorld")
          .withArgs(151 * x, 151 * y);
      }
      expect((await assets.itemOf(land)).cap).to.equal(90_600);
    });

    it("charges no royalty on parcels, and registers the world as a game with zero rake", async () => {
      const { assets, registry, game, land } = await loaded();
      expect(await assets.royaltyInfo(land, PRICE)).to.deep.equal([ZeroAddress, 0]);
      expect((await registry.gameOf(game)).rakeBps).to.equal(0);
    });

    it("mints parcels only through claim, and reverts if the admin mints one or a user buys one like a user-created item [WORLD-1]", async () => {
      const { world, assets, registry, game, land, admin, alice } = await loaded();
      for (const sent of [() => assets.mint(admin, land, 1), () => assets.defineItem(game, params())]) {
        await expect(sent()).to.be.revertedWithCustomError(assets, "NotAuthorizedForGame").withArgs(game, admin);
      }
      await expect(world.connect(alice).buy(land, LAND_PRICE))
        .to.be.revertedWithCustomError(world, "NotForSale")
        .withArgs(land);
      await expect(world.setPrice(land, 1))
        .to.be.revertedWithCustomError(world, "NotTheCreator")
        .withArgs(admin, ZeroAddress);
      const { developer, rules } = await registry.gameOf(game);
      expect([developer, await ethers.provider.getCode(rules)]).to.deep.equal([world.target, "0xfe"]);
    });
  });

  describe("build", () => {
    it("lets only a parcel's owner set its scene, and keeps the scene when the parcel is sold [WORLD-2]", async () => {
      const { world, alice, bob } = await loadFixture(sold);
      expect(await world.parcelAt(1, 0)).to.deep.equal([SCENE, 100, 1]);
      for (const [by, x] of [
        [alice, 1],
        [bob, 0],
        [bob, 2],
      ] as const) {
        await expect(world.connect(by).build(x, 0, SCENE, 1))
          .to.be.revertedWithCustomError(world, "NotParcelHolder")
          .withArgs(by);
      }
      await expect(world.connect(bob).build(1, 0, ZeroHash, 0))
        .to.emit(world, "ParcelBuilt")
        .withArgs(1, 0, bob, ZeroHash, 0);
      expect(await world.parcelAt(1, 0)).to.deep.equal([ZeroHash, 0, 1]);
    });

    it("accepts a scene of 16 KiB, and reverts with SceneTooLarge above that", async () => {
      const { world, bob } = await loadFixture(sold);
      await world.connect(bob).build(1, 0, SCENE, 16_384);
      await expect(world.connect(bob).build(1, 0, SCENE, 16_385))
        .to.be.revertedWithCustomError(world, "SceneTooLarge")
        .withArgs(16_385, 16_384);
    });
  });

  describe("user creations", () => {
    it("pays the creator the price minus the marketplace fee, and reverts with ItemCapExceeded once the supply is sold out [WORLD-3]", async () => {
      const fixture = await loaded();
      const { world, assets, cos, alice, bob } = fixture;
      const price = parseEther("100");
      const fee = parseEther("2.5");
      const creation = await publish(fixture, price, { cap: 1 });
      const sent = await world.connect(bob).buy(creation, 2n * price);
      await expect(sent).to.emit(world, "CreationBought").withArgs(creation, bob, price, fee);
      await expect(sent).to.changeTokenBalances(cos, [bob, alice, world], [-price, price - fee, fee]);
      expect([await assets.balanceOf(bob, creation), await assets.uri(creation)]).to.deep.equal([1, URI]);
      expect(await assets.royaltyInfo(creation, 10_000)).to.deep.equal([alice.address, 500]);
      await expect(world.connect(bob).buy(creation, price)).to.be.revertedWithCustomError(assets, "ItemCapExceeded");
    });

    it("reverts with PriceAboveLimit above the buyer's max price, and lets only the creator change the price or end the sale [WORLD-3]", async () => {
      const fixture = await loaded();
      const { world, alice, bob } = fixture;
      const creation = await publish(fixture, 10n);
      const [published] = await world.queryFilter(world.filters.CreationPriced());
      expect(published?.args).to.deep.equal([creation, alice.address, 10]);
      await world.connect(bob).buy(creation, 10);
      await expect(world.connect(bob).setPrice(creation, 1))
        .to.be.revertedWithCustomError(world, "NotTheCreator")
        .withArgs(bob, alice);
      await expect(world.connect(alice).setPrice(creation, 11))
        .to.emit(world, "CreationPriced")
        .withArgs(creation, alice, 11);
      await expect(world.connect(bob).buy(creation, 10))
        .to.be.revertedWithCustomError(world, "PriceAboveLimit")
        .withArgs(11, 10);
      await world.connect(alice).setPrice(creation, 0);
      await expect(world.connect(bob).buy(creation, 10))
        .to.be.revertedWithCustomError(world, "NotForSale")
        .withArgs(creation);
    });

    it("lets a buyer transfer a creation unless it was published as non-transferable", async () => {
      const fixture = await loaded();
      const { world, assets, bob, carol } = fixture;
      const model = await publish(fixture, 1n);
      const ticket = await publish(fixture, 1n, { bound: true });
      for (const creation of [model, ticket]) await world.connect(bob).buy(creation, 1);
      await assets.connect(bob).safeTransferFrom(bob, carol, model, 1, "0x");
      await expect(assets.connect(bob).safeTransferFrom(bob, carol, ticket, 1, "0x"))
        .to.be.revertedWithCustomError(assets, "AssetBound")
        .withArgs(ticket);
    });
  });

  it("credits land sales as game revenue, and pays the developer's share to the current treasury [WORLD-4]", async () => {
    const { world, market, revenue, splitter, cos, game, admin, carol, artist } = await loadFixture(sold);
    await splitter.connect(admin).setTreasury(artist);
    const credited = await world.connect(carol).creditRevenue();
    await expect(credited)
      .to.emit(revenue, "GamePaid")
      .withArgs(game, world, cos, LAND_PRICE - 1n);
    await expect(credited).to.changeTokenBalances(cos, [world, splitter], [1n - LAND_PRICE, LAND_PRICE - 1n]);
    await expect(world.connect(carol).payTreasury(cos)).to.changeTokenBalance(cos, artist, parseEther("70") - 1n);
    await market.creditRevenue(game, BNB);
    await expect(world.connect(carol).payTreasury(BNB)).to.changeEtherBalance(artist, (divided(PRICE).fee * 7n) / 10n);
  });
});
