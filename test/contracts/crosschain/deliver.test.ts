import { anyUint } from "@nomicfoundation/hardhat-chai-matchers/withArgs";
import { expect } from "chai";
import { ZeroHash, concat, dataLength, dataSlice, keccak256, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { extend, resultLeaf, resultSeed } from "../../../protocol/crosschain/hashChain";
import { encodeMessage, interoperableAddress, messageLeaf } from "../../../protocol/crosschain/message";
import { headerDigest } from "../../../protocol/crosschain/header";
import {
  PAYLOAD,
  REMOTE_CHAIN,
  REMOTE_GATEWAY,
  deployGatewayWithReceiver,
  load,
  proveQuorum,
  type ReceiverFixture,
} from "../../support/contracts/crosschain";

const PAYOUT = "0x000000000000000000000000000000000000dEaD";

/** Three messages to the receiver that all succeed. */
async function three(): Promise<ReceiverFixture> {
  const fixture = await load(deployGatewayWithReceiver);
  for (const payload of ["0x", "0x0011", "0x002233"]) fixture.remote.send({ recipient: fixture.recipient, payload });
  return fixture;
}

describe("Inbox.deliver", () => {
  it("reverts with NothingToDeliver if the delivery has no messages and no acknowledgments", async () => {
    const { gateway, remote, wallets } = await load(three);
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { from: 4n })))).to.be.revertedWithCustomError(
      gateway,
      "NothingToDeliver",
    );
  });

  it("reverts with BatchTooLarge for more than 256 messages", async () => {
    const { gateway, remote, wallets, recipient } = await load(deployGatewayWithReceiver);
    for (let count = 0; count < 257; count++) remote.send({ recipient });
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets))))
      .to.be.revertedWithCustomError(gateway, "BatchTooLarge")
      .withArgs(257, 256);
  });

  it("reverts with UnknownLane if there is no lane for the header's source chain, including chain ID 0", async () => {
    const { gateway, remote, wallets } = await load(three);
    for (const source of [0n, 57n, 31_337n]) {
      await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { header: remote.header({ source }) }))))
        .to.be.revertedWithCustomError(gateway, "UnknownLane")
        .withArgs(source);
    }
  });

  it("reverts when the lane is paused", async () => {
    const { gateway, remote, wallets } = await load(three);
    await gateway.pauseLane(REMOTE_CHAIN);
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets))))
      .to.be.revertedWithCustomError(gateway, "LanePaused")
      .withArgs(REMOTE_CHAIN);
    await gateway.unpauseLane(REMOTE_CHAIN);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets)));
  });

  it("reverts with NothingToDeliver before checking signatures if the delivery contains nothing new", async () => {
    const { gateway, remote, wallets } = await load(three);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { to: 2n })));
    const nothingNew = [
      ...[1n, 2n].map((toSeq) => remote.delivery(wallets, { header: remote.headerAt(toSeq) })),
      remote.delivery(wallets, { header: remote.header({ ackSeq: 1n }), from: 4n }),
      { ...remote.delivery(wallets, { from: 4n }), results: [{ first: 0n, last: 0n, failures: 0n, payout: PAYOUT }] },
    ];
    for (const delivery of nothingNew) {
      const unsigned = { ...delivery, signatures: `0x${"00".repeat(192)}` };
      await expect(gateway.deliver(encodeDelivery(unsigned))).to.be.revertedWithCustomError(
        gateway,
        "NothingToDeliver",
      );
    }
  });

  it("reverts with StaleHeader if the delivery includes a message that is newer than its signed lane header", async () => {
    const { gateway, remote, wallets } = await load(three);
    const { messages } = remote.delivery(wallets);
    const delivery = { ...remote.delivery(wallets, { header: remote.headerAt(1n) }), messages, messagesAfter: [] };
    await expect(gateway.deliver(encodeDelivery(delivery)))
      .to.be.revertedWithCustomError(gateway, "StaleHeader")
      .withArgs(1n, 3n);
  });

  it("accepts acknowledgments even if their signed lane header predates the last delivered message", async () => {
    const { gateway, remote, wallets, recipient } = await load(three);
    await gateway.sendMessage(interoperableAddress(REMOTE_CHAIN, recipient), "0x", []);
    remote.deliverBatch(1n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets)));
    const old = remote.headerAt(2n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header: old, from: 3n, resultsFrom: 0 })));
    expect((await gateway.laneState(REMOTE_CHAIN)).ackSeq).to.equal(1n);
  });

  it("reverts with DeliveryMalformed if the data is shorter than its 163-byte fixed prefix", async () => {
    const { gateway, remote, wallets } = await load(three);
    const packed = encodeDelivery(remote.delivery(wallets));
    for (const length of [0, 1, 162]) {
      await expect(gateway.deliver(dataSlice(packed, 0, length)))
        .to.be.revertedWithCustomError(gateway, "DeliveryMalformed")
        .withArgs(length, 163);
    }
    await expect(gateway.deliver(dataSlice(packed, 0, 163))).to.be.revertedWithCustomError(gateway, "SignaturesLength");
  });

  it("reverts with DeliveryMalformed if the data is truncated or has trailing bytes", async () => {
    const { gateway, remote, wallets } = await load(three);
    await gateway.sendMessage(interoperableAddress(REMOTE_CHAIN, PAYOUT), "0x", []);
    remote.deliverBatch(1n);
    const packed = encodeDelivery(remote.delivery(wallets, { to: 2n, resultsFrom: 0 }));
    await gateway.deliver.staticCall(packed);
    const length = dataLength(packed);
    for (let cut = length - 1; cut > 163 + 3 * 64; cut--) {
      await expect(gateway.deliver.staticCall(dataSlice(packed, 0, cut))).to.be.revertedWithCustomError(
        gateway,
        "DeliveryMalformed",
      );
    }
    await expect(gateway.deliver(concat([packed, "0x00"]))).to.be.revertedWithCustomError(gateway, "DeliveryMalformed");
    const alone = encodeDelivery(remote.delivery(wallets, { to: 2n }));
    await expect(gateway.deliver(concat([alone, "0x00"])))
      .to.be.revertedWithCustomError(gateway, "DeliveryMalformed")
      .withArgs(dataLength(alone) + 1, dataLength(alone));
  });

  it("reverts with DeliveryMalformed if a partial delivery has too few or too many hashes for the signed messages that it leaves out", async () => {
    const { gateway, remote, wallets } = await load(three);
    const delivery = remote.delivery(wallets, { to: 1n });
    const { messagesAfter: leaves } = delivery;
    const full = dataLength(encodeDelivery(delivery));
    for (const [messagesAfter, length, expected] of [
      [[], full - 64, full],
      [leaves.slice(1), full - 32, full],
      [[...leaves, ethers.ZeroHash], full + 32, full],
    ] as const) {
      await expect(gateway.deliver(encodeDelivery({ ...delivery, messagesAfter })))
        .to.be.revertedWithCustomError(gateway, "DeliveryMalformed")
        .withArgs(length, expected);
    }
  });

  it("reverts when a message has fewer than 58 bytes", async () => {
    const { gateway, remote, wallets } = await load(three);
    const delivery = remote.delivery(wallets);
    for (const short of ["0x", toBeHex(2n, 8), dataSlice(delivery.messages[1]!, 0, 57)]) {
      const messages = [delivery.messages[0]!, short, delivery.messages[2]!];
      await expect(gateway.deliver(encodeDelivery({ ...delivery, messages })))
        .to.be.revertedWithCustomError(gateway, "MessageMalformed")
        .withArgs(short);
    }
  });

  it("reverts with MessageOutOfOrder if messages are reordered or duplicated", async () => {
    const { gateway, remote, wallets } = await load(three);
    const delivery = remote.delivery(wallets);
    const [one, two, last] = delivery.messages as [string, string, string];
    const wrong: readonly [string[], bigint, bigint][] = [
      [[two, one, last], 2n, 1n],
      [[one, last, two], 3n, 2n],
      [[one, one, last], 1n, 2n],
    ];
    for (const [messages, seq, expected] of wrong) {
      await expect(gateway.deliver(encodeDelivery({ ...delivery, messages })))
        .to.be.revertedWithCustomError(gateway, "MessageOutOfOrder")
        .withArgs(seq, expected);
    }
  });

  it("reverts with AccumulatorMismatch if a message, or the hash of a message left for a later delivery, differs from the signed one [MSG-3]", async () => {
    const { gateway, remote, wallets } = await load(three);
    const delivery = remote.delivery(wallets, { to: 2n });
    const message = remote.messages[0]!;
    const changed = [
      { ...message, sender: PAYOUT },
      { ...message, recipient: PAYOUT },
      { ...message, gasLimit: message.gasLimit + 1n },
      { ...message, deadline: 9_999_999_999n },
      { ...message, reclaimable: true },
      { ...message, payload: "0x00" },
    ];
    for (const forged of changed) {
      const messages = [encodeMessage(forged), delivery.messages[1]!];
      let acc = remote.accs[0]!;
      for (const leaf of [messageLeaf(forged), ...remote.messages.slice(1).map(messageLeaf)]) acc = extend(acc, leaf);
      await expect(gateway.deliver(encodeDelivery({ ...delivery, messages })))
        .to.be.revertedWithCustomError(gateway, "AccumulatorMismatch")
        .withArgs(acc, delivery.header.acc);
    }
    await expect(
      gateway.deliver(encodeDelivery({ ...delivery, messagesAfter: [ethers.ZeroHash] })),
    ).to.be.revertedWithCustomError(gateway, "AccumulatorMismatch");
  });

  it("reverts with AccumulatorMismatch if the delivery starts from the wrong hash chain head", async () => {
    const { gateway, remote, wallets } = await load(three);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { to: 1n })));
    const delivery = remote.delivery(wallets, { from: 2n });
    for (const accBefore of [remote.accs[0]!, remote.accs[2]!, remote.accs[3]!, ethers.ZeroHash]) {
      await expect(gateway.deliver(encodeDelivery({ ...delivery, accBefore })))
        .to.be.revertedWithCustomError(gateway, "AccumulatorMismatch")
        .withArgs(
          extend(extend(accBefore, messageLeaf(remote.messages[1]!)), messageLeaf(remote.messages[2]!)),
          remote.accs[3],
        );
    }
    await gateway.deliver(encodeDelivery(delivery));
  });

  it("reverts with InsufficientGas if the transaction cannot give a recipient its message's gas limit", async () => {
    const { gateway, remote, wallets, recipient } = await load(deployGatewayWithReceiver);
    remote.send({ recipient });
    remote.send({ recipient, gasLimit: 3_000_000n });
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets)), { gasLimit: 2_500_000 }))
      .to.be.revertedWithCustomError(gateway, "InsufficientGas")
      .withArgs(2n, anyUint, (3_000_000n * 64n) / 63n + 10_000n);
    expect((await gateway.laneState(REMOTE_CHAIN)).inSeq).to.equal(0n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets)), { gasLimit: 4_000_000 });
  });

  it("calls recipients in order with the message ID, the ERC-7930 sender address and the payload [MSG-2]", async () => {
    const { gateway, remote, wallets, receiver } = await load(three);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets)));
    expect(await receiver.received()).to.deep.equal([1n, 2n, 3n].map((seq) => remote.receiveId(seq)));
    expect(await receiver.lastPayload()).to.equal("0x002233");
    expect(await receiver.lastSender()).to.equal(interoperableAddress(REMOTE_CHAIN, remote.messages[2]!.sender));
  });

  it("passes exact calldata for consecutive payloads of different lengths, with no leftover bytes from a longer one", async () => {
    const { gateway, remote, wallets, receiver, recipient } = await load(deployGatewayWithReceiver);
    const lengths = [100, 1, 33, 32, 0, 31, 64, 2];
    for (const length of lengths) {
      const sender = `0x${"c".repeat(40)}`;
      remote.send({
        recipient,
        sender,
        gasLimit: 1_000_000n,
        payload: length === 0 ? "0x" : `0x00${"ff".repeat(length - 1)}`,
      });
    }
    const iface = new ethers.Interface(["function receiveMessage(bytes32,bytes,bytes) returns (bytes4)"]);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets)));
    for (const { seq, sender, payload } of remote.messages) {
      const receiveId = remote.receiveId(seq);
      const from = interoperableAddress(REMOTE_CHAIN, sender);
      const data = iface.encodeFunctionData("receiveMessage", [receiveId, from, payload]);
      expect(await receiver.callHash(receiveId)).to.equal(keccak256(data));
    }
    expect(await receiver.received()).to.have.length(lengths.length);
  });

  it("emits BatchDelivered and appends each batch's outcome to the acknowledgment hash chain [MSG-4]", async () => {
    const { gateway, remote, wallets, recipient } = await load(three);
    remote.send({ recipient, payload: PAYLOAD.revert });
    remote.send({ recipient });
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { to: 2n }))))
      .to.emit(gateway, "BatchDelivered")
      .withArgs(REMOTE_CHAIN, 1n, 2n, 0n, PAYOUT);
    await expect(gateway.deliver(encodeDelivery({ ...remote.delivery(wallets, { from: 3n }), payout: recipient })))
      .to.emit(gateway, "BatchDelivered")
      .withArgs(REMOTE_CHAIN, 3n, 5n, 0b010n, recipient);
    const state = await gateway.laneState(REMOTE_CHAIN);
    expect(state.inSeq).to.equal(5n);
    const records = [
      { first: 1n, last: 2n, failures: 0n, payout: PAYOUT },
      { first: 3n, last: 5n, failures: 0b010n, payout: recipient },
    ];
    expect(state.resAcc).to.equal(records.map(resultLeaf).reduce(extend, resultSeed(remote.inbound)));
  });

  it("delivers messages that were signed together in several batches, if each batch includes the hashes of the messages after it [MSG-3]", async () => {
    const { gateway, remote, wallets, receiver, recipient } = await load(three);
    for (let count = 0; count < 7; count++) remote.send({ recipient });
    const header = remote.header();
    for (const [from, to] of [
      [1n, 1n],
      [2n, 4n],
      [5n, 9n],
      [10n, 10n],
    ] as const) {
      await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, from, to })));
      expect((await gateway.laneState(REMOTE_CHAIN)).inSeq).to.equal(to);
    }
    expect(await receiver.received()).to.have.length(10);
  });

  it("delivers 256 messages, and records failures of the first and the last in the failure bitmap", async () => {
    const { gateway, remote, wallets, recipient } = await load(deployGatewayWithReceiver);
    for (let index = 0; index < 256; index++) {
      remote.send({ recipient, payload: index % 255 === 0 ? PAYLOAD.revert : "0x" });
    }
    const delivery = remote.delivery(wallets);
    await expect(gateway.deliver(encodeDelivery(delivery), { gasLimit: 55_000_000 }))
      .to.emit(gateway, "BatchDelivered")
      .withArgs(REMOTE_CHAIN, 1n, 256n, (1n << 255n) | 1n, PAYOUT);
  });

  it("executes a message at its deadline, and marks it as failed without calling the recipient one second later", async () => {
    const { gateway, remote, wallets, receiver, recipient } = await load(deployGatewayWithReceiver);
    const deadline = BigInt(await time.latest()) + 100n;
    // The expired one is not called, so its gas is not required.
    for (const gasLimit of [200_000n, (1n << 32n) - 1n]) remote.send({ recipient, deadline, gasLimit });
    await time.setNextBlockTimestamp(deadline);
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { to: 1n }))))
      .to.emit(gateway, "BatchDelivered")
      .withArgs(REMOTE_CHAIN, 1n, 1n, 0n, PAYOUT);
    await time.setNextBlockTimestamp(deadline + 1n);
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { from: 2n }))))
      .to.emit(gateway, "BatchDelivered")
      .withArgs(REMOTE_CHAIN, 2n, 2n, 1n, PAYOUT);
    expect(await receiver.received()).to.deep.equal([remote.receiveId(1n)]);
  });

  it("stores a failed message's hash for a retry, unless its sender marked it as reclaimable (refundable instead of retriable) [MSG-5]", async () => {
    const { gateway, remote, wallets, recipient } = await load(deployGatewayWithReceiver);
    for (const reclaimable of [false, true]) remote.send({ recipient, reclaimable, payload: PAYLOAD.revert });
    remote.send({ recipient });
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets))))
      .to.emit(gateway, "BatchDelivered")
      .withArgs(REMOTE_CHAIN, 1n, 3n, 0b011n, PAYOUT);
    expect(await gateway.retriable(REMOTE_CHAIN, 1n)).to.equal(messageLeaf(remote.messages[0]!));
    expect(await gateway.retriable(REMOTE_CHAIN, 2n)).to.equal(ethers.ZeroHash);
    expect(await gateway.retriable(REMOTE_CHAIN, 3n)).to.equal(ethers.ZeroHash);
  });

  it("stores a checkpoint of the acknowledgment hash chain only after each batch that contains a 256th message", async () => {
    const { gateway, remote, wallets, recipient } = await load(deployGatewayWithReceiver);
    const checkpoints = () =>
      Promise.all([0n, 1n, 2n, 3n].map((index) => gateway.resultCheckpoint(REMOTE_CHAIN, index)));
    let acc = resultSeed(remote.inbound);
    const deliverTo = async (last: bigint): Promise<string> => {
      const first = BigInt(remote.messages.length) + 1n;
      while (BigInt(remote.messages.length) < last) remote.send({ recipient });
      await gateway.deliver(encodeDelivery(remote.delivery(wallets, { from: first })), { gasLimit: 59_000_000n });
      acc = extend(acc, resultLeaf({ first, last, failures: 0n, payout: PAYOUT }));
      return acc;
    };
    await deliverTo(255n);
    expect(await checkpoints()).to.deep.equal([ZeroHash, ZeroHash, ZeroHash, ZeroHash]);
    const first = await deliverTo(258n);
    await deliverTo(511n);
    const second = await deliverTo(512n);
    await deliverTo(513n);
    expect(await checkpoints()).to.deep.equal([ZeroHash, first, second, ZeroHash]);
  });

  it("processes inbound messages and acknowledgments of outbound messages in one transaction", async () => {
    const { gateway, remote, wallets, recipient } = await load(three);
    for (let count = 0; count < 3; count++) {
      await gateway.sendMessage(interoperableAddress(REMOTE_CHAIN, recipient), "0x", []);
    }
    remote.deliverBatch(1n);
    remote.deliverBatch(3n, 0b10n);
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { to: 2n, resultsFrom: 0, resultsTo: 1 }))))
      .to.emit(gateway, "ResultRecorded")
      .withArgs(REMOTE_CHAIN, 1n, 1n, 0n, remote.results[0]!.payout)
      .and.to.emit(gateway, "BatchDelivered")
      .withArgs(REMOTE_CHAIN, 1n, 2n, 0n, PAYOUT);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { from: 3n, resultsFrom: 1 })));
    const state = await gateway.laneState(REMOTE_CHAIN);
    expect([state.inSeq, state.ackSeq, state.ackAcc]).to.deep.equal([3n, 3n, remote.resAccs[2]]);
  });

  it("accepts a delivery of only messages, even if its signed lane header also covers new acknowledgments", async () => {
    const { gateway, remote, wallets } = await load(three);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header: remote.header({ ackSeq: 7n }) })));
    const state = await gateway.laneState(REMOTE_CHAIN);
    expect([state.inSeq, state.ackSeq]).to.deep.equal([3n, 0n]);
  });

  it("computes the same header digest as the TypeScript implementation", async () => {
    const { gateway, remote, target, wallets } = await load(three);
    const header = remote.header();
    expect(await gateway.headerDigest(header)).to.equal(headerDigest(header, target));
    expect(remote.delivery(wallets, { header }).signatures).to.equal(
      proveQuorum(wallets, headerDigest(header, target)).signatures,
    );
    expect(concat([toBeHex(BigInt(REMOTE_GATEWAY), 20)])).to.equal(REMOTE_GATEWAY.toLowerCase());
  });
});
