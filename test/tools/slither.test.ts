import { spawnSync } from "node:child_process";
import { resolve } from "node:path";
import { expect } from "chai";
import { reportOf } from "../../tools/slither/report";
import {
  compare,
  isOurs,
  notAnalysed,
  slitherOutputSchema,
  subjectOf,
  readTriage,
  type Finding,
} from "../../tools/slither/triage";

const REPOSITORY = resolve(__dirname, "../..");

const vault = {
  type: "contract",
  name: "Vault",
  type_specific_fields: { parent: { type: "file", name: "Vault.sol" } },
};
const fund = { type: "function", name: "fund", type_specific_fields: { parent: vault } };
const taken = { type: "variable", name: "taken", type_specific_fields: { parent: fund } };
const finding = (check: string, ...elements: Finding["elements"]): Finding => ({
  check,
  impact: "Low",
  description: "…",
  elements,
});
const reason = "because it is so, and nobody gains by it";

describe("Slither triage", () => {
  it("identifies a finding by its contract, function and variable instead of by line numbers", () => {
    const node = { type: "node", name: "taken != amount", type_specific_fields: { parent: fund } };
    expect(
      [finding("a", vault), finding("a", fund), finding("a", node, taken), finding("a")].map(subjectOf),
    ).to.deep.equal(["Vault", "Vault.fund", "Vault.fund.taken", ""]);
  });

  it("applies a justification for a function or a whole contract only to findings of the same detector", () => {
    const found = [finding("a", fund), finding("b", fund), finding("c", taken)];
    const { unexplained, stale, triaged } = compare(found, [
      { check: "a", where: ["Vault.fund"], reason },
      { check: "b", where: ["Vault.fun"], reason },
      { check: "c", where: ["Vault"], reason },
    ]);
    expect(unexplained).to.deep.equal([found[1]]);
    expect(stale).to.deep.equal(["b Vault.fun"]);
    expect(triaged).to.equal(2);
  });

  it("ignores findings located in a dependency or a mock, and keeps those that only reference a dependency", () => {
    const inFile = (element: object, filename_relative: string) =>
      ({ ...element, source_mapping: { filename_relative } }) as Finding["elements"][number];
    const ours = inFile(fund, "contracts/token/Vault.sol");
    const inherited = inFile(
      { ...fund, name: "nonReentrant" },
      "node_modules/@openzeppelin/contracts/ReentrancyGuard.sol",
    );
    const mock = inFile(fund, "contracts/mocks/VaultMock.sol");
    const findings = [[ours, inherited], [inherited, ours], [mock], [fund]].map((each) => finding("a", ...each));
    expect(findings.map(isOurs)).to.deep.equal([true, false, false, true]);
  });

  it("reports each function that Slither failed to analyze as one finding", () => {
    const skipped = (name: string) =>
      `Impossible to generate IR for ${name} (contracts/crosschain/Quorum.sol#31-60):\n 'x'\n`;
    const found = notAnalysed(
      ["Gateway._checkQuorum", "Inbox._checkQuorum", "Inbox._checkQuorum"].map(skipped).join(""),
    );
    expect(found.map(subjectOf)).to.deep.equal(["Gateway._checkQuorum", "Inbox._checkQuorum"]);
    const elsewhere = { check: "a", where: ["Gateway.pauseAll", "Outbox.quote"], reason };
    expect(compare(found, [elsewhere])).to.deep.equal({ unexplained: found, stale: ["a Outbox.quote"], triaged: 0 });
    expect(notAnalysed("INFO:Slither:. analyzed")).to.deep.equal([]);
  });

  it("has no duplicate justification for the same detector and location, except for LedgerItems.mint", () => {
    const triage = readTriage();
    const places = triage.flatMap(({ check, where }) => where.map((place) => `${check} ${place}`));
    const again = places.filter((place, at) => places.indexOf(place) < at);
    // A function may have two findings of one detector, each with its reason.
    expect(again).to.deep.equal(["unused-return LedgerItems.mint"]);
  });

  it("rejects Slither output that does not match the expected JSON schema", () => {
    expect(() => slitherOutputSchema.parse({ success: true, results: { detectors: [{ check: "a" }] } })).to.throw();
    expect(slitherOutputSchema.parse({ success: true, error: null, results: {} }).results.detectors).to.deep.equal([]);
  });
});

describe("Slither report", () => {
  const sources = [{ path: "token/Vault.sol", contracts: ["Vault"], imports: [] }];
  const freeFunction = {
    type: "function",
    name: "split",
    source_mapping: { filename_relative: "contracts/token/Vault.sol" },
  };
  const found = [finding("a", fund), finding("a", { ...vault, name: "VaultFactory" })];
  const triage = [
    { check: "a", where: ["Vault.fund"], reason },
    { check: "b", where: ["Gateway.send"], reason },
  ];

  it("passes for one contract although another has a finding without a reason, or an unused reason", () => {
    expect(reportOf(found, triage, { sources, showsTriaged: false })).to.deep.include({ passed: true, entries: [] });
    const all = reportOf(found, triage, { sources: undefined, showsTriaged: false });
    expect([all.passed, all.entries.length]).to.deep.equal([false, 2]);
  });

  it("fails for a finding without a reason in the contract's file, and for its unused reason", () => {
    for (const findings of [[...found, finding("c", freeFunction)], []]) {
      const { passed, entries } = reportOf(findings, triage, { sources, showsTriaged: false });
      expect([passed, entries.length]).to.deep.equal([false, 1]);
    }
  });

  it("shows triaged findings with their reasons on request, and still passes", () => {
    const { passed, entries } = reportOf(found, triage, { sources, showsTriaged: true });
    expect([passed, entries.length]).to.deep.equal([true, 1]);
    expect(entries[0]).to.contain("Vault.fund").and.to.contain(reason);
  });
});

describe("npm run slither", () => {
  it("exits with code 3 if Slither is not installed", () => {
    const { status, stderr } = spawnSync(process.execPath, ["--import", "tsx", "tools/slither/runSlither.ts"], {
      cwd: REPOSITORY,
      env: { PATH: "/nonexistent" },
      encoding: "utf8",
    });
    expect(status, stderr).to.equal(3);
  });
});
