import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers, network } from "hardhat";
import { ZeroAddress } from "ethers";
import type { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import type { GameAssets } from "../../../../typechain-types";
import {
  GAME,
  MAX_UINT128,
  OTHER_GAME,
  VOUCHER_TYPES,
  assetDomain,
  idOf,
  malleated,
  mint,
  now,
  params,
  withItems,
} from "../../../support/contracts/assets";

interface Voucher {
  readonly to: string;
  readonly itemId: bigint;
  readonly amount: bigint;
  readonly nonce: bigint;
  readonly expiry: bigint;
}

async function retiredByGuardian() {
  const fixture = await loadFixture(withItems);
  await fixture.registry.connect(fixture.admin).retireUnsafe(GAME);
  return fixture;
}

/** A voucher for two potions of alice, signed by the operator. */
async function withVoucher() {
  const fixture = await loadFixture(withItems);
  const { assets, alice, operator, potion } = fixture;
  const voucher: Voucher = { to: alice.address, itemId: potion, amount: 2n, nonce: 5n, expiry: (await now()) + 1_000n };
  return { ...fixture, voucher, signature: await sign(assets, operator, voucher) };
}

async function sign(assets: GameAssets, by: HardhatEthersSigner, voucher: Voucher): Promise<string> {
  return by.signTypedData(await assetDomain(assets), VOUCHER_TYPES, voucher);
}

describe("GameAssets: minting", () => {
  it("still allows defineItem, mint, mintBatch and redeem after the developer has retired the game [ASSET-6]", async () => {
    const { assets, registry, developer, operator, alice, potion, voucher, signature } = await loadFixture(withVoucher);
    await registry.connect(developer).retire(GAME);
    await expect(assets.connect(developer).defineItem(GAME, params())).to.emit(assets, "ItemDefined");
    await assets.connect(operator).mint(alice, potion, 1n);
    await assets.connect(operator).mintBatch(GAME, alice, [potion], [4n]);
    await assets.redeem(voucher, operator, signature);
    expect(await assets.balanceOf(alice, potion)).to.equal(1n + 4n + voucher.amount);
  });

  describe("mint", () => {
    it("reverts with NotAuthorizedForGame if the caller is neither the developer nor an operator of the item's game", async () => {
      const { assets, rival, potion } = await loadFixture(withItems);
      await expect(assets.connect(rival).mint(rival, potion, 1n))
        .to.be.revertedWithCustomError(assets, "NotAuthorizedForGame")
        .withArgs(GAME, rival.address);
    });

    it("reverts with NotAuthorizedForGame once the developer has removed the operator", async () => {
      const { assets, registry, developer, operator, alice, potion } = await loadFixture(withItems);
      await registry.connect(developer).setOperator(GAME, operator, false);
      await expect(assets.connect(operator).mint(alice, potion, 1n))
        .to.be.revertedWithCustomError(assets, "NotAuthorizedForGame")
        .withArgs(GAME, operator.address);
    });

    it("reverts with GameIsRetired if the guardian has retired the game [ASSET-6]", async () => {
      const { assets, registry, operator, alice, potion } = await loadFixture(retiredByGuardian);
      await expect(assets.connect(operator).mint(alice, potion, 1n))
        .to.be.revertedWithCustomError(registry, "GameIsRetired")
        .withArgs(GAME);
    });

    it("reverts with UnknownAsset for an undefined item, or if given one NFT's token ID instead of its item type's ID", async () => {
      const fixture = await loadFixture(withItems);
      const { assets, operator, alice, hero } = fixture;
      const tokenId = await mint(fixture, alice, hero);
      for (const unknown of [idOf("item", 99n), tokenId, idOf("item", 3n, { unique: true })]) {
        await expect(assets.connect(operator).mint(alice, unknown, 1n))
          .to.be.revertedWithCustomError(assets, "UnknownAsset")
          .withArgs(unknown);
      }
    });

    it("reverts with MintsNothing for an amount of zero", async () => {
      const { assets, operator, alice, potion } = await loadFixture(withItems);
      await expect(assets.connect(operator).mint(alice, potion, 0n))
        .to.be.revertedWithCustomError(assets, "MintsNothing")
        .withArgs(potion);
    });

    it("reverts with ItemCapExceeded if the total ever minted, including burned tokens, would exceed the cap [ASSET-1]", async () => {
      const fixture = await loadFixture(withItems);
      const { assets, operator, alice, crown } = fixture;
      const first = await mint(fixture, alice, crown, 7n);
      await expect(assets.connect(operator).mint(alice, crown, 4n))
        .to.be.revertedWithCustomError(assets, "ItemCapExceeded")
        .withArgs(crown, 4n, 3n);
      await assets.connect(alice).burn(alice, first, 1n);
      await expect(assets.connect(operator).mint(alice, crown, 4n))
        .to.be.revertedWithCustomError(assets, "ItemCapExceeded")
        .withArgs(crown, 4n, 3n);
      await assets.connect(operator).mint(alice, crown, 3n);
      await expect(assets.connect(operator).mint(alice, crown, 1n))
        .to.be.revertedWithCustomError(assets, "ItemCapExceeded")
        .withArgs(crown, 1n, 0n);
    });

    it("reverts with ERC1155InvalidReceiver for the zero address or a contract that does not accept ERC-1155 tokens", async () => {
      const { assets, registry, operator, potion, hero } = await loadFixture(withItems);
      await expect(assets.connect(operator).mint(ZeroAddress, potion, 1n))
        .to.be.revertedWithCustomError(assets, "ERC1155InvalidReceiver")
        .withArgs(ZeroAddress);
      await expect(assets.connect(operator).mint(registry, hero, 2n))
        .to.be.revertedWithCustomError(assets, "ERC1155InvalidReceiver")
        .withArgs(await registry.getAddress());
    });

    it("mints a quantity of a stackable item under a single token ID", async () => {
      const { assets, operator, alice, potion } = await loadFixture(withItems);
      expect(await assets.connect(operator).mint.staticCall(alice, potion, 5n)).to.equal(potion);
      await expect(assets.connect(operator).mint(alice, potion, 5n))
        .to.emit(assets, "TransferSingle")
        .withArgs(operator.address, ZeroAddress, alice.address, potion, 5n);
      expect(await assets.balanceOf(alice, potion)).to.equal(5n);
      expect(await assets.supplyOf(potion)).to.equal(5n);
    });

    it("mints up to the uint128 max, and reverts with ItemCapExceeded beyond it", async () => {
      const { assets, operator, alice, potion } = await loadFixture(withItems);
      await assets.connect(operator).defineItem(GAME, params({ cap: MAX_UINT128 }));
      const dust = idOf("item", 7n);
      await assets.connect(operator).mint(alice, dust, MAX_UINT128);
      await expect(assets.connect(operator).mint(alice, dust, 1n))
        .to.be.revertedWithCustomError(assets, "ItemCapExceeded")
        .withArgs(dust, 1n, 0n);
      await expect(assets.connect(operator).mint(alice, potion, MAX_UINT128 + 2n)).to.be.revertedWithCustomError(
        assets,
        "ItemCapExceeded",
      );
      await assets.connect(alice).burn(alice, dust, MAX_UINT128);
      expect(await assets.supplyOf(dust)).to.equal(0n);
    });

    it("mints tokens of a unique item with consecutive serial numbers", async () => {
      const { assets, operator, alice, bob, hero } = await loadFixture(withItems);
      await expect(assets.connect(operator).mint(alice, hero, 1n))
        .to.emit(assets, "TransferSingle")
        .withArgs(operator.address, ZeroAddress, alice.address, hero + 1n, 1n)
        .and.not.to.emit(assets, "Locked");
      expect(await assets.connect(operator).mint.staticCall(bob, hero, 2n)).to.equal(hero + 2n);
      await expect(assets.connect(operator).mint(bob, hero, 2n))
        .to.emit(assets, "TransferBatch")
        .withArgs(operator.address, ZeroAddress, bob.address, [hero + 2n, hero + 3n], [1n, 1n]);
      expect(await assets.supplyOf(hero)).to.equal(3n);
      expect(await assets.balanceOf(bob, hero + 3n)).to.equal(1n);
    });

    it("emits Locked for each minted token of a unique non-transferable item, but not for a stackable one", async () => {
      const { assets, operator, alice, soul, medal } = await loadFixture(withItems);
      await assets.connect(operator).mint(alice, soul, 2n);
      const locked = await assets.queryFilter(assets.filters.Locked(), "latest");
      expect(locked.map(({ args }) => args[0])).to.deep.equal([soul + 1n, soul + 2n]);
      await expect(assets.connect(operator).mint(alice, medal, 2n)).not.to.emit(assets, "Locked");
    });
  });

  describe("mintBatch", () => {
    it("reverts with NotAuthorizedForGame if the caller is neither the game's developer nor its operator", async () => {
      const { assets, rival, potion } = await loadFixture(withItems);
      await expect(assets.connect(rival).mintBatch(GAME, rival, [potion], [1n]))
        .to.be.revertedWithCustomError(assets, "NotAuthorizedForGame")
        .withArgs(GAME, rival.address);
    });

    it("reverts with GameIsRetired if the guardian has retired the game [ASSET-6]", async () => {
      const { assets, registry, operator, alice, potion } = await loadFixture(retiredByGuardian);
      await expect(assets.connect(operator).mintBatch(GAME, alice, [potion], [1n]))
        .to.be.revertedWithCustomError(registry, "GameIsRetired")
        .withArgs(GAME);
    });

    it("reverts with ERC1155InvalidArrayLength if the item and amount lists differ in length", async () => {
      const { assets, operator, alice, potion } = await loadFixture(withItems);
      await expect(assets.connect(operator).mintBatch(GAME, alice, [potion], [1n, 1n]))
        .to.be.revertedWithCustomError(assets, "ERC1155InvalidArrayLength")
        .withArgs(1n, 2n);
    });

    it("reverts with AssetGameMismatch if an item belongs to another game", async () => {
      const { assets, rival, potion } = await loadFixture(withItems);
      await assets.connect(rival).defineItem(OTHER_GAME, params());
      const own = idOf("item", 1n, { gameId: OTHER_GAME });
      await expect(assets.connect(rival).mintBatch(OTHER_GAME, rival, [own, potion], [1n, 1n]))
        .to.be.revertedWithCustomError(assets, "AssetGameMismatch")
        .withArgs(potion, OTHER_GAME);
    });

    it("mints stackable and unique items in one TransferBatch, and enforces the cap across repeated items", async () => {
      const { assets, operator, alice, potion, hero, medal } = await loadFixture(withItems);
      const by = assets.connect(operator);
      const items = [potion, hero, medal, hero];
      const amounts = [4n, 2n, 1n, 1n];
      expect([...(await by.mintBatch.staticCall(GAME, alice, items, amounts))]).to.deep.equal([
        potion,
        hero + 1n,
        medal,
        hero + 3n,
      ]);
      await expect(by.mintBatch(GAME, alice, items, amounts))
        .to.emit(assets, "TransferBatch")
        .withArgs(
          operator.address,
          ZeroAddress,
          alice.address,
          [potion, hero + 1n, hero + 2n, medal, hero + 3n],
          [4n, 1n, 1n, 1n, 1n],
        );
      expect(await assets.supplyOf(hero)).to.equal(3n);
      await expect(by.mintBatch(GAME, alice, [potion, potion], [1_000_000n, 1n]))
        .to.be.revertedWithCustomError(assets, "ItemCapExceeded")
        .withArgs(potion, 1_000_000n, 999_996n);
    });

    it("calls onERC1155BatchReceived even for one item, whereas mint calls onERC1155Received if it mints one token ID", async () => {
      const { assets, operator, potion, hero } = await loadFixture(withItems);
      const receiver = await ethers.deployContract("AssetReceiverMock");
      await assets.connect(operator).mintBatch(GAME, receiver, [potion], [1n]);
      expect([await receiver.singles(), await receiver.batches()]).to.deep.equal([0n, 1n]);
      await assets.connect(operator).mint(receiver, potion, 1n);
      expect([await receiver.singles(), await receiver.batches()]).to.deep.equal([1n, 1n]);
      await assets.connect(operator).mint(receiver, hero, 1n);
      expect([await receiver.singles(), await receiver.batches()]).to.deep.equal([2n, 1n]);
      await assets.connect(operator).mint(receiver, hero, 2n);
      expect([await receiver.singles(), await receiver.batches()]).to.deep.equal([2n, 2n]);
    });
  });

  describe("redeem, which mints items for a signed voucher", () => {
    it("reverts when the voucher has expired", async () => {
      const { assets, bob, operator, voucher, signature } = await loadFixture(withVoucher);
      await time.setNextBlockTimestamp(voucher.expiry);
      await expect(assets.connect(bob).redeem(voucher, operator, signature))
        .to.be.revertedWithCustomError(assets, "VoucherExpired")
        .withArgs(voucher.expiry, voucher.expiry);
    });

    it("reverts with VoucherUsed if the voucher's nonce was already redeemed, even with another signer [ASSET-5]", async () => {
      const { assets, bob, operator, developer, voucher, signature } = await loadFixture(withVoucher);
      await assets.connect(bob).redeem(voucher, operator, signature);
      const again = { ...voucher, amount: 1n };
      for (const by of [operator, developer]) {
        await expect(assets.connect(bob).redeem(again, by, await sign(assets, by, again)))
          .to.be.revertedWithCustomError(assets, "VoucherUsed")
          .withArgs(GAME, 5n);
      }
    });

    it("reverts with NotAuthorizedForGame if the voucher's signer is no longer an operator of the game", async () => {
      const { assets, registry, bob, developer, operator, voucher, signature } = await loadFixture(withVoucher);
      await registry.connect(developer).setOperator(GAME, operator, false);
      await expect(assets.connect(bob).redeem(voucher, operator, signature))
        .to.be.revertedWithCustomError(assets, "NotAuthorizedForGame")
        .withArgs(GAME, operator.address);
    });

    it("reverts with NotAuthorizedForGame if the voucher's signer is authorized only for another game", async () => {
      const { assets, bob, rival, voucher } = await loadFixture(withVoucher);
      await expect(assets.connect(bob).redeem(voucher, rival, await sign(assets, rival, voucher)))
        .to.be.revertedWithCustomError(assets, "NotAuthorizedForGame")
        .withArgs(GAME, rival.address);
    });

    it("reverts with GameIsRetired if the guardian has retired the game [ASSET-6]", async () => {
      const { assets, registry, bob, admin, operator, voucher, signature } = await loadFixture(withVoucher);
      await registry.connect(admin).retireUnsafe(GAME);
      await expect(assets.connect(bob).redeem(voucher, operator, signature))
        .to.be.revertedWithCustomError(registry, "GameIsRetired")
        .withArgs(GAME);
    });

    it("reverts with VoucherNotSigned if any voucher field differs from the signed one", async () => {
      const { assets, bob, operator, hero, voucher, signature } = await loadFixture(withVoucher);
      const changes: readonly Partial<Voucher>[] = [
        { to: bob.address },
        { itemId: hero },
        { amount: 3n },
        { nonce: 6n },
        { expiry: voucher.expiry + 1n },
      ];
      for (const change of changes) {
        await expect(assets.connect(bob).redeem({ ...voucher, ...change }, operator, signature))
          .to.be.revertedWithCustomError(assets, "VoucherNotSigned")
          .withArgs(operator.address);
      }
    });

    it("reverts with VoucherNotSigned if the signature is from another account, malleated, compact or empty", async () => {
      const { assets, bob, operator, developer, voucher, signature } = await loadFixture(withVoucher);
      const { compactSerialized } = ethers.Signature.from(signature);
      const bad = [await sign(assets, developer, voucher), malleated(signature), compactSerialized, "0x"];
      for (const each of bad) {
        await expect(assets.connect(bob).redeem(voucher, operator, each))
          .to.be.revertedWithCustomError(assets, "VoucherNotSigned")
          .withArgs(operator.address);
      }
    });

    it("reverts with VoucherNotSigned if the voucher was signed for another chain or contract", async () => {
      const { assets, registry, bob, operator, voucher } = await loadFixture(withVoucher);
      const domains = [
        await assetDomain(assets, { chainId: 56n }),
        await assetDomain(assets, { at: await registry.getAddress() }),
      ];
      for (const domain of domains) {
        const signature = await operator.signTypedData(domain, VOUCHER_TYPES, voucher);
        await expect(assets.connect(bob).redeem(voucher, operator, signature))
          .to.be.revertedWithCustomError(assets, "VoucherNotSigned")
          .withArgs(operator.address);
      }
    });

    it("reverts with ItemCapExceeded and leaves the voucher unused if too little of the item's cap is left", async () => {
      const { assets, bob, operator, alice, crown, voucher } = await loadFixture(withVoucher);
      const crowns = { ...voucher, itemId: crown };
      const signature = await sign(assets, operator, crowns);
      await assets.connect(operator).mint(alice, crown, 9n);
      await expect(assets.connect(bob).redeem(crowns, operator, signature))
        .to.be.revertedWithCustomError(assets, "ItemCapExceeded")
        .withArgs(crown, 2n, 1n);
      expect(await assets.isVoucherUsed(GAME, 5n)).to.equal(false);
    });

    it("lets anyone redeem a voucher until the last second before it expires, and mints to the voucher's recipient", async () => {
      const { assets, bob, alice, operator, potion, voucher, signature } = await loadFixture(withVoucher);
      await time.setNextBlockTimestamp(voucher.expiry - 1n);
      await expect(assets.connect(bob).redeem(voucher, operator, signature))
        .to.emit(assets, "VoucherRedeemed")
        .withArgs(GAME, 5n, operator.address)
        .and.to.emit(assets, "TransferSingle")
        .withArgs(bob.address, ZeroAddress, alice.address, potion, 2n);
      expect(await assets.isVoucherUsed(GAME, 5n)).to.equal(true);
      expect(await assets.isVoucherUsed(OTHER_GAME, 5n)).to.equal(false);
      expect(await assets.isVoucherUsed(GAME, 4n)).to.equal(false);
    });

    it("returns the ID of the first token that it mints", async () => {
      const { assets, bob, operator, hero, voucher } = await loadFixture(withVoucher);
      const heroes = { ...voucher, itemId: hero };
      const signature = await sign(assets, operator, heroes);
      expect(await assets.connect(bob).redeem.staticCall(heroes, operator, signature)).to.equal(hero + 1n);
    });

    it("accepts an ERC-1271 signature from a contract that is an operator of the game", async () => {
      const { assets, registry, bob, developer, voucher } = await loadFixture(withVoucher);
      const owner = ethers.Wallet.createRandom();
      const wallet = await ethers.deployContract("SignatureWalletMock", [owner.address]);
      await registry.connect(developer).setOperator(GAME, wallet, true);
      const digest = await assets.voucherDigest(voucher);
      const bad = new ethers.SigningKey(ethers.id("another")).sign(digest).serialized;
      await expect(assets.connect(bob).redeem(voucher, wallet, bad))
        .to.be.revertedWithCustomError(assets, "VoucherNotSigned")
        .withArgs(await wallet.getAddress());
      const good = new ethers.SigningKey(owner.privateKey).sign(digest).serialized;
      await expect(assets.connect(bob).redeem(voucher, wallet, good)).to.emit(assets, "VoucherRedeemed");
    });

    it("accepts an ECDSA signature from a signer whose address also has code", async () => {
      const { assets, bob, operator, voucher, signature } = await loadFixture(withVoucher);
      const wallet = await ethers.deployContract("SignatureWalletMock", [bob.address]);
      const code = await ethers.provider.getCode(wallet);
      await network.provider.send("hardhat_setCode", [operator.address, code]);
      await expect(assets.connect(bob).redeem(voucher, operator, signature)).to.emit(assets, "VoucherRedeemed");
      await network.provider.send("hardhat_setCode", [operator.address, "0x"]);
    });
  });

  describe("voidVouchers", () => {
    it("reverts with NotAuthorizedForGame if the caller is neither the game's developer nor its operator", async () => {
      const { assets, alice } = await loadFixture(withVoucher);
      await expect(assets.connect(alice).voidVouchers(GAME, [5n]))
        .to.be.revertedWithCustomError(assets, "NotAuthorizedForGame")
        .withArgs(GAME, alice.address);
    });

    it("skips a voucher that was already redeemed, and voids the others", async () => {
      const { assets, operator, voucher, signature } = await loadFixture(withVoucher);
      await assets.redeem(voucher, operator, signature);
      const voided = assets.connect(operator).voidVouchers(GAME, [5n, 6n]);
      await expect(voided).to.emit(assets, "VoucherVoided").withArgs(GAME, 6n);
      expect(await assets.queryFilter(assets.filters.VoucherVoided(GAME, 5n))).to.have.lengthOf(0);
    });

    it("makes the given voucher nonces unredeemable, for that game only", async () => {
      const { assets, operator, voucher, signature } = await loadFixture(withVoucher);
      await expect(assets.connect(operator).voidVouchers(GAME, [5n, 6n]))
        .to.emit(assets, "VoucherVoided")
        .withArgs(GAME, 5n)
        .and.to.emit(assets, "VoucherVoided")
        .withArgs(GAME, 6n);
      await expect(assets.redeem(voucher, operator, signature))
        .to.be.revertedWithCustomError(assets, "VoucherUsed")
        .withArgs(GAME, 5n);
      expect(await assets.isVoucherUsed(OTHER_GAME, 5n)).to.equal(false);
    });
  });

  it("computes voucherDigest according to EIP-712", async () => {
    const { assets, voucher } = await loadFixture(withVoucher);
    const expected = ethers.TypedDataEncoder.hash(await assetDomain(assets), VOUCHER_TYPES, voucher);
    expect(await assets.voucherDigest(voucher)).to.equal(expected);
  });
});
