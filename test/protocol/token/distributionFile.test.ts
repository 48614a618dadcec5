import { expect } from "chai";
import { parseDistribution } from "../../../protocol/apps/distribution/distributionFile";

const NOW = 1_000;
const DAY = 86_400;
const parse = (entry: object, file: object = {}) =>
  parseDistribution(
    { supply: "10.1", allocations: [{ label: "Team", to: "ada", share: "100%", ...entry }], ...file },
    1,
    NOW,
  );

describe("parseDistribution: token allocation files", () => {
  it("counts lock and vesting days from the file's start date or from now, and applies no lock if no days are given", () => {
    const start = "1970-01-02T08:00:00+08:00";
    expect(parse({ share: undefined, amount: "10.1" }, { start })).to.deep.equal({
      supply: 101n,
      allocations: [{ label: "Team", beneficiary: "ada", amount: 101n, start: 0, duration: 0, cliff: 0 }],
    });
    expect(parse({ lockDays: "2" }, { start }).allocations[0]).to.include({ start: 3 * DAY, duration: 0 });
    expect(parse({ vestDays: "2" }).allocations[0]).to.include({ start: NOW, duration: 2 * DAY });
  });

  it("halves the amount in each vesting phase, gives the remainder to the last phase, and applies the cliff to the first", () => {
    expect(parse({ vestDays: "2", cliffDays: "1", phases: "3" }).allocations.map(Object.values)).to.deep.equal([
      ["Team 1/3", "ada", 50n, NOW, 2 * DAY, DAY],
      ["Team 2/3", "ada", 25n, NOW + 2 * DAY, 2 * DAY, 0],
      ["Team 3/3", "ada", 26n, NOW + 4 * DAY, 2 * DAY, 0],
    ]);
  });

  for (const [fault, named, entry, file] of [
    ["a misspelt key, which would lock nothing", "lockdays", { lockdays: "730" }],
    ["less than the supply", "9.9", { share: "99%" }, { supply: "10" }],
    ["more than the supply", "10.1", { share: "101%" }, { supply: "10" }],
    ["a share without its sign", "share", { share: "1" }],
    ["a share that splits a unit", "50%", { share: "50%" }],
    ["both a share and an amount", "amount", { amount: "10.1" }],
    ["too many decimals", "supply", {}, { supply: "10.11" }],
    ["an empty allocation", "Team", {}, { supply: "0" }],
    ["negative days", "lockDays", { lockDays: "-1" }],
    ["a cliff after the end", "cliffDays", { cliffDays: "1" }],
    ["phases without a length", "vestDays", { phases: "7" }],
    ["too many phases", "16", { phases: "17", vestDays: "1" }],
    ["a label of too many bytes", "40", { label: "团".repeat(14) }],
    ["a label that writes a line of its own", "label", { label: "Team\nSale" }],
    ["a start without its zone", "start", {}, { start: "2030-01-01T00:00:00" }],
    ["a start before 1970", "start", {}, { start: "1030-01-01T00:00:00Z" }],
  ] as const) {
    it(`rejects a file with ${fault}`, () => void expect(() => parse(entry, file)).to.throw(RangeError, named));
  }
});
