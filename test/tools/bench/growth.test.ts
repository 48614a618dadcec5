import { expect } from "chai";
import { growthExcesses, summarize } from "../../../tools/bench/soak/growth";

describe("the soak benchmark's growth figures", () => {
  const STEADY = { database: 100, memory: 100, heap: 100 };
  const exceeding = (kind: keyof typeof STEADY, values: readonly number[]) => {
    const relayer = summarize(values.map((value) => ({ ...STEADY, [kind]: value })));
    return growthExcesses({ relayer }).map((message) => message.split(" ")[0]);
  };

  for (const kind of ["database", "memory", "heap"] as const) {
    it(`reports ${kind} whose last third peaks more than 10% above the middle third`, () => {
      expect(exceeding(kind, [10, 50, 100, 90, 110, 80])).to.deep.equal([]);
      expect(exceeding(kind, [10, 200, 100, 90, 111, 80])).to.deep.equal([`relayer.${kind}Growth`]);
    });
  }

  it("reports a heap that no thread has measured", () => {
    expect(exceeding("heap", [0, 0, 0])).to.deep.equal(["relayer.heapGrowth"]);
  });
});
