import { expect } from "chai";
import { ethers } from "hardhat";
import { concat, hexlify, keccak256, toBeHex } from "ethers";
import { encodeL1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { METER } from "../../../protocol/layer2/batches/meter";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { mined } from "../../../sdk/chain/mined";
import type { OperatorMock } from "../../../typechain-types";
import { deploy } from "../../support/contracts/crosschain";
import { player } from "../../support/layer2/ledger";
import { L1_QUEUE_GAS_PRICE, bodyOf, loadPlayed } from "../../support/layer2/rollup";
import { WORK_RATES } from "../../../protocol/layer2/batches/batchRateLimiter";

const GWEI = 10n ** 9n;
const WITHDRAW = {
  kind: "Withdraw",
  from: 2,
  amount: 5n,
  receiver: player(0).address,
  fee: 0n,
  fillDeadline: 0n,
} as const;

describe("Rollup: L1 queue", () => {
  it("queues a forced transaction with its sender and a sequence number, and reverts if the fee is too low", async () => {
    const played = await loadPlayed();
    const { rollup, stranger, layer2 } = played;
    const bytes = encodeTransaction(WITHDRAW);
    const price = BigInt(METER.Withdraw) * L1_QUEUE_GAS_PRICE;
    expect(await rollup.forcePrice(bytes)).to.equal(price);
    for (const value of [price - 1n, 0n]) {
      await expect(rollup.connect(stranger).force(bytes, { value }))
        .to.be.revertedWithCustomError(rollup, "InsufficientL1QueueFee")
        .withArgs(value, price);
    }
    const forcing = rollup.connect(stranger).force(bytes, { value: price });
    await expect(forcing).to.changeEtherBalance(rollup, price);
    const queuedAt = await layer2.now();
    const entry = concat([toBeHex(queuedAt, 8), "0x03", await stranger.getAddress(), bytes]);
    await expect(forcing).to.emit(rollup, "L1QueueEntryAdded").withArgs(2, entry);
    const words = concat([(await rollup.l1QueueEntryOf(1)).queueHash, "0x0000000000", keccak256(entry)]);
    expect([...(await rollup.l1QueueEntryOf(2))]).to.deep.equal([keccak256(words).slice(0, 56), queuedAt]);
    expect([...(await rollup.l1QueueEntryOf(3))]).to.deep.equal([`0x${"0".repeat(54)}`, 0n]);
    expect((await rollup.head()).queueLength).to.equal(3);
  });

  it("prices a forced transaction by its type, and empty data or an unknown type at the price of a malformed one", async () => {
    const { rollup } = await loadPlayed();
    const malformed = await rollup.forcePrice("0x");
    expect(malformed).to.be.greaterThan(0);
    for (const bytes of ["0x00", "0x16", "0xff1234"]) expect(await rollup.forcePrice(bytes)).to.equal(malformed);
    expect(await rollup.forcePrice("0x01")).to.equal(BigInt(METER.Transfer) * L1_QUEUE_GAS_PRICE);
    expect(await rollup.forcePrice("0x0d")).to.equal(BigInt(METER.SessionJoin) * L1_QUEUE_GAS_PRICE);
    expect(await rollup.forcePrice("0x12")).to.equal(BigInt(METER.CollectFees) * L1_QUEUE_GAS_PRICE);
  });

  it("charges the same price for a forced transaction of a session key as for one of the account's owner", async () => {
    const { rollup } = await loadPlayed();
    const price = BigInt(METER.SessionMove) * L1_QUEUE_GAS_PRICE;
    for (const signerSlot of [0, 1, 2, 3, 4]) {
      const bytes = encodeTransaction({
        kind: "SessionMove",
        signerSlot,
        session: 6,
        player: 0,
        move: Uint8Array.of(),
      });
      expect(await rollup.forcePrice(bytes)).to.equal(price);
      await expect(rollup.force(bytes, { value: price - 1n }))
        .to.be.revertedWithCustomError(rollup, "InsufficientL1QueueFee")
        .withArgs(price - 1n, price);
    }
  });

  it("refunds any overpayment of the fee, and reverts if the sender rejects the refund", async () => {
    const { rollup, stranger, vault } = await loadPlayed();
    const price = await rollup.forcePrice("0x01");
    const forcing = rollup.connect(stranger).force("0x01", { value: price + 7n });
    await expect(forcing).to.changeEtherBalances([stranger, rollup], [-price, price]);
    await vault.setRejects(true);
    const call = rollup.interface.encodeFunctionData("force", ["0x01"]);
    await expect(vault.execute(rollup, call, { value: price + 1n })).to.be.revertedWithCustomError(
      vault,
      "NativeTransferRejected",
    );
    await expect(vault.execute(rollup, call, { value: price })).to.emit(rollup, "L1QueueEntryAdded");
  });

  it("reverts with ForcedTransactionTooLong for a forced transaction of more than 512 bytes", async () => {
    const { rollup } = await loadPlayed();
    const bytes = `0x${"00".repeat(513)}`;
    const value = await rollup.forcePrice(bytes);
    await expect(rollup.force(bytes, { value }))
      .to.be.revertedWithCustomError(rollup, "ForcedTransactionTooLong")
      .withArgs(513, 512);
    await expect(rollup.force(`0x${"00".repeat(512)}`, { value })).to.emit(rollup, "L1QueueEntryAdded");
  });

  it("lets a contract force a withdrawal from its own L2 account", async () => {
    const played = await loadPlayed();
    const { rollup, layer2 } = played;
    const owner = await deploy<OperatorMock>("OperatorMock");
    const to = ethers.getBytes(await owner.getAddress());
    await layer2.enqueue({ kind: "Deposit", queuedAt: 0n, to, balance: 0, asset: 0, amount: 50n });
    await layer2.run([bodyOf(layer2, 1)]);
    const bytes = encodeTransaction({ ...WITHDRAW, from: 6, amount: 20n });
    const call = rollup.interface.encodeFunctionData("force", [bytes]);
    const forcing = await owner.execute(rollup, call, { value: await rollup.forcePrice(bytes) });
    layer2.recordEntry(await mined(forcing));
    const { segments } = await layer2.draft([bodyOf(layer2, 1)]);
    expect(segments[0]!.results).to.deep.equal([RESULT.Applied]);
    expect(layer2.ledger.leaf(7)).to.deep.include({ kind: "Exit", owner: to, asset: 0, amount: 20n, account: 5 });
  });

  it("reverts enqueue with NotTheVault for any caller but the vault, and with InsufficientL1QueueFee if underpaid", async () => {
    const played = await loadPlayed();
    const { rollup, vault, admin, layer2 } = played;
    const { address: to } = player(3);
    const entry = encodeL1QueueEntry({ kind: "Deposit", queuedAt: 0n, to, balance: 0, asset: 1, amount: 3n }).subarray(
      8,
    );
    const price = await rollup.depositPrice();
    expect(price % L1_QUEUE_GAS_PRICE).to.equal(0);
    await expect(rollup.connect(admin).enqueue(entry, { value: price }))
      .to.be.revertedWithCustomError(rollup, "NotTheVault")
      .withArgs(await admin.getAddress());
    const call = rollup.interface.encodeFunctionData("enqueue", [entry]);
    await expect(vault.execute(rollup, call, { value: price - 1n }))
      .to.be.revertedWithCustomError(rollup, "InsufficientL1QueueFee")
      .withArgs(price - 1n, price);
    const queuing = vault.execute(rollup, call, { value: price });
    await expect(queuing).to.emit(rollup, "L1QueueEntryAdded");
    const bytes = concat([toBeHex(await layer2.now(), 8), hexlify(entry)]);
    await expect(queuing).to.emit(rollup, "L1QueueEntryAdded").withArgs(2, bytes);
  });

  it("lets only the admin call setVault, only once, and only with a contract's address", async () => {
    const played = await loadPlayed();
    const { rollup, vault, stranger, manager, gateway, verifier, calldataSegments, blobSegments, admin } = played;
    await expect(rollup.connect(admin).setVault(verifier))
      .to.be.revertedWithCustomError(rollup, "VaultIsSet")
      .withArgs(await vault.getAddress());
    const params = { bond: 1n, challengeSeconds: 1n, openSeconds: 1n, rates: WORK_RATES };
    const parts = await Promise.all(
      [manager, gateway, verifier, calldataSegments, blobSegments].map((each) => each.getAddress()),
    );
    const fresh = await deploy<typeof rollup>("Rollup", [...parts, params]);
    expect(await fresh.vault()).to.equal(ethers.ZeroAddress);
    await expect(fresh.connect(stranger).setVault(vault))
      .to.be.revertedWithCustomError(fresh, "AccessManagedUnauthorized")
      .withArgs(await stranger.getAddress());
    await expect(fresh.setVault(stranger))
      .to.be.revertedWithCustomError(fresh, "NotAVault")
      .withArgs(await stranger.getAddress());
    await expect(fresh.setVault(vault))
      .to.emit(fresh, "VaultSet")
      .withArgs(await vault.getAddress());
  });

  it("lets only the admin set the queue's gas price, capped at 1 gwei so that forcing stays affordable", async () => {
    const { rollup, stranger } = await loadPlayed();
    await expect(rollup.connect(stranger).setL1QueueGasPrice(0)).to.be.revertedWithCustomError(
      rollup,
      "AccessManagedUnauthorized",
    );
    await expect(rollup.setL1QueueGasPrice(GWEI + 1n))
      .to.be.revertedWithCustomError(rollup, "L1QueueGasPriceTooHigh")
      .withArgs(GWEI + 1n, GWEI);
    await expect(rollup.setL1QueueGasPrice(GWEI)).to.emit(rollup, "L1QueueGasPriceSet").withArgs(GWEI);
    const prices = await Promise.all(Array.from({ length: 22 }, (_, kind) => rollup.forcePrice(toBeHex(kind, 1))));
    for (const price of prices) expect(price).to.be.lessThan(3n * 10n ** 15n);
  });

  it("lets only the admin withdraw the collected queue fees, and pays out nothing beyond those fees", async () => {
    const played = await loadPlayed();
    const { rollup, stranger } = played;
    // Two deposits have paid.
    const fees = 2n * (await rollup.depositPrice());
    const receiver = ethers.Wallet.createRandom().address;
    await expect(rollup.connect(stranger).withdrawL1QueueFees(receiver)).to.be.revertedWithCustomError(
      rollup,
      "AccessManagedUnauthorized",
    );
    const withdrawing = rollup.withdrawL1QueueFees(receiver);
    await expect(withdrawing).to.changeEtherBalances([rollup, receiver], [-fees, fees]);
    await expect(withdrawing).to.emit(rollup, "L1QueueFeesWithdrawn").withArgs(receiver, fees);
    await expect(rollup.withdrawL1QueueFees(receiver))
      .to.be.revertedWithCustomError(rollup, "NothingToWithdraw")
      .withArgs(await rollup.getAddress());
  });
});
