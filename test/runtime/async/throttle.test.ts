import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { Throttle } from "../../../runtime/async/throttle";

describe("Throttle: at most one value per key and interval", () => {
  let emitted: string[];
  let throttle: Throttle<number>;
  /** Timers of equal length fire in the order of their creation, so this outlasts every running interval. */
  const interval = (): Promise<void> => delay(1);

  beforeEach(() => {
    emitted = [];
    throttle = new Throttle(1, (key, value) => emitted.push(`${key}${value}`));
  });

  it("emits a key's first value immediately, and only the last of its further values when the interval ends", async () => {
    for (let value = 1; value <= 1_000; value++) throttle.pass("a", value);
    throttle.pass("b", 1);
    expect(emitted).to.deep.equal(["a1", "b1"]);
    await interval();
    expect(emitted).to.deep.equal(["a1", "b1", "a1000"]);
  });

  it("emits a value immediately again after a quiet interval", async () => {
    throttle.pass("a", 1);
    await interval();
    throttle.pass("a", 2);
    expect(emitted).to.deep.equal(["a1", "a2"]);
  });

  it("drops held values when it is closed", async () => {
    for (const value of [1, 2]) throttle.pass("a", value);
    throttle.close();
    await interval();
    expect(emitted).to.deep.equal(["a1"]);
  });
});
