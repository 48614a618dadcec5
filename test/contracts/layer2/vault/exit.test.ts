import { setBalance, setCode, takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress, concat, hexlify, keccak256, parseEther } from "ethers";
import { mined } from "../../../../sdk/chain/mined";
import type { AssetReceiverMock, OperatorMock } from "../../../../typechain-types";
import { deploy } from "../../../support/contracts/crosschain";
import { expectPaymentGas } from "../../../support/contracts/paymentGas";
import { PARAMS } from "../../../support/layer2/rollup";
import {
  BNB_ASSET,
  Bank,
  type Acting,
  GAME,
  GOLD_ASSET,
  MANY,
  SILVER_ASSET,
  bytesOf,
  deployVault,
  listQSC,
  load,
  rootOfPath,
  somebody,
  withdraw,
  type LeafProofStruct,
} from "../../../support/layer2/vault";
import { loadSharedFixture } from "../../../support/sharedFixture";

const alice = somebody(0);
const receiver = bytesOf(alice.address);
/** Code that loops until its gas is used up. */
const BURNER = "0x635b6000566000526004601cf3";
/** Runtime code that accepts BNB and items only if it gets 500,000 gas, and that can make no calls. */
const EXPENSIVE_RECEIVER = "0x5a6207a1201160175763f23a6e6160e01b5f5260205ff35bfe";

async function deployed() {
  const fixture = await loadSharedFixture(deployVault);
  return { ...fixture, bankOf: new Bank(fixture) };
}

/**
 * Leaves of alice: account 1, BNB 2, gold 4, item 6; then exits of 100 wei (7), 200 gold (8), 3 swords (9). All are
 * posted in batch 3, which is not final yet.
 */
async function withExits() {
  const fixture = await deployed();
  const { bankOf, sword } = fixture;
  await bankOf.deposit(BNB_ASSET, 1_000n, alice.address);
  await bankOf.deposit(GOLD_ASSET, 1_000n, alice.address);
  await bankOf.depositItems(sword, 10n, alice.address);
  const first = await bankOf.post();
  const second = await bankOf.post(
    [alice.key, withdraw(2, 100n), 0n],
    [alice.key, withdraw(4, 200n), 0n],
    [alice.key, { kind: "ItemWithdraw", item: 6, amount: 3n, receiver }, 0n],
  );
  const [bnb, gold, items] = [7, 8, 9].map((index) => bankOf.proof(index)) as [
    LeafProofStruct,
    LeafProofStruct,
    LeafProofStruct,
  ];
  return { ...fixture, first: first.batch, batch: second.batch, bnb, gold, items };
}

async function withFinalExits() {
  const fixture = await withExits();
  await fixture.bankOf.finalize();
  return fixture;
}

/** An exit of a contract, made by a forced transaction, of the asset that was last deposited to it. */
async function exitOf(
  bankOf: Bank,
  contract: Acting & { getAddress(): Promise<string> },
  asset: number,
  amount: bigint,
) {
  await bankOf.deposit(asset, amount, await contract.getAddress());
  await bankOf.post();
  const balance = bankOf.ledger.nextLeaf - 1;
  await bankOf.force(contract, withdraw(balance, amount, bytesOf(await contract.getAddress())));
  const { batch } = await bankOf.post();
  return { batch, exit: bankOf.proof(balance + 1) };
}

async function itemExitOf(bankOf: Bank, contract: Acting & { getAddress(): Promise<string> }, id: bigint) {
  await bankOf.depositItems(id, 2n, await contract.getAddress());
  await bankOf.post();
  const item = bankOf.ledger.nextLeaf - 1;
  await bankOf.force(contract, {
    kind: "ItemWithdraw",
    item,
    amount: 2n,
    receiver: bytesOf(await contract.getAddress()),
  });
  const { batch } = await bankOf.post();
  return { batch, exit: bankOf.proof(item + 1) };
}

describe("RollupVault: claimExit (withdrawals)", () => {
  it("reverts with BatchNotFinal during the batch's challenge period [ROLLUP-4]", async () => {
    const { rollup, bank, batch, bnb } = await load(withExits);
    await expect(bank.claimExit(batch, bnb))
      .to.be.revertedWithCustomError(rollup, "BatchNotFinal")
      .withArgs(3, batch.postedAt + PARAMS.challengeSeconds);
  });

  it("reverts with NotCanonical if the batch was rolled back or never posted", async () => {
    const { rollup, bank, bankOf } = await load(deployed);
    await bankOf.deposit(BNB_ASSET, 1_000n, alice.address);
    await bankOf.post();
    const false_ = await bankOf.lieAndProve(bankOf.body([alice.key, withdraw(2, 100n), 0n]));
    await bankOf.finalize();
    const exit = { index: 3, leaf: "0x07", siblings: [] };
    await expect(bank.claimExit(false_.batch, exit))
      .to.be.revertedWithCustomError(rollup, "NotCanonical")
      .withArgs(3, false_.hash);
    const { batch } = bankOf.layer2.latest;
    await expect(bank.claimExit({ ...batch, postedAt: 0n }, exit)).to.be.revertedWithCustomError(
      rollup,
      "NotCanonical",
    );
  });

  it("reverts with WrongLeaf if the Merkle proof has a forged sibling, index, amount or owner", async () => {
    const { bank, batch, bnb } = await load(withFinalExits);
    const siblings = [...bnb.siblings];
    siblings[5] = keccak256("0x05");
    const amount = bnb.leaf.slice(0, 82) + "ff" + bnb.leaf.slice(84);
    const owner = hexlify(concat(["0x07", ethers.ZeroAddress, "0x" + bnb.leaf.slice(44)]));
    for (const forged of [
      { ...bnb, siblings },
      { ...bnb, index: 8 },
      { ...bnb, index: 7 + 2 ** 31 },
      { ...bnb, leaf: amount },
      { ...bnb, leaf: owner },
    ]) {
      await expect(bank.claimExit(batch, forged))
        .to.be.revertedWithCustomError(bank, "WrongLeaf")
        .withArgs(forged.index, rootOfPath(forged), batch.state.root);
    }
  });

  it("reverts with SiblingsLeft if an inner node is passed as the leaf, or the Merkle path is too long", async () => {
    const { bank, batch, bnb } = await load(withFinalExits);
    const [sibling, ...rest] = bnb.siblings as [string, ...string[]];
    const node = { index: bnb.index >> 1, leaf: concat([sibling, keccak256(bnb.leaf)]), siblings: rest };
    await expect(bank.claimExit(batch, node)).to.be.revertedWithCustomError(bank, "SiblingsLeft").withArgs(31, 32);
    await expect(bank.claimExit(batch, { ...bnb, siblings: [...bnb.siblings, sibling] }))
      .to.be.revertedWithCustomError(bank, "SiblingsLeft")
      .withArgs(33, 32);
  });

  it("reverts with WrongLeaf for an empty leaf that was never used", async () => {
    const { bank, bankOf, batch } = await load(withFinalExits);
    const siblings = bankOf.ledger.prove(200).map((hash) => hexlify(hash));
    const empty = { index: 200, leaf: "0x", siblings };
    await expect(bank.claimExit(batch, empty))
      .to.be.revertedWithCustomError(bank, "WrongLeaf")
      .withArgs(200, rootOfPath(empty), batch.state.root);
  });

  it("reverts with WrongLeafKind if the proven leaf is an account, a balance or an item instead of a withdrawal", async () => {
    const { bank, bankOf, batch } = await load(withFinalExits);
    for (const [index, kind] of [
      [1, 1],
      [2, 2],
      [6, 3],
    ] as const) {
      await expect(bank.claimExit(batch, bankOf.proof(index)))
        .to.be.revertedWithCustomError(bank, "WrongLeafKind")
        .withArgs(index, kind);
    }
  });

  it("reverts with WrongLeaf against a batch from before the withdrawal was made", async () => {
    const { bank, first, bnb } = await load(withFinalExits);
    await expect(bank.claimExit(first, bnb))
      .to.be.revertedWithCustomError(bank, "WrongLeaf")
      .withArgs(7, rootOfPath(bnb), first.state.root);
  });

  it("reverts with LeafClaimed on a second claim, against the same batch or a later one [ROLLUP-4]", async () => {
    const { bank, bankOf, batch, bnb, items } = await load(withFinalExits);
    await bank.claimExit(batch, bnb);
    await bank.claimExit(batch, items);
    for (const exit of [bnb, items]) {
      await expect(bank.claimExit(batch, exit)).to.be.revertedWithCustomError(bank, "LeafClaimed").withArgs(exit.index);
    }
    const later = await bankOf.post([alice.key, withdraw(2, 1n), 1n]);
    await bankOf.finalize();
    await expect(bank.claimExit(later.batch, bankOf.proof(7)))
      .to.be.revertedWithCustomError(bank, "LeafClaimed")
      .withArgs(7);
  });

  it("pays BNB and tokens to the owner, regardless of the caller", async () => {
    const { bank, games, batch, bnb, gold, stranger } = await load(withFinalExits);
    const caller = bank.connect(stranger);
    expect(await bank.isClaimed(7)).to.equal(false);
    const sent = caller.claimExit(batch, bnb);
    await expect(sent).to.emit(bank, "ExitClaimed").withArgs(7, alice.address, BNB_ASSET, 100);
    await expect(sent).to.changeEtherBalances([bank, alice.address], [-100, 100]);
    const token = caller.claimExit(batch, gold);
    await expect(token).to.emit(bank, "ExitClaimed").withArgs(8, alice.address, GOLD_ASSET, 200);
    await expect(token).to.changeTokenBalances(games.gold, [bank, alice.address], [-200, 200]);
    expect(await bank.isClaimed(7)).to.equal(true);
    expect(await bank.heldOf(BNB_ASSET)).to.equal(900);
    expect(await bank.heldOf(GOLD_ASSET)).to.equal(800);
  });

  it("pays the receiver the full amount, without deducting the fast withdrawal fee, if nobody paid the withdrawal out early", async () => {
    const { bank, bankOf, assets, sword } = await load(withExits);
    const bob = somebody(1).address;
    const { batch } = await bankOf.post(
      [alice.key, withdraw(2, 50n, bytesOf(bob), 5n), 1n],
      [alice.key, { kind: "ItemWithdraw", item: 6, amount: 2n, receiver: bytesOf(bob) }, 1n],
    );
    await bankOf.finalize();
    await expect(bank.claimExit(batch, bankOf.proof(10))).to.changeEtherBalances([alice.address, bob], [0, 50]);
    await bank.claimExit(batch, bankOf.proof(11));
    expect(await assets.balanceOf(bob, sword)).to.equal(2);
  });

  it("transfers withdrawn items to the owner and emits ItemExitClaimed", async () => {
    const { bank, assets, batch, items, sword } = await load(withFinalExits);
    await expect(bank.claimExit(batch, items)).to.emit(bank, "ItemExitClaimed").withArgs(9, alice.address, sword, 3);
    expect(await assets.balanceOf(alice.address, sword)).to.equal(3);
    expect(await assets.balanceOf(bank, sword)).to.equal(7);
    expect(await bank.heldItemsOf(sword)).to.equal(7);
  });

  it("pays out unique items, and items that were minted on L2 from a mint allowance", async () => {
    const { bank, bankOf, assets, hero, sword } = await load(deployed);
    await bankOf.depositItems(hero + 2n, 1n, alice.address);
    await bankOf.depositAllowance(sword, 5n, alice.address, 1);
    await bankOf.post();
    await bankOf.post(
      [alice.key, { kind: "ItemMint", allowance: 3, to: 1, amount: 4n }, 0n],
      [alice.key, { kind: "ItemWithdraw", item: 4, amount: 4n, receiver }, 1n],
      [alice.key, { kind: "ItemWithdraw", item: 2, amount: 1n, receiver }, 2n],
    );
    const { batch } = bankOf.layer2.latest;
    await bankOf.finalize();
    await bank.claimExit(batch, bankOf.proof(5));
    await bank.claimExit(batch, bankOf.proof(6));
    expect(await assets.balanceOf(alice.address, sword)).to.equal(4);
    expect(await assets.balanceOf(alice.address, hero + 2n)).to.equal(1);
    expect(await bank.heldItemsOf(sword)).to.equal(1);
  });

  it("still pays after a freeze, against the frozen state or an earlier final one [ROLLUP-4]", async () => {
    const { bank, bankOf, batch, bnb, gold } = await load(withExits);
    await bankOf.finalize();
    await bankOf.post([alice.key, withdraw(2, 1n), 1n]);
    const frozen = await bankOf.freeze();
    await expect(bank.claimExit(batch, bnb)).to.changeEtherBalance(alice.address, 100);
    await expect(bank.claimExit(frozen, { ...gold, ...bankOf.proof(8) })).to.emit(bank, "ExitClaimed");
    await expect(bank.claimExit(frozen, bankOf.proof(7)))
      .to.be.revertedWithCustomError(bank, "LeafClaimed")
      .withArgs(7);
  });

  describe("with a hostile or failing receiver", () => {
    it("defers a BNB payout that the receiver rejects, and lets the receiver withdraw it to another address [ROLLUP-8]", async () => {
      const { bank, bankOf, games } = await load(deployed);
      const contract = await deploy<OperatorMock>("OperatorMock");
      const { batch, exit } = await exitOf(bankOf, contract, BNB_ASSET, 500n);
      await bankOf.finalize();
      await contract.setRejects(true);
      const sent = bank.claimExit(batch, exit);
      await expect(sent).to.emit(bank, "PayoutDeferred").withArgs(contract, ZeroAddress, 500);
      await expect(sent).to.changeEtherBalances([bank, contract], [0, 0]);
      expect(await bank.owed(contract, ZeroAddress)).to.equal(500);
      expect(await bank.heldOf(BNB_ASSET)).to.equal(0);
      await expect(bank.claimExit(batch, exit)).to.be.revertedWithCustomError(bank, "LeafClaimed");

      const to = await games.players[7]!.getAddress();
      await expect(bank.withdraw(ZeroAddress, to)).to.be.revertedWithCustomError(bank, "NothingOwed");
      const withdrawal = (receiver: string) =>
        contract.execute(bank, bank.interface.encodeFunctionData("withdraw", [ZeroAddress, receiver]));
      await expect(withdrawal(await contract.getAddress())).to.be.revertedWithCustomError(
        contract,
        "NativeTransferRejected",
      );
      await expect(withdrawal(to)).to.changeEtherBalances([bank, to], [-500, 500]);
      await expect(withdrawal(to)).to.be.revertedWithCustomError(bank, "NothingOwed").withArgs(ZeroAddress);
    });

    describe("gas for the payout [gas]", () => {
      it("forwards a fixed amount of gas to the receiver, and reverts with NotEnoughGasToPay if the caller supplies less [ROLLUP-8]", async () => {
        const { bank, bankOf, payer } = await load(deployed);
        const burner = (await mined(payer.sendTransaction({ data: BURNER }))).contractAddress!;
        await bankOf.deposit(BNB_ASSET, 500n, burner);
        await bankOf.post();
        const frozen = await bankOf.freeze();
        const balance = bankOf.proof(2);
        const account = bankOf.proof(1);
        const used = await bank.escape.estimateGas(frozen, balance, account);
        expect(used).to.be.lessThan(400_000n);
        await expect(bank.escape(frozen, balance, account, { gasLimit: 140_000 })).to.be.revertedWithCustomError(
          bank,
          "NotEnoughGasToPay",
        );
        await expect(bank.escape(frozen, balance, account))
          .to.emit(bank, "PayoutDeferred")
          .withArgs(burner, ZeroAddress, 500);
      });
    });

    it("lets anyone retry a deferred payout with more gas through payOwed or payOwedItems", async () => {
      const { bank, bankOf, assets, sword } = await load(deployed);
      const contract = await deploy<OperatorMock>("OperatorMock");
      const exits = [await exitOf(bankOf, contract, BNB_ASSET, 500n), await itemExitOf(bankOf, contract, sword)];
      await setCode(await contract.getAddress(), EXPENSIVE_RECEIVER);
      await bankOf.finalize();
      const ample = { gasLimit: 3_000_000 };
      for (const { batch, exit } of exits) await bank.claimExit(batch, exit, ample);
      expect([await bank.owed(contract, ZeroAddress), await bank.owedItems(contract, sword)]).to.deep.equal([500n, 2n]);

      // An attempt with too little gas reverts, so the debt remains.
      await expect(bank.payOwed(contract, ZeroAddress, { gasLimit: 400_000 })).to.be.reverted;
      const sent = bank.payOwed(contract, ZeroAddress, ample);
      await expect(sent).to.emit(bank, "PayoutWithdrawn").withArgs(contract, ZeroAddress, contract, 500);
      await expect(sent).to.changeEtherBalances([bank, contract], [-500, 500]);
      await expect(bank.payOwed(contract, ZeroAddress)).to.be.revertedWithCustomError(bank, "NothingOwed");

      await expect(bank.payOwedItems(contract, sword, ample))
        .to.emit(bank, "OwedItemsWithdrawn")
        .withArgs(contract, sword, contract, 2);
      expect(await assets.balanceOf(contract, sword)).to.equal(2);
      await expect(bank.payOwedItems(contract, sword)).to.be.revertedWithCustomError(bank, "NothingOwed");
    });

    it("defers an item payout that the receiver rejects, and lets the receiver withdraw the items to another address", async () => {
      const { bank, bankOf, assets, sword, games } = await load(deployed);
      const contract = await deploy<OperatorMock>("OperatorMock");
      const { batch, exit } = await itemExitOf(bankOf, contract, sword);
      const second = await itemExitOf(bankOf, contract, sword);
      await bankOf.finalize();
      await expectPaymentGas(bank, 400_000n, (options) => bank.claimExit.staticCall(batch, exit, options));
      await expect(bank.claimExit(batch, exit)).to.emit(bank, "ItemsOwed").withArgs(contract, sword, 2);
      await bank.claimExit(second.batch, second.exit);
      expect(await bank.owedItems(contract, sword)).to.equal(4);
      expect(await bank.heldItemsOf(sword)).to.equal(0);
      const to = await games.players[7]!.getAddress();
      const call = bank.interface.encodeFunctionData("withdrawOwedItems", [sword, to]);
      await expect(contract.execute(bank, call)).to.emit(bank, "OwedItemsWithdrawn").withArgs(contract, sword, to, 4);
      expect(await assets.balanceOf(to, sword)).to.equal(4);
      await expect(contract.execute(bank, call)).to.be.revertedWithCustomError(bank, "NothingOwed").withArgs(assets);
    });

    it("blocks an item receiver from reentering claimExit, and pays only once", async () => {
      const { bank, bankOf, sword } = await load(deployed);
      const contract = await deploy<AssetReceiverMock>("AssetReceiverMock");
      const { batch, exit } = await itemExitOf(bankOf, contract, sword);
      await bankOf.finalize();
      await contract.setReaction(bank, bank.interface.encodeFunctionData("claimExit", [batch as never, exit as never]));
      await bank.claimExit(batch, exit);
      expect(await contract.singles()).to.equal(1);
      expect(await contract.reacted()).to.equal(false);
      expect(await contract.returnData()).to.equal(bank.interface.getError("ReentrancyGuardReentrantCall")!.selector);
      await expect(bank.claimExit(batch, exit)).to.be.revertedWithCustomError(bank, "LeafClaimed");
    });
  });

  describe("with a hostile or failing token", () => {
    it("defers the payout if the token's transfer returns false, and lets the owner withdraw once transfers work again", async () => {
      const { bank, batch, gold, bnb, games } = await load(withFinalExits);
      await games.gold.setReturnsFalse(true);
      await expect(bank.claimExit(batch, gold))
        .to.emit(bank, "PayoutDeferred")
        .withArgs(alice.address, games.gold.target, 200);
      await expect(bank.claimExit(batch, bnb)).to.changeEtherBalance(alice.address, 100);
      const owner = await ethers.getImpersonatedSigner(alice.address);
      await setBalance(alice.address, parseEther("1"));
      await expect(bank.connect(owner).withdraw(games.gold.target, alice.address))
        .to.be.revertedWithCustomError(bank, "SafeERC20FailedOperation")
        .withArgs(await games.gold.getAddress());
      await games.gold.setReturnsFalse(false);
      await expect(bank.connect(owner).withdraw(games.gold.target, alice.address))
        .to.emit(bank, "PayoutWithdrawn")
        .withArgs(alice.address, games.gold.target, alice.address, 200);
      expect(await games.gold.balanceOf(alice.address)).to.equal(200);
    });

    it("passes a token's transfer fee on to the withdrawing owner, at no extra cost to the vault", async () => {
      const { bank, batch, gold, games } = await load(withFinalExits);
      await games.gold.setFee(100);
      await expect(bank.claimExit(batch, gold)).to.changeTokenBalances(games.gold, [bank, alice.address], [-200, 198]);
    });

    it("blocks a token from reentering any of the vault's deposit, listing or payout functions", async () => {
      const { bank, batch, gold, bnb, games, sword, wallets } = await load(withFinalExits);
      const { interface: abi } = bank;
      const leaf = gold as never;
      const other = bnb as never;
      const to = wallets[0]!.address;
      const reactions = [
        abi.encodeFunctionData("claimExit", [batch as never, leaf]),
        abi.encodeFunctionData("claimExit", [batch as never, other]),
        abi.encodeFunctionData("claimFees", [batch as never, leaf]),
        abi.encodeFunctionData("escape", [batch as never, leaf, other]),
        abi.encodeFunctionData("escapeSession", [batch as never, leaf, leaf, [], []]),
        abi.encodeFunctionData("refund", [0, "0x"]),
        abi.encodeFunctionData("withdraw", [games.gold.target, to]),
        abi.encodeFunctionData("withdrawOwedItems", [sword, to]),
        abi.encodeFunctionData("payOwed", [to, games.gold.target]),
        abi.encodeFunctionData("payOwedItems", [to, sword]),
        abi.encodeFunctionData("deposit", [GOLD_ASSET, 1, to, 0]),
        abi.encodeFunctionData("depositItems", [sword, 1, to, 0]),
        abi.encodeFunctionData("depositAllowance", [sword, 1, to, 0]),
        abi.encodeFunctionData("listGame", [GAME, GOLD_ASSET]),
        abi.encodeFunctionData("closeGame", [GAME, 1]),
        abi.encodeFunctionData("reopenGame", [GAME, 1]),
        abi.encodeFunctionData("listItem", [sword, GOLD_ASSET, 0]),
        abi.encodeFunctionData("fillExit", [gold.leaf]),
      ];
      const before = await takeSnapshot();
      for (const reaction of reactions) {
        await games.gold.setReaction(bank, reaction);
        const name = abi.parseTransaction({ data: reaction })!.name;
        await expect(bank.claimExit(batch, gold), name).to.changeTokenBalance(games.gold, alice.address, 200);
        expect(await games.gold.returnData(), name).to.equal(
          bank.interface.getError("ReentrancyGuardReentrantCall")!.selector,
        );
        await before.restore();
      }
    });

    it("defers the payout if a bridgeable token (QSC) is paused or has frozen the vault's tokens", async () => {
      const { bank, bankOf, price } = await load(deployed);
      const { qsc, ...of } = await listQSC(bank);
      await bankOf.entryOf(bank.connect(of.alice).deposit(3, 300, alice.address, 0, { value: price }));
      await bankOf.post();
      await bankOf.post([alice.key, withdraw(2, 100n), 0n], [alice.key, withdraw(2, 50n), 1n]);
      const { batch } = bankOf.layer2.latest;
      await bankOf.finalize();
      await qsc.connect(of.pauser).pause();
      await expect(bank.claimExit(batch, bankOf.proof(3)))
        .to.emit(bank, "PayoutDeferred")
        .withArgs(alice.address, qsc, 100);
      await qsc.connect(of.pauser).unpause();
      await qsc.connect(of.freezer).setFrozenTokens(bank, 300);
      await expect(bank.claimExit(batch, bankOf.proof(4)))
        .to.emit(bank, "PayoutDeferred")
        .withArgs(alice.address, qsc, 50);
      await qsc.connect(of.freezer).setFrozenTokens(bank, 0);
      const owner = await ethers.getImpersonatedSigner(alice.address);
      await setBalance(alice.address, parseEther("1"));
      await expect(bank.connect(owner).withdraw(qsc, of.bob)).to.changeTokenBalance(qsc, of.bob, 150);
    });
  });

  it("pays a balance only to its owner after another user tries to force a withdrawal from it", async () => {
    const { bank, bankOf, games } = await load(deployed);
    const bob = somebody(1);
    await bankOf.deposit(SILVER_ASSET, MANY, alice.address);
    await bankOf.deposit(GOLD_ASSET, 7n, bob.address);
    await bankOf.post();
    const theft = bankOf.body([alice.key, withdraw(4, 7n), 0n]).subarray(1);
    await bankOf.layer2.force(bankOf.layer2.fixture.stranger, theft);
    await bankOf.post([bob.key, withdraw(4, 7n, bytesOf(bob.address)), 0n]);
    const { batch } = bankOf.layer2.latest;
    await bankOf.finalize();
    expect(bankOf.ledger.nextLeaf).to.equal(6);
    await expect(bank.claimExit(batch, bankOf.proof(5))).to.changeTokenBalance(games.gold, bob.address, 7);
  });
});
