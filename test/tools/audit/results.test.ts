import { expect } from "chai";
import { artifacts } from "hardhat";
import { dataLength } from "ethers";
import { renderResults, type Results } from "../../../tools/audit/results";
import { snapshotOf } from "../../../tools/coverage/snapshot";
import sizes from "../../../tools/snapshots/size.json";

const run = { sources: "current", passed: true };
const fuzzing = { ...run, seed: 7, runs: 256, depth: 60 };
const suite = { name: "Gateway", method: "invariants", properties: ["A message runs once"], passed: true } as const;
const plant = { suite: "Gateway", property: "A message runs once", at: "crosschain/Inbox.sol:deliver", passed: true };
const mutants = { module: "token", mutants: 10, killed: 6, equivalent: 3, stillborn: 1, survived: 0, untried: 0 };
const coverage = snapshotOf(
  { "token/Vault.sol": { lines: { covered: 2, all: 3 }, branches: { covered: 1, all: 2 } } },
  [],
);

const PASSING = {
  sources: "current",
  coverage: { ...coverage, sources: "current" },
  slither: { ...run, version: "1.2.3", unusedReasons: 0, detectors: [] },
  proofs: { ...fuzzing, results: [suite] },
  planted: { ...fuzzing, results: [plant] },
  coreMutation: [mutants],
  appMutation: [{ ...mutants, module: "polls" }],
  sizes: [{ name: "Vault", module: "token", bytes: 24_000 }],
  gas: { ...run, deployments: {}, functions: { "Vault.fund": { calls: 2, average: 5_000_000, max: 8_388_608 } } },
} satisfies Results;

const pageWith = (change: Partial<Results>): string => renderResults({ ...PASSING, ...change });

/** Returns the status of each check that the summary table does not show as passed, by the anchor of its section. */
function problemsOf(page: string): Readonly<Record<string, string>> {
  const rows = page.matchAll(/^\| \[.+\]\(#(?!properties)([\w-]+)\) \| \*\*(\w+)\*\*/gm);
  return Object.fromEntries(Array.from(rows, ([, anchor = "", status = ""]) => [anchor, status]));
}

/** Returns the quotation that directly follows the page's title, or an empty string. */
const warningOf = (page: string): string => /^# .+\n\n((?:>.*\n)*)/.exec(page)?.[1] ?? "";

describe("The results page", () => {
  it("has no warning if every check passed on the current sources", () => {
    const page = pageWith({});
    expect(problemsOf(page)).to.deep.equal({});
    expect(warningOf(page)).to.equal("");
  });

  it("starts with a warning that names every recorded check if the sources have changed", () => {
    const page = pageWith({ sources: "edited" });
    const recorded = ["coverage", "slither", "fuzzing-and-proofs", "planted-bugs", "gas"];
    expect(problemsOf(page)).to.deep.equal(Object.fromEntries(recorded.map((anchor) => [anchor, "Stale"])));
    expect(warningOf(page)).to.contain("stale");
    for (const anchor of recorded) expect(warningOf(page)).to.contain(`(#${anchor})`);
  });

  const problems: readonly (readonly [string, Partial<Results>, anchor: string, status: string])[] = [
    ["a record is absent", { gas: undefined }, "gas", "Missing"],
    ["the coverage record has no hash", { coverage }, "coverage", "Stale"],
    ["Slither's run failed", { slither: { ...PASSING.slither, passed: false } }, "slither", "Failed"],
    ["a proof failed", { proofs: { ...PASSING.proofs, passed: false } }, "fuzzing-and-proofs", "Failed"],
    [
      "a mutant is untried",
      { coreMutation: [{ ...mutants, untried: 1 }] },
      "mutation-testing-of-the-core",
      "Incomplete",
    ],
    [
      "a mutant survived",
      { appMutation: [{ ...mutants, survived: 1, untried: 1 }] },
      "mutation-testing-of-the-applications",
      "Failed",
    ],
    [
      "a contract is too large",
      { sizes: [{ name: "Vault", module: "token", bytes: 24_577 }] },
      "contract-sizes",
      "Failed",
    ],
  ];
  for (const [condition, change, anchor, status] of problems) {
    it(`shows the status ${status} and a warning if ${condition}`, () => {
      const page = pageWith(change);
      expect(problemsOf(page)).to.deep.equal({ [anchor]: status });
      expect(warningOf(page)).to.contain(`(#${anchor})`);
    });
  }

  it("names a failed suite and a planted bug that was missed", () => {
    const page = pageWith({
      proofs: { ...fuzzing, passed: false, results: [{ ...suite, passed: false }] },
      planted: { ...fuzzing, passed: false, results: [plant, { ...plant, at: "qsc/QSC.sol:mint", passed: false }] },
    });
    expect(page).to.contain("| 1 | 256 | **Failed** |");
    expect(page).to.contain("| Gateway | 1 of 2 |").and.contain("qsc/QSC.sol:mint").and.not.contain(plant.at);
  });

  it("counts untried mutants against the score, and leaves out equivalent and stillborn ones", () => {
    const page = pageWith({ coreMutation: [{ ...mutants, mutants: 12, untried: 2 }] });
    expect(page).to.contain("| `token` | 12 | 6 | 3 | 1 | 0 | 2 | 75% |");
  });

  it("shows a contract's spare bytes, and a function's highest gas as a share of BSC's limit", () => {
    expect(pageWith({}))
      .to.contain("| `Vault` | `token` | 24,000 | 576 |")
      .and.contain("| `Vault.fund` | 2 | 5,000,000 | 8,388,608 | 50.0% |");
  });

  it("takes its contract sizes from a snapshot that matches the build", async () => {
    for (const [name, bytes] of Object.entries(sizes)) {
      const { deployedBytecode } = await artifacts.readArtifact(name);
      expect(bytes, `${name}: run npm run snapshot -- size audit`).to.equal(dataLength(deployedBytecode));
    }
  });
});
