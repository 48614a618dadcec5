import { expect } from "chai";
import { BLOCK_MS, CountedNetwork } from "./support/countedNetwork";

/** Four sweeps. It is long enough for a message and its acknowledgment. */
const WINDOW_MS = 96_000;

describe("A validator's RPC requests for messaging, on a simulated clock", () => {
  let network: CountedNetwork;
  let idle: number;

  const lane = () => network.home.lane(network.remote);

  /** Sends messages, and returns the requests above idle for each of them. */
  async function requestsPerMessage(transactions: number, messages: number): Promise<number> {
    const requests = await network.count(async () => {
      for (let sent = 0; sent < transactions; sent++) await network.home.send(network.remote, messages);
      await network.run(WINDOW_MS);
    });
    const { outSeq, ackSeq } = await lane();
    expect(ackSeq).to.equal(outSeq);
    return (requests - idle) / (transactions * messages);
  }

  before(async () => {
    network = await CountedNetwork.start();
    await network.run(30_000);
    idle = await network.count(() => network.run(WINDOW_MS));
  });
  afterEach(() => {
    const failures = network.operators.flatMap(({ events }) => events.filter(({ kind }) => kind.endsWith("failed")));
    expect(failures).to.deep.equal([]);
  });
  after(() => network.stop());

  it("are at most 50 per idle minute on two chains", () => {
    expect((idle * 60_000) / WINDOW_MS).to.be.within(30, 50);
  });

  it("are at most 55 for a single message", async () => {
    expect(await requestsPerMessage(1, 1)).to.be.within(20, 55);
  });

  it("are at most 1.3 per message in a burst of 200", async () => {
    expect(await requestsPerMessage(4, 50)).to.be.at.most(1.3);
  });

  it("deliver a message within six blocks, wherever it falls between hints and lane headers", async () => {
    for (let pause = 1; pause <= 4; pause++) {
      await network.run(pause * BLOCK_MS);
      await network.home.send(network.remote);
      await network.run(6 * BLOCK_MS);
      expect((await network.remote.lane(network.home)).inSeq).to.equal((await lane()).outSeq);
    }
  });
});
