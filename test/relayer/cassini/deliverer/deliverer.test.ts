import { expect } from "chai";
import { LIVE_ACK_DELAY_MS } from "../../../../protocol/chains";
import { DeliveryScene, NAMES } from "../support/deliveryScene";
import { FAILING } from "../support/fakeChain";

describe("Deliverer: four validators on a simulated clock", () => {
  let scene: DeliveryScene;

  afterEach(() => scene.close());

  async function start(blockMs: number, ackDelayMs: number, offline: readonly string[] = []): Promise<void> {
    scene = await DeliveryScene.start({ blockMs, ackDelayMs, offline });
  }

  async function send(count: number, everyMs: number, payload = "0x1234"): Promise<void> {
    for (let index = 0; index < count; index++) {
      scene.here.send({ payload });
      scene.announce(scene.here);
      await scene.clock.advance(everyMs);
    }
  }

  const acknowledgedAt = (): number[] =>
    scene.submitted.filter(({ chain }) => chain === scene.here).map(({ time }) => time);

  for (const blockMs of [450, 3_000]) {
    it(`sends no duplicate with ${blockMs} ms blocks, although the order changes between messages`, async () => {
      await start(blockMs, 250);
      await send(4, 2_000);
      await send(3, 900);
      await scene.clock.advance(40_000);
      expect(scene.here.state.knownAck).to.equal(7n);
      expect(scene.submitted.filter(({ succeeded }) => !succeeded).length).to.equal(0);
    });
  }

  it("takes over from validators that are offline", async () => {
    await start(3_000, 250, NAMES.slice(1));
    await send(1, 90_000);
    expect(scene.here.state.knownAck).to.equal(1n);
  });

  it("makes at most three calls per validator to deliver and acknowledge one message, and none when idle", async () => {
    await start(450, LIVE_ACK_DELAY_MS);
    await send(1, 80_000);
    expect(scene.here.state.knownAck).to.equal(1n);
    const { calls } = scene;
    expect(calls).to.be.at.most(3 * NAMES.length);
    await scene.clock.advance(60_000);
    expect(scene.calls).to.equal(calls);
  });

  it("acknowledges ten messages a minute in one transaction, a minute after the first", async () => {
    await start(450, LIVE_ACK_DELAY_MS);
    await send(12, 6_000);
    expect(acknowledgedAt()).to.have.length(1);
    expect(acknowledgedAt()[0]).to.be.within(60_000, 64_000);
    expect(Number(scene.here.state.knownAck)).to.be.at.least(10);
  });

  it("acknowledges a failed message at once, together with those that are waiting", async () => {
    await start(450, LIVE_ACK_DELAY_MS);
    await send(1, 30_000);
    await send(1, 8_000, FAILING);
    expect(scene.here.state.knownAck).to.equal(2n);
    expect(acknowledgedAt()).to.have.length(1);
  });

  it("sends a waiting acknowledgment with a message in its direction", async () => {
    await start(450, LIVE_ACK_DELAY_MS);
    await send(1, 30_000);
    scene.there.send();
    scene.announce(scene.there);
    await scene.clock.advance(5_000);
    expect(scene.here.state).to.include({ inSeq: 1n, knownAck: 1n });
    expect(acknowledgedAt()).to.have.length(1);
  });
});
