import { expect } from "chai";
import { memoryExcesses, peakMegabytesOf } from "../../../tools/bench/attack/memoryBounds";

describe("the attack benchmark's memory bounds", () => {
  const exceeding = (...samples: Record<string, number>[]) =>
    memoryExcesses(peakMegabytesOf(samples)).map((message) => message.split(" ")[0]);

  it("accepts 300 MB for the proxy and 500 MB for a service, however little they use normally", () => {
    expect(exceeding({ proxy: 25, web: 100 }, { proxy: 300, web: 500 })).to.deep.equal([]);
  });

  it("reports each process that exceeds its bound in any one sample", () => {
    const samples = [
      { proxy: 301, web: 301, sequencer: 400 },
      { proxy: 25, web: 100, sequencer: 501 },
    ];
    expect(exceeding(...samples)).to.deep.equal(["proxy", "sequencer"]);
  });
});
