import { expect } from "chai";
import { getAddress, toBeHex } from "ethers";
import { generatedName, spellsGeneratedName } from "../../protocol/api/generatedName";
import { shownName } from "../../protocol/api/shownName";
import { ensName } from "../../protocol/names";

/** One address for each pair of words, which the lowest ten bits select. The number varies with them. */
const ADDRESSES = Array.from({ length: 1_024 }, (_, at) => toBeHex(at * 1_025, 20));
const namesIn = (language: string): string[] => ADDRESSES.map((address) => generatedName(address, language));

describe("Generated player names", () => {
  it("gives an address the same name in any letter case, and English for an unsupported language", () => {
    const address = "0x13dbabcdefabcdefabcdefabcdefabcdffffffff";
    expect(generatedName(address, "en-GB")).to.equal("Witty Tiger 43");
    expect(generatedName(getAddress(address), "fr")).to.equal("Witty Tiger 43");
    expect(generatedName(address, "zh-Hans")).to.equal("风趣的老虎 43");
  });

  it("has a distinct pair of words for each value of the lowest ten bits, in both languages", () => {
    for (const [language, pattern] of [
      ["en", /^[A-Z][a-z]{2,5} [A-Z][a-z]{2,5} [1-9]\d$/],
      ["zh-Hans", /^\p{sc=Han}{4,5} [1-9]\d$/u],
    ] as const) {
      const names = namesIn(language);
      expect(names.filter((name) => !pattern.test(name))).to.deep.equal([]);
      expect(new Set(names.map((name) => name.slice(0, -3))).size).to.equal(ADDRESSES.length);
    }
  });

  it("generates no name that the registry accepts, or that a registered name is shown as [WEBAPP-23]", () => {
    for (const name of [...namesIn("en"), ...namesIn("zh-Hans")]) {
      expect(ensName(name), name).to.equal(undefined);
      expect(name).not.to.match(/@|\.cos$/);
    }
    for (const registered of ["brave-otter-42.cos", "brave.otter-42.cos", "brave-otter-42.cos.cos"]) {
      expect(shownName(registered)).to.match(/@|\.cos$/);
    }
  });

  it("recognizes every generated name and its hyphenated spelling, but no other name", () => {
    const names = [...namesIn("en"), ...namesIn("zh-Hans")];
    const hyphenated = names.map((name) => name.toLowerCase().replaceAll(" ", "-"));
    expect([...names, ...hyphenated].filter((name) => !spellsGeneratedName(name))).to.deep.equal([]);
    expect(["ada", "brave-otter", "otter-42", "brave-otter-421"].filter(spellsGeneratedName)).to.deep.equal([]);
  });
});
