import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { CONTRACT_ERRORS } from "../../protocol/allContractErrors";

const CATALOGUE = join(__dirname, "../../protocol/contractErrors");

function exportsOf(folder: string): readonly (readonly [file: string, value: unknown])[] {
  return readdirSync(folder).flatMap((file) =>
    // eslint-disable-next-line @typescript-eslint/no-require-imports
    Object.values(require(join(folder, file)) as Readonly<Record<string, unknown>>).map(
      (value) => [file, value] as const,
    ),
  );
}

describe("The catalogue of contract errors", () => {
  it("explains each error once", () => {
    const parts = exportsOf(CATALOGUE).filter(([file]) => file !== "all.ts");
    const names = parts.flatMap(([, part]) => Object.keys(part as object));
    expect(names.filter((name, index) => names.indexOf(name) !== index)).to.deep.equal([]);
    expect([...names].sort()).to.deep.equal(Object.keys(CONTRACT_ERRORS).sort());
  });
});
