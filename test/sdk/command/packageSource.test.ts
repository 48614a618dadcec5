import { mkdirSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { expect } from "chai";
import { packageSource } from "../../../sdk/command/packageSource";
import { temporaryFolder } from "../../support/temporaryFolder";

const COMMIT = "0123456789abcdef0123456789abcdef01234567";

const specifierOf = (path: string): string => `file:${path.replaceAll(sep, "/")}`;

describe("packageSource (what a new game depends on)", () => {
  let project: string;
  let installed: string;

  function record(resolved: string | undefined): void {
    const packages = { "node_modules/cos-gamenet": { version: "3.0.0", resolved } };
    writeFileSync(join(project, "node_modules/.package-lock.json"), JSON.stringify({ packages }));
  }

  beforeEach(() => {
    project = join(temporaryFolder("source-"), "my studio");
    installed = join(project, "node_modules/cos-gamenet");
    mkdirSync(installed, { recursive: true });
  });

  it("returns the absolute path of a tarball that npm recorded relative to the project", () => {
    const tarball = join(project, "../package.tgz");
    writeFileSync(tarball, "");
    record("file:../package.tgz");
    expect(packageSource(installed)).to.equal(specifierOf(tarball));
  });

  it("never returns a URL's password or token", () => {
    record(`git+https://me:secret@git.example/network.git#${COMMIT}`);
    expect(packageSource(installed)).to.equal(`git+https://git.example/network.git#${COMMIT}`);
    record("https://secret@downloads.example/@team/package.tgz");
    expect(packageSource(installed)).to.equal("https://downloads.example/@team/package.tgz");
    record("https://downloads.example/package.tgz?token=secret");
    expect(packageSource(installed)).to.equal(specifierOf(installed));
  });

  it("returns a Git URL with its commit, or a tarball's URL, unchanged", () => {
    const urls = [
      `git+ssh://git@git.example/network.git#${COMMIT}`,
      `git+file:///srv/network#${COMMIT}`,
      "https://downloads.example/cos-gamenet-3.0.0.tgz",
    ];
    for (const url of urls) {
      record(url);
      expect(packageSource(installed)).to.equal(url);
    }
  });

  it("returns the installed folder if the tarball is gone, the commit is unknown or only a version was recorded", () => {
    for (const resolved of ["file:../deleted.tgz", "git+https://git.example/network.git#main", "3.0.0", undefined]) {
      record(resolved);
      expect(packageSource(installed), resolved).to.equal(specifierOf(installed));
    }
  });

  it("returns the installed folder if npm keeps no record, as in a global installation", () => {
    expect(packageSource(installed)).to.equal(specifierOf(installed));
  });

  it("returns the folder of a checkout", () => {
    expect(packageSource(project)).to.equal(specifierOf(project));
  });
});
