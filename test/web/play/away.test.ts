import { expect } from "chai";
import { mayBeAway } from "../../../web/src/features/play/table/away";

const HOUR = 3_600;
const turn = { moveSeconds: 60, extraTimeUntil: BigInt(10 * HOUR) };

describe("mayBeAway", () => {
  it("holds the board if the opponent's move came hours late [SEQ-12]", () => {
    expect(mayBeAway(turn, 3 * HOUR, 0)).to.equal(true);
  });

  it("does not hold the board if a turn has extra time after a normal wait, as after a restart of the sequencer", () => {
    expect(mayBeAway(turn, 90, 0)).to.equal(false);
  });

  it("does not hold the board in a turn without extra time, however long the wait was", () => {
    expect(mayBeAway({ moveSeconds: 60 }, 3 * HOUR, 0)).to.equal(false);
  });

  it("releases the board ten minutes before the extra time ends", () => {
    expect(mayBeAway(turn, 3 * HOUR, 10 * HOUR - 601)).to.equal(true);
    expect(mayBeAway(turn, 3 * HOUR, 10 * HOUR - 600)).to.equal(false);
  });
});
