import { expect } from "chai";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { messageLeaf } from "../../../protocol/crosschain/message";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { until } from "../../support/until";
import { walletOf } from "../../support/scenes/operators";
import { BacklogScene, deliveryIn } from "./support/backlogScene";

describe("Deliverer: message backlog", () => {
  let scene: BacklogScene;

  beforeEach(() => {
    scene = new BacklogScene();
  });

  afterEach(() => scene.operator.close());

  it("tries other subsets of the backlog after a revert, reports delivery_stuck if all revert, and resumes once one succeeds [CASSINI-8]", async () => {
    const { here, there, operator, offered } = scene;
    for (let index = 0; index < 17; index++) here.send();
    there.send();
    there.settle();
    await scene.deliverOneByOne();
    here.settle();
    scene.rejects = () => true;
    await scene.start();
    await until("the operator reports a stuck delivery", () => operator.count("delivery_stuck") > 0, {
      details: () => `${offered.length} refused`,
    });
    const sizes = offered.map(({ messages, results }) => `${messages.length}:${results.length}`);
    const { rejections } = operator.events.find((event) => event.kind === "delivery_stuck") ?? { rejections: 0 };
    expect(sizes.slice(0, rejections)).to.deep.equal(["17:1", "17:0", "0:1", "16:0", "1:0"]);
    scene.rejects = (data) => deliveryIn(data).messages.length > 16;
    await until(
      "17 messages are delivered and one is acknowledged",
      () => there.state.inSeq === 17n && there.state.knownAck === 1n,
      { details: () => `${there.state.inSeq} delivered, ${offered.length} offered` },
    );
    expect(there.executed).to.have.length(17);
  });

  it("delivers the remaining messages if another account front-runs the delivery with only the first message", async () => {
    const { here, there, offered } = scene;
    for (let index = 0; index < 60; index++) here.send({ gasLimit: 20_000n });
    here.settle();
    const payout = walletOf("stranger").address;
    const stranger = there.txManager(payout);
    scene.meanwhile = async (offer) => {
      const messagesAfter = here.sent.slice(1).map(messageLeaf);
      const first = { ...offer, messages: offer.messages.slice(0, 1), messagesAfter, payout };
      const data = GATEWAY.encodeFunctionData("deliver", [encodeDelivery(first)]);
      await stranger.submit({ key: "faster", to: there.gateway, data, gasLimit: 1n }, new AbortController().signal);
    };
    await scene.start();
    await until("60 messages are delivered", () => there.state.inSeq === 60n, {
      details: () => `${there.state.inSeq} delivered, ${offered.length} offered`,
    });
    expect([offered.length, there.transactions]).to.deep.equal([1, 2]);
    expect(there.executed).to.deep.equal(here.sent.map(({ seq }) => seq));
  });
});
