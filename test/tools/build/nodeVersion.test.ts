import { globSync, readFileSync } from "node:fs";
import { expect } from "chai";
import { minVersion, satisfies, subset } from "semver";
import { parse } from "yaml";
import { engines, scripts } from "../../../package.json";
import { projectFiles } from "../../docs/markdown";
import { expectRefusal, runAsVersion } from "../../support/processes/oldNode";

const MINIMUM = minVersion(engines.node)!;
const CHECK = "tools/build/requireNode.cjs";
/** The folders that have a lockfile. */
const PROJECTS = [".", "docs", "tools/prove"];

interface Manifest {
  readonly engines?: { readonly node?: string };
}

interface Job {
  readonly strategy?: { readonly matrix: { readonly node?: readonly string[] } };
  readonly steps?: readonly { readonly uses?: string; readonly with?: Readonly<Record<string, unknown>> }[];
}

const read = (path: string): string => readFileSync(path, "utf8");
const jobsOf = (path: string) => (parse(read(path)) as { readonly jobs: Readonly<Record<string, Job>> }).jobs;
/** Returns the values that a job passes to an input of a setup action, once for each step. */
const inputsOf = (job: Job | undefined, action: string): readonly unknown[] =>
  (job?.steps ?? []).filter(({ uses }) => uses?.startsWith(`actions/${action}@`)).map((step) => step.with);

describe("The minimum version of Node.js", () => {
  for (const folder of PROJECTS) {
    it(`is accepted by every package in ${folder}/package-lock.json`, () => {
      const { packages } = JSON.parse(read(`${folder}/package-lock.json`)) as { packages: Record<string, Manifest> };
      const refusing = Object.entries(packages).filter(([, each]) => !satisfies(MINIMUM, each.engines?.node ?? "*"));
      expect(refusing.map(([path]) => path)).to.deep.equal([]);
    });
  }

  it("is the same in every package.json, and npm enforces it", () => {
    for (const folder of [...PROJECTS, "sdk/template"]) {
      expect((JSON.parse(read(`${folder}/package.json`)) as Manifest).engines, folder).to.deep.equal(engines);
    }
    for (const path of [...PROJECTS.map((folder) => `${folder}/.npmrc`), "sdk/template/npmrc"]) {
      expect(read(path), path).to.match(/^engine-strict=true$/m);
    }
  });

  it("is met by the Dockerfile and by .node-version", () => {
    const images = Array.from(read("Dockerfile").matchAll(/^FROM node:([\d.]+)/gm), ([, version = ""]) => version);
    expect(images).to.have.lengthOf(1);
    expect(subset(images.join(), engines.node)).to.equal(true);
    // A major version alone selects its latest release.
    expect(read(".node-version").trim()).to.equal(`${MINIMUM.major}`);
  });

  it("is checked by a workflow, and all other jobs use .node-version", () => {
    const { check } = jobsOf(".github/workflows/check.yml");
    expect(check?.strategy?.matrix.node).to.deep.equal([MINIMUM.version, `${MINIMUM.major}`]);
    expect(inputsOf(check, "setup-node")[0]).to.include({ "node-version": "${{ matrix.node }}" });
    const jobs = globSync(".github/workflows/*.yml").flatMap((path) => Object.entries(jobsOf(path)));
    const others = jobs.filter(([name]) => name !== "check").flatMap(([, job]) => inputsOf(job, "setup-node"));
    expect(others).not.to.be.empty;
    for (const inputs of others) {
      expect(inputs).to.include({ "node-version-file": ".node-version" }).and.not.have.property("node-version");
    }
  });

  it("is the one that the documents state", async () => {
    const pages = (await projectFiles()).filter((path) => path.endsWith(".md") && path !== "CHANGELOG.md");
    const stated = pages.flatMap((path) => read(path).match(/(?<=Node\.js\s)[\d.]+(?=\sor\s(later|newer))/g) ?? []);
    expect([...new Set(stated)]).to.deep.equal([engines.node.replace(">=", "")]);
  });
});

describe("The check of the Node.js version", () => {
  const { major, minor } = MINIMUM;

  it("accepts the minimum and later versions silently", () => {
    for (const version of [MINIMUM.version, `${major}.100.0`, `${major + 1}.0.0-nightly1`]) {
      expect(runAsVersion(version, [CHECK]), version).to.include({ status: 0, stdout: "", stderr: "" });
    }
  });

  it("refuses earlier versions", () => {
    for (const version of [`${major}.${minor - 1}.99`, `${major - 1}.99.0`, "8.17.0"]) expectRefusal([CHECK], version);
  });

  it("runs first in every npm script that runs the project's code", () => {
    // Hardhat runs the check when it loads its configuration.
    const first = /^(node tools\/(build\/(launch|tsx)|package\/prepare)\.cjs|hardhat)( |$)/;
    const others = Object.entries(scripts).filter(([, command]) => !first.test(command));
    const linters = ["check", "lint", "lint:format", "lint:eslint", "lint:solhint", "format"];
    expect(others.map(([name]) => name)).to.have.members(linters);
    expectRefusal(["tools/build/launch.cjs", "build"]);
    expectRefusal(["tools/package/prepare.cjs"]);
    expectRefusal(["tools/build/tsx.cjs", "--version"]);
  });
});

describe("The minimum version of Python", () => {
  const version = read(".python-version").trim();

  it("is installed by the workflow that runs the proofs", () => {
    const { step } = jobsOf(".github/workflows/full.yml");
    expect(inputsOf(step, "setup-python")).to.deep.equal([{ "python-version-file": ".python-version" }]);
  });

  it("is the one that the documents state", async () => {
    const pages = (await projectFiles()).filter((path) => path.endsWith(".md") && path !== "CHANGELOG.md");
    const stated = pages.flatMap((path) => read(path).match(/(?<=Python\s)\d+\.\d+/g) ?? []);
    expect([...new Set(stated)]).to.deep.equal([version]);
  });
});
