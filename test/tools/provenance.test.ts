import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeCommit } from "../../tools/provenance";
import { temporaryFolder } from "../support/temporaryFolder";

describe("describeCommit", () => {
  const SOURCE = "README.md";
  const RESULT = "tools/bench/results/tables.json";
  let root: string;
  let commit: string;

  const git = (...args: string[]): string => execFileSync("git", args, { cwd: root, encoding: "utf8" }).trim();
  const describeFromTools = (): string => describeCommit(join(root, "tools"));

  beforeEach(() => {
    root = temporaryFolder("repository-");
    mkdirSync(join(root, "tools/bench/results"), { recursive: true });
    for (const file of [SOURCE, RESULT]) writeFileSync(join(root, file), "committed");
    git("init", "--quiet");
    git("add", ".");
    git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "--no-gpg-sign", "--message=Start");
    commit = git("rev-parse", "HEAD");
  });

  it("returns the commit if nothing has changed", () => {
    expect(describeFromTools()).to.equal(commit);
  });

  it("reports a change to a file outside the current folder", () => {
    writeFileSync(join(root, SOURCE), "changed");
    expect(describeFromTools()).to.equal(`${commit} with changes`);
  });

  it("ignores the saved results of earlier benchmarks", () => {
    writeFileSync(join(root, RESULT), "changed");
    expect(describeFromTools()).to.equal(commit);
  });

  it('returns "unknown" outside a Git repository', () => {
    expect(describeCommit(temporaryFolder("archive-"))).to.equal("unknown");
  });
});
