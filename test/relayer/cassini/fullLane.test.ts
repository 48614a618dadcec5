import { expect } from "chai";
import { dataLength } from "ethers";
import { headerDigest } from "../../../protocol/crosschain/header";
import { encodeMessage, messageLeaf } from "../../../protocol/crosschain/message";
import { DEFAULT_LIMITS, batchesOf, deliveryOf, type Backlog } from "../../../relayer/cassini/deliverer/deliveryPlan";
import type { ReceiverMock } from "../../../typechain-types";
import {
  LIMITS,
  PAYLOAD,
  REMOTE_CHAIN,
  deploy,
  deployGateway,
  load,
  proveQuorum,
  sendBurst,
  sendIdOf,
  type GatewayFixture,
} from "../../support/contracts/crosschain";
import { scaled } from "../../support/operationCount";

const PAYOUT = "0x000000000000000000000000000000000000dEaD";
/** A full run fills the lane, which holds 2,048 messages. */
const IN_FLIGHT = scaled(192, 2_048);
const TX_BYTES = 131_072;
/** The longest payload that a gateway accepts, and the most gas beside it. */
const MAX_BYTES = 61_382;
const MAX_GAS = 10_186_000;

/** A gateway with the most signers, and so the most signatures. */
const largest = (): Promise<GatewayFixture> => deployGateway(21);

describe("Deliveries as the relayer plans them, on the contract [gas]", () => {
  /** The items that the gateway lacks of the remote chain, under its newest header. */
  async function backlogOf({ gateway, remote, wallets, target }: GatewayFixture): Promise<Backlog> {
    const { inSeq, ackSeq } = await gateway.laneState(REMOTE_CHAIN);
    const header = remote.header();
    const digest = headerDigest(header, target);
    const messages = remote.messages.slice(Number(inSeq));
    return {
      proven: { header, digest, proof: proveQuorum(wallets, digest), quorum: "14/21" },
      accBefore: remote.accs[Number(inSeq)]!,
      leaves: messages.map(messageLeaf),
      messages: messages.slice(0, 256).map((message) => ({ packed: encodeMessage(message), block: message.seq })),
      results: remote.results
        .filter(({ first }) => first > ackSeq)
        .map((record) => ({ ...record, block: record.first })),
    };
  }

  /** Delivers the fullest plan with exactly its gas limit; returns the gas used. */
  async function deliver(fixture: GatewayFixture): Promise<{ readonly messages: number; readonly results: number }> {
    const backlog = await backlogOf(fixture);
    const [batch] = batchesOf(backlog, DEFAULT_LIMITS);
    const sent = await fixture.gateway.deliver(deliveryOf(backlog, batch!, PAYOUT), { gasLimit: batch!.gas });
    expect(dataLength(sent.data) + 200).to.be.at.most(TX_BYTES);
    await sent.wait();
    return batch!;
  }

  it("empty a lane that has a backlog in both directions, from its longest and dearest message on [MSG-13]", async () => {
    const fixture = await load(largest);
    const { gateway, remote } = fixture;
    await gateway.setLimits(REMOTE_CHAIN, { ...LIMITS, maxBytes: MAX_BYTES, maxGas: MAX_GAS });
    await sendBurst(gateway, IN_FLIGHT);
    // Each was delivered alone, and failed.
    for (let seq = 1n; seq <= BigInt(IN_FLIGHT); seq++) remote.deliverBatch(seq, 1n);
    const greedy = (await deploy<ReceiverMock>("ReceiverMock")).target as string;
    const recipient = (await deploy<ReceiverMock>("RecipientMock")).target as string;
    const payload = `${PAYLOAD.consumeGas}${"ff".repeat(MAX_BYTES - 1)}`;
    remote.send({ recipient: greedy, gasLimit: BigInt(MAX_GAS), payload });
    for (let count = 1; count < IN_FLIGHT; count++) remote.send({ recipient, gasLimit: 20_000n });
    let deliveries = 0;
    for (;;) {
      const { inSeq, ackSeq } = await gateway.laneState(REMOTE_CHAIN);
      if (inSeq === BigInt(IN_FLIGHT) && ackSeq === BigInt(IN_FLIGHT)) break;
      await deliver(fixture);
      deliveries += 1;
    }
    // 64 results at a time, and messages beside them as soon as they fit.
    expect(deliveries).to.be.at.most(IN_FLIGHT / 64 + 8);
    const delivered = await gateway.queryFilter(gateway.filters.BatchDelivered());
    expect(delivered.every(({ args }) => args.failures === 0n)).to.equal(true);
  });

  it("have gas enough for the dearest results: every message failed, and paid a fee to somebody new", async () => {
    for (const count of [1n, 256n]) {
      const fixture = await load(deployGateway);
      const { gateway, remote, target } = fixture;
      await sendBurst(gateway, Number(count));
      for (let seq = 1n; seq <= count; seq++) await gateway.topUp(sendIdOf(target, seq), { value: 1_000_000n });
      remote.deliverBatch(count, (1n << count) - 1n);
      expect(await deliver(fixture)).to.deep.include({ messages: 0, results: 1 });
      expect((await gateway.laneState(REMOTE_CHAIN)).ackSeq).to.equal(count);
    }
  });

  it("have gas enough for messages that all fail, and for the longest payload, of which the calldata alone decides", async () => {
    const fixture = await load(deployGateway);
    const { gateway, remote } = fixture;
    const reverting = (await deploy<ReceiverMock>("ReceiverMock")).target as string;
    for (let count = 0; count < 256; count++)
      remote.send({ recipient: reverting, gasLimit: 5_000n, payload: PAYLOAD.revert });
    expect(await deliver(fixture)).to.deep.include({ messages: 256 });
    remote.send({ recipient: PAYOUT, gasLimit: 0n, payload: `0x${"ff".repeat(LIMITS.maxBytes)}` });
    expect(await deliver(fixture)).to.deep.include({ messages: 1 });
    const [failed] = await gateway.queryFilter(gateway.filters.BatchDelivered());
    expect(failed!.args.failures).to.equal((1n << 256n) - 1n);
  });
});
