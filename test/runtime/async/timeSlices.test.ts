import { expect } from "chai";
import { TimeSlices } from "../../../runtime/async/timeSlices";

const STEP_MS = 0.25;
const STEPS = 400;

/** Runs work in slices next to other work that takes `othersMs` in each turn, and returns the slices' durations. */
async function slicesBeside(othersMs: number): Promise<number[]> {
  const durations: number[] = [];
  let now = 0;
  let resumedAt = 0;
  const slices = new TimeSlices(() => now);
  const otherWork = (): void => {
    durations.push(now - resumedAt);
    now += othersMs;
    resumedAt = now;
  };
  for (let step = 0; step < STEPS; step++) {
    const other = setImmediate(otherWork);
    now += STEP_MS;
    await slices.next();
    clearImmediate(other);
  }
  return durations;
}

describe("TimeSlices: making long-running work yield to the event loop", () => {
  it("yields after every millisecond if the thread has little other work", async () => {
    expect(await slicesBeside(0.25)).to.deep.equal(new Array(STEPS * STEP_MS).fill(1));
  });

  it("works for 6 ms between yields if the thread's other work takes 2 ms, which is three times as long", async () => {
    const [, ...later] = await slicesBeside(2);
    expect(new Set(later)).to.deep.equal(new Set([6]));
  });

  it("yields after 10 ms however long the other work takes", async () => {
    const [, ...later] = await slicesBeside(50);
    expect(new Set(later)).to.deep.equal(new Set([10]));
  });
});
