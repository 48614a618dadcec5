import { expect } from "chai";
import { decodeInput } from "../../../protocol/game/liveMessages";
import type { LiveRules } from "../../../sdk/live/liveRules";
import { Lock } from "../../../sdk/live/lock";
import { Predictor } from "../../../sdk/live/predictor";
import {
  MOCK_INPUTS,
  MOCK_TICKS,
  SimulatedMatch,
  mockLiveRules,
  type Connection,
  type SimulatedSeat,
} from "../../support/live/simulatedMatch";

const COUNTDOWN_MS = 3_500;
const NEARBY: Connection = { delayMs: 20, jitterMs: 10 };
const USUAL: Connection = { delayMs: 50, jitterMs: 20 };
const DISTANT: Connection = { delayMs: 150, jitterMs: 40 };
const ERRATIC: Connection = { delayMs: 50, jitterMs: 100 };
const LOSSY: Connection = { delayMs: 50, jitterMs: 20, lossPercent: 2 };

/** Lets each seat change its input about five times a second. */
const steer = (match: SimulatedMatch) => (): void => {
  for (const seat of match.seats) if (match.random.below(200) === 0) seat.input = match.random.below(256);
};

const framesOf = ({ received }: SimulatedSeat) => received.filter((message) => message.type === "frame");

describe("Predictor", () => {
  let rules: LiveRules;

  before(async () => {
    rules = await mockLiveRules();
  });

  for (const [name, connections] of Object.entries({
    "no delay": [
      { delayMs: 0, jitterMs: 0 },
      { delayMs: 0, jitterMs: 0 },
    ],
    "unequal delays": [NEARBY, DISTANT],
    "jitter and loss": [ERRATIC, LOSSY, USUAL],
    "four different connections": [NEARBY, DISTANT, ERRATIC, LOSSY],
  })) {
    it(`ends with the referee's world and verdict on every page, with ${name} and reconnections [LIVE-5]`, () => {
      const match = new SimulatedMatch(rules, connections);
      match.run(COUNTDOWN_MS);
      for (let outage = 0; outage < 6; outage++) {
        const seat = match.random.below(connections.length);
        match.run(700, steer(match));
        match.setOnline(seat, false);
        match.run(match.random.below(900), steer(match));
        match.setOnline(seat, true);
      }
      match.run(15_000, steer(match));

      expect(match.room.result?.type).to.equal("verdict");
      for (const { predictor, received, shown } of match.seats) {
        expect(received.at(-1)).to.deep.equal(match.room.result);
        expect(shown).to.deep.equal({ tick: MOCK_TICKS, world: match.room.world });
        expect(predictor.hasDiverged).to.equal(false);
      }
    });
  }

  for (const [name, connection] of Object.entries({ NEARBY, USUAL, DISTANT, ERRATIC, LOSSY })) {
    it(`stamps at least nine in ten inputs so that they arrive in time, if the connection is ${name.toLowerCase()}`, () => {
      const match = new SimulatedMatch(rules, [connection, connection]);
      const seat = match.seats[0]!;
      match.seats[1]!.input = MOCK_INPUTS.neverEnd;
      match.run(COUNTDOWN_MS + 1_000);
      match.run(30_000, steer(match));

      const frames = framesOf(seat);
      const stamps = seat.sent.map(({ bytes }) => decodeInput(bytes)!.stamp);
      const sealed = stamps.filter((stamp) => stamp > 0 && stamp <= frames.length);
      const late = sealed.filter((stamp) => frames[stamp - 1]!.stamps[0]! < stamp);
      expect(sealed.length).to.be.above(300);
      expect(late.length / sealed.length).to.be.below(0.1);
      // Stamping further ahead than necessary would also be in time, but would lengthen every rollback.
      const roundTripTicks = (2 * (connection.delayMs + connection.jitterMs) * 30) / 1_000;
      expect(seat.shown!.tick - seat.predictor.confirmed!.tick).to.be.at.most(Math.ceil(roundTripTicks) + 1);
    });
  }

  for (const directions of [["up"], ["down"], ["up", "down"]] as const) {
    it(`returns to its usual input delay within a second of each stall, if the link stalls ${directions.join(" and ")}`, () => {
      const match = new SimulatedMatch(rules, [NEARBY, NEARBY]);
      const seat = match.seats[0]!;
      match.seats[1]!.input = MOCK_INPUTS.neverEnd;
      match.run(COUNTDOWN_MS + 500);
      for (const stallMs of [300, 1_000, 600, 2_500, 450]) {
        for (const direction of directions) seat[direction].stall(match.now + stallMs);
        match.run(stallMs + 1_000);
        match.run(1_000, () => {
          const { stamp } = decodeInput(seat.sent.at(-1)!.bytes)!;
          expect(stamp - match.room.tick, `ticks ahead after ${stallMs} ms`).to.be.at.most(4);
        });
      }
    });
  }

  it("shows worlds that the referee later confirms, as long as the other seats keep their inputs", () => {
    const steady = { delayMs: 80, jitterMs: 0 };
    const match = new SimulatedMatch(rules, [steady, steady]);
    const seat = match.seats[0]!;
    match.run(COUNTDOWN_MS + 1_000);
    const predicted = new Map<number, Uint8Array>();
    const confirmed = new Map<number, Uint8Array>();
    match.run(3_000, () => {
      if (match.now % 150 === 0) seat.input = match.random.below(256);
      if (!predicted.has(seat.shown!.tick)) predicted.set(seat.shown!.tick, seat.shown!.world);
      confirmed.set(match.room.tick, match.room.world!);
    });

    expect(seat.shown!.tick).to.be.above(seat.predictor.confirmed!.tick + 2);
    const compared = [...predicted].filter(([tick]) => confirmed.has(tick));
    expect(compared.length).to.be.above(80);
    for (const [tick, world] of compared) expect(world, `tick ${tick}`).to.deep.equal(confirmed.get(tick));
  });

  it("applies an input that was set during the countdown to the first tick", () => {
    const match = new SimulatedMatch(rules, [DISTANT, USUAL]);
    match.run(2_500);
    match.seats[0]!.input = 7;
    match.run(1_500);
    expect(framesOf(match.seats[1]!)[0]).to.deep.include({ tick: 1, inputs: [7, 0] });
  });

  it("sends a message at least every 100 ms, and stays within the referee's rate limit if the input always changes", () => {
    const match = new SimulatedMatch(rules, [USUAL, USUAL]);
    const busy = match.seats[1]!;
    match.run(12_000, () => {
      busy.input = match.now % 251;
    });

    const times = match.seats[0]!.sent.map(({ at }) => at);
    const gaps = times.slice(1).map((time, index) => time - times[index]!);
    expect(Math.max(...gaps)).to.be.at.most(100);
    for (let second = 0; second < 12; second++) {
      expect(busy.sent.filter(({ at }) => Math.floor(at / 1_000) === second).length).to.be.at.most(40);
    }
  });

  it("stands still 13 ticks after the last frame if frames stop arriving", () => {
    const match = new SimulatedMatch(rules, [USUAL, USUAL]);
    const seat = match.seats[0]!;
    match.run(COUNTDOWN_MS + 1_000);
    match.setOnline(0, false);
    match.run(3_000);
    expect(seat.shown!.tick).to.equal(seat.predictor.confirmed!.tick + 13);
  });

  it("agrees with the referee after its own input has made the rules revert", () => {
    const match = new SimulatedMatch(rules, [USUAL, USUAL]);
    match.run(COUNTDOWN_MS + 1_000);
    match.seats[0]!.input = MOCK_INPUTS.overflow;
    match.run(12_000);
    expect(match.seats[0]!.shown?.world).to.deep.equal(match.room.world);
    expect(match.seats[0]!.predictor.hasDiverged).to.equal(false);
  });

  describe("with a dishonest referee", () => {
    const FIRST_WINS = [10_000n, 0n];
    let predictor: Predictor;

    beforeEach(() => {
      predictor = new Predictor(rules, 0, 2, () => undefined);
      predictor.receive({ type: "snapshot", tick: 0, startsIn: 0, world: rules.begin(2)! });
      predictor.receive({ type: "frame", tick: 1, inputs: [5, 0], stamps: [1, 1] });
    });

    const finish = (): void =>
      predictor.receive({ type: "frame", tick: 2, inputs: [MOCK_INPUTS.endNow, 0], stamps: [2, 2] });

    it("accepts the verdict that its own simulation gives", () => {
      finish();
      predictor.receive({ type: "verdict", move: new Lock(2).verdict(FIRST_WINS) });
      expect(predictor.hasDiverged).to.equal(false);
    });

    it("reports a verdict that divides the pot differently [LIVE-6]", () => {
      finish();
      predictor.receive({ type: "verdict", move: new Lock(2).verdict([9_900n, 100n]) });
      expect(predictor.hasDiverged).to.equal(true);
    });

    it("reports a verdict that arrives before the match is over [LIVE-6]", () => {
      predictor.receive({ type: "verdict", move: new Lock(2).verdict(FIRST_WINS) });
      expect(predictor.hasDiverged).to.equal(true);
    });

    it("reports a snapshot that changes a tick which it has simulated [LIVE-6]", () => {
      predictor.receive({ type: "snapshot", tick: 1, startsIn: 3, world: rules.begin(2)! });
      expect(predictor.hasDiverged).to.equal(true);
    });

    it("reports a snapshot that takes the match back to an earlier tick [LIVE-6]", () => {
      predictor.receive({ type: "snapshot", tick: 0, startsIn: 3, world: rules.begin(2)! });
      expect(predictor.hasDiverged).to.equal(true);
    });

    it("reports a frame that repeats a sealed tick with other inputs [LIVE-6]", () => {
      predictor.receive({ type: "frame", tick: 1, inputs: [0, 9], stamps: [1, 1] });
      expect(predictor.hasDiverged).to.equal(true);
    });
  });
});
