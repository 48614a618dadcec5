import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { requireLockedVersions } from "../../../tools/build/lockedVersions.cjs";
import { temporaryFolder } from "../../support/temporaryFolder";

/** Makes a project whose lockfile requires a nested `ws` 8.0.1, and a package for another platform. */
function projectWith(installedVersion: string): string {
  const root = temporaryFolder("locked-");
  const folder = "node_modules/ethers/node_modules/ws";
  const packages = { "": {}, [folder]: { version: "8.0.1" }, "node_modules/fsevents": { version: "2.0.0" } };
  writeFileSync(join(root, "package-lock.json"), JSON.stringify({ packages }));
  mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, folder, "package.json"), JSON.stringify({ version: installedVersion }));
  return root;
}

describe("requireLockedVersions", () => {
  it("accepts packages that match the lockfile, and optional packages that are not installed on this platform", () => {
    expect(() => requireLockedVersions(projectWith("8.0.1"))).to.not.throw();
  });

  it("throws if nothing is installed", () => {
    expect(() => requireLockedVersions(temporaryFolder("locked-"))).to.throw('Run "npm ci"');
  });

  it("throws if an installed package's version differs from the lockfile", () => {
    expect(() => requireLockedVersions(projectWith("8.0.0"))).to.throw("node_modules/ws");
  });
});
