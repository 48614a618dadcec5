import { expect } from "chai";
import * as fc from "fast-check";
import { formatTime } from "../../tasks/explain";
import { parseAccount, parseAmount, parseTime } from "../../tasks/parseValues";
import { TaskError } from "../../tasks/taskError";
import { SEEDED } from "../protocol/input/refusal";

describe("parseTime", () => {
  it("returns the same Unix time for each way of writing it", () => {
    const times = ["1835438400", "2028-02-29T12:00:00Z", "2028-02-29T12:00Z", "2028-02-29T14:00:00.999+02:00"];
    for (const time of times) expect(parseTime("end", time), time).to.equal(1_835_438_400n);
  });

  it("throws if the time has no zone, or does not exist", () => {
    const days = ["2027-02-29", "2027-02-30", "2027-04-31", "2027-13-01"];
    const times = ["2027-01-31", "2027-01-31T12:00:00", "2027-01-31T25:00:00Z"];
    for (const time of [...times, ...days.map((day) => `${day}T12:00:00Z`)]) {
      expect(() => parseTime("end", time), time).to.throw(TaskError, "not a valid time");
    }
  });
});

describe("parseFlag", () => {
  it("names the flag and its value, unless the value may be a private key", () => {
    expect(() => parseAmount("amount", "1,000", 18)).to.throw(TaskError, "--amount 1,000: ambiguous");
    expect(() => parseAccount("to", `0x${"7".repeat(64)}`)).to.throw(TaskError, "--to: not an address");
  });

  it("reads back each time that a task prints", () => {
    const property = fc.property(fc.bigInt(1n, 10n ** 11n), (time) => parseTime("end", formatTime(time)) === time);
    fc.assert(property, SEEDED);
  });
});
