import { expect } from "chai";
import * as fc from "fast-check";
import { ZeroAddress } from "ethers";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { extend, resultLeaf, resultSeed, type ResultRecord } from "../../../protocol/crosschain/hashChain";
import { encodeMessage } from "../../../protocol/crosschain/message";
import { mined } from "../../../sdk/chain/mined";
import {
  PAYLOAD,
  REMOTE_CHAIN,
  deployGatewayWithReceiver,
  load,
  onRemote,
  sendIdOf,
  type ReceiverFixture,
} from "../../support/contracts/crosschain";
import { scaled } from "../../support/operationCount";

const FIRST_PAYOUT = "0x00000000000000000000000000000000000000A1";
const PAYOUT = "0x000000000000000000000000000000000000dEaD";

/** Ten received messages, of which the third and the eighth fail; ten sent ones, with four records of their results. */
async function ten(): Promise<ReceiverFixture> {
  const fixture = await load(deployGatewayWithReceiver);
  const { gateway, remote, recipient } = fixture;
  for (let seq = 1; seq <= 10; seq++) {
    remote.send({ recipient, payload: seq % 5 === 3 ? PAYLOAD.revert : "0x" });
    await gateway.sendMessage(onRemote(recipient), "0x", []);
  }
  for (const [last, failures] of [
    [1n, 0n],
    [4n, 0b010n],
    [5n, 1n],
    [10n, 0b10000n],
  ] as const) {
    remote.deliverBatch(last, failures);
  }
  return fixture;
}

const failuresOf = (first: bigint, last: bigint): bigint => {
  let failures = 0n;
  for (let seq = first; seq <= last; seq++) if (seq % 5n === 3n) failures |= 1n << (seq - first);
  return failures;
};

describe("Gateway: delivery of a batch that was already partly delivered", () => {
  it("executes only the undelivered messages, and records the second relayer as the deliverer of those messages only [MSG-12]", async () => {
    const { gateway, remote, wallets, receiver } = await load(ten);
    const header = remote.header();
    const batch = encodeDelivery(remote.delivery(wallets, { header }));
    await gateway.deliver(encodeDelivery({ ...remote.delivery(wallets, { header, to: 4n }), payout: FIRST_PAYOUT }));
    await expect(gateway.deliver(batch))
      .to.emit(gateway, "BatchDelivered")
      .withArgs(REMOTE_CHAIN, 5n, 10n, 0b001000n, PAYOUT);
    const records = [
      { first: 1n, last: 4n, failures: 0b0100n, payout: FIRST_PAYOUT },
      { first: 5n, last: 10n, failures: 0b001000n, payout: PAYOUT },
    ];
    const state = await gateway.laneState(REMOTE_CHAIN);
    expect([state.inSeq, state.resAcc]).to.deep.equal([
      10n,
      records.map(resultLeaf).reduce(extend, resultSeed(remote.inbound)),
    ]);
    const executed = [1n, 2n, 4n, 5n, 6n, 7n, 9n, 10n].map((seq) => remote.receiveId(seq));
    expect(await receiver.received()).to.deep.equal(executed);
  });

  it("allows one retry of a message that failed in the batch's undelivered part", async () => {
    const { gateway, remote, wallets, receiver } = await load(ten);
    const header = remote.header();
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, to: 6n })));
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header })));
    await receiver.setHealed(true);
    const eighth = encodeMessage(remote.messages[7]!);
    await expect(gateway.retry(REMOTE_CHAIN, eighth)).to.emit(gateway, "MessageRetried").withArgs(remote.receiveId(8n));
    expect(await receiver.executions(remote.receiveId(8n))).to.equal(1n);
    await expect(gateway.retry(REMOTE_CHAIN, eighth)).to.be.revertedWithCustomError(gateway, "NotRetriable");
  });

  it("records only the acknowledgments that are new", async () => {
    const { gateway, remote, wallets, target } = await load(ten);
    const header = remote.header();
    const delivery = (resultsTo: number) =>
      encodeDelivery(remote.delivery(wallets, { header, from: 11n, resultsFrom: 0, resultsTo }));
    await gateway.deliver(delivery(2));
    const replayed = await gateway.deliver(delivery(3));
    await expect(replayed)
      .to.emit(gateway, "ResultRecorded")
      .withArgs(REMOTE_CHAIN, 5n, 5n, 1n, remote.results[2]!.payout);
    expect((await mined(replayed)).logs).to.have.length(1);
    const state = await gateway.laneState(REMOTE_CHAIN);
    expect([state.ackSeq, state.ackAcc]).to.deep.equal([5n, remote.resAccs[3]]);
    expect(await gateway.statusOf(sendIdOf(target, 5n))).to.equal(3n);
  });

  it("credits each message's fee to its deliverer only once, even if its acknowledgment is submitted again", async () => {
    const { gateway, remote, wallets, target } = await load(ten);
    for (let seq = 1n; seq <= 10n; seq++) await gateway.topUp(sendIdOf(target, seq), { value: 1_000_000n * seq });
    const header = remote.header();
    const results = (resultsTo: number) =>
      encodeDelivery(remote.delivery(wallets, { header, from: 11n, resultsFrom: 0, resultsTo }));
    for (const count of [1, 3, 4]) await gateway.deliver(results(count));
    expect(await gateway.owed(remote.results[0]!.payout, ZeroAddress)).to.equal(55_000_000n);
  });

  it("processes the new messages if the acknowledgments are all duplicates, and the new acknowledgments if the messages are", async () => {
    const { gateway, remote, wallets } = await load(ten);
    const header = remote.header();
    const both = encodeDelivery(remote.delivery(wallets, { header, to: 5n, resultsFrom: 0, resultsTo: 2 }));
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, from: 11n, resultsFrom: 0 })));
    await expect(gateway.deliver(both))
      .to.emit(gateway, "BatchDelivered")
      .withArgs(REMOTE_CHAIN, 1n, 5n, 0b100n, PAYOUT);

    const other = await load(ten);
    const again = other.remote.header();
    const late = encodeDelivery(
      other.remote.delivery(wallets, { header: again, to: 5n, resultsFrom: 0, resultsTo: 2 }),
    );
    await other.gateway.deliver(encodeDelivery(other.remote.delivery(wallets, { header: again })));
    await expect(other.gateway.deliver(late))
      .to.emit(other.gateway, "ResultRecorded")
      .and.not.to.emit(other.gateway, "BatchDelivered");
    const state = await other.gateway.laneState(REMOTE_CHAIN);
    expect([state.inSeq, state.ackSeq]).to.deep.equal([10n, 4n]);
  });

  it("executes new messages even if their signed lane header predates the last recorded acknowledgment", async () => {
    const { gateway, remote, wallets } = await load(ten);
    const old = remote.header({ ackSeq: 4n, resAcc: remote.resAccs[2]! });
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { from: 11n, resultsFrom: 0 })));
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header: old })));
    const state = await gateway.laneState(REMOTE_CHAIN);
    expect([state.inSeq, state.ackSeq]).to.deep.equal([10n, 10n]);
  });

  it("reverts with NothingToDeliver if all of its messages and acknowledgments were already processed", async () => {
    const { gateway, remote, wallets } = await load(ten);
    const header = remote.header();
    const part = encodeDelivery(remote.delivery(wallets, { header, to: 5n, resultsFrom: 0, resultsTo: 2 }));
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, to: 7n, resultsFrom: 0, resultsTo: 3 })));
    await expect(gateway.deliver(part)).to.be.revertedWithCustomError(gateway, "NothingToDeliver");
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, resultsFrom: 0 })));
    for (const late of [part, encodeDelivery(remote.delivery(wallets, { header, resultsFrom: 0 }))]) {
      await expect(gateway.deliver(late)).to.be.revertedWithCustomError(gateway, "NothingToDeliver");
    }
  });

  it("reverts if the already delivered messages in the batch are altered, duplicated, missing or reordered", async () => {
    const { gateway, remote, wallets } = await load(ten);
    const delivery = remote.delivery(wallets);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { to: 4n })));
    const forged = encodeMessage({ ...remote.messages[1]!, payload: "0xbad0" });
    const [one, two, ...rest] = delivery.messages as [string, string, ...string[]];
    for (const [messages, error] of [
      [[one, forged, ...rest], "AccumulatorMismatch"],
      // A message hidden among the skipped ones under another's place, a gap, and a duplicate.
      [[one, two, two, ...rest], "MessageOutOfOrder"],
      [[one, ...rest], "MessageOutOfOrder"],
      [[...rest, one, two], "MessageOutOfOrder"],
    ] as const) {
      await expect(gateway.deliver(encodeDelivery({ ...delivery, messages }))).to.be.revertedWithCustomError(
        gateway,
        error,
      );
    }
    // The right messages, shifted by one step of the chain.
    const shifted = { ...delivery, messages: delivery.messages.slice(1) };
    await expect(gateway.deliver(encodeDelivery(shifted))).to.be.revertedWithCustomError(
      gateway,
      "AccumulatorMismatch",
    );
    expect((await gateway.laneState(REMOTE_CHAIN)).inSeq).to.equal(4n);
  });

  it("reverts with MessageOutOfOrder if the batch skips the next message or starts at sequence number 0", async () => {
    const { gateway, remote, wallets, recipient } = await load(ten);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { to: 4n })));
    await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { from: 6n }))))
      .to.be.revertedWithCustomError(gateway, "MessageOutOfOrder")
      .withArgs(6n, 5n);
    const zeroth = encodeMessage({ ...remote.messages[0]!, seq: 0n, recipient });
    const delivery = remote.delivery(wallets);
    await expect(gateway.deliver(encodeDelivery({ ...delivery, messages: [zeroth, ...delivery.messages] })))
      .to.be.revertedWithCustomError(gateway, "MessageOutOfOrder")
      .withArgs(0n, 5n);
  });

  it("executes and acknowledges each message once for random overlapping deliveries in any order [MSG-12]", async () => {
    const part = fc.record({
      // An earlier header, its number of messages and results, and the deliverer.
      toSeq: fc.integer({ min: 1, max: 10 }),
      records: fc.integer({ min: 0, max: 4 }),
      from: fc.integer({ min: 1, max: 10 }),
      to: fc.integer({ min: 0, max: 10 }),
      resultsFrom: fc.integer({ min: 0, max: 4 }),
      resultsTo: fc.integer({ min: 0, max: 4 }),
      payout: fc.constantFrom(FIRST_PAYOUT, PAYOUT),
    });
    await fc.assert(
      fc.property(fc.array(part, { minLength: 4, maxLength: 12 }), async (parts) => {
        const { gateway, remote, wallets, receiver } = await load(ten);
        const expected: ResultRecord[] = [];
        let inSeq = 0;
        let known = 0;
        for (const { toSeq, records, from, resultsFrom, payout, ...ends } of parts) {
          const to = Math.min(Math.max(ends.to, from - 1), toSeq);
          const resultsTo = Math.min(Math.max(ends.resultsTo, resultsFrom), records);
          const header = remote.headerAt(BigInt(toSeq), {
            ackSeq: records === 0 ? 0n : remote.results[records - 1]!.last,
            resAcc: remote.resAccs[records]!,
          });
          const whole = remote.delivery(wallets, {
            header,
            from: BigInt(from),
            to: BigInt(to),
            resultsFrom,
            resultsTo,
          });
          const resultsAfter =
            whole.results.length === 0 ? [] : remote.results.slice(resultsTo, records).map(resultLeaf);
          const packed = encodeDelivery({ ...whole, resultsAfter, payout });
          const brings = to >= from;
          const replays = resultsTo > resultsFrom;
          const fits = (!brings || from <= inSeq + 1) && (!replays || resultsFrom <= known);
          const news = (brings && to > inSeq) || (replays && resultsTo > known);
          if (!fits || !news) {
            await expect(gateway.deliver(packed)).to.be.reverted;
            continue;
          }
          await gateway.deliver(packed);
          if (brings && to > inSeq) {
            const first = BigInt(inSeq) + 1n;
            const last = BigInt(to);
            expected.push({ first, last, failures: failuresOf(first, last), payout });
            inSeq = to;
          }
          if (replays) known = Math.max(known, resultsTo);
        }
        const state = await gateway.laneState(REMOTE_CHAIN);
        expect([state.inSeq, state.resAcc, state.ackAcc]).to.deep.equal([
          BigInt(inSeq),
          expected.map(resultLeaf).reduce(extend, resultSeed(remote.inbound)),
          remote.resAccs[known],
        ]);
        const executed = remote.messages.slice(0, inSeq).filter(({ payload }) => payload === "0x");
        expect(await receiver.received()).to.deep.equal(executed.map(({ seq }) => remote.receiveId(seq)));
      }),
      { numRuns: scaled(15, 60), seed: 7_786 },
    );
  });
});
