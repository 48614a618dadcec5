import { expect } from "chai";
import { LaneLatency } from "../../../relayer/app/laneLatency";

describe("LaneLatency", () => {
  it("measures the time from the poll that saw a message sent to the poll that saw it executed", () => {
    const latency = new LaneLatency();
    expect(latency.measure(10n, 10n, 1_000)).to.deep.equal([]);
    expect(latency.measure(12n, 10n, 3_000)).to.deep.equal([]);
    expect(latency.measure(15n, 11n, 5_000)).to.deep.equal([]);
    expect(latency.measure(15n, 12n, 7_000)).to.deep.equal([4_000]);
    expect(latency.measure(15n, 15n, 11_000)).to.deep.equal([6_000]);
    expect(latency.measure(15n, 15n, 13_000)).to.deep.equal([]);
  });

  it("returns no measurement for messages sent before the first poll", () => {
    const latency = new LaneLatency();
    expect(latency.measure(10n, 4n, 1_000)).to.deep.equal([]);
    expect(latency.measure(10n, 10n, 90_000)).to.deep.equal([]);
  });

  it("returns zero for a message that was sent and executed between two polls", () => {
    const latency = new LaneLatency();
    latency.measure(1n, 1n, 0);
    expect(latency.measure(2n, 2n, 2_000)).to.deep.equal([0]);
  });

  it("keeps only the oldest 1,024 send times while a lane is stalled", () => {
    const latency = new LaneLatency();
    for (let seq = 0n; seq < 3_000n; seq++) latency.measure(seq, 0n, Number(seq));
    const told = latency.measure(3_000n, 3_000n, 10_000);
    expect(told).to.have.length(1_024);
    expect(told[0]).to.equal(9_999);
  });
});
