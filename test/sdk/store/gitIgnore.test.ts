import { once } from "node:events";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { createIgnoredFolder, keepOutOfGit } from "../../../sdk/store/gitIgnore";
import { exposedFiles, gitProject } from "../../support/gitProject";
import { temporaryFolder } from "../../support/temporaryFolder";

function write(project: string, name: string, text = "content"): void {
  mkdirSync(dirname(join(project, name)), { recursive: true });
  writeFileSync(join(project, name), text);
}

function writeSecret(project: string, name: string): void {
  keepOutOfGit(join(project, name));
  write(project, name);
}

const rulesOf = (folder: string): string => readFileSync(join(folder, ".gitignore"), "utf8");

describe("keepOutOfGit", () => {
  it("hides the whole of a folder that it creates", () => {
    const project = gitProject();
    writeSecret(project, "data/site/token-secret");
    write(project, "data/other");
    expect(exposedFiles(project)).to.deep.equal([]);
  });

  it("hides only the named file or folder if its parent is the user's", () => {
    const project = gitProject();
    const own = ["keys/index.ts", "keys/more/a.json", "keys/a.json.md"];
    for (const name of own) write(project, name);
    writeSecret(project, "keys/a.json");
    keepOutOfGit(join(project, "keys/lock"));
    write(project, "keys/lock/holder");
    expect(exposedFiles(project)).to.have.members([...own, "keys/.gitignore"]);
  });

  it("keeps the user's rules, even without a final line end, and adds a name only once", () => {
    const project = gitProject();
    write(project, ".gitignore", "build\r\nnotes");
    write(project, "notes");
    writeSecret(project, "relayer.yaml");
    const rules = rulesOf(project);
    writeSecret(project, "relayer.yaml");
    expect(rulesOf(project)).to.equal(rules);
    expect(rules.startsWith("build\r\nnotes\n")).to.equal(true);
    expect(exposedFiles(project)).to.deep.equal([".gitignore"]);
  });

  it("changes nothing if the user's rules already cover the file", () => {
    const project = gitProject();
    write(project, ".gitignore", "*.yaml\n");
    writeSecret(project, "relayer.yaml");
    expect(rulesOf(project)).to.equal("*.yaml\n");
  });

  it("changes nothing if Git cannot be asked, but the user's rules have the same name", () => {
    const project = temporaryFolder("broken-");
    mkdirSync(join(project, ".git"));
    const rules = "relayer.yaml\n!/docs/README.md\n";
    write(project, ".gitignore", rules);
    writeSecret(project, "relayer.yaml");
    expect(rulesOf(project)).to.equal(rules);
  });

  it("hides a file that a later exception in the user's rules exposes", () => {
    const project = gitProject();
    write(project, ".gitignore", "relayer.yaml\n!*.yaml\n");
    writeSecret(project, "relayer.yaml");
    expect(exposedFiles(project)).to.deep.equal([".gitignore"]);
  });

  it("matches names with special characters literally, and supports a wildcard", () => {
    const project = gitProject();
    for (const name of ["#a", "!b", "c [1].json"]) writeSecret(project, name);
    keepOutOfGit(join(project, "journal*"));
    write(project, "journal.new");
    write(project, "c 1.json");
    expect(exposedFiles(project)).to.have.members([".gitignore", "c 1.json"]);
  });

  it("protects a repository inside an ignored folder, whose rules do not apply to it", () => {
    const outer = temporaryFolder("outer-");
    createIgnoredFolder(outer);
    mkdirSync(join(outer, "inner"));
    const project = gitProject(join(outer, "inner"));
    writeSecret(project, "studio.key");
    expect(exposedFiles(project)).to.deep.equal([".gitignore"]);
  });

  it("protects the working directory before it becomes a repository, and leaves other folders alone", () => {
    const project = temporaryFolder("project-");
    const elsewhere = temporaryFolder("elsewhere-");
    const before = process.cwd();
    process.chdir(project);
    try {
      writeSecret(project, "site.yaml");
      writeSecret(elsewhere, "site.yaml");
    } finally {
      process.chdir(before);
    }
    expect(exposedFiles(gitProject(project))).to.deep.equal([".gitignore"]);
    expect(readdirSync(elsewhere)).to.deep.equal(["site.yaml"]);
  });

  it("warns instead of throwing if it cannot write the rule", async () => {
    const project = gitProject();
    mkdirSync(join(project, ".gitignore"));
    const warned = once(process, "warning");
    keepOutOfGit(join(project, "site.yaml"));
    expect(String(await warned)).to.contain(join(project, "site.yaml"));
  });
});

describe("createIgnoredFolder", () => {
  it("hides a folder that exists already, and keeps the rules in it", () => {
    const project = gitProject();
    write(project, "secrets/.gitignore", "old");
    write(project, "secrets/game.json");
    createIgnoredFolder(join(project, "secrets"));
    expect(exposedFiles(project)).to.deep.equal([]);
    expect(rulesOf(join(project, "secrets")).startsWith("old\n")).to.equal(true);
  });
});
