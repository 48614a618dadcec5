import { expect } from "chai";
import { mock } from "node:test";
import type { Position } from "../../../sdk/board/host";
import { LocalMatch } from "../../../sdk/live/localMatch";
import type { MatchResult } from "../../../sdk/live/room";
import { MOCK_TICKS, mockLiveRules } from "../../support/live/simulatedMatch";

describe("LocalMatch", () => {
  afterEach(() => mock.reset());

  for (const roundTripMs of [0, 200]) {
    it(`plays a match with a round trip of ${roundTripMs} ms, and sets the shares only with the verdict`, async () => {
      const rules = await mockLiveRules();
      let now = 0;
      mock.timers.enable({ apis: ["setInterval"] });
      mock.method(performance, "now", () => now);
      const positions: Position[][] = [[], []];
      const results: MatchResult[] = [];
      const match = new LocalMatch({
        rules,
        seats: 2,
        onPosition: (seat, position) => positions[seat]!.push(position),
        onResult: (result) => results.push(result),
      });
      match.roundTripMs = roundTripMs;
      match.input(1, 1);
      for (now = 0; now < 15_000; now += 4) mock.timers.tick(4);
      mock.timers.reset();

      expect(results.map(({ type }) => type)).to.deep.equal(["verdict"]);
      for (const [seat, shown] of positions.entries()) {
        expect([...new Set(shown.map(({ startsIn }) => startsIn))].slice(-4)).to.deep.equal([3, 2, 1, 0]);
        expect(shown.filter(({ shares }) => shares !== null)).to.deep.equal([shown.at(-1)]);
        expect(shown.at(-1)).to.deep.include({ seat, tick: MOCK_TICKS, shares: [0, 10_000], canPlay: false });
        const lead = Math.max(...shown.map(({ tick = 0, confirmedTick = 0 }) => tick - confirmedTick));
        expect(lead > 3).to.equal(roundTripMs > 0);
      }
    });
  }
});
