import { expect } from "chai";
import { encodeTransaction } from "../../../../../protocol/layer2/transactions/transactions";
import { NO_HALT } from "../../../../../protocol/layer2/transition/gameClock";
import { Reachability, STALL_MS } from "../../../../../relayer/layer2/sequencer/intake/outages";
import { Timeouts } from "../../../../../relayer/layer2/sequencer/intake/timeouts";
import { rejected } from "../../../../../relayer/layer2/sequencer/rejections";
import { stallLog } from "../../../../support/layer2/logFaults";
import { retriableError } from "../../../../../runtime/errors";
import { type StartOptions } from "../../../../support/layer2/sequencer";
import { SequencerScene, gameLeaf, runningSession } from "../../../../support/layer2/sequencerScene";
import { until } from "../../../../support/until";

describe("Sequencer Reachability: whether the sequencer can be reached at its public URL", () => {
  it("reports reachable after three successful probes in a row, until a probe fails or is overdue", () => {
    let now = 0;
    const reachability = new Reachability({ monotonic: () => now });
    const after = (hasSucceeded: boolean, milliseconds = 1_000): boolean => {
      now += milliseconds;
      reachability.record(hasSucceeded);
      return reachability.isReachable;
    };
    const results = [true, true, true, false, true, true, true].map((each) => after(each));
    expect(results).to.deep.equal([false, false, true, false, false, false, true]);
    now += 5_000;
    expect([reachability.isReachable, after(true, 0)]).to.deep.equal([false, false]);
  });
});

describe("Sequencer: grace period for move timeouts after an outage", () => {
  /** Returns the second in which a player who never moves is timed out, if that happens within a day. */
  async function timedOutAt(moveSeconds: number, each: (second: number, timeouts: Timeouts) => boolean) {
    let second = 0;
    let at = undefined as number | undefined;
    const session = { ...runningSession(10_000), moveSeconds, deadline: BigInt(moveSeconds) };
    const clock = { now: () => 1_000 * second, monotonic: () => 1_000 * second };
    const timeouts = new Timeouts((index) => (index === 1 ? session : gameLeaf(index)), clock, 1);
    const reachability = new Reachability(clock);
    timeouts.update([{ index: 1, after: session }]);
    for (; second < 86_400 && at === undefined; second++) {
      reachability.record(each(second, timeouts));
      const header = { time: BigInt(second), queueTime: BigInt(second), movesHalt: NO_HALT };
      if (!reachability.isReachable) timeouts.suspend();
      else {
        await timeouts.round(header, async () => {
          at = second;
          return { hash: undefined, rejected: rejected("BUSY") };
        });
      }
    }
    return at;
  }

  it("eventually times out an idle player even if the sequencer is unreachable for 12 of every 37 seconds [SEQ-8]", async () => {
    // The sequencer is available for 22 seconds of each period, so a minute takes until the third period.
    expect(await timedOutAt(60, (second) => second % 37 >= 12)).to.be.within(60 + 2 * 37, 60 + 3 * 37);
  });

  it("eventually times out an idle player at a table with one-hour turns, even if a short outage recurs every 15 minutes [SEQ-8]", async () => {
    expect(await timedOutAt(3_600, (second) => second % 900 >= 12)).to.be.within(3_600 + 960, 3_600 + 1_020);
  });

  it("delays a timeout by a full turn after an outage of only one second [SEQ-8]", async () => {
    expect(await timedOutAt(60, (second) => second !== 59)).to.be.above(120);
  });

  it("postpones a timeout for as long as a table's moves are constantly rejected, but only briefly if rejections are occasional", async () => {
    const rejecting = (isNow: (second: number) => boolean) =>
      timedOutAt(60, (second, timeouts) => {
        if (isNow(second)) timeouts.rejected(1);
        return true;
      });
    expect(await rejecting((second) => second < 500)).to.be.above(559);
    expect(await rejecting((second) => second % 40 === 0)).to.be.within(120, 160);
  });
});

describe("Sequencer: outages at a table with one-minute turns", () => {
  let scene: SequencerScene;
  let session: number;

  afterEach(() => scene.stop());

  const timeOut = (): Promise<string> => scene.submit(encodeTransaction({ kind: "SessionTimeout", session }));

  /** Lets time pass in steps of two seconds, each with the result of a probe. */
  async function probe(seconds: number, hasSucceeded: boolean): Promise<void> {
    for (let left = seconds; left > 0; left -= 2) {
      scene.jump(2);
      scene.running.sequencer.health.probed(hasSucceeded);
      await scene.polled();
    }
  }

  /** Starts the table after the grace period of the sequencer's own start. */
  async function begin(options: StartOptions = {}): Promise<void> {
    scene = await SequencerScene.open(2, options);
    await probe(70, true);
    session = await scene.table(0, 1, { moveSeconds: 60, lifeSeconds: 6_000 });
  }

  /** Checks that the player gets another turn after the outage, and is timed out after that. */
  async function expectGrace(): Promise<void> {
    await probe(56, true);
    expect(await timeOut()).to.equal("WRONG_TIME");
    await probe(20, true);
    await scene.reaches(session, { kind: "FinishedSession" });
  }

  it("times out an idle player promptly while the reachability probe succeeds", async () => {
    await begin({ isProbed: true });
    await probe(66, true);
    await scene.reaches(session, { kind: "FinishedSession" });
  });

  it("rejects timeouts with WRONG_TIME while the sequencer is unreachable for 70 seconds, and grants another turn afterward [SEQ-8]", async () => {
    await begin({ isProbed: true });
    await probe(70, false);
    expect([scene.running.sequencer.health.probed(false), await timeOut()]).to.deep.equal([
      "unreachable",
      "WRONG_TIME",
    ]);
    await expectGrace();
  });

  it("rejects a timeout and still accepts the late move after a brief probe failure [SEQ-8]", async () => {
    await begin({ isProbed: true });
    await probe(58, true);
    await probe(4, false);
    expect(await timeOut()).to.equal("WRONG_TIME");
    expect(await scene.move(0, session)).to.equal("taken");
  });

  it("rejects a timeout if the reachability probe's results stop arriving [SEQ-8]", async () => {
    await begin({ isProbed: true });
    await scene.pass(70);
    expect(await timeOut()).to.equal("WRONG_TIME");
  });

  it("rejects a timeout after writes to its log have stalled for 64 seconds [SEQ-8]", async () => {
    await begin({ stallMs: STALL_MS });
    const stall = stallLog(
      scene.running.sequencer,
      () => (scene.leaf(session) as { state: Uint8Array }).state[0] === 1,
    );
    const moved = scene.move(0, session);
    try {
      await until("a write waits for the stalled log", () => stall.waiting > 0);
      await scene.pass(64);
      expect(scene.running.sequencer.health.probed(true)).to.equal("stalled");
    } finally {
      stall.resume();
    }
    expect(await moved).to.equal("taken");
    await scene.posted();
    await probe(10, true);
    expect(await timeOut()).to.equal("WRONG_TIME");
  });

  it("rejects moves with L1_UNAVAILABLE while L1 cannot be read, and grants another turn afterward [SEQ-8]", async () => {
    await begin();
    await scene.posted();
    const { chain, running } = scene;
    const queue = chain.queue.bind(chain);
    chain.queue = () => queue(0n, 0).then(() => Promise.reject(retriableError("no endpoint responds")));
    await scene.polled();
    const waiting = scene.sign(0, scene.moving(session));
    await scene.pass(70);
    expect(running.sequencer.health.probed(true)).to.equal("layer1");
    expect([await scene.submit(waiting), await scene.pay(1)]).to.deep.equal(["L1_UNAVAILABLE", "L1_UNAVAILABLE"]);
    chain.queue = queue;
    await scene.polled();
    expect(await scene.pay(1)).to.equal("taken");
    await expectGrace();
  });

  it("gives a player another turn before a timeout if their move was rejected with BUSY because the mempool was full [SEQ-8]", async () => {
    const mempool = { transactions: 16, bytes: 4_096 };
    await begin({ mempool });
    await probe(58, true);
    mempool.transactions = 0;
    expect(await scene.move(0, session)).to.equal("BUSY");
    mempool.transactions = 16;
    await expectGrace();
  });
});
