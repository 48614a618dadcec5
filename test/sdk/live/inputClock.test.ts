import { expect } from "chai";
import { TICK_MS } from "../../../protocol/game/live";
import { InputClock } from "../../../sdk/live/inputClock";

const TICKS_PER_INPUT = 3;
const repeated = (count: number, delays: readonly number[]): number[] => Array(count).fill(delays).flat();

/** Returns how many ticks ahead the clock stamps, after inputs that took these numbers of ticks to arrive. */
function leadAfter(delays: readonly number[]): number {
  const clock = new InputClock();
  delays.forEach((delay, stamp) => {
    const tick = stamp * TICKS_PER_INPUT;
    clock.sent(stamp, tick * TICK_MS);
    clock.echoed(stamp, tick + delay);
  });
  return clock.tickAt(0)!;
}

describe("InputClock", () => {
  const steady = repeated(40, [2]);
  const recovered = repeated(3, [2]);

  for (const [fault, delays] of Object.entries({
    "a queue that drains slowly": [14, 12, 10, 8, 6, 4],
    "a short pause of the referee, which shifts all later ticks": repeated(40, [6]),
    "a jump of the page's clock": repeated(40, [60]),
    "two stalls": repeated(2, [20, 17, 14, 11, 8, 5, 2, 2]),
  })) {
    it(`forgets ${fault} after three inputs`, () => {
      expect(leadAfter([...steady, ...delays, ...recovered])).to.equal(leadAfter(steady));
    });
  }

  it("allows for packet loss that delays more than one in ten inputs", () => {
    expect(leadAfter(repeated(4, [8, 5, 2, 2, 2, 2, 2, 2, 2, 2]))).to.equal(8);
  });

  it("follows a delay that has grown for good", () => {
    expect(leadAfter([...steady, ...repeated(4, [12])])).to.equal(12);
  });
});
