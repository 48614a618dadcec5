import { expect } from "chai";
import { DutyTracker } from "../../runtime/duties";
import { handOverBackoffMs, nextHandOver } from "../../runtime/lease/handOvers";

describe("DutyTracker", () => {
  /** Records one result a second for ten minutes, and returns the first second in which the duty is overdue. */
  function overdueAt(isFailing: (second: number) => boolean, forMs = 0): number | undefined {
    let second = 0;
    const tracker = new DutyTracker<"post">({ monotonic: () => 1_000 * second });
    for (; second < 600; second++) {
      tracker.record("post", isFailing(second), forMs);
      if (tracker.overdue.length > 0) return second;
    }
    return undefined;
  }

  it("reports a duty as overdue after 15 seconds of failure", () => {
    expect(overdueAt(() => true)).to.equal(15);
  });

  it("counts the time for which a failure is known to have lasted before it was recorded", () => {
    expect(overdueAt(() => true, 10_000)).to.equal(5);
  });

  it("reports a duty as overdue if it fails nine times out of ten, or in bursts of less than 15 seconds", () => {
    expect(overdueAt((second) => second % 10 !== 9)).to.equal(17);
    expect(overdueAt((second) => second % 20 < 10)).to.equal(45);
  });

  it("never reports a duty as overdue if it fails for ten seconds a minute", () => {
    expect(overdueAt((second) => second % 60 < 10)).to.equal(undefined);
  });
});

describe("nextHandOver", () => {
  it("doubles the backoff up to five minutes while every holder keeps failing", () => {
    const gapsSeconds: number[] = [];
    let count = nextHandOver({ count: 0, sinceMs: 0 });
    for (let seconds = 0; gapsSeconds.length < 7 && seconds < 1_000; seconds++) {
      const next = nextHandOver({ count: count ?? 0, sinceMs: 1_000 * seconds });
      if (next === undefined) continue;
      gapsSeconds.push(seconds);
      count = next;
      seconds = 0;
    }
    expect(gapsSeconds).to.deep.equal([30, 60, 120, 240, 300, 300, 300]);
  });

  it("starts a new series five minutes after a backoff has ended, or if the clock was set back", () => {
    const endMs = handOverBackoffMs(4) + 300_000;
    const counts = [endMs - 1, endMs, -1].map((sinceMs) => nextHandOver({ count: 4, sinceMs }));
    expect(counts).to.deep.equal([5, 1, 1]);
  });
});
