import { readFileSync } from "node:fs";
import { expect } from "chai";
import { recorded } from "../../tools/bench/record";
import { measurements } from "../../tools/snapshots/gas";

/** Matches the last two cells of a row: the ceiling, and the results file and path of its measurement. */
const CEILING = /\| +([\d,]+) \| `([\w-]+)\.([\w.]+)` +\|$/gm;

describe("The gas ceilings in docs/security/bounds.md", () => {
  it("are higher than the recorded gas measurements", () => {
    const rows = Array.from(readFileSync("docs/security/bounds.md", "utf8").matchAll(CEILING));
    expect(rows).not.to.be.empty;
    for (const [, ceiling = "", file = "", path = ""] of rows) {
      const gas = new Map(measurements(recorded(file))).get(path);
      expect(gas, `${file}.${path}`)
        .to.be.a("number")
        .below(Number(ceiling.replaceAll(",", "")));
    }
  });
});
