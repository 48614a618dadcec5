import { expect } from "chai";
import { summaryOf, type Observations } from "../../../../tools/bench/peers/results";
import { verdictsOf } from "../../../../tools/bench/peers/targets";
import { observation, requests, transaction } from "./observation";

function verdicts(ours: Observations, hyperlane?: Observations): readonly (readonly [number, boolean])[] {
  const results = { ours: summaryOf(ours), hyperlane: hyperlane && summaryOf(hyperlane), certification: undefined };
  return verdictsOf(results).map((verdict) => [verdict.ours, verdict.isMet]);
}

describe("the peers benchmark's targets", () => {
  it("judge only what was measured, and accept a figure that equals its target", () => {
    expect(verdicts({ idle: observation({ requests: requests("logs", 150) }) })).to.deep.equal([[75, true]]);
    expect(verdicts({ idle: observation({ requests: requests("logs", 152) }) })).to.deep.equal([[76, false]]);
  });

  it("compare the idle CPU time of one validator with that of the peer", () => {
    const ours = { idle: observation({ processes: 4, cpuSeconds: 3 }) };
    const theirs = { idle: observation({ processes: 1, cpuSeconds: 0.5 }) };
    expect(verdicts(ours, theirs).at(-1)).to.deep.equal([1.5, false]);
  });

  it("are missed if one in a hundred transactions of all phases reverted", () => {
    const steady = observation({ transactions: Array.from({ length: 99 }, () => transaction({})) });
    const rollup = observation({ transactions: [transaction({ step: "other", isReverted: true })] });
    expect(verdicts({ steady, rollup })).to.deep.equal([[1, false]]);
  });
});
