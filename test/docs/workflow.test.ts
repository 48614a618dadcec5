import { readFile, readdir } from "node:fs/promises";
import { posix } from "node:path";
import { expect } from "chai";
import { parse } from "yaml";
import * as z from "zod";

const FOLDER = ".github/workflows";
const TESTED_RUNNER = "ubuntu-24.04";

const workflowSchema = z.object({
  on: z.record(z.string(), z.unknown()),
  permissions: z.record(z.string(), z.string()),
  jobs: z.record(
    z.string(),
    z.object({
      "timeout-minutes": z.number(),
      permissions: z.record(z.string(), z.string()).optional(),
      strategy: z
        .object({
          matrix: z.object({
            os: z.array(z.string()).optional(),
          }),
        })
        .optional(),
      steps: z.array(
        z.object({
          if: z.string().optional(),
          run: z.string().optional(),
          uses: z.string().optional(),
          with: z.record(z.string(), z.unknown()).optional(),
        }),
      ),
    }),
  ),
});

const packageSchema = z.object({
  scripts: z.record(z.string(), z.string()),
});

interface Job {
  readonly uses?: string;
  readonly needs?: readonly string[];
  readonly "runs-on"?: string;
  readonly "continue-on-error"?: string | true;
}

async function jobsOf(path: string): Promise<Readonly<Record<string, Job>>> {
  return (parse(await readFile(path, "utf8")) as { readonly jobs: Readonly<Record<string, Job>> }).jobs;
}

async function workflows() {
  const files = (await readdir(FOLDER)).filter((file) => file.endsWith(".yml"));
  return Promise.all(
    files.map(async (file) => {
      const { jobs, ...rest } = parse(await readFile(posix.join(FOLDER, file), "utf8")) as {
        jobs: Record<string, { uses?: string }>;
      };
      // A job that calls another workflow of this repository has no steps of its own.
      const withSteps = Object.entries(jobs).filter(([, { uses }]) => uses?.startsWith(`./${FOLDER}/`) !== true);
      return workflowSchema.parse({ ...rest, jobs: Object.fromEntries(withSteps) });
    }),
  );
}

describe("Dependabot", () => {
  it("ignores exactly the packages that CONTRIBUTING.md holds back", async () => {
    const [, table = ""] = /stay behind:\n\n(.*?)\n\n/s.exec(await readFile("CONTRIBUTING.md", "utf8")) ?? [];
    const packages = Array.from(table.matchAll(/^\| ([^|]+)/gm), ([, cell]) => cell).join();
    const held = Array.from(packages.matchAll(/`([^`]+)`/g), ([, name]) => name);
    const { updates } = parse(await readFile(".github/dependabot.yml", "utf8")) as {
      readonly updates: readonly { readonly ignore?: readonly { readonly "dependency-name": string }[] }[];
    };
    const ignored = updates.flatMap(({ ignore = [] }) => ignore.map((each) => each["dependency-name"]));
    expect(held).to.include("hardhat");
    // These follow `engines`, or are built here.
    expect([...new Set(ignored)]).to.have.members([...held, "node", "@types/node", "cos-gamenet*"]);
  });
});

describe("GitHub Actions workflows", () => {
  it("run only scripts that exist in package.json, including release and docs:build", async () => {
    const { scripts } = packageSchema.parse(JSON.parse(await readFile("package.json", "utf8")));
    const steps = (await workflows()).flatMap(({ jobs }) => Object.values(jobs).flatMap((job) => job.steps));
    const commands = steps.flatMap(({ run }) => (run === undefined ? [] : [run]));
    const run = commands.flatMap((command) =>
      Array.from(command.matchAll(/npm run ([\w:]+)/g), ([, name = ""]) => name),
    );
    expect(run.filter((name) => scripts[name] === undefined)).to.deep.equal([]);
    expect(run).to.include.members(["release", "docs:build"]);
  });

  it("run npm start on ARM, macOS and Windows, and npm test on all but Windows", async () => {
    const [job] = (await workflows()).flatMap(({ jobs }) => jobs.platforms ?? []);
    expect(job?.strategy?.matrix.os?.join()).to.match(/-arm,macos-.*,windows-/);
    expect(job?.steps.map(({ run }) => run)).to.include.members(["npm start -- --once", "npm test"]);
    const conditional = job?.steps.filter((step) => step.if !== undefined);
    expect(conditional).to.deep.equal([{ if: "runner.os != 'Windows'", run: "npm test" }]);
  });

  it("let no job on an untested platform block a release", async () => {
    const jobs = await jobsOf(posix.join(FOLDER, "release.yml"));
    const { build, ...others } = jobs;
    expect(build?.["continue-on-error"]).to.equal(`\${{ matrix.os != '${TESTED_RUNNER}' }}`);
    for (const job of Object.values(others)) {
      const called = job.uses === undefined ? [job] : Object.values(await jobsOf(job.uses));
      const blocking = called.filter((each) => each["continue-on-error"] !== true);
      for (const each of blocking) expect(each["runs-on"]).to.equal(TESTED_RUNNER);
    }
  });

  it("run `.ci/run` for every pull request, and `.ci/full` on a schedule", async () => {
    const all = await workflows();
    const commandsOn = (event: string): string[] =>
      all
        .filter(({ on }) => event in on)
        .flatMap(({ jobs }) => Object.values(jobs))
        .flatMap(({ steps }) => steps.map(({ run = "" }) => run.split(" ")[0] ?? ""));
    expect(commandsOn("pull_request")).to.include(".ci/run");
    expect(commandsOn("schedule")).to.include(".ci/full");
  });

  it("publish a release only after the full test workflow has passed", async () => {
    const jobs = await jobsOf(posix.join(FOLDER, "release.yml"));
    expect(jobs.publish?.needs?.map((name) => jobs[name]?.uses)).to.include(`./${FOLDER}/full.yml`);
  });

  it("never run the project's code or dependencies in a job that can write to the repository", async () => {
    const jobs = (await workflows()).flatMap((workflow) => Object.values(workflow.jobs));
    const privileged = jobs.filter(({ permissions }) => permissions !== undefined);
    // One publishes releases, and one the documentation site.
    expect(privileged).to.have.lengthOf(2);
    expect(JSON.stringify(privileged)).to.not.match(/actions\/checkout|\b(npm|npx|node) /);
  });

  it("have read-only permissions by default, pin each action to a commit, and set a timeout for each job", async () => {
    for (const { permissions, jobs } of await workflows()) {
      expect(permissions).to.deep.equal({ contents: "read" });
      for (const job of Object.values(jobs)) {
        expect(job["timeout-minutes"]).to.be.greaterThan(0);
        const actions = job.steps.flatMap(({ uses }) => (uses === undefined ? [] : [uses]));
        expect(actions.filter((action) => !/@[0-9a-f]{40}$/.test(action))).to.deep.equal([]);
      }
    }
  });
});
