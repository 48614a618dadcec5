import { execSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { HASH_COMMAND, hashSources, productionContracts } from "../../../tools/contractSources";
import { withSources } from "../../../tools/coverage/record";
import { snapshotOf } from "../../../tools/coverage/snapshot";
import { gasRunOf, isCompleteRun as isCompleteGasRun } from "../../../tools/hardhat/gasRecord";
import { FULL_RUNS, isCompleteRun as isCompleteProveRun, proveRunOf } from "../../../tools/prove/record";
import { readSuites } from "../../../tools/prove/suites";
import { runRecord } from "../../../tools/runRecord";
import { slitherRunOf } from "../../../tools/slither/record";
import { temporaryFolder } from "../../support/temporaryFolder";

function writeContract(root: string, path: string, source: string): void {
  const file = join(root, "contracts", path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, source);
}

function repository(): string {
  const root = temporaryFolder("records-");
  writeContract(root, "token/Vault.sol", "contract Vault {}");
  return root;
}

describe("The hash of the contracts' sources", () => {
  it("changes if a production source is edited or added, or has another path", () => {
    const root = repository();
    const hashes = [hashSources(root)];
    writeContract(root, "token/Vault.sol", "contract Vault { }");
    hashes.push(hashSources(root));
    writeContract(root, "apps/polls/Polls.sol", "");
    hashes.push(hashSources(root));
    const moved = temporaryFolder("records-");
    writeContract(moved, "staking/Vault.sol", "contract Vault {}");
    hashes.push(hashSources(moved));
    expect(new Set(hashes).size).to.equal(4);
  });

  it("ignores mocks, test tools, developers' games and other files", () => {
    const root = repository();
    const before = hashSources(root);
    for (const path of ["mocks/Mock.sol", "games/Mine.sol", "testing/Tool.sol", "README.md"]) {
      writeContract(root, path, "contract Other {}");
    }
    expect(hashSources(root)).to.equal(before);
    expect([...productionContracts(root)]).to.deep.equal([["Vault", "token/Vault.sol"]]);
  });

  // The command needs a POSIX shell.
  if (process.platform !== "win32") {
    it("equals the output of the shell command that the results page shows", () => {
      expect(execSync(HASH_COMMAND, { encoding: "utf8" })).to.equal(`${hashSources(".")}  -\n`);
    });
  }
});

describe("The record of a long command", () => {
  const record = runRecord<{ passed: boolean; seed: number; properties: number }>("sample", ["seed"]);
  const first = { passed: true, seed: 1, properties: 5 };
  let root: string;
  beforeEach(() => {
    root = repository();
    record.start(root)(first);
  });

  it("is undefined until a run is stored, and then has the hash of the sources", () => {
    expect(record.read(repository())).to.equal(undefined);
    expect(record.read(root)).to.deep.equal({ sources: hashSources(root), ...first });
  });

  it("is kept if another passing run differs only in a varying field", () => {
    record.start(root)({ ...first, seed: 2 });
    expect(record.read(root)).to.include(first);
  });

  it("is replaced by a run that checks something else", () => {
    record.start(root)({ ...first, properties: 6 });
    expect(record.read(root)).to.include({ properties: 6 });
  });

  it("is replaced by each failing run on the same sources", () => {
    for (const seed of [2, 3]) {
      record.start(root)({ ...first, passed: false, seed });
      expect(record.read(root)).to.include({ passed: false, seed });
    }
  });

  it("is replaced by a run on other sources", () => {
    writeContract(root, "token/Vault.sol", "contract Vault { }");
    record.start(root)({ ...first, seed: 2 });
    expect(record.read(root)).to.include({ sources: hashSources(root), seed: 2 });
  });

  it("is kept if a contract changes during the run", () => {
    const before = record.read(root);
    const save = record.start(root);
    writeContract(root, "token/Vault.sol", "contract Vault { }");
    save({ ...first, properties: 6 });
    expect(record.read(root)).to.deep.equal(before);
  });
});

describe("The coverage record", () => {
  const hashAfter = (isComplete: boolean, last: { readonly sources?: string }): string | undefined =>
    withSources(snapshotOf({}, []), { sources: "new", isComplete }, last).sources;

  it("gets the current hash from a run of all modules", () => {
    expect(hashAfter(true, { sources: "old" })).to.equal("new");
  });

  it("has a hash after a run of one module only if the other modules were measured on the same sources", () => {
    expect(hashAfter(false, { sources: "new" })).to.equal("new");
    expect(hashAfter(false, { sources: "old" })).to.equal(undefined);
    expect(hashAfter(false, {})).to.equal(undefined);
  });
});

describe("The gas record", () => {
  it("is written only for a compiled, unfiltered run of exactly the tests in test/contracts", () => {
    const complete = { testFiles: ["test/contracts"], noCompile: false };
    expect(isCompleteGasRun(".", complete)).to.equal(true);
    const changes = [
      { grep: "Vault" },
      { noCompile: true },
      { testFiles: ["test/contracts/token"] },
      { testFiles: ["test/contracts", "test/deploy"] },
    ];
    for (const change of changes) {
      expect(isCompleteGasRun(".", { ...complete, ...change }), JSON.stringify(change)).to.equal(false);
    }
  });

  it("merges overloads, and leaves out mocks and functions that no test calls", () => {
    const deployments = [
      { name: "Vault", gasData: [900, 1_100] },
      { name: "Mock", gasData: [5] },
    ];
    const methods = {
      a: { contract: "Vault", method: "fund", gasData: [10, 40] },
      b: { contract: "Vault", method: "fund", gasData: [21] },
      c: { contract: "Vault", method: "owner", gasData: [] },
      d: { contract: "Mock", method: "fund", gasData: [7] },
    };
    expect(gasRunOf({ deployments, methods }, (name) => name === "Vault")).to.deep.equal({
      passed: true,
      deployments: { Vault: { calls: 2, average: 1_000, max: 1_100 } },
      functions: { "Vault.fund": { calls: 3, average: 24, max: 40 } },
    });
  });
});

describe("The records of npm run prove", () => {
  const fuzzing = { seed: 7, runs: FULL_RUNS };

  it("are written only for all suites with the full number of runs", () => {
    const all = readSuites(".");
    expect(isCompleteProveRun(all, all, fuzzing)).to.equal(true);
    expect(isCompleteProveRun(all.slice(1), all, fuzzing)).to.equal(false);
    expect(isCompleteProveRun(all, all, { ...fuzzing, runs: FULL_RUNS - 1 })).to.equal(false);
  });

  it("pass only if every result passes", () => {
    expect(proveRunOf([{ passed: true }, { passed: true }], fuzzing).passed).to.equal(true);
    expect(proveRunOf([{ passed: true }, { passed: false }], fuzzing).passed).to.equal(false);
  });
});

describe("The Slither record", () => {
  const finding = (check: string, impact: string) => ({ check, impact, description: "", elements: [] });
  const unexplained = finding("calls-loop", "Low");
  const findings = [unexplained, finding("calls-loop", "Low"), finding("weak-prng", "High")];

  it("counts the findings by detector, with the highest impact first", () => {
    expect(slitherRunOf("1", findings, { unexplained: [unexplained], stale: [], triaged: 2 }).detectors).to.deep.equal([
      { check: "weak-prng", impact: "High", findings: 1, unexplained: 0 },
      { check: "calls-loop", impact: "Low", findings: 2, unexplained: 1 },
    ]);
  });

  it("passes only if every finding has a reason and every reason has a finding", () => {
    const matching = { unexplained: [], stale: [], triaged: 3 };
    expect(slitherRunOf("1", findings, matching).passed).to.equal(true);
    expect(slitherRunOf("1", findings, { ...matching, unexplained: [unexplained] }).passed).to.equal(false);
    expect(slitherRunOf("1", findings, { ...matching, stale: ["weak-prng Vault"] }).passed).to.equal(false);
  });
});
