import { lstatSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { tarball } from "../../../support/processes/installedPackage";
import { UserProject } from "../../../support/processes/userProject";

const MAX_TARBALL_BYTES = 15_000_000;
const MAX_INSTALLED_BYTES = 480_000_000;

function bytesBelow(folder: string): number {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return paths.reduce((sum, path) => sum + lstatSync(join(folder, path)).size, 0);
}

describe("The npm package, installed from its tarball in an empty folder", () => {
  let project: UserProject;

  before(async () => {
    project = await UserProject.install(await tarball());
  });
  after(() => project.stop());

  it("stays within its size limits", async () => {
    expect(statSync(await tarball()).size).to.be.at.most(MAX_TARBALL_BYTES);
    expect(bytesBelow(join(project.folder, "node_modules"))).to.be.at.most(MAX_INSTALLED_BYTES);
  });

  it("passes start --once, and writes only to .data in the working directory, which Git ignores", async () => {
    const output = await project.run("npx cos-gamenet start --once --port 0");
    const summary: unknown = JSON.parse(output.split("\n").findLast((line) => line.startsWith("{")) ?? "");
    expect(summary).to.include({ executed: 10, failed: 1, reclaimed: 1 });

    project.expectPackageUnchanged();
    expect(readdirSync(project.folder)).to.have.members([".data", "node_modules", "package-lock.json", "package.json"]);
    expect(await project.run("git init --quiet 2>/dev/null && git status --porcelain .data")).to.equal("");
  });
});
