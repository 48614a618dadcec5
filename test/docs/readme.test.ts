import { readFileSync } from "node:fs";
import { expect } from "chai";
import { recorded } from "../../tools/bench/record";
import { measurements } from "../../tools/snapshots/gas";

describe("The README's comparison with other protocols", () => {
  it("shows the measured delivery gas per message for batches of 1 and of 100 messages", () => {
    const [row = ""] = /^\| \*\*COS GameNet\*\*.*/m.exec(readFileSync("README.md", "utf8")) ?? [];
    const shown = row.match(/\d[\d,]*/g)?.map((figure) => Number(figure.replaceAll(",", "")));
    const gas = new Map(measurements(recorded("crosschain-gas")));
    expect(shown).to.deep.equal([gas.get("deliver.7.32.1"), gas.get("deliver.7.32.100")]);
  });
});
