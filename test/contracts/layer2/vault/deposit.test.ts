import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress, getBytes, hexlify, toBeHex } from "ethers";
import { encodeL1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import { mined } from "../../../../sdk/chain/mined";
import { deploy } from "../../../support/contracts/crosschain";
import type { GameAssets, HostileERC20Mock } from "../../../../typechain-types";
import { RAKE_BPS } from "../../../support/contracts/gamesFixture";
import {
  BNB_ASSET,
  Bank,
  GAME,
  GOLD_ASSET,
  MANY,
  MAX_CAP,
  REPAYMENT_BPS,
  SILVER_ASSET,
  deployVault,
  listQSC,
  load,
  somebody,
} from "../../../support/layer2/vault";
import { loadSharedFixture } from "../../../support/sharedFixture";

const UINT128 = 1n << 128n;
const UINT64 = 1n << 64n;
const alice = somebody(0);

async function deployed() {
  const fixture = await loadSharedFixture(deployVault);
  return { ...fixture, bankOf: new Bank(fixture) };
}

describe("RollupVault: deposits", () => {
  describe("listAsset", () => {
    it("reverts with AccessManagedUnauthorized for an account without the role", async () => {
      const { bank, payer } = await load(deployed);
      const caller = await payer.getAddress();
      await expect(bank.connect(payer).listAsset(ZeroAddress, MAX_CAP))
        .to.be.revertedWithCustomError(bank, "AccessManagedUnauthorized")
        .withArgs(caller);
    });

    it("reverts with NotAToken for an EOA, the zero address, the ERC-1155 item contract or another non-ERC-20 address", async () => {
      const { bank, payer, assets, rollup } = await load(deployed);
      // Its code is a single STOP: it answers each call with nothing.
      const silent = (await mined(payer.sendTransaction({ data: "0x60015ff3" }))).contractAddress!;
      for (const token of [
        await payer.getAddress(),
        ZeroAddress,
        await assets.getAddress(),
        await rollup.getAddress(),
        silent,
        // The precompile of SHA-256 has no code, but answers each call with a word.
        toBeHex(2, 20),
      ]) {
        await expect(bank.listAsset(token, MAX_CAP)).to.be.revertedWithCustomError(bank, "NotAToken").withArgs(token);
      }
    });

    it("reverts with AssetListedAlready for a token that is already listed", async () => {
      const { bank, games } = await load(deployed);
      const gold = await games.gold.getAddress();
      await expect(bank.listAsset(gold, MAX_CAP))
        .to.be.revertedWithCustomError(bank, "AssetListedAlready")
        .withArgs(gold, 1);
    });

    it("assigns asset ID 0 to BNB, 1 to COS, and the next free ID to each newly listed token", async () => {
      const { bank, games } = await load(deployed);
      expect(await bank.assetCount()).to.equal(3);
      expect(await bank.tokenOf(BNB_ASSET)).to.equal(ZeroAddress);
      expect(await bank.tokenOf(GOLD_ASSET)).to.equal(await games.gold.getAddress());
      const token = await deploy<HostileERC20Mock>("HostileERC20Mock");
      await expect(bank.listAsset(token, MAX_CAP)).to.emit(bank, "AssetListed").withArgs(3, token);
      expect(await bank.tokenOf(3)).to.equal(await token.getAddress());
      await expect(bank.tokenOf(4)).to.be.revertedWithCustomError(bank, "AssetNotListed").withArgs(4);
    });
  });

  describe("deposit caps", () => {
    it("gives a listed token the cap that it was listed with", async () => {
      const { bank } = await load(deployed);
      const token = await deploy<HostileERC20Mock>("HostileERC20Mock");
      await expect(bank.listAsset(token, 77)).to.emit(bank, "DepositCapSet").withArgs(3, 77);
      expect(await bank.depositCapOf(3)).to.equal(77);
    });

    it("reverts with AccessManagedUnauthorized if an account without the role sets a cap", async () => {
      const { bank, payer } = await load(deployed);
      await expect(bank.connect(payer).setDepositCap(BNB_ASSET, 1))
        .to.be.revertedWithCustomError(bank, "AccessManagedUnauthorized")
        .withArgs(await payer.getAddress());
    });

    it("reverts with AssetNotListed if a cap is set for an unknown asset", async () => {
      const { bank } = await load(deployed);
      await expect(bank.setDepositCap(3, 1)).to.be.revertedWithCustomError(bank, "AssetNotListed").withArgs(3);
    });

    for (const [name, asset] of Object.entries({ BNB: BNB_ASSET, "a token": GOLD_ASSET })) {
      it(`accepts ${name} up to its cap, and reverts with DepositCapExceeded above it [ROLLUP-16]`, async () => {
        const { bank, bankOf } = await load(deployed);
        await expect(bank.setDepositCap(asset, 100)).to.emit(bank, "DepositCapSet").withArgs(asset, 100);
        await bankOf.deposit(asset, 60n, alice.address);
        await expect(bankOf.deposit(asset, 41n, somebody(1).address))
          .to.be.revertedWithCustomError(bank, "DepositCapExceeded")
          .withArgs(asset, 101, 100);
        await bankOf.deposit(asset, 40n, alice.address);
        expect(await bank.heldOf(asset)).to.equal(100);
      });
    }

    it("accepts other assets and items if one asset's cap is 0", async () => {
      const { bank, bankOf, sword } = await load(deployed);
      await bank.setDepositCap(BNB_ASSET, 0);
      await bankOf.deposit(GOLD_ASSET, 5n, alice.address);
      await bankOf.depositItems(sword, 2n, alice.address);
      expect(await bank.heldOf(GOLD_ASSET)).to.equal(5);
      expect(await bank.heldItemsOf(sword)).to.equal(2);
    });
  });

  describe("stopDeposits and resumeDeposits", () => {
    it("revert with AccessManagedUnauthorized for an account without the role", async () => {
      const { bank, payer } = await load(deployed);
      for (const name of ["stopDeposits", "resumeDeposits"] as const) {
        await expect(bank.connect(payer)[name]())
          .to.be.revertedWithCustomError(bank, "AccessManagedUnauthorized")
          .withArgs(await payer.getAddress());
      }
    });

    it("make every deposit revert with DepositsAreStopped until deposits are resumed [ROLLUP-16]", async () => {
      const { bank, bankOf, sword } = await load(deployed);
      const deposits = [
        () => bankOf.deposit(BNB_ASSET, 1n, alice.address),
        () => bankOf.deposit(GOLD_ASSET, 1n, alice.address),
        () => bankOf.depositItems(sword, 1n, alice.address),
        () => bankOf.depositAllowance(sword, 1n, alice.address),
      ];
      await expect(bank.stopDeposits()).to.emit(bank, "DepositsStoppedSet").withArgs(true);
      expect(await bank.areDepositsStopped()).to.equal(true);
      for (const send of deposits) await expect(send()).to.be.revertedWithCustomError(bank, "DepositsAreStopped");

      await expect(bank.resumeDeposits()).to.emit(bank, "DepositsStoppedSet").withArgs(false);
      expect(await bank.areDepositsStopped()).to.equal(false);
      for (const send of deposits) await send();
      expect(await bank.heldItemsOf(sword)).to.equal(2);
    });

    it("do not block listGame and listItem while deposits are stopped", async () => {
      const { bank, bankOf, sword } = await load(deployed);
      await bank.stopDeposits();
      await bankOf.listGame(BNB_ASSET);
      await bankOf.listItem(sword, BNB_ASSET);
      expect(await bank.isListed(GAME, BNB_ASSET)).to.equal(true);
      expect(await bank.isListed(sword, BNB_ASSET)).to.equal(true);
    });
  });

  describe("deposit", () => {
    it("reverts with AssetNotListed for an unknown asset ID", async () => {
      const { bank, price } = await load(deployed);
      await expect(bank.deposit(3, 1, alice.address, 0, { value: price }))
        .to.be.revertedWithCustomError(bank, "AssetNotListed")
        .withArgs(3);
    });

    it("reverts with WrongDepositPayment if msg.value does not cover the L1 queue fee plus any BNB deposited", async () => {
      const { bank, payer, price } = await load(deployed);
      const sent = bank.connect(payer);
      for (const [asset, value, required] of [
        [BNB_ASSET, price + 6n, price + 7n],
        [GOLD_ASSET, price - 1n, price],
      ] as const) {
        await expect(sent.deposit(asset, 7, alice.address, 0, { value }))
          .to.be.revertedWithCustomError(bank, "WrongDepositPayment")
          .withArgs(value, required);
      }
    });

    it("refunds any BNB sent beyond the L1 queue fee and the deposited amount", async () => {
      const { bank, rollup, payer, price } = await load(deployed);
      for (const [asset, reserved] of [
        [BNB_ASSET, 7n],
        [GOLD_ASSET, 0n],
      ] as const) {
        const sent = bank.connect(payer).deposit(asset, 7, alice.address, 0, { value: price + 100n });
        await expect(sent).to.changeEtherBalances([payer, bank, rollup], [-price - reserved, reserved, price]);
      }
    });

    it("accepts an exact payment from a contract that cannot receive a BNB refund", async () => {
      const { bank, vault: contract, price } = await load(deployed);
      await contract.setRejects(true);
      const call = bank.interface.encodeFunctionData("deposit", [BNB_ASSET, 7, alice.address, 0]);
      await expect(contract.execute(bank, call, { value: price + 7n })).to.emit(bank, "Deposited");
    });

    it("reverts with ZeroDeposit for a zero amount, and with DepositToNobody for the zero address", async () => {
      const { bank, price } = await load(deployed);
      await expect(bank.deposit(0, 0, alice.address, 0, { value: price })).to.be.revertedWithCustomError(
        bank,
        "ZeroDeposit",
      );
      await expect(bank.deposit(0, 1, ZeroAddress, 0, { value: price + 1n })).to.be.revertedWithCustomError(
        bank,
        "DepositToNobody",
      );
    });

    it("reverts with DepositCapExceeded if the vault would hold 2^128 units of the asset, and accepts one unit less", async () => {
      const { bank, bankOf, games, payer, price } = await load(deployed);
      await games.gold.mint(payer, UINT128);
      await bankOf.deposit(GOLD_ASSET, MANY, alice.address);
      const rest = UINT128 - MANY;
      await expect(bank.connect(payer).deposit(GOLD_ASSET, rest, alice.address, 0, { value: price }))
        .to.be.revertedWithCustomError(bank, "DepositCapExceeded")
        .withArgs(GOLD_ASSET, UINT128, MAX_CAP);
      await bankOf.deposit(GOLD_ASSET, rest - 1n, alice.address);
      expect(await bank.heldOf(GOLD_ASSET)).to.equal(UINT128 - 1n);
    });

    it("reverts with WrongAmountReceived for a fee-on-transfer token", async () => {
      const { bank, payer, price, games } = await load(deployed);
      await games.gold.setFee(100);
      await expect(bank.connect(payer).deposit(GOLD_ASSET, 1_000, alice.address, 0, { value: price }))
        .to.be.revertedWithCustomError(bank, "WrongAmountReceived")
        .withArgs(990, 1_000);
    });

    it("reverts with SafeERC20FailedOperation if the token's transfer returns false", async () => {
      const { bank, payer, price, games } = await load(deployed);
      await games.gold.setReturnsFalse(true);
      await expect(bank.connect(payer).deposit(GOLD_ASSET, 1, alice.address, 0, { value: price }))
        .to.be.revertedWithCustomError(bank, "SafeERC20FailedOperation")
        .withArgs(await games.gold.getAddress());
    });

    it("blocks a token from reentering deposit, and counts the amount only once", async () => {
      const { bank, bankOf, games } = await load(deployed);
      const { gold } = games;
      const again = bank.interface.encodeFunctionData("deposit", [BNB_ASSET, 1, alice.address, 0]);
      await gold.setReaction(bank, again);
      await bankOf.deposit(GOLD_ASSET, 5n, alice.address);
      expect(await gold.reacted()).to.equal(false);
      expect(await gold.returnData()).to.equal(bank.interface.encodeErrorResult("ReentrancyGuardReentrantCall", []));
      expect(await bank.heldOf(GOLD_ASSET)).to.equal(5n);
    });

    it("reverts if a bridgeable token (QSC) is paused or has frozen the payer's tokens", async () => {
      const { bank, price } = await load(deployed);
      const { qsc, ...of } = await listQSC(bank);
      await qsc.connect(of.pauser).pause();
      const deposit = () => bank.connect(of.alice).deposit(3, 10, alice.address, 0, { value: price });
      await expect(deposit()).to.be.revertedWithCustomError(qsc, "EnforcedPause");
      await qsc.connect(of.pauser).unpause();
      await qsc.connect(of.freezer).setFrozenTokens(of.alice, 1_000_000n);
      await expect(deposit())
        .to.be.revertedWithCustomError(qsc, "ERC7943InsufficientUnfrozenBalance")
        .withArgs(of.alice.address, 10, 0);
    });

    it("reverts with RollupIsFrozen after the rollup is frozen", async () => {
      const { rollup, bank, bankOf, price } = await load(deployed);
      await bankOf.freeze();
      await expect(bank.deposit(BNB_ASSET, 1, alice.address, 0, { value: price + 1n })).to.be.revertedWithCustomError(
        rollup,
        "RollupIsFrozen",
      );
    });

    it("takes BNB or tokens, adds the deposit to the L1 queue, and forwards the queue fee to the rollup", async () => {
      const { bank, rollup, games, payer, price } = await load(deployed);
      for (const [asset, value] of [
        [BNB_ASSET, price + 500n],
        [GOLD_ASSET, price],
        [SILVER_ASSET, price],
      ] as const) {
        const entry = encodeL1QueueEntry({
          kind: "Deposit",
          queuedAt: 0n,
          to: getBytes(alice.address),
          balance: 9,
          asset,
          amount: 500n,
        });
        const number = (await rollup.head()).queueLength;
        const sent = bank.connect(payer).deposit(asset, 500, alice.address, 9, { value });
        await expect(sent)
          .to.emit(bank, "Deposited")
          .withArgs(number, await payer.getAddress(), alice.address, asset, 500);
        const queued = (await rollup.queryFilter(rollup.filters.L1QueueEntryAdded(number)))[0];
        expect("0x" + queued!.args.entry.slice(18)).to.equal(hexlify(entry.subarray(8)));
        await expect(sent).to.changeEtherBalances([bank, rollup], [value - price, price]);
        expect(await bank.heldOf(asset)).to.equal(500);
      }
      expect(await games.gold.balanceOf(bank)).to.equal(500);
      expect(await games.silver.balanceOf(bank)).to.equal(500);
    });

    it("is the only way to send BNB to the vault, because a plain transfer reverts", async () => {
      const { bank, payer } = await load(deployed);
      await expect(payer.sendTransaction({ to: await bank.getAddress(), value: 1 })).to.be.revertedWithoutReason();
    });
  });

  describe("depositItems and depositAllowance", () => {
    it("revert if the L1 queue fee is underpaid, the quantity is zero or the receiver is the zero address", async () => {
      const { bank, payer, price, sword } = await load(deployed);
      const sent = bank.connect(payer);
      await expect(sent.depositItems(sword, 1, alice.address, 0, { value: price - 1n }))
        .to.be.revertedWithCustomError(bank, "WrongDepositPayment")
        .withArgs(price - 1n, price);
      await expect(sent.depositAllowance(sword, 0, alice.address, 0, { value: price })).to.be.revertedWithCustomError(
        bank,
        "ZeroDeposit",
      );
      await expect(sent.depositItems(sword, 1, ZeroAddress, 0, { value: price })).to.be.revertedWithCustomError(
        bank,
        "DepositToNobody",
      );
    });

    it("revert with DepositTooLarge if the vault would hold 2^64 units of an item, including mint allowances", async () => {
      const { bank, bankOf, payer, price, sword } = await load(deployed);
      await bankOf.depositAllowance(sword, UINT64 - 2n, alice.address);
      await expect(bank.connect(payer).depositItems(sword, 2, alice.address, 0, { value: price }))
        .to.be.revertedWithCustomError(bank, "DepositTooLarge")
        .withArgs(UINT64, UINT64 - 1n);
      await bankOf.depositItems(sword, 1n, alice.address);
      expect(await bank.heldItemsOf(sword)).to.equal(UINT64 - 1n);
    });

    it("revert with AssetBound for soulbound items", async () => {
      const { bank, assets, payer, price, medal } = await load(deployed);
      await expect(bank.connect(payer).depositItems(medal, 1, alice.address, 0, { value: price }))
        .to.be.revertedWithCustomError(assets, "AssetBound")
        .withArgs(medal);
    });

    it("revert with ERC1155InsufficientBalance if the caller does not own the items", async () => {
      const { bank, assets, games, price, sword } = await load(deployed);
      const underfunded = games.players[6]!;
      await assets.connect(underfunded).setApprovalForAll(bank, true);
      await expect(bank.connect(underfunded).depositItems(sword, 1, alice.address, 0, { value: price }))
        .to.be.revertedWithCustomError(assets, "ERC1155InsufficientBalance")
        .withArgs(await underfunded.getAddress(), 0, 1, sword);
    });

    it("transfer the items to the vault and add an entry to the L1 queue", async () => {
      const { bank, assets, rollup, payer, price, sword, hero } = await load(deployed);
      const from = await payer.getAddress();
      for (const [kind, name, event, id] of [
        ["ItemDeposit", "depositItems", "ItemDeposited", hero + 1n],
        ["Allow", "depositAllowance", "AllowanceDeposited", sword],
      ] as const) {
        const to = getBytes(alice.address);
        const entry = encodeL1QueueEntry({ kind, queuedAt: 0n, to, account: 3, id, amount: 1n });
        const number = (await rollup.head()).queueLength;
        await expect(bank.connect(payer)[name](id, 1, alice.address, 3, { value: price }))
          .to.emit(bank, event)
          .withArgs(number, from, alice.address, id, 1);
        const queued = (await rollup.queryFilter(rollup.filters.L1QueueEntryAdded(number)))[0];
        expect("0x" + queued!.args.entry.slice(18)).to.equal(hexlify(entry.subarray(8)));
        expect(await assets.balanceOf(bank, id)).to.equal(1);
        expect(await bank.heldItemsOf(id)).to.equal(1);
      }
    });

    it("are the only way to send items to the vault, because direct transfers and mints revert with NotADeposit", async () => {
      const { bank, assets, games, payer, sword, hero } = await load(deployed);
      const from = await payer.getAddress();
      const sent = assets.connect(payer);
      await expect(sent.safeTransferFrom(from, bank, sword, 1, "0x"))
        .to.be.revertedWithCustomError(bank, "NotADeposit")
        .withArgs(from);
      await expect(sent.safeBatchTransferFrom(from, bank, [sword, hero + 1n], [1, 1], "0x"))
        .to.be.revertedWithCustomError(bank, "NotADeposit")
        .withArgs(from);
      await expect(assets.connect(games.developer).mint(bank, sword, 1))
        .to.be.revertedWithCustomError(bank, "NotADeposit")
        .withArgs(await games.developer.getAddress());
      const foreign = await deploy<GameAssets>("GameAssets", [await games.registry.getAddress()]);
      const bankAddress = await bank.getAddress();
      await expect(foreign.connect(games.developer).mint(bankAddress, sword, 1)).to.be.reverted;
      await expect(bank.onERC1155Received(bank, from, sword, 1, "0x"))
        .to.be.revertedWithCustomError(bank, "NotADeposit")
        .withArgs(bankAddress);
    });

    it("are supported by the vault reporting the ERC-1155 receiver interface in supportsInterface", async () => {
      const { bank } = await load(deployed);
      expect(await bank.supportsInterface("0x01ffc9a7")).to.equal(true);
      expect(await bank.supportsInterface("0x4e2312e0")).to.equal(true);
      expect(await bank.supportsInterface("0xffffffff")).to.equal(false);
    });
  });

  describe("listGame", () => {
    it("reverts for an unlisted asset, an underpaid L1 queue fee, or an unknown or retired game", async () => {
      const { bank, games, payer, price } = await load(deployed);
      const sent = bank.connect(payer);
      await expect(sent.listGame(GAME, 3, { value: price }))
        .to.be.revertedWithCustomError(bank, "AssetNotListed")
        .withArgs(3);
      await expect(sent.listGame(GAME, 0, { value: price - 1n }))
        .to.be.revertedWithCustomError(bank, "WrongDepositPayment")
        .withArgs(price - 1n, price);
      await expect(sent.listGame(2, 0, { value: price }))
        .to.be.revertedWithCustomError(games.registry, "UnknownGame")
        .withArgs(2);
      await games.registry.connect(games.developer).retire(GAME);
      await expect(sent.listGame(GAME, 0, { value: price }))
        .to.be.revertedWithCustomError(games.registry, "GameIsRetired")
        .withArgs(GAME);
    });

    it("reverts with TokenNotAllowed if the game has a rake and the revenue splitter does not accept the token", async () => {
      const { bank, games, payer, price } = await load(deployed);
      const token = await deploy<HostileERC20Mock>("HostileERC20Mock");
      await bank.listAsset(token, MAX_CAP);
      await expect(bank.connect(payer).listGame(GAME, 3, { value: price }))
        .to.be.revertedWithCustomError(games.splitter, "TokenNotAllowed")
        .withArgs(await token.getAddress());
      await games.registry.connect(games.developer).registerGame(games.rules as never, 0, 1_000_000, "ipfs://free", 0);
      await expect(bank.connect(payer).listGame(2, 3, { value: price })).to.emit(bank, "GameListed");
    });

    it("reverts with ListedAlready if the game is already listed for the same asset", async () => {
      const { bank, bankOf } = await load(deployed);
      await bankOf.listGame(BNB_ASSET);
      expect([await bank.isListed(GAME, BNB_ASSET), await bank.isListed(GAME, GOLD_ASSET)]).to.deep.equal([
        true,
        false,
      ]);
      await expect(bankOf.listGame(BNB_ASSET))
        .to.be.revertedWithCustomError(bank, "ListedAlready")
        .withArgs(GAME, BNB_ASSET);
      await bankOf.listGame(GOLD_ASSET);
    });

    it("accepts a burst of 16 listings, then one per second, and reverts with ListingTooEarly above that rate", async () => {
      const { bank, rollup, games, payer, price } = await load(deployed);
      for (let i = 0; i < 6; i++) await games.registry.registerGame(games.rules as never, 0, 1_000_000, "", 0);
      let next = 0;
      const options = { value: price, gasLimit: 300_000 };
      const { timestamp } = (await ethers.provider.getBlock("latest"))!;
      await ethers.provider.send("evm_setAutomine", [false]);
      try {
        for (const [seconds, sent, listed] of [
          [100, 17, 16],
          [101, 2, 17],
        ] as const) {
          for (let i = 0; i < sent; i++) await bank.connect(payer).listGame(1 + (next % 7), next++ % 3, options);
          await ethers.provider.send("evm_mine", [timestamp + seconds]);
          expect((await rollup.head()).queueLength).to.equal(listed);
        }
      } finally {
        await ethers.provider.send("evm_setAutomine", [true]);
      }
      await expect(bank.connect(payer).listGame.staticCall(7, SILVER_ASSET, options))
        .to.be.revertedWithCustomError(bank, "ListingTooEarly")
        .withArgs(timestamp + 102);
    });

    it("adds an L1 queue entry with the game's rules address and rake from the registry", async () => {
      const { bank, rollup, games, payer, price } = await load(deployed);
      const { rules } = await games.registry.gameOf(GAME);
      const gameId = GAME;
      const entry = encodeL1QueueEntry({
        kind: "ListGame",
        queuedAt: 0n,
        gameId,
        rules: getBytes(rules),
        asset: SILVER_ASSET,
        rakeBps: Number(RAKE_BPS),
        callGas: 1_000_000,
      });
      await expect(bank.connect(payer).listGame(GAME, SILVER_ASSET, { value: price }))
        .to.emit(bank, "GameListed")
        .withArgs(0, GAME, SILVER_ASSET);
      const queued = (await rollup.queryFilter(rollup.filters.L1QueueEntryAdded(0)))[0];
      expect("0x" + queued!.args.entry.slice(18)).to.equal(hexlify(entry.subarray(8)));
    });
  });

  describe("closeGame", () => {
    it("reverts with GameNotRetired for an active game, and lets anyone mark a retired game as retired on L2", async () => {
      const { bank, bankOf, games, stranger, price } = await load(deployed);
      await bankOf.listGame(BNB_ASSET);
      const close = () => bank.connect(stranger).closeGame(GAME, 1, { value: price });
      await expect(close()).to.be.revertedWithCustomError(bank, "GameNotRetired").withArgs(GAME);
      await games.registry.connect(games.developer).retire(GAME);
      const sent = close();
      await expect(sent).to.emit(bank, "GameClosed").withArgs(1, GAME, 1);
      await bankOf.entryOf(sent);
      await bankOf.post();
      expect(bankOf.ledger.committedLeaf(1)).to.include({ kind: "Game", gameId: GAME, retired: 1 });
    });
  });

  describe("reopenGame", () => {
    it("reverts with GameIsRetired until the game is reinstated, then lets anyone reopen it for wagers on L2 [GAME-7]", async () => {
      const { bank, bankOf, games, stranger, price } = await load(deployed);
      await bankOf.listGame(BNB_ASSET);
      await games.registry.retireUnsafe(GAME);
      await bankOf.entryOf(bank.closeGame(GAME, 1, { value: price }));
      await bankOf.post();
      const reopen = () => bank.connect(stranger).reopenGame(GAME, 1, { value: 2n * price });
      await expect(reopen()).to.be.revertedWithCustomError(games.registry, "GameIsRetired").withArgs(GAME);
      await games.registry.reinstate(GAME);
      const sent = reopen();
      await expect(sent).to.changeEtherBalances([stranger, bank], [-price, 0]);
      await expect(sent).to.emit(bank, "GameReopened").withArgs(2, GAME, 1);
      await bankOf.entryOf(sent);
      await bankOf.post();
      expect(bankOf.ledger.committedLeaf(1)).to.include({ kind: "Game", gameId: GAME, retired: 0 });
    });
  });

  describe("setPostingRepayment", () => {
    it("reverts for an unauthorized caller, a share above MAX_REPAYMENT_BPS or a zero receiver address", async () => {
      const { bank, payer } = await load(deployed);
      const max = await bank.MAX_REPAYMENT_BPS();
      expect(max).to.equal(2_000);
      await expect(bank.connect(payer).setPostingRepayment(ZeroAddress, 0))
        .to.be.revertedWithCustomError(bank, "AccessManagedUnauthorized")
        .withArgs(await payer.getAddress());
      await expect(bank.setPostingRepayment(payer, max + 1n))
        .to.be.revertedWithCustomError(bank, "RepaymentTooHigh")
        .withArgs(max + 1n, max);
      await expect(bank.setPostingRepayment(ZeroAddress, 1)).to.be.revertedWithCustomError(bank, "ZeroReceiver");
      await expect(bank.setPostingRepayment(payer, max)).to.emit(bank, "PostingRepaymentSet");
    });

    it("stores the receiver and the share of fees that repays batch posting costs, and emits PostingRepaymentSet", async () => {
      const { bank, payer } = await load(deployed);
      const [, before] = await bank.postingRepayment();
      expect(before).to.equal(REPAYMENT_BPS);
      await expect(bank.setPostingRepayment(payer, 7))
        .to.emit(bank, "PostingRepaymentSet")
        .withArgs(await payer.getAddress(), 7);
      expect(await bank.postingRepayment()).to.deep.equal([await payer.getAddress(), 7n, 0n, 0n]);
    });
  });
});
