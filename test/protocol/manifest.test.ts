import { expect } from "chai";
import { manifestSchema } from "../../protocol/game/manifest";

describe("A game's manifest", () => {
  it("has names in any script, but none that turns the digits after it", () => {
    const names = ["骰子", "نرد\u200f", "Dice\u202e", "Dice\u2067"];
    expect(names.map((name) => manifestSchema.shape.name.safeParse(name).success)).to.deep.equal([
      true,
      true,
      false,
      false,
    ]);
  });
});
