import { expect } from "chai";
import { ethers } from "hardhat";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { extend, resultLeaf } from "../../../protocol/crosschain/hashChain";
import { messageId } from "../../../protocol/crosschain/message";
import {
  ATTRIBUTE,
  REMOTE_CHAIN,
  deployGateway,
  load,
  onRemote,
  sendBurst,
  sendIdOf,
  type GatewayFixture,
} from "../../support/contracts/crosschain";

const UNKNOWN = 0n;
const PENDING = 1n;
const SUCCEEDED = 2n;
const FAILED = 3n;
const FAILED_FINAL = 4n;
const PAYOUT = "0x000000000000000000000000000000000000bEEF";
const TO = onRemote("0x1111111111111111111111111111111111111111");

/** Ten messages sent, the even ones reclaimable. */
async function ten(): Promise<GatewayFixture> {
  const fixture = await load(deployGateway);
  for (let seq = 1; seq <= 10; seq++) {
    await fixture.gateway.sendMessage(TO, "0x", [ATTRIBUTE.reclaimable(seq % 2 === 0)]);
  }
  return fixture;
}

async function sixHundred(): Promise<GatewayFixture> {
  const fixture = await load(deployGateway);
  await sendBurst(fixture.gateway, 600);
  return fixture;
}

async function statuses({ gateway, target }: GatewayFixture, first: bigint, last: bigint): Promise<bigint[]> {
  const all: Promise<bigint>[] = [];
  for (let seq = first; seq <= last; seq++) all.push(gateway.statusOf(sendIdOf(target, seq)));
  return Promise.all(all);
}

describe("Outbox: acknowledgments, which report the outcome of sent messages", () => {
  it("reverts with AckAhead if the header acknowledges a message that was never sent", async () => {
    const { gateway, remote, wallets } = await load(ten);
    remote.deliverBatch(11n);
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 }))))
      .to.be.revertedWithCustomError(gateway, "AckAhead")
      .withArgs(11n, 10n);
  });

  it("reverts with NothingToDeliver if all submitted acknowledgments are already recorded", async () => {
    const { gateway, remote, wallets } = await load(ten);
    remote.deliverBatch(4n);
    const old = remote.header();
    remote.deliverBatch(6n);
    const packed = encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 }));
    await gateway.deliver(packed);
    for (const late of [
      packed,
      encodeDelivery(remote.delivery(wallets, { header: old, resultsFrom: 0, resultsTo: 1 })),
    ]) {
      await expect(gateway.deliver(late)).to.be.revertedWithCustomError(gateway, "NothingToDeliver");
    }
  });

  const misplaced: Readonly<Record<string, readonly [bigint, bigint]>> = {
    "skips the first unacknowledged message": [2n, 4n],
    "starts at sequence number 0": [0n, 4n],
    "ends after the lane header's ackSeq": [1n, 6n],
  };
  for (const [fault, [first, last]] of Object.entries(misplaced)) {
    it(`reverts with ResultOutOfOrder if an acknowledgment's message range ${fault}`, async () => {
      const { gateway, remote, wallets } = await load(ten);
      remote.record({ first, last, failures: 0n, payout: PAYOUT });
      await expect(
        gateway.deliver(
          encodeDelivery(remote.delivery(wallets, { header: remote.header({ ackSeq: 5n }), resultsFrom: 0 })),
        ),
      )
        .to.be.revertedWithCustomError(gateway, "ResultOutOfOrder")
        .withArgs(first, last, 1n);
    });
  }

  it("reverts with ResultOutOfOrder if an acknowledgment's message range ends before it starts", async () => {
    const { gateway, remote, wallets } = await load(ten);
    remote.deliverBatch(4n);
    remote.record({ first: 5n, last: 4n, failures: 0n, payout: PAYOUT });
    const header = remote.header({ ackSeq: 5n });
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, resultsFrom: 0 }))))
      .to.be.revertedWithCustomError(gateway, "ResultOutOfOrder")
      .withArgs(5n, 4n, 5n);
  });

  it("reverts with ResultOutOfOrder if an acknowledgment's message range overlaps the previous one", async () => {
    const { gateway, remote, wallets } = await load(ten);
    remote.deliverBatch(4n);
    remote.record({ first: 4n, last: 5n, failures: 0n, payout: PAYOUT });
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 }))))
      .to.be.revertedWithCustomError(gateway, "ResultOutOfOrder")
      .withArgs(4n, 5n, 5n);
  });

  it("reverts with FailureOutOfRange if an acknowledgment marks a failure outside its message range", async () => {
    const { gateway, remote, wallets } = await load(ten);
    remote.record({ first: 1n, last: 4n, failures: 1n << 4n, payout: PAYOUT });
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 }))))
      .to.be.revertedWithCustomError(gateway, "FailureOutOfRange")
      .withArgs(1n << 4n, 4n);
  });

  it("accepts an acknowledgment of 256 messages, and reverts with ResultOutOfOrder for 257", async () => {
    const fixture = await load(sixHundred);
    const { gateway, remote, wallets } = fixture;
    const other = remote.copy();
    other.deliverBatch(257n);
    await expect(gateway.deliver(encodeDelivery(other.delivery(wallets, { resultsFrom: 0 }))))
      .to.be.revertedWithCustomError(gateway, "ResultOutOfOrder")
      .withArgs(1n, 257n, 1n);
    // Its last message is the only one in the second word of failures.
    remote.deliverBatch(256n, 1n << 255n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 })));
    expect((await gateway.laneState(REMOTE_CHAIN)).ackSeq).to.equal(256n);
    expect(await statuses(fixture, 255n, 256n)).to.deep.equal([SUCCEEDED, FAILED]);
  });

  it("reverts with DeliveryMalformed if a stray byte follows the acknowledgments", async () => {
    const { gateway, remote, wallets } = await load(ten);
    remote.deliverBatch(4n);
    await expect(gateway.deliver(`${encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 }))}00`))
      .to.be.revertedWithCustomError(gateway, "DeliveryMalformed")
      .withArgs(1, 32);
  });

  it("reverts with ResultMismatch if an acknowledgment, or the hash of one left for a later delivery, differs from the signed one", async () => {
    const { gateway, remote, wallets } = await load(ten);
    remote.deliverBatch(4n, 0b0101n);
    remote.deliverBatch(6n);
    const delivery = remote.delivery(wallets, { resultsFrom: 0, resultsTo: 1 });
    const record = remote.results[0]!;
    const rest = resultLeaf(remote.results[1]!);
    for (const forged of [
      { ...record, last: 5n },
      { ...record, failures: 0b0100n },
      { ...record, failures: record.failures | 0b1000n },
      { ...record, payout: "0x0000000000000000000000000000000000C0FFEE" },
    ]) {
      const acc = extend(extend(remote.resAccs[0]!, resultLeaf(forged)), rest);
      await expect(gateway.deliver(encodeDelivery({ ...delivery, results: [forged] })))
        .to.be.revertedWithCustomError(gateway, "ResultMismatch")
        .withArgs(acc, remote.resAccs[2]);
    }
    for (const resultsAfter of [[], [ethers.ZeroHash], [rest, rest]]) {
      await expect(gateway.deliver(encodeDelivery({ ...delivery, resultsAfter }))).to.be.revertedWithCustomError(
        gateway,
        "ResultMismatch",
      );
    }
  });

  it("emits ResultRecorded for each acknowledgment and extends the hash chain, also across several deliveries", async () => {
    const { gateway, remote, wallets } = await load(ten);
    remote.deliverBatch(1n, 1n, "0x00000000000000000000000000000000000000A1");
    remote.deliverBatch(5n, 0b1010n, "0x00000000000000000000000000000000000000A2");
    remote.deliverBatch(9n, 0n, "0x00000000000000000000000000000000000000a3");
    const header = remote.header();
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, resultsFrom: 0, resultsTo: 2 }))))
      .to.emit(gateway, "ResultRecorded")
      .withArgs(REMOTE_CHAIN, 1n, 1n, 1n, remote.results[0]!.payout)
      .and.to.emit(gateway, "ResultRecorded")
      .withArgs(REMOTE_CHAIN, 2n, 5n, 0b1010n, remote.results[1]!.payout);
    let state = await gateway.laneState(REMOTE_CHAIN);
    expect([state.ackSeq, state.ackAcc]).to.deep.equal([5n, remote.resAccs[2]]);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, resultsFrom: 2 })));
    state = await gateway.laneState(REMOTE_CHAIN);
    expect([state.ackSeq, state.ackAcc]).to.deep.equal([9n, remote.resAccs[3]]);
  });

  it("leaves the inbox state and the outbound message hash chain unchanged when it records an acknowledgment", async () => {
    const { gateway, remote, wallets } = await load(ten);
    const before = await gateway.laneState(REMOTE_CHAIN);
    remote.deliverBatch(4n, 0b1n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 })));
    const after = await gateway.laneState(REMOTE_CHAIN);
    expect([after.inSeq, after.resAcc, after.outAcc]).to.deep.equal([before.inSeq, before.resAcc, before.outAcc]);
  });

  it("reports the right status for every message if a batch's failure flags span two 256-bit storage words", async () => {
    const fixture = await load(sixHundred);
    const { gateway, remote, wallets } = fixture;
    const everyThird = BigInt(`0b${"001".repeat(85)}1`);
    remote.deliverBatch(100n, (1n << 99n) | 1n);
    remote.deliverBatch(356n, everyThird | (1n << 255n));
    remote.deliverBatch(511n, 1n << 154n);
    remote.deliverBatch(512n, 1n);
    remote.deliverBatch(600n, 1n << 87n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0, resultsTo: 3 })));
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 3 })));
    const failed = new Set<bigint>();
    for (const { first, last, failures } of remote.results) {
      for (let seq = first; seq <= last; seq++) if ((failures >> (seq - first)) & 1n) failed.add(seq);
    }
    const expected = Array.from({ length: 600 }, (_, index) => (failed.has(BigInt(index) + 1n) ? FAILED : SUCCEEDED));
    expect(await statuses(fixture, 1n, 600n)).to.deep.equal(expected);
    expect(failed.size).to.be.greaterThan(80);
  });
});

describe("Outbox.statusOf", () => {
  it("returns Pending, Succeeded, Failed or FailedFinal for each message according to its acknowledgment", async () => {
    const fixture = await load(ten);
    const { gateway, remote, wallets } = fixture;
    expect(await statuses(fixture, 1n, 10n)).to.deep.equal(Array<bigint>(10).fill(PENDING));
    remote.deliverBatch(3n, 0b011n);
    remote.deliverBatch(8n, 0b00011n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 })));
    expect(await statuses(fixture, 1n, 10n)).to.deep.equal([
      FAILED,
      FAILED_FINAL,
      SUCCEEDED,
      FAILED_FINAL,
      FAILED,
      SUCCEEDED,
      SUCCEEDED,
      SUCCEEDED,
      PENDING,
      PENDING,
    ]);
  });

  it("returns message statuses while the lane is paused [MSG-8]", async () => {
    const fixture = await load(ten);
    const { gateway, remote, wallets } = fixture;
    remote.deliverBatch(2n, 0b10n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 })));
    await gateway.pauseAll();
    expect(await statuses(fixture, 1n, 3n)).to.deep.equal([SUCCEEDED, FAILED_FINAL, PENDING]);
  });

  it("returns Unknown for any message ID that this gateway did not issue", async () => {
    const { gateway, target, remote, wallets } = await load(ten);
    remote.deliverBatch(10n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 })));
    const parts = {
      sourceChainId: target.chainId,
      targetChainId: REMOTE_CHAIN,
      sourceGateway: target.gateway,
      seq: 10n,
    };
    expect(await gateway.statusOf(messageId(parts))).to.equal(SUCCEEDED);
    const flipped = `${target.gateway.slice(0, -1)}${target.gateway.endsWith("0") ? "1" : "0"}`;
    const forged = [
      { ...parts, sourceChainId: target.chainId + 1n },
      { ...parts, sourceChainId: REMOTE_CHAIN },
      { ...parts, targetChainId: REMOTE_CHAIN + 1n },
      { ...parts, targetChainId: target.chainId },
      { ...parts, sourceGateway: flipped },
      { ...parts, sourceGateway: ethers.ZeroAddress },
      { ...parts, seq: 0n },
      { ...parts, seq: 11n },
      { ...parts, seq: (1n << 64n) - 1n },
    ];
    for (const id of forged) expect(await gateway.statusOf(messageId(id))).to.equal(UNKNOWN);
    expect(await gateway.statusOf(ethers.ZeroHash)).to.equal(UNKNOWN);
    expect(await gateway.statusOf(remote.receiveId(1n))).to.equal(UNKNOWN);
  });
});
