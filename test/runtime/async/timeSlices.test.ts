import { expect } from "chai";
import { TimeSlices } from "../../../runtime/async/timeSlices";

/** Longer than a turn. */
const STEP_MS = 12;

function work(milliseconds: number): void {
  const end = performance.now() + milliseconds;
  while (performance.now() < end);
}

describe("long work in turns", () => {
  it("lets a timer and a request go between two steps, and takes no turn for a short one", async () => {
    const order: string[] = [];
    const slices = new TimeSlices();
    setTimeout(() => order.push("timer"), 1);
    for (const step of ["first", "second", "third"]) {
      setImmediate(() => order.push(`request at ${step}`));
      work(STEP_MS);
      await slices.next();
      order.push(step);
    }
    expect(order.filter((each) => each.startsWith("request"))).to.have.length(3);
    expect(order.indexOf("timer")).to.be.below(order.indexOf("second"));
    expect(order.indexOf("request at first")).to.be.below(order.indexOf("first"));

    let others = 0;
    setImmediate(() => (others += 1));
    for (let i = 0; i < 10; i++) await new TimeSlices().next();
    expect(others).to.equal(0);
  });
});
