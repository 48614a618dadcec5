import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { CONTRACT_ERRORS } from "../../protocol/allContractErrors";

const PROTOCOL = join(__dirname, "../../protocol");

/** Loads the catalogues of the core and of the optional applications. */
function catalogues(): readonly object[] {
  return readdirSync(PROTOCOL, { recursive: true, encoding: "utf8" })
    .filter((file) => /^(contractErrors[\\/]\w+|apps[\\/]\w+[\\/]errors)\.ts$/.test(file))
    .flatMap((file) =>
      // eslint-disable-next-line @typescript-eslint/no-require-imports
      Object.values(require(join(PROTOCOL, file)) as Readonly<Record<string, object>>),
    );
}

describe("Catalog of contract error explanations", () => {
  it("has exactly one explanation for each custom error, across the core and the optional applications", () => {
    const names = catalogues().flatMap((catalogue) => Object.keys(catalogue));
    expect(names.filter((name, index) => names.indexOf(name) !== index)).to.deep.equal([]);
    expect([...names].sort()).to.deep.equal(Object.keys(CONTRACT_ERRORS).sort());
  });
});
