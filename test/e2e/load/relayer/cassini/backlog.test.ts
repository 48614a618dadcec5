import { expect } from "chai";
import { BacklogScene } from "../../../../relayer/cassini/support/backlogScene";
import { until } from "../../../../support/until";

describe("Deliverer (the relayer role that submits messages): a lane with the maximum backlog", () => {
  let scene: BacklogScene;

  beforeEach(() => {
    scene = new BacklogScene();
  });

  afterEach(() => scene.operator.close());

  it("delivers 2,048 messages and 500 acknowledgments even though their hashes do not fit into one transaction", async () => {
    const { here, there, offered } = scene;
    for (let index = 0; index < 500; index++) there.send();
    there.settle();
    await scene.deliverOneByOne();
    here.send({ payload: `0x${"ab".repeat(48_000)}` });
    for (let index = 1; index < 2_048; index++) here.send({ gasLimit: 20_000n });
    here.settle();
    await scene.start();
    const done = (): boolean => there.state.inSeq === 2_048n && there.state.knownAck === 500n;
    await until("the backlog is delivered and acknowledged", done, {
      details: () => JSON.stringify([`${there.state.inSeq}`, `${there.state.knownAck}`, offered.length]),
    });
    expect(offered.length).to.be.lessThan(40);
    expect(there.executed).to.have.length(2_048);
  });
});
