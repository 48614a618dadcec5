import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { temporaryFolder } from "../support/temporaryFolder";

describe(".gitignore", () => {
  let cwd: string;
  // A source archive has no Git repository, so the test creates one.
  beforeEach(() => {
    cwd = temporaryFolder("repository-");
    execFileSync("git", ["init", "--quiet"], { cwd });
    copyFileSync(join(__dirname, "../../.gitignore"), join(cwd, ".gitignore"));
  });
  const isIgnored = (path: string): boolean => spawnSync("git", ["check-ignore", path], { cwd }).status === 0;

  it("covers keystores, passwords and configuration files in any folder that --config or TRIAL_ROOT names", () => {
    const secrets = ["keys/sender.json", "keys/trial.password", "relayer.yaml", "relayer-api.yaml", "site.yaml"];
    const paths = ["", "deliverer/", "servers/first/"].flatMap((folder) => secrets.map((file) => folder + file));
    expect(paths.filter((path) => !isIgnored(path))).to.deep.equal([]);
  });

  it("does not cover the sources in a folder named keys", () => {
    expect(isIgnored("sdk/keys/newModule.ts")).to.equal(false);
  });
});
