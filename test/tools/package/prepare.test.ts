import { execSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "chai";
import { scripts } from "../../../package.json";
import { userEnvironment } from "../../support/processes/installedPackage";
import { temporaryFolder } from "../../support/temporaryFolder";

const SCRIPT = "tools/package/prepare.cjs";
const BUILDER = "tools/package/preparePackage.ts";

describe("The package's prepare script, run by npm in a checkout whose build only leaves a mark", () => {
  let home: string;
  let checkout: string;
  let project: string;

  function write(file: string, text: string): void {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }

  /** Runs npm, and returns true if that built the package. */
  function builds(folder: string, args: string): boolean {
    const mark = join(home, "built");
    rmSync(mark, { force: true });
    const env = { ...userEnvironment(), NODE_PATH: join(home, "modules"), MARK: mark };
    execSync(`npm ${args} --offline --no-audit`, { cwd: folder, env, stdio: "pipe" });
    return existsSync(mark);
  }

  beforeEach(() => {
    home = temporaryFolder("prepare-");
    checkout = join(home, "checkout");
    project = join(home, "project");
    const manifest = { name: "sample", version: "1.0.0", scripts: { prepare: scripts.prepare } };
    write(join(checkout, "package.json"), JSON.stringify(manifest));
    write(join(checkout, BUILDER), 'require("node:fs").writeFileSync(process.env.MARK, "");');
    write(join(checkout, "tools/build/requireNode.cjs"), "");
    write(join(home, "modules/tsx/cjs.js"), "");
    write(join(project, "package.json"), "{}");
    copyFileSync(resolve(__dirname, "../../..", SCRIPT), join(checkout, SCRIPT));
  });

  it("does not build when the checkout installs its own dependencies", () => {
    expect(builds(checkout, "install")).to.equal(false);
    expect(builds(checkout, "ci")).to.equal(false);
  });

  it("builds when the checkout is packed or installed globally", () => {
    expect(builds(checkout, "pack")).to.equal(true);
    expect(builds(checkout, "install --global --prefix ../global .")).to.equal(true);
  });

  it("builds when another project installs the checkout's folder, and again on that project's npm ci", () => {
    expect(builds(project, "install ../checkout")).to.equal(true);
    expect(builds(project, "ci")).to.equal(true);
  });

  it("builds when another project installs a Git URL, and again on that project's npm ci", () => {
    const author = "-c user.name=Test -c user.email=test@example.com -c commit.gpgSign=false";
    for (const args of ["init", "add --all", `${author} commit --message Sources`]) {
      execSync(`git ${args}`, { cwd: checkout, stdio: "pipe" });
    }
    expect(builds(project, `install git+${pathToFileURL(checkout).href}`)).to.equal(true);
    expect(builds(project, "ci")).to.equal(true);
  });

  it("does not build in a folder without sources, such as an installed package", () => {
    rmSync(join(checkout, BUILDER));
    expect(builds(project, "install ../checkout")).to.equal(false);
  });
});
