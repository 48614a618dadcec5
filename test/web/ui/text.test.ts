import { expect } from "chai";
import { calendarFile } from "../../../web/src/account/calendar";
import { amountText, amountTextUp, balanceText, exactAmount, exactText, formatDecimal } from "../../../web/src/ui/text";
import { readAmount, readAmountOrZero } from "../../../web/src/ui/typedAmount";

const COS = { symbol: "COS", decimals: 18 };

describe("Web app: parsing and formatting amounts", () => {
  it("parses an amount without losing digits, and accepts decimal commas and full-width digits", () => {
    for (const decimals of [0, 6, 18]) {
      const unit = { ...COS, decimals };
      for (const amount of [1n, 10n, 10n ** 18n, 10n ** 18n + 1n]) {
        expect(readAmount(exactAmount(amount, unit), unit)).to.equal(amount);
      }
    }
    for (const half of [" .5 ", "0,5", "0,500", "０．５", "0。5"]) {
      expect(readAmount(half, COS), half).to.equal(5n * 10n ** 17n);
    }
  });

  it("reads back the app's own formats, and accepts grouping, the field's symbol and invisible characters", () => {
    const sword = { symbol: "Sword", decimals: 0, isItem: true };
    expect(readAmount(exactText(1_200n, sword), sword)).to.equal(1_200n);
    const amount = 12_345n * 10n ** 17n;
    for (const text of [amountText(amount, COS), formatDecimal(amount, COS), "1 234,5", "\u200b1234.5 cos\u2060"]) {
      expect(readAmount(text, COS), text).to.equal(amount);
    }
  });

  it("offers only the readings of an ambiguous amount that the field accepts", () => {
    expect(() => readAmount("1,500", COS)).to.throw(/comma.* 1500\b.* 1\.5 /);
    expect(() => readAmount("1.500", { ...COS, decimals: 0 })).to.throw(/point.* 1500\b(?!.*1\.5)/);
  });

  it("formats a balance without the 1 wei that was deposited to open the account", () => {
    const texts = [1n, 10n ** 10n + 1n, 10n ** 18n + 1n].map((amount) => balanceText(amount, COS));
    expect(texts).to.deep.equal(["0 COS", "0.00000001 COS", "1 COS"]);
    expect(balanceText(1n, { symbol: "Sword", decimals: 0, isItem: true })).to.equal("1 × Sword");
  });

  it("rounds an amount down or up for display, and shows 0 only for zero", () => {
    for (const [amount, decimals, down, up] of [
      [0n, 18, "0", "0"],
      [1n, 18, "0.000000000000000001", "0.000000000000000001"],
      [19_621_000_000_001n, 18, "0.00001962", "0.00001963"],
      [10n ** 18n - 1n, 18, "0.9999", "1"],
      [15n * 10n ** 17n, 18, "1.5", "1.5"],
      [9_966_025_549_011_054_391n, 18, "9.966", "9.9661"],
      [1_234_567_891n, 6, "1,234.5678", "1,234.5679"],
      [123_456n, 0, "123,456", "123,456"],
    ] as const) {
      const unit = { ...COS, decimals };
      expect([amountText(amount, unit), amountTextUp(amount, unit)]).to.deep.equal([`${down} COS`, `${up} COS`]);
    }
  });

  it("formats an item amount as a quantity, such as 1,200 × Sword", () => {
    const sword = { symbol: "Sword", decimals: 0, isItem: true };
    expect([amountText(1_200n, sword), exactText(1n, sword)]).to.deep.equal(["1,200 × Sword", "1 × Sword"]);
  });

  it("throws BAD_AMOUNT for invalid, zero or ambiguous input, such as 1,000", () => {
    for (const text of [
      "",
      ".",
      "0",
      "-1",
      "1e3",
      "0x10",
      "1,000",
      "1,00,0",
      "5 BNB",
      "1²",
      "1 00",
      "1.2.3",
      `0.${"1".repeat(19)}`,
      "9".repeat(21),
    ]) {
      expect(() => readAmount(text, COS), text)
        .to.throw()
        .with.property("code", "BAD_AMOUNT");
    }
  });

  it("parses empty input and every spelling of zero as 0 in fields that allow zero", () => {
    const read = ["\u200b", "", " 0 ", "0.0", "0,00", "０", "0.05"].map((text) => readAmountOrZero(text, COS));
    expect(read).to.deep.equal([0n, 0n, 0n, 0n, 0n, 0n, 5n * 10n ** 16n]);
  });

  it("rounds down in formatDecimal, and never shows a nonzero amount as 0", () => {
    const shown = [0n, 1n, 123_456_000_000n, 1_234_999_999n * 10n ** 12n].map((amount) => formatDecimal(amount, COS));
    expect(shown).to.deep.equal(["0", "0.000000000000000001", "0.0000001234", "1,234.9999"]);
  });
});

describe("Web app: calendarFile (reminder for the end of a staking lock)", () => {
  it("writes the end date in UTC, folds long lines, and escapes line breaks in the title", () => {
    const file = calendarFile(
      "1,000 A;\r\nEND:VEVENT",
      { from: 0n, until: 1_860_796_800n },
      "x".repeat(200),
      "https://a.example",
    );
    expect(file.split("\r\n").filter((line) => line.length > 75)).to.deep.equal([]);
    expect(file.replaceAll("\r\n ", "").split("\r\n")).to.include.members([
      "DTSTART:20281219T000000Z",
      `UID:${"x".repeat(200)}`,
      "SUMMARY:1\\,000 A\\;\\nEND:VEVENT",
    ]);
  });
});
