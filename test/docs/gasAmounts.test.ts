import { readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { expect } from "chai";

/** Matches the declaration of a constant, and captures its name and value. */
const CONSTANT = /\bconstant\s+(\w+)\s*=\s*([^;]+);/g;
const GAS_NAME = /(^|_)(GAS|METER)(_|$)/;
/** Constants whose names mention gas, but that hold a price, an attribute's selector or the position of a field. */
const NO_AMOUNT = /gwei|keccak256|<</;
/** Matches the first two cells of a row of the inventory. */
const ENTRY = /^\| `(\w+\.[A-Z_]+)` +\| +([\d,]+) \|/gm;

/** Ways to fix an amount of gas without naming it. */
const UNNAMED = {
  "a number literal in a call's gas option": /\bgas\s*:\s*\d/,
  "a number literal in an assembly call": /\b(static|delegate)?call\(\s*\d/,
  "a number literal that is compared or combined with gasleft()":
    /gas(left)?\(\)\s*[-+<>]=?\s*\d|\d\s*[<>]=?\s*gasleft\(\)/,
  "the implicit 2,300 gas of transfer or send": /\.(transfer|send)\((?!step\))([^,()]|\([^()]*\))*\)/,
  "the implicit 30,000 gas of ERC165Checker": /\bERC165Checker\b/,
};

/** Returns the name and the code, without comments, of each production contract. */
function sources(): readonly (readonly [name: string, code: string])[] {
  return readdirSync("contracts", { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".sol") && !/^(mocks|testing)\b/.test(file))
    .map((file) => [basename(file, ".sol"), readFileSync(join("contracts", file), "utf8").replace(/\/\/.*/g, "")]);
}

describe("The fixed gas amounts in the contracts", () => {
  it("are exactly those that docs/security/bounds.md lists", () => {
    const declared = sources().flatMap(([contract, code]) =>
      Array.from(code.matchAll(CONSTANT))
        .filter(([, name = "", value = ""]) => GAS_NAME.test(name) && !NO_AMOUNT.test(value))
        .map(([, name, value = ""]) => `${contract}.${name} = ${value.replaceAll("_", "")}`),
    );
    const rows = readFileSync("docs/security/bounds.md", "utf8").matchAll(ENTRY);
    const listed = Array.from(rows, ([, name, value = ""]) => `${name} = ${value.replaceAll(",", "")}`);
    expect(declared).not.to.be.empty;
    expect(listed).to.have.members(declared);
  });

  for (const [what, pattern] of Object.entries(UNNAMED)) {
    it(`are always named constants, and never ${what}`, () => {
      expect(
        sources()
          .filter(([, code]) => pattern.test(code))
          .map(([name]) => name),
      ).to.deep.equal([]);
    });
  }
});
