import { expect } from "chai";
import { shorten } from "../../protocol/shorten";

describe("shorten", () => {
  it("returns a text unchanged if it fits", () => {
    expect(shorten("abcd", 4)).to.equal("abcd");
  });

  it("ends a longer text in an ellipsis, within the limit", () => {
    expect(shorten("abcde", 4)).to.equal("abc…");
  });

  it("leaves out a whole emoji if only half of it would fit", () => {
    expect(shorten("ab😀cd", 4)).to.equal("ab…");
  });
});
