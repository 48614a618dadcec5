import { expect } from "chai";
import { manifestSchema } from "../../protocol/game/manifest";

describe("Game manifest schema", () => {
  it("accepts names in any script, but rejects bidirectional override and isolate characters", () => {
    const names = ["骰子", "نرد\u200f", "Dice\u202e", "Dice\u2067"];
    expect(names.map((name) => manifestSchema.shape.name.safeParse(name).success)).to.deep.equal([
      true,
      true,
      false,
      false,
    ]);
  });
});
