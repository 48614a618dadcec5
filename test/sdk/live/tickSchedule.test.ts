import { expect } from "chai";
import { TickSchedule } from "../../../sdk/live/tickSchedule";

const range = (from: number, to: number, step: number): number[] =>
  Array.from({ length: Math.ceil((to - from) / step) }, (_, index) => from + index * step);

describe("TickSchedule", () => {
  it("gives 30 ticks a second although each is taken a few milliseconds late", () => {
    const schedule = new TickSchedule(0);
    expect(range(0, 9_990, 7).filter((now) => schedule.take(now))).to.have.lengthOf(300);
  });

  it("does not run the ticks that were missed during a stall", () => {
    const schedule = new TickSchedule(0);
    expect(range(5_000, 5_100, 1).filter((now) => schedule.take(now))).to.deep.equal([5_000, 5_017, 5_050, 5_084]);
  });
});
