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

  it("rejects a real-time game with one seat, five seats, items or bots", () => {
    const file = { cid: "bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku", size: 1 };
    const texts = { name: "Race", line: "Be first." };
    const game = { ...texts, picture: file, board: file, live: true, tables: [{ seats: 4, moves: 1 }] };
    const rejectedKeys = (changes: object) =>
      manifestSchema.safeParse({ ...game, ...changes }).error?.issues.map(({ path }) => path[0]);
    expect(rejectedKeys({})).to.equal(undefined);
    expect(rejectedKeys({ tables: [{ seats: 1, moves: 1 }] })).to.deep.equal(["tables"]);
    expect(rejectedKeys({ tables: [{ seats: 5, moves: 1 }] })).to.deep.equal(["tables"]);
    expect(rejectedKeys({ items: [{ ...texts, number: 1, picture: file }] })).to.deep.equal(["items"]);
    expect(rejectedKeys({ bots: true })).to.deep.equal(["bots"]);
  });
});
