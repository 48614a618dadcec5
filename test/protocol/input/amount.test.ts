import { expect } from "chai";
import { MaxUint256, formatUnits, parseEther } from "ethers";
import * as fc from "fast-check";
import { parseAmount, parseId, parsePercent, parseWhole, type AmountFormat } from "../../../protocol/input/amount";
import { InputError, tryParse } from "../../../protocol/input/inputError";
import { exactText } from "../../../web/src/ui/text";
import { SEEDED, expectRefusals } from "./refusal";

const COS = { decimals: 18, symbol: "COS" };
const LISTED: AmountFormat = { ...COS, decimalMark: "unknown" };

/** Has many amounts with few digits, which are the ones that can be ambiguous. */
const amounts = fc.oneof(
  fc.bigInt(0n, MaxUint256),
  fc.tuple(fc.bigInt(0n, 9_999_999n), fc.bigInt(0n, 20n)).map(([digits, zeros]) => digits * 10n ** zeros),
);
const thousandths = fc.oneof(fc.integer({ min: 0, max: 999_999 }), fc.integer({ min: 0, max: 10 ** 14 }));
const locales = fc.constantFrom("en", "de", "fr", "de-CH", "en-IN", "es", "pt-BR", "ru", "zh");

describe("parseAmount", () => {
  it("reads back what the tasks and the web app print exactly", () => {
    const property = fc.property(amounts, fc.integer({ min: 0, max: 18 }), fc.boolean(), (amount, decimals, isItem) => {
      const unit = { decimals, symbol: isItem ? "Sword 2" : "COS", isItem };
      expect(parseAmount(formatUnits(amount, decimals), unit)).to.equal(amount);
      expect(parseAmount(exactText(amount, unit), unit)).to.equal(amount);
    });
    fc.assert(property, SEEDED);
  });

  it("reads a listed amount of any locale correctly, or offers the right reading in its error", () => {
    const property = fc.property(thousandths, locales, fc.constantFrom(0, 2, 3), (count, locale, digits) => {
      const units = count - (count % 10 ** (3 - digits));
      const text = (units / 1_000).toLocaleString(locale, { minimumFractionDigits: digits });
      const result = tryParse(() => parseAmount(text, LISTED));
      const offered = result instanceof InputError ? Object.values(result.readings ?? {}) : [text];
      expect(offered.map((each) => parseAmount(each, LISTED))).to.include(BigInt(units) * 10n ** 15n);
      const decimalMark = (0.5).toLocaleString(locale).includes(",") ? "," : ".";
      expect(parseAmount(text, { ...COS, decimalMark })).to.equal(BigInt(units) * 10n ** 15n);
    });
    fc.assert(property, SEEDED);
  });

  it("ignores an invisible character at any position", () => {
    const invisible = fc.constantFrom("\u200b", "\u200e", "\u2060", "\ufeff", "\u00ad", "\u202a");
    const property = fc.property(amounts, invisible, fc.nat(), (amount, character, position) => {
      const text = formatUnits(amount, 18);
      const at = position % (text.length + 1);
      expect(parseAmount(text.slice(0, at) + character + text.slice(at), COS)).to.equal(amount);
    });
    fc.assert(property, SEEDED);
  });

  it("accepts each unambiguous way to write an amount", () => {
    const cases = {
      "1234.5": ["1,234.5", "1.234,5", "1234,5", "1 234,50", "1'234.5", "１２３４．５", "1234。5", " 1234.5cos\r"],
      "1000000": ["1,000,000", "1.000.000", "10,00,000", "1_000_000", "1\u202f000\u202f000 COS", "1000000."],
      "0.001": ["0,001", ".001", "0.0010000000000000000000"],
    };
    for (const [value, texts] of Object.entries(cases)) {
      for (const text of texts) expect(parseAmount(text, LISTED), text).to.equal(parseEther(value));
    }
  });

  it("takes a typed point for a decimal point, unless the unit has too few decimals for that", () => {
    expect(parseAmount("25.000", COS)).to.equal(parseEther("25"));
    expectRefusals((text) => parseAmount(text, LISTED), { AMBIGUOUS_AMOUNT: ["25.000", "1.234", "999,999"] });
    expectRefusals(parseWhole, { AMBIGUOUS_AMOUNT: ["25.000", "1,000"], NOT_WHOLE: ["1.5", "x"] });
  });

  it("names the cause of each refusal", () => {
    expectRefusals((text) => parseAmount(text, COS), {
      EMPTY: ["", " \u200b"],
      AMBIGUOUS_AMOUNT: ["1,000", "12,345 COS", "１，０００", "1,5000", "1000,000"],
      NOT_AN_AMOUNT: [".", "COS", "0x10", "1²", "1.2.3", "1,23,4", "12 34", "1,000.000,5", "$5", "5k", "\u202e12"],
      EXPONENT: ["1e3", "1,5E+21"],
      NEGATIVE: ["-1"],
      WRONG_UNIT: ["5 BNB"],
      TOO_MANY_DECIMALS: [`0.${"1".repeat(19)}`],
      TOO_LARGE: ["9".repeat(60), "9".repeat(100_000)],
      UNDECODED: ["1\ufffd000", "5\0"],
    });
    expectRefusals((text) => parseAmount(text, { ...COS, decimalMark: "." }), { NOT_AN_AMOUNT: ["3,25", "1.000,5"] });
  });

  it("parses percentages, and never takes a list of IDs for one number", () => {
    expect(["2.5", "2,5 %", "2.50%"].map((text) => parsePercent(text, 2))).to.deep.equal([250n, 250n, 250n]);
    expect(parseId(" ５６\u200b")).to.equal(56n);
    expectRefusals(parseId, { NOT_WHOLE: ["56,204,137", "1 234", "1,0", "0x38"] });
  });
});
