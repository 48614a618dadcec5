import { expect } from "chai";
import { InputError } from "../../../../protocol/input/inputError";
import { parseSince } from "../../../../relayer/app/costs/parseSince";

const NOW_MS = Date.UTC(2027, 0, 9, 12);
const read = (text: string): string => new Date(Number(parseSince(text, NOW_MS)) * 1_000).toISOString().slice(0, 16);

describe("relayer costs command: --since", () => {
  it("reads a duration as a time before now, but not before 1970", () => {
    expect(["7d", " 1.5 h", "1d 12h", "9999w"].map(read)).to.deep.equal([
      "2027-01-02T12:00",
      "2027-01-09T10:30",
      "2027-01-08T00:00",
      "1970-01-01T00:00",
    ]);
  });

  it("reads a date or time in UTC unless it has a zone", () => {
    const texts = ["2027-01-08", "2027.01.08T00:00", "2027-01-08 08:00+08:00", `${Date.UTC(2027, 0, 8) / 1_000}`];
    expect(texts.map(read)).to.deep.equal(texts.map(() => "2027-01-08T00:00"));
  });

  it("rejects a number without a unit, months, and a day that does not exist", () => {
    for (const text of ["7", "1M", "-7d", "yesterday", "2027-02-30", ""]) {
      expect(() => read(text), text).to.throw(InputError);
    }
  });
});
