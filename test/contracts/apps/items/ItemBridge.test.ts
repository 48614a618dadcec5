import { anyUint } from "@nomicfoundation/hardhat-chai-matchers/withArgs";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { AbiCoder, ZeroAddress, ZeroHash, keccak256, solidityPacked, type AddressLike } from "ethers";
import { ethers } from "hardhat";
import { encodeDelivery } from "../../../../protocol/crosschain/delivery";
import { GAME } from "../../../support/contracts/assets";
import { REMOTE_CHAIN } from "../../../support/contracts/crosschain";
import {
  POTIONS,
  deployItemBridge,
  deployPaidItemLockbox,
  itemSendId,
  type ItemBridgeFixture,
} from "../../../support/contracts/items";
import { HOME, LOCAL, REMOTE, STATUS, at } from "../../../support/contracts/qsc";

const THIRD = 77n;

describe("ItemBridge", () => {
  let f: ItemBridgeFixture;
  let custody: string;
  beforeEach(async () => {
    f = await loadFixture(deployItemBridge);
    custody = await f.lockbox.custodyOf(REMOTE);
  });

  const sendOut = (id: bigint, amount: bigint, to: AddressLike = f.alice) =>
    f.lockbox.connect(f.alice).send(REMOTE, to, id, amount, 0, 0);
  /** Sends alice's pieces from home, delivers them, and returns the message's id. */
  async function leave(id: bigint, amount: bigint, to?: AddressLike): Promise<string> {
    const sendId = await itemSendId(f.lockbox, sendOut(id, amount, to));
    await f.homeGateway.deliver(sendId, f.remoteGateway);
    return sendId;
  }
  async function comeBack(id: bigint, amount: bigint, to: AddressLike = f.alice): Promise<string> {
    const sendId = await itemSendId(f.bridged, f.bridged.connect(f.alice).send(HOME, to, id, amount, 0, 0));
    await f.remoteGateway.deliver(sendId, f.homeGateway);
    return sendId;
  }
  const payloadOf = (id: bigint, amount: bigint) =>
    solidityPacked(["address", "address", "uint256", "uint64"], [f.alice.address, f.bob.address, id, amount]);
  /** Delivers to the lockbox what the signers claim. */
  const forge = (payload: string, chainId = REMOTE, sender: AddressLike = f.bridged) =>
    f.homeGateway.executeOrRevert(ZeroHash, chainId, sender, f.lockbox, payload);
  const roomAtHome = async (id: bigint) => (await f.lockbox.inboundLimit(REMOTE, id)).available;
  const idAtHome = (count: bigint) =>
    keccak256(AbiCoder.defaultAbiCoder().encode(["uint64", "uint256"], [HOME, count]));

  describe("transfers", () => {
    it("locks items on the home chain and mints the same ID remotely, then burns and unlocks them on return", async () => {
      const { lockbox, bridged, assets, alice, bob, potion } = f;
      const sendId = idAtHome(1n);
      await expect(sendOut(potion, 7n, bob))
        .to.emit(lockbox, "ItemSent")
        .withArgs(sendId, alice, REMOTE, bob, potion, 7n);
      await expect(f.homeGateway.deliver(sendId, f.remoteGateway))
        .to.emit(bridged, "ItemReceived")
        .withArgs(sendId, bob, HOME, alice, potion, 7n);
      await bridged.connect(bob).safeTransferFrom(bob, alice, potion, 3n, "0x");
      await comeBack(potion, 3n, bob);
      expect(await assets.balanceOfBatch([alice, bob, custody], [potion, potion, potion])).to.deep.equal([
        POTIONS - 7n,
        3n,
        4n,
      ]);
      expect(await lockbox.locked(REMOTE, potion)).to.equal(4n);
      expect(await bridged["totalSupply(uint256)"](potion)).to.equal(4n);
    });

    it("sends a transfer as a message that is refundable on failure, with the caller's deadline and a gas limit of at least 250,000", async () => {
      for (const [deadline, named, gas] of [
        [0n, 249_999n, 250_000n],
        [1n, 250_001n, 250_001n],
      ] as const) {
        const sendId = await itemSendId(
          f.lockbox,
          f.lockbox.connect(f.alice).send(REMOTE, f.bob, f.potion, 2n, deadline, named, { value: 5n }),
        );
        expect(await f.homeGateway.messageOf(sendId)).to.deep.equal([
          f.lockbox.target,
          f.bridged.target,
          true,
          payloadOf(f.potion, 2n),
          deadline,
          gas,
          5n,
        ]);
      }
    });

    it("reverts when sending a non-transferable item, an equipped item or a character that has items equipped [ITEM-6]", async () => {
      const { assets, alice, hero, sword, medal } = f;
      await assets.connect(alice).setConsent(GAME, true);
      await assets.connect(f.operator).equip(alice, hero + 1n, 0, sword);
      await expect(sendOut(medal, 1n)).to.be.revertedWithCustomError(assets, "AssetBound").withArgs(medal);
      await expect(sendOut(sword, 2n)).to.be.revertedWithCustomError(assets, "AssetWorn");
      await expect(sendOut(hero + 1n, 1n)).to.be.revertedWithCustomError(assets, "CharacterDressed");
    });

    it("reverts for an unlinked chain, the zero address as recipient, or items that the sender does not own", async () => {
      const { lockbox, bridged, potion, bob } = f;
      await expect(lockbox.connect(f.alice).send(THIRD, bob, potion, 1n, 0, 0))
        .to.be.revertedWithCustomError(lockbox, "ItemChainNotLinked")
        .withArgs(THIRD);
      await expect(sendOut(potion, 1n, ZeroAddress))
        .to.be.revertedWithCustomError(lockbox, "InvalidItemRecipient")
        .withArgs(ZeroAddress);
      await leave(potion, 1n);
      for (const [end, chainId] of [
        [lockbox, REMOTE],
        [bridged, HOME],
      ] as const) {
        await expect(end.connect(bob).send(chainId, bob, potion, 1n, 0, 0)).to.be.revertedWithCustomError(
          bridged,
          "ERC1155InsufficientBalance",
        );
      }
    });

    it("reverts with ERC1155InvalidReceiver if items are sent directly to the lockbox or its custody address", async () => {
      const { lockbox, assets, alice, potion } = f;
      const failed = await leave(potion, 1n, f.manager);
      for (const attempt of [
        () => assets.connect(alice).safeTransferFrom(alice, lockbox, potion, 1n, "0x"),
        () => assets.connect(alice).safeTransferFrom(alice, custody, potion, 1n, "0x01"),
        () => assets.connect(alice).safeBatchTransferFrom(alice, custody, [potion, potion], [1n, 1n], "0x"),
        () => assets.connect(f.operator).mint(custody, potion, 1n),
        () => lockbox.connect(alice).reclaim(failed, alice, REMOTE, potion, 1n, custody),
      ]) {
        await expect(attempt()).to.be.revertedWithCustomError(assets, "ERC1155InvalidReceiver");
      }
    });
  });

  describe("reclaim, which refunds a failed transfer", () => {
    it("refunds items once if the recipient rejected the transfer, in both bridge directions [ITEM-2]", async () => {
      const { lockbox, bridged, alice, potion, manager: rejecter } = f;
      await leave(potion, 5n);
      for (const [end, chainId, sendId] of [
        [lockbox, REMOTE, await leave(potion, 2n, rejecter)],
        [bridged, HOME, await comeBack(potion, 2n, rejecter)],
      ] as const) {
        const reclaim = () => end.connect(f.carol).reclaim(sendId, alice, chainId, potion, 2n, alice);
        await expect(reclaim()).to.emit(end, "ItemReclaimed").withArgs(sendId, alice, potion, 2n);
        await expect(reclaim()).to.be.revertedWithCustomError(end, "NothingToReclaim").withArgs(sendId);
      }
      expect(await f.assets.balanceOf(alice, potion)).to.equal(POTIONS - 5n);
      expect([await bridged.balanceOf(alice, potion), await lockbox.locked(REMOTE, potion)]).to.deep.equal([5n, 5n]);
    });

    it("refunds only if the gateway reports a permanent failure and the sender, chain, item and amount match the transfer [ITEM-2]", async () => {
      const { lockbox, alice, bob, potion } = f;
      const sendId = await leave(potion, 2n, f.manager);
      for (const [from, chainId, id, amount] of [
        [bob, REMOTE, potion, 2n],
        [alice, THIRD, potion, 2n],
        [alice, REMOTE, f.sword, 2n],
        [alice, REMOTE, potion, 1n],
      ] as const) {
        await expect(lockbox.reclaim(sendId, from, chainId, id, amount, from)).to.be.revertedWithCustomError(
          lockbox,
          "NothingToReclaim",
        );
      }
      for (const status of [STATUS.pending, STATUS.succeeded, STATUS.failed]) {
        await f.homeGateway.setStatus(sendId, status);
        await expect(lockbox.reclaim(sendId, alice, REMOTE, potion, 2n, alice))
          .to.be.revertedWithCustomError(lockbox, "NotReclaimable")
          .withArgs(sendId, status);
      }
    });

    it("lets only the original sender redirect a refund to another address, and reverts with NotItemSender for anyone else [ITEM-2]", async () => {
      const { lockbox, alice, bob, potion } = f;
      const args = [await leave(potion, 2n, f.manager), alice, REMOTE, potion, 2n, bob] as const;
      await expect(lockbox.connect(bob).reclaim(...args))
        .to.be.revertedWithCustomError(lockbox, "NotItemSender")
        .withArgs(bob, alice);
      await lockbox.connect(alice).reclaim(...args);
      expect(await f.assets.balanceOf(bob, potion)).to.equal(2n);
    });

    it("does not refund twice if the recipient reenters reclaim from its ERC-1155 hook", async () => {
      const { lockbox, alice, potion } = f;
      const hook = await ethers.deployContract("AssetReceiverMock");
      await leave(potion, 9n);
      const args = [await leave(potion, 2n, f.manager), alice.address, REMOTE, potion, 2n] as const;
      await hook.setReaction(lockbox, lockbox.interface.encodeFunctionData("reclaim", [...args, alice.address]));
      await lockbox.connect(alice).reclaim(...args, hook);
      expect(lockbox.interface.parseError(await hook.returnData())?.name).to.equal("NothingToReclaim");
    });
  });

  describe("access control", () => {
    it("lets only an authorized account link a chain, only once, and not to the local chain or the zero address [ITEM-3]", async () => {
      const { lockbox, bob } = f;
      await expect(lockbox.connect(bob).link(THIRD, bob)).to.be.revertedWithCustomError(
        lockbox,
        "AccessManagedUnauthorized",
      );
      await expect(lockbox.link(REMOTE, bob))
        .to.be.revertedWithCustomError(lockbox, "ItemChainAlreadyLinked")
        .withArgs(REMOTE, f.bridged);
      await expect(lockbox.link(LOCAL, bob)).to.be.revertedWithCustomError(lockbox, "InvalidLink").withArgs(LOCAL, bob);
      await expect(lockbox.link(THIRD, ZeroAddress)).to.be.revertedWithCustomError(lockbox, "InvalidLink");
      await expect(lockbox.link(THIRD, bob)).to.emit(lockbox, "ItemChainLinked").withArgs(THIRD, bob);
    });

    it("does not release items locked for one chain to a message from another chain [ITEM-3]", async () => {
      const { lockbox, potion, bob } = f;
      await leave(potion, 5n);
      await lockbox.link(THIRD, bob);
      await expect(forge(payloadOf(potion, 1n), THIRD, bob))
        .to.be.revertedWithCustomError(f.assets, "ERC1155InsufficientBalance")
        .withArgs(await lockbox.custodyOf(THIRD), 0n, 1n, potion);
    });

    it("reverts unless a message is well-formed, is delivered by the gateway and comes from the linked counterpart contract", async () => {
      const { lockbox, bridged } = f;
      const payload = payloadOf(f.potion, 1n);
      const error = "ERC7786RecipientUnauthorizedGateway";
      await expect(forge(payload, REMOTE, f.bob)).to.be.revertedWithCustomError(lockbox, error);
      await expect(
        bridged.receiveMessage(ZeroHash, at(HOME, { address: `${lockbox.target}` }), payload),
      ).to.be.revertedWithCustomError(bridged, error);
      await expect(forge(payload, THIRD, ZeroAddress)).to.be.revertedWithCustomError(lockbox, "ItemChainNotLinked");
      for (const malformed of [payload.slice(0, -2), `${payload}00`]) {
        await expect(forge(malformed))
          .to.be.revertedWithCustomError(lockbox, "ExchangePayloadMalformed")
          .withArgs(malformed);
      }
    });

    it("lets bridged items return even if the admin closes the bridge, the game is retired or its developer tries to burn them [ITEM-4]", async () => {
      const { lockbox, assets, potion } = f;
      await leave(potion, 1_000n);
      await expect(assets.connect(f.developer).consume(GAME, custody, [potion], [1n])).to.be.revertedWithCustomError(
        assets,
        "ConsentMissing",
      );
      for (const end of [lockbox, f.bridged]) await f.manager.setTargetClosed(end, true);
      await f.registry.retireUnsafe(GAME);
      await comeBack(potion, 1_000n);
      expect(await assets.balanceOf(f.alice, potion)).to.equal(POTIONS);
    });
  });

  describe("inbound limit on how many units of an item can arrive from a chain", () => {
    it("reverts with ItemAmountOutOfRange if the amount sent is zero or above the item's inbound limit", async () => {
      for (const amount of [0n, 1_001n]) {
        await expect(sendOut(f.potion, amount))
          .to.be.revertedWithCustomError(f.lockbox, "ItemAmountOutOfRange")
          .withArgs(amount, 1_000n);
      }
    });

    it("keeps a separate inbound limit for each item, which refills linearly over a day [ITEM-5]", async () => {
      const { lockbox, potion, hero } = f;
      for (const amount of [1_000n, 1_000n]) await sendOut(potion, amount);
      await sendOut(hero + 1n, 1n);
      await forge(payloadOf(potion, 1_000n));
      const filled = await time.latest();
      await forge(payloadOf(hero + 1n, 1n));
      expect(await lockbox.inboundLimit(REMOTE, hero + 2n)).to.deep.equal([20n, 19n]);
      await time.setNextBlockTimestamp(filled + 43_200);
      await expect(forge(payloadOf(potion, 501n)))
        .to.be.revertedWithCustomError(lockbox, "ItemLimitExceeded")
        .withArgs(potion, 501n, 500n);
    });

    it("does not exhaust the inbound limit when the same item is bridged back and forth", async () => {
      for (let round = 0; round < 3; round++) {
        await leave(f.hero + 1n, 1n);
        await comeBack(f.hero + 1n, 1n);
      }
      expect(await roomAtHome(f.hero)).to.equal(19n);
    });

    it("frees one unit of the inbound limit, not all of it, when one item is sent out", async () => {
      for (const move of [leave, comeBack]) for (const serial of [1n, 2n]) await move(f.hero + serial, 1n);
      await leave(f.hero + 1n, 1n);
      expect(await roomAtHome(f.hero)).to.equal(19n);
    });

    it("takes back the inbound allowance that an outgoing transfer freed, once that transfer fails and is refunded", async () => {
      const { lockbox, alice, hero } = f;
      const fail = (serial: bigint) => leave(hero + serial, 1n, f.manager);
      await leave(hero + 1n, 1n);
      await comeBack(hero + 1n, 1n);
      const first = await fail(1n);
      const second = await fail(2n);
      await lockbox.reclaim(second, alice, REMOTE, hero + 2n, 1n, alice);
      expect(await roomAtHome(hero)).to.equal(20n);
      await lockbox.reclaim(first, alice, REMOTE, hero + 1n, 1n, alice);
      expect(await roomAtHome(hero)).to.equal(19n);

      await leave(f.potion, 1_000n);
      const overLimit = await leave(f.potion, 900n);
      await comeBack(f.potion, 1_000n);
      await expect(lockbox.reclaim(overLimit, alice, REMOTE, f.potion, 900n, alice)).to.emit(lockbox, "ItemReclaimed");
    });

    it("reverts a refund with ItemLimitExceeded while a forged incoming transfer has used up the item's inbound limit [ITEM-5]", async () => {
      const { lockbox, alice, potion } = f;
      for (const amount of [1_000n, 1_000n]) await sendOut(potion, amount);
      await forge(payloadOf(potion, 1_000n));
      const refilling = await leave(potion, 500n, f.manager);
      await forge(payloadOf(potion, 500n));
      const reclaim = () => lockbox.reclaim(refilling, alice, REMOTE, potion, 500n, alice);
      await expect(reclaim())
        .to.be.revertedWithCustomError(lockbox, "ItemLimitExceeded")
        .withArgs(potion, 500n, anyUint);
      await time.increase(43_200);
      await expect(reclaim()).to.emit(lockbox, "ItemReclaimed");
    });

    it("keeps refilling the inbound limit when transfers are more frequent than the time to refill one unit", async () => {
      for (const move of [leave, comeBack]) for (const serial of [1n, 2n, 3n]) await move(f.hero + serial, 1n);
      for (const room of [17n, 18n, 19n]) {
        await time.increase(3_600);
        for (const move of [leave, comeBack]) await move(f.hero + 1n, 1n);
        expect(await roomAtHome(f.hero)).to.equal(room);
      }
    });

    it("restores the full inbound limit on an outgoing transfer when only a tiny fraction of one unit is used", async () => {
      // One second refills all but 1/86,400 of a piece.
      await f.lockbox.raiseLimit(REMOTE, f.potion, 86_399n);
      for (const move of [leave, comeBack]) await move(f.potion, 1n);
      await time.setNextBlockTimestamp((await time.latest()) + 1);
      await sendOut(f.potion, 1n);
      expect(await roomAtHome(f.potion)).to.equal(86_399n);
    });

    it("lets only an authorized account raise a limit, and reverts with ItemLimitNotHigher on an attempt to lower it [ITEM-5]", async () => {
      const { lockbox, hero } = f;
      await expect(lockbox.connect(f.bob).raiseLimit(REMOTE, hero, 21n)).to.be.revertedWithCustomError(
        lockbox,
        "AccessManagedUnauthorized",
      );
      await expect(lockbox.raiseLimit(THIRD, hero, 21n)).to.be.revertedWithCustomError(lockbox, "ItemChainNotLinked");
      await expect(lockbox.raiseLimit(REMOTE, hero + 3n, 21n))
        .to.emit(lockbox, "ItemLimitRaised")
        .withArgs(REMOTE, hero, 21n);
      for (const capacity of [0n, 21n]) {
        await expect(lockbox.raiseLimit(REMOTE, hero, capacity))
          .to.be.revertedWithCustomError(lockbox, "ItemLimitNotHigher")
          .withArgs(capacity, 21n);
      }
    });
  });

  describe("item metadata", () => {
    it("copies an item's royalty and a 3,000-character URI to the remote chain, for all of the item's serial numbers", async () => {
      const { lockbox, bridged, hero } = f;
      const uri = "u".repeat(3_000);
      await f.assets.connect(f.developer).setURI(hero, uri);
      expect(await bridged.uri(hero)).to.equal("");
      expect(await lockbox.describe.staticCall(REMOTE, hero, 0)).to.equal(idAtHome(1n));
      await lockbox.connect(f.carol).describe(REMOTE, hero + 1n, 0);
      await expect(f.homeGateway.deliver(idAtHome(1n), f.remoteGateway))
        .to.emit(bridged, "URI")
        .withArgs(uri, hero);
      expect(await bridged.uri(hero + 2n)).to.equal(uri);
      expect(await bridged.royaltyInfo(hero + 2n, 1_000_000n)).to.deep.equal([f.artist.address, 50_000n]);
    });

    it("reports support for ERC-1155 and ERC-2981 in supportsInterface", async () => {
      const claims = ["0xd9b67a26", "0x2a55205a", "0xffffffff"].map((id) => f.bridged.supportsInterface(id));
      expect(await Promise.all(claims)).to.deep.equal([true, true, false]);
    });
  });
});

describe("ItemBridge on a real gateway", () => {
  it("quotes the exact gateway fee for an item transfer and for a metadata message", async () => {
    const { lockbox, gateway, bob, potion } = await loadFixture(deployPaidItemLockbox);
    for (const gas of [0n, 400_000n]) {
      const value = await lockbox.fee(REMOTE_CHAIN, gas);
      await expect(lockbox.send(REMOTE_CHAIN, bob, potion, 1n, 0, gas, { value })).to.changeEtherBalance(
        gateway,
        value,
      );
    }
    const value = await lockbox.describeFee(REMOTE_CHAIN, potion, 0);
    expect(value).to.equal(await gateway.quote(REMOTE_CHAIN, 192n, 250_000n + 750n * 22n));
    await expect(lockbox.describe(REMOTE_CHAIN, potion, 0, { value })).to.emit(gateway, "MessageSent");
  });

  it("refunds a transfer that is known to have failed while the lane is paused", async () => {
    const { lockbox, gateway, remote, wallets, assets, alice, bob, potion } = await loadFixture(deployPaidItemLockbox);
    const value = await lockbox.fee(REMOTE_CHAIN, 0n);
    const sendId = await itemSendId(lockbox, lockbox.send(REMOTE_CHAIN, bob, potion, 2n, 0, 0, { value }));
    remote.deliverBatch(1n, 1n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 })));
    await gateway.pauseLane(REMOTE_CHAIN);
    await lockbox.reclaim(sendId, alice, REMOTE_CHAIN, potion, 2n, alice);
    expect(await assets.balanceOf(alice, potion)).to.equal(POTIONS);
  });

  it("lets the caller raise the gas limit of a metadata message", async () => {
    const { lockbox, gateway, potion } = await loadFixture(deployPaidItemLockbox);
    const value = await lockbox.describeFee(REMOTE_CHAIN, potion, 900_000n);
    expect(value).to.equal(await gateway.quote(REMOTE_CHAIN, 192n, 900_000n));
    // The gateway accepts only the exact fee for the message's gas limit.
    await expect(lockbox.describe(REMOTE_CHAIN, potion, 900_000n, { value })).to.emit(gateway, "MessageSent");
  });
});
