import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { anvilPackage, findAnvil } from "../../../devnet/nodes/findAnvil";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("findAnvil", () => {
  const name = anvilPackage(process.platform, process.arch);

  it("returns the anvil binary from this platform's package, and throws if FORBID_ANVIL is set", () => {
    const packages = temporaryFolder("packages-");
    const program = join(packages, name, "bin", process.platform === "win32" ? "anvil.exe" : "anvil");
    mkdirSync(dirname(program), { recursive: true });
    writeFileSync(program, "");
    expect(findAnvil([packages], {})).to.equal(program);
    expect(() => findAnvil([packages], { FORBID_ANVIL: "1" })).to.throw("test/e2e");
  });

  it("names the package to install if anvil is missing", () => {
    const empty = temporaryFolder("packages-");
    expect(() => findAnvil([empty], { PATH: empty })).to.throw(name);
  });
});
