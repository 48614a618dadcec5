import { expect } from "chai";
import { HAND_OVER_MS } from "../../../runtime/duties";
import { TableDuties, type GameStatus } from "../../../services/bots/botDuties";

const PLAYING: GameStatus = { isUnavailable: false, dueMoves: [] };

/** Returns the overdue duties after `seconds`, if a game has the given status in each second. */
function overdueAfter(seconds: number, statusAt: (second: number) => GameStatus | undefined): readonly string[] {
  let time = 0;
  const duties = new TableDuties({ monotonic: () => time });
  for (let second = 0; second <= seconds; second++) {
    time = 1_000 * second;
    duties.update(statusAt(second), undefined);
  }
  return duties.overdue;
}

describe("TableDuties", () => {
  for (const [duty, cause, status] of [
    ["start", "the game does not run", undefined],
    ["read", "the sequencer does not respond", { ...PLAYING, isUnavailable: true }],
    ["move", "the same move stays due", { ...PLAYING, dueMoves: ["move 1 of seat 1"] }],
  ] as const) {
    it(`reports ${duty} as overdue once ${cause} for 15 seconds`, () => {
      expect(overdueAfter(HAND_OVER_MS / 1_000 - 1, () => status)).to.deep.equal([]);
      expect(overdueAfter(HAND_OVER_MS / 1_000, () => status)).to.deep.equal([duty]);
    });
  }

  it("reports nothing while the player thinks, or while the bots make one move after another", () => {
    expect(overdueAfter(60, () => PLAYING)).to.deep.equal([]);
    expect(overdueAfter(60, (second) => ({ ...PLAYING, dueMoves: [`move ${second >> 2}`] }))).to.deep.equal([]);
  });
});
