import { expect } from "chai";
import { ABSENT, MAX_TICKS, TICKS_PER_SECOND, percentsIn } from "../../../protocol/game/live";
import { decodeRefereeMessage, encodeInput, type RefereeMessage } from "../../../protocol/game/liveMessages";
import { liveRulesOfCode, type LiveRules } from "../../../sdk/live/liveRules";
import { Lock } from "../../../sdk/live/lock";
import { Room } from "../../../sdk/live/room";
import { MOCK_INPUTS, MOCK_TICKS, mockLiveRules } from "../../support/live/simulatedMatch";

/** A room whose seats are connected without delay. */
class Match {
  readonly room: Room;
  readonly received: readonly RefereeMessage[][];

  constructor(rules: LiveRules, seats = 2) {
    this.room = new Room(rules, new Lock(seats));
    this.received = Array.from({ length: seats }, () => []);
    for (const seat of this.received.keys()) this.connect(seat);
  }

  connect(seat: number): void {
    this.room.connect(seat, (bytes) => this.received[seat]!.push(decodeRefereeMessage(bytes)!));
  }

  send(seat: number, stamp: number, input: number): boolean {
    return this.room.receive(seat, encodeInput({ stamp, input }));
  }

  /** Runs steps, before each of which every seat with a defined input sends it for the next tick. */
  run(steps: number, inputs: readonly (number | undefined)[]): void {
    for (let step = 0; step < steps; step++) {
      inputs.forEach((input, seat) => input === undefined || this.send(seat, this.room.tick + 1, input));
      this.room.step();
    }
  }

  /** Runs the countdown with all seats present. */
  start(): this {
    this.run(3 * TICKS_PER_SECOND + 1, Array<number>(this.received.length).fill(0));
    return this;
  }

  /** The inputs of each tick, as the first seat has received them. */
  get sealed(): readonly (readonly number[])[] {
    return this.received[0]!.flatMap((message) => (message.type === "frame" ? [message.inputs] : []));
  }

  get percents(): readonly number[] | undefined {
    const { result } = this.room;
    return result?.type === "verdict" ? percentsIn(result.move) : undefined;
  }
}

describe("Room", () => {
  let rules: LiveRules;

  before(async () => {
    rules = await mockLiveRules();
  });

  describe("inputs", () => {
    it("reveals nothing about an input until its tick is sealed [LIVE-3]", () => {
      const match = new Match(rules).start();
      match.send(1, 3, 77);
      match.connect(0);
      match.run(2, []);
      expect(match.sealed).to.deep.equal([
        [0, 0],
        [0, 0],
      ]);
      match.run(1, []);
      expect(match.sealed[2]).to.deep.equal([0, 77]);
    });

    it("applies a late input from the next tick, and only to its sender's seat [LIVE-3]", () => {
      const match = new Match(rules).start();
      match.run(5, [1]);
      const { world } = match.room;
      match.send(1, 2, 9);
      expect(match.room.world).to.equal(world);
      match.run(1, []);
      expect(match.sealed.slice(4)).to.deep.equal([
        [1, 0],
        [1, 9],
      ]);
    });

    it("counts an old or repeated stamp only as a sign of life [LIVE-3]", () => {
      const match = new Match(rules).start();
      match.send(1, 4, 1);
      for (let step = 0; step < 40; step++) {
        match.send(1, 4, 2);
        match.send(1, 3, 3);
        match.run(1, [0]);
      }
      expect(new Set(match.sealed.slice(3).map((inputs) => inputs[1]))).to.deep.equal(new Set([1]));
    });

    it("rejects a message that is not four bytes long or is stamped more than 32 ticks ahead", () => {
      const match = new Match(rules).start();
      expect([0, 3, 5].map((length) => match.room.receive(0, new Uint8Array(length)))).to.deep.equal([
        false,
        false,
        false,
      ]);
      expect(match.send(0, 33, 0)).to.equal(false);
      expect(match.send(0, 32, 0)).to.equal(true);
    });

    it("makes a seat absent after 15 ticks of silence, and restores its input when it returns", () => {
      const match = new Match(rules).start();
      match.run(1, [0, 5]);
      match.run(15, [0]);
      match.run(1, [0, 6]);
      expect(match.sealed.map((inputs) => inputs[1])).to.deep.equal([...Array<number>(15).fill(5), ABSENT, 6]);
    });
  });

  describe("pauses", () => {
    it("counts down from three once all seats are present", () => {
      const match = new Match(rules).start();
      const seconds = match.received[0]!.map((message) => message.type === "snapshot" && message.startsIn);
      expect(seconds).to.deep.equal([15, 3, 2, 1, 0]);
      expect(match.room.tick).to.equal(0);
    });

    it("finishes the match without a pause if only one seat leaves [LIVE-4]", () => {
      const match = new Match(rules).start();
      match.run(MOCK_TICKS, [1]);
      expect(match.percents).to.deep.equal([100, 0]);
    });

    it("gives the first seat that returns from a common outage no head start within 15 seconds [LIVE-4]", () => {
      const match = new Match(rules).start();
      match.run(100, []);
      const pausedAt = match.room.tick;
      expect(pausedAt).to.be.at.most(15);
      match.run(15 * TICKS_PER_SECOND, [1]);
      expect(match.room.tick).to.equal(pausedAt);
      match.run(1, [1]);
      expect(match.sealed.at(-1)).to.deep.equal([1, ABSENT]);
    });

    it("resumes three seconds after the last seat has returned [LIVE-4]", () => {
      const match = new Match(rules).start();
      match.run(100, []);
      const pausedAt = match.room.tick;
      match.run(5 * TICKS_PER_SECOND, [1]);
      match.run(3 * TICKS_PER_SECOND + 1, [1, 2]);
      expect(match.room.tick).to.equal(pausedAt);
      match.run(1, [1, 2]);
      expect(match.sealed.at(-1)).to.deep.equal([1, 2]);
    });

    it("gives a seat that returns at the end of the wait the whole countdown [LIVE-4]", () => {
      const match = new Match(rules);
      match.run(15 * TICKS_PER_SECOND - 1, [1]);
      match.run(3 * TICKS_PER_SECOND, [1, 2]);
      expect(match.room.tick).to.equal(0);
    });

    it("starts within 18 seconds although a seat keeps leaving and returning [LIVE-4]", () => {
      const match = new Match(rules);
      for (let second = 0; second < 19; second++) {
        match.run(1, [1, 2]);
        match.run(TICKS_PER_SECOND - 1, [1]);
      }
      expect(match.room.tick).to.be.above(0);
    });

    it("sends a snapshot every second of a pause, so that a page can tell it from a dead connection", () => {
      const match = new Match(rules);
      match.run(10 * TICKS_PER_SECOND, []);
      expect(match.received[0]).to.have.lengthOf(11);
    });
  });

  describe("results", () => {
    it("gives the remainder of a three-way tie to the first of the largest shares", () => {
      const match = new Match(rules, 4).start();
      match.run(MOCK_TICKS, [0, 1, 1, 1]);
      expect(match.percents).to.deep.equal([0, 33, 33, 34]);
    });

    it("sends the final world and the same verdict to a seat that connects after the end", () => {
      const match = new Match(rules).start();
      match.run(MOCK_TICKS + 10, [1, 0]);
      match.room.cancel("OUT_OF_TIME");
      match.connect(0);
      expect(match.received[0]!.slice(-3)).to.deep.equal([
        match.room.result,
        { type: "snapshot", tick: MOCK_TICKS, startsIn: 0, world: match.room.world },
        match.room.result,
      ]);
      expect(match.percents).to.deep.equal([100, 0]);
    });

    for (const name of ["overflow", "breakStanding"] as const) {
      for (const loser of [0, 1]) {
        it(`pays the winner if seat ${loser} is losing and sends the input "${name}", which the rules reject [LIVE-7]`, () => {
          const match = new Match(rules).start();
          const inputs = [1, 1].with(loser, MOCK_INPUTS[name]);
          match.run(MOCK_TICKS, inputs);
          expect(match.sealed.at(-1)).to.deep.equal([1, 1].with(loser, ABSENT));
          expect(match.percents).to.deep.equal([100, 100].with(loser, 0));
        });
      }
    }

    it("runs a tick with all seats absent if two seats send inputs that the rules reject [LIVE-7]", () => {
      const match = new Match(rules, 3).start();
      match.run(1, [1, 0, 0]);
      match.run(MOCK_TICKS, [1, MOCK_INPUTS.overflow, MOCK_INPUTS.overflow]);
      expect(match.sealed.at(-1)).to.deep.equal([ABSENT, ABSENT, ABSENT]);
      expect(match.percents).to.deep.equal([100, 0, 0]);
    });

    it("issues no verdict if the rules revert with every input", () => {
      const match = new Match(rules).start();
      match.run(2, [1, MOCK_INPUTS.breakWorld]);
      expect(match.received[0]!.at(-1)).to.deep.equal({ type: "cancelled", reason: "RULES_FAILED" });
    });

    it("issues no verdict if the match is not over after 9,000 ticks", () => {
      const match = new Match(rules).start();
      match.run(MAX_TICKS + 5, [1, MOCK_INPUTS.neverEnd]);
      expect(match.room.tick).to.equal(MAX_TICKS);
      expect(match.room.result).to.deep.equal({ type: "cancelled", reason: "RULES_FAILED" });
    });

    it("issues no verdict if the rules cannot begin the match", async () => {
      const alwaysReverts = await liveRulesOfCode("0x5f5ffd");
      const match = new Match(alwaysReverts).start();
      expect(match.received[0]).to.deep.equal([{ type: "cancelled", reason: "RULES_FAILED" }]);
    });

    it("issues no verdict after it has been cancelled", () => {
      const match = new Match(rules).start();
      match.room.cancel("OUT_OF_TIME");
      match.run(MOCK_TICKS, [1, 0]);
      expect(match.received[0]!.at(-1)).to.deep.equal({ type: "cancelled", reason: "OUT_OF_TIME" });
    });
  });
});
