import { expect } from "chai";
import { LiveMetrics } from "../../../services/live/liveMetrics";
import { lateMsAt, latenessIn } from "../../../tools/bench/live/lateness";

describe("the live benchmark's percentile of tick lateness", () => {
  /** Returns the 99th percentile of 1,000 ticks, some of which are 15 ms late, after an earlier stall. */
  async function p99With(lateTicks: number): Promise<number> {
    const { tickLateness, registry } = new LiveMetrics();
    for (let tick = 0; tick < 100; tick++) tickLateness.observe(0.4);
    const before = latenessIn(await registry.metrics());
    for (let tick = 0; tick < 1_000; tick++) tickLateness.observe(tick < lateTicks ? 0.015 : 0.008);
    return lateMsAt(99, before, latenessIn(await registry.metrics()));
  }

  it("is at most 10 ms if one tick in a hundred is later than that", async () => {
    expect(await p99With(10)).to.be.within(5, 10);
  });

  it("exceeds 10 ms if more than one tick in a hundred is later than that", async () => {
    expect(await p99With(11))
      .to.be.above(10)
      .and.at.most(20);
  });

  it("throws if the referee has sealed no tick", async () => {
    const reading = latenessIn(await new LiveMetrics().registry.metrics());
    expect(() => lateMsAt(99, reading, reading)).to.throw();
  });
});
