import { expect } from "chai";
import { dataLength } from "ethers";
import { decodeDelivery, encodeDelivery, type Delivery } from "../../../protocol/crosschain/delivery";
import { extend, messageSeed } from "../../../protocol/crosschain/hashChain";
import { encodeMessage, messageLeaf } from "../../../protocol/crosschain/message";
import { quorumProof } from "../../../protocol/crosschain/quorum";
import { RelayerError } from "../../../runtime/errors";
import type { TxManager } from "../../../runtime/ports";
import { opposite, targetOf } from "../../../relayer/cassini/lane";
import type { CassiniChain } from "../../../relayer/cassini/cassiniRun";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { until } from "../../support/until";
import { FakeChain, THERE } from "./support/fakeChain";
import { Operator, attestationSigner, epochOf, walletOf } from "../../support/scenes/operators";

const BACK = opposite(THERE);
/** Largest transaction that geth and BSC accept. */
const POOL_BYTES = 131_072;

const deliveryIn = (data: string): Delivery => decodeDelivery(GATEWAY.decodeFunctionData("deliver", data)[0] as string);

describe("a deliverer with a backlog", () => {
  const genesis = epochOf(1n, ["alice"]);
  let here: FakeChain;
  let there: FakeChain;
  let operator: Operator;
  /** Deliveries offered to the target's pool, and the pool's condition to reject one. */
  let offered: Delivery[];
  let rejects: (data: string) => boolean;
  /** Runs between a delivery's plan and its transaction. */
  let meanwhile: (offer: Delivery) => Promise<void>;

  beforeEach(() => {
    here = new FakeChain(THERE, genesis);
    there = new FakeChain(BACK, genesis);
    operator = new Operator("alice");
    offered = [];
    rejects = (data) => dataLength(data) > POOL_BYTES;
    meanwhile = () => Promise.resolve();
  });

  afterEach(() => operator.close());

  /** A sender whose node rejects some transactions, with the errors of `SimpleTxManager`. */
  function picky(txManager: TxManager): TxManager {
    return {
      ...txManager,
      submit: async (call, signal) => {
        const offer = deliveryIn(call.data);
        offered.push(offer);
        await meanwhile(offer);
        if (!rejects(call.data)) return txManager.submit(call, signal);
        throw new RelayerError("TRANSACTION_ABANDONED", "the node refuses it", { retriable: true });
      },
    };
  }

  async function start(): Promise<void> {
    const access = (chain: FakeChain, txManager: TxManager): CassiniChain => ({
      reader: chain,
      txManager,
      startBlock: 0n,
      pollMs: 20,
      payout: walletOf("paid").address,
    });
    const address = walletOf("sends").address;
    const chains = new Map([
      [31337n, access(here, here.txManager(address))],
      [31338n, access(there, picky(there.txManager(address)))],
    ]);
    await operator.start({ lanes: [THERE, BACK], chains, peers: () => [] });
  }

  /** An outsider delivers the sent messages one by one with the public signatures: each leaves a record. */
  async function deliverOneByOne(): Promise<void> {
    const header = there.headerAt(there.head);
    const alice = attestationSigner("alice");
    const proof = quorumProof(genesis.signers, new Map([[alice.address, alice.signHeader(header, targetOf(BACK))]]));
    if (proof === undefined) throw new Error("no quorum");
    const leaves = there.sent.map(messageLeaf);
    const payout = walletOf("stranger").address;
    const stranger = here.txManager(payout);
    let accBefore = messageSeed(BACK);
    here.automine = false;
    for (const [index, message] of there.sent.entries()) {
      const messages = [encodeMessage(message)];
      const messagesAfter = leaves.slice(index + 1);
      const part = { accBefore, messages, messagesAfter, results: [], resultsAfter: [], payout };
      const data = GATEWAY.encodeFunctionData("deliver", [encodeDelivery({ header, ...proof, ...part })]);
      const call = { key: `${index}`, to: here.gateway, data, gasLimit: 1n };
      const { succeeded } = await stranger.submit(call, new AbortController().signal);
      if (!succeeded) throw new Error(`message ${index + 1} was not delivered`);
      accBefore = extend(accBefore, leaves[index] ?? "0x");
    }
    here.automine = true;
  }

  it("moves both directions on, though their leaves do not fit into one transaction", async () => {
    for (let index = 0; index < 500; index++) there.send();
    there.settle();
    await deliverOneByOne();
    here.send({ payload: `0x${"ab".repeat(48_000)}` });
    for (let index = 1; index < 2_048; index++) here.send({ gasLimit: 20_000n });
    here.settle();
    await start();
    const done = (): boolean => there.state.inSeq === 2_048n && there.state.knownAck === 500n;
    await until("the backlog is delivered and acknowledged", done, {
      details: () => JSON.stringify([`${there.state.inSeq}`, `${there.state.knownAck}`, offered.length]),
    });
    expect(offered.length).to.be.lessThan(40);
    expect(there.executed).to.have.length(2_048);
  });

  it("offers something else after each refusal, says when nothing is taken, and goes on once something is [CASSINI-8]", async () => {
    for (let index = 0; index < 17; index++) here.send();
    there.send();
    there.settle();
    await deliverOneByOne();
    here.settle();
    rejects = () => true;
    await start();
    await until("the operator reports a stuck delivery", () => operator.count("delivery_stuck") > 0, {
      details: () => `${offered.length} refused`,
    });
    const sizes = offered.map(({ messages, results }) => `${messages.length}:${results.length}`);
    const { rejections } = operator.events.find((event) => event.kind === "delivery_stuck") ?? { rejections: 0 };
    expect(sizes.slice(0, rejections)).to.deep.equal(["17:1", "17:0", "0:1", "16:0", "1:0"]);
    rejects = (data) => deliveryIn(data).messages.length > 16;
    await until(
      "17 messages are delivered and one is acknowledged",
      () => there.state.inSeq === 17n && there.state.knownAck === 1n,
      { details: () => `${there.state.inSeq} delivered, ${offered.length} offered` },
    );
    expect(there.executed).to.have.length(17);
  });

  it("delivers the rest where a stranger is faster with the first message", async () => {
    for (let index = 0; index < 60; index++) here.send({ gasLimit: 20_000n });
    here.settle();
    const payout = walletOf("stranger").address;
    const stranger = there.txManager(payout);
    meanwhile = async (offer) => {
      const messagesAfter = here.sent.slice(1).map(messageLeaf);
      const first = { ...offer, messages: offer.messages.slice(0, 1), messagesAfter, payout };
      const data = GATEWAY.encodeFunctionData("deliver", [encodeDelivery(first)]);
      await stranger.submit({ key: "faster", to: there.gateway, data, gasLimit: 1n }, new AbortController().signal);
    };
    await start();
    await until("60 messages are delivered", () => there.state.inSeq === 60n, {
      details: () => `${there.state.inSeq} delivered, ${offered.length} offered`,
    });
    expect([offered.length, there.transactions]).to.deep.equal([1, 2]);
    expect(there.executed).to.deep.equal(here.sent.map(({ seq }) => seq));
  });
});
