import { expect } from "chai";
import { namehash } from "ethers";
import { ensName, labelFault, nodeOf, outlineOf } from "../../protocol/names";
import { shownName } from "../../protocol/api/shownName";

describe("Player names (.cos)", () => {
  it("normalizes every accepted spelling to one ENS name, and computes its ERC-137 namehash", () => {
    for (const [name, shown, ...forms] of [
      ["ada.cos", "@ada", "ada", " Ada\n"],
      ["cos.cos", "@cos", "cos"],
      ["ada.cos", "@ada", "ada@cos"],
      ["ada.cos.cos", "ada.cos.cos"],
      ["ada.dice.cos", "ada@dice", "@ada@dice", "ADA.Dice.COS"],
    ] as const) {
      for (const form of [name, shown, ...forms]) expect(ensName(form), form).to.equal(name);
      expect([shownName(name), nodeOf(name)]).to.deep.equal([shown, namehash(name)]);
    }
  });

  it("rejects malformed names and names with Unicode look-alikes of a to z", () => {
    const forms = ["", "@", ".cos", "ada@", "ada.eth", "ada@dice.cos", "ada@dice@cos", "one.ada.dice.cos", "@@ada"];
    for (const text of [...forms, "\u0430da", "\u212Aim", "ad\u200Ba", "ａｄａ", "ada\nbob"]) {
      expect(ensName(text), text).to.equal(undefined);
    }
  });

  it("reports why a label is invalid: length, hyphens, a 0x prefix or a disallowed character", () => {
    const labels = {
      length: ["ab", "a".repeat(33)],
      hyphen: ["-ada", "ada-", "a--b"],
      address: ["0xada"],
      character: ["a_b", "Ada"],
      foreign: ["\u0430da", "ada😀"],
    };
    for (const [kind, some] of Object.entries(labels)) {
      for (const label of some) expect(labelFault(label)?.kind, label).to.equal(kind);
    }
    for (const label of ["ada", "a-1", "123", "a".repeat(32)]) expect(labelFault(label), label).to.equal(undefined);
  });

  it("maps look-alike names such as willmo and wi1lmo to the same canonical form", () => {
    const outlines = ["willmo", "wi1lmo", "vvillrn0", "will-mo", "willma"].map(outlineOf);
    expect(outlines.map((outline) => outline === outlines[0])).to.deep.equal([true, true, true, true, false]);
  });
});
