import { expect } from "chai";
import {
  HEADINGS,
  KEEP_GOING,
  lightCyclesBot,
  plannedHeading,
  readLightCycles,
  steer,
} from "../../../sdk/games/lightCycles";
import type { LiveRules } from "../../../sdk/live/liveRules";
import { LightCyclesMatch, lightCyclesRules } from "../../support/games/lightCyclesMatch";
import { SimulatedMatch } from "../../support/live/simulatedMatch";

const { up, right, down, left } = HEADINGS;

describe("Light cycles: inputs and bot", () => {
  let rules: LiveRules;

  before(async () => {
    rules = await lightCyclesRules();
  });

  const start = (): LightCyclesMatch =>
    new LightCyclesMatch(rules, 2).place([
      [10, 10, right],
      [0, 27, right],
    ]);

  it("leaves the input unchanged for a turn that goes straight on, reverses, or would be the fourth to wait", () => {
    const cycle = start().view.cycles[0]!;
    expect([steer(KEEP_GOING, cycle, right), steer(KEEP_GOING, cycle, left)]).to.deep.equal([KEEP_GOING, KEEP_GOING]);
    const one = steer(KEEP_GOING, cycle, up);
    expect(steer(one, cycle, down)).to.equal(one);
    const three = steer(steer(one, cycle, left), cycle, down);
    expect(plannedHeading(three, cycle)).to.equal(down);
    expect(steer(three, cycle, right)).to.equal(three);
  });

  it("continues the count of turns from the world if a reload has reset the input", () => {
    const match = start();
    match.turn(0, up, right);
    match.step(2);
    match.inputs[0] = KEEP_GOING;
    match.turn(0, down);
    expect(match.step().cycles[0]).to.include({ heading: down, turns: 3 });
  });

  it("turns the bot away from a corner, and requests that turn only once", () => {
    const match = new LightCyclesMatch(rules, 2).place([
      [26, 0, right],
      [0, 27, right],
    ]);
    const view = match.step();
    const input = lightCyclesBot(view, 0, KEEP_GOING);
    expect(plannedHeading(input, view.cycles[0]!)).to.equal(down);
    expect(lightCyclesBot(view, 0, input)).to.equal(input);
  });

  for (const roundTripMs of [0, 100, 200]) {
    it(`keeps most rounds between two bots going until the arena shrinks at a round trip of ${roundTripMs} ms`, () => {
      const connection = { delayMs: roundTripMs / 2, jitterMs: roundTripMs / 10 };
      const match = new SimulatedMatch(rules, [connection, connection]);
      const roundSteps: number[] = [];
      while (match.room.result === undefined) {
        match.run(8);
        for (const [index, seat] of match.seats.entries()) {
          if (seat.shown) seat.input = lightCyclesBot(readLightCycles(seat.shown.world), index, seat.input);
        }
        const { round, steps } = readLightCycles(match.room.world!);
        roundSteps[round] = steps;
      }
      expect(match.room.result.type).to.equal("verdict");
      expect(roundSteps.filter((steps) => steps >= 60).length).to.be.above(roundSteps.length / 2);
    });
  }
});
