import { expect } from "chai";
import { stringify } from "yaml";
import { parseDistribution } from "../../../protocol/apps/distribution/distributionFile";

const NOW = 1_000;
const DAY = 86_400;
const parse = (entry: object, file: object = {}) =>
  parseDistribution(
    stringify({ supply: "10.1", allocations: [{ label: "Team", to: "ada", share: "100%", ...entry }], ...file }),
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

  it("vests half of the remaining amount in each phase and all the rest in the last, and applies the cliff only to the first phase", () => {
    expect(parse({ vestDays: "2", cliffDays: "1", phases: "3" }).allocations.map(Object.values)).to.deep.equal([
      ["Team 1/3", "ada", 50n, NOW, 2 * DAY, DAY],
      ["Team 2/3", "ada", 25n, NOW + 2 * DAY, 2 * DAY, 0],
      ["Team 3/3", "ada", 26n, NOW + 4 * DAY, 2 * DAY, 0],
    ]);
  });

  it("reads numbers, shares and periods as people write them", () => {
    const typed = parse({ to: " ada\u200b", share: "100,0 %", vestDays: "2 weeks" }, { supply: "1,000,000" });
    expect(typed).to.deep.equal(parse({ vestDays: "14" }, { supply: "1000000" }));
  });

  for (const [fault, named, entry, file] of [
    ["a misspelled lockDays key, which would leave the tokens unlocked", "Did you mean lockDays?", { lockdays: "730" }],
    ["allocations that add up to less than the supply", "9.9", { share: "99%" }, { supply: "10" }],
    ["allocations that add up to more than the supply", "10.1", { share: "101%" }, { supply: "10" }],
    ["a share that has no percent sign", "share", { share: "1" }],
    ["a share that is not a whole number of the token's smallest unit", "50%", { share: "50%" }],
    ["an allocation that has both a share and an amount", "amount", { amount: "10.1" }],
    ["a supply that has more decimals than the token", "supply", {}, { supply: "10.11" }],
    ["an allocation of zero tokens", "Team", {}, { supply: "0" }],
    ["a negative lockDays value", "lockDays", { lockDays: "-1" }],
    ["a cliff that is longer than the vesting period", "cliffDays", { cliffDays: "1" }],
    ["vesting phases but no vestDays value", "vestDays", { phases: "7" }],
    ["more than 16 vesting phases", "16", { phases: "17", vestDays: "1" }],
    ["a label that is longer than 40 bytes", "40", { label: "团".repeat(14) }],
    ["a label that contains a line break", "label", { label: "Team\nSale" }],
    ["a start date that has no time zone", "start", {}, { start: "2030-01-01T00:00:00" }],
    ["a start date that does not exist", "start", {}, { start: "2030-02-30T00:00:00Z" }],
    ["a supply whose point may separate thousands", "line 1: supply: ambiguous", {}, { supply: "25.000" }],
    ["a label in another encoding", "UTF-8", { label: "\ufffdquipe" }],
    ["a misspelled start key", "Did you mean start?", {}, { Start: "2030-01-01T00:00:00Z" }],
    ["a start date before 1970", "start", {}, { start: "1030-01-01T00:00:00Z" }],
  ] as const) {
    it(`rejects a file with ${fault}`, () => void expect(() => parse(entry, file)).to.throw(named));
  }
});
