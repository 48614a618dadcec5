import { expect } from "chai";
import { byContract, byModule, percent, total } from "../../tools/coverage/stats";
import { compared, gapsOf } from "../../tools/coverage/gaps";
import type { Coverage, SourceCoverage } from "../../tools/coverage/istanbul";
import { measuredSources, roundsOf, testsMatching, testsOf } from "../../tools/coverage/plan";
import { snapshotOf, tables } from "../../tools/coverage/snapshot";
import { readSources, selectSources } from "../../tools/sourceSelection";

const SOURCE = "contracts/module/Thing.sol";
const TEXT = `contract Thing {
    function act(uint256 a) external {
        if (a == 0 || a > 9) revert Wrong(a);
        b = a > 5 ? 1 : 2;
    }
}`;
const point = { start: { line: 3, column: 8 }, end: { line: 3, column: 8 } };
const span = (line: number, start: number, end: number) => ({
  start: { line, column: start },
  end: { line, column: end },
});

const covered = (l: Record<string, number>, b: Record<string, number[]>): SourceCoverage => ({
  path: SOURCE,
  l,
  b,
  f: { 1: 1 },
  s: {},
  fnMap: { 1: { name: "act", loc: { start: { line: 2 }, end: { line: 5 } } } },
  branchMap: {
    1: { line: 3, type: "if", locations: [point, point] },
    2: { line: 3, type: "cond-expr", locations: [span(3, 12, 17), span(3, 22, 26)] },
    3: { line: 4, type: "if", locations: [span(4, 20, 20), span(4, 24, 24)] },
  },
});
const some: Coverage = { [SOURCE]: covered({ 3: 2, 4: 0 }, { 1: [0, 2], 2: [0, 0], 3: [0, 0] }) };
const more: Coverage = { [SOURCE]: covered({ 3: 3, 4: 1 }, { 1: [0, 3], 2: [1, 0], 3: [1, 0] }) };
const where = { source: "module/Thing.sol", function: "act" };
const IF = "if (a == 0 || a > 9) revert Wrong(a);";

describe("Contract coverage report", () => {
  it("identifies uncovered lines and branches by their source text", () => {
    expect(gapsOf(some, () => TEXT)).to.deep.equal([
      { ...where, text: "b = a > 5 ? 1 : 2;" },
      { ...where, text: IF, way: "where it holds" },
      { ...where, text: IF, way: "where this decides: a == 0" },
      { ...where, text: IF, way: "where this decides: a > 9" },
      { ...where, text: "b = a > 5 ? 1 : 2;", way: "where it is 1" },
      { ...where, text: "b = a > 5 ? 1 : 2;", way: "where it is 2" },
    ]);
  });

  it("separates explained from unexplained coverage gaps, and reports explanations that no longer match a gap", () => {
    const gaps = gapsOf(more, () => TEXT);
    const known = { ...where, text: IF, way: "where it holds", reason: "nobody can" };
    const closed = { ...where, text: IF, way: "where this decides: a == 0", reason: "nobody could" };
    const { explained, unexplained, closed: found } = compared(gaps, [known, closed]);
    expect([explained, found]).to.deep.equal([[known], [closed]]);
    expect(unexplained.map(({ way }) => way)).to.deep.equal(["where this decides: a > 9", "where it is 2"]);
  });

  it("sums coverage per module and in total, and never rounds a percentage up", () => {
    const contracts = byContract(more);
    const stats = { lines: { covered: 2, all: 2 }, branches: { covered: 3, all: 6 } };
    expect([contracts, byModule(contracts)]).to.deep.equal([{ "module/Thing.sol": stats }, { module: stats }]);
    expect(total([stats, stats]).branches).to.deep.equal({ covered: 6, all: 12 });
    expect(percent({ covered: 9_999, all: 10_000 })).to.equal(99.99);
    expect(percent({ covered: 99_999, all: 100_000 })).to.equal(99.99);
    expect(percent({ covered: 0, all: 0 })).to.equal(100);
  });

  it("escapes pipe characters in source code for its Markdown tables", () => {
    const snapshot = snapshotOf(byContract(some), [
      { ...where, text: IF, way: "where it holds", reason: "nobody can" },
    ]);
    expect(tables(snapshot)).to.include(String.raw`if (a == 0 \|\| a > 9) revert Wrong(a);`);
  });

  it("runs only contract tests, and not model-based tests, relayer tests or helper files", () => {
    const files = testsOf(".");
    expect(files).to.include.members([
      "test/contracts/layer2/fraud.test.ts",
      "test/contracts/game/channels/close.test.ts",
    ]);
    for (const file of [
      "test/e2e/models/layer2/Rollup.test.ts",
      "test/relayer/store/store.test.ts",
      "test/support/layer2/rollup.ts",
    ]) {
      expect(files).not.to.include(file);
    }
  });
});

describe("Contract coverage: --testfiles option", () => {
  const root = process.cwd();
  const all = testsOf(root).filter((file) => file.startsWith("test/contracts/staking/"));

  it("accepts a file, a folder or a glob", () => {
    expect(testsMatching(root, `./${all[0]}`)).to.deep.equal([all[0]]);
    for (const pattern of ["test/contracts/staking/", `${root}/test/contracts/staking`, "test/*/staking/**/*.ts"]) {
      expect(testsMatching(root, pattern), pattern).to.deep.equal(all);
    }
  });

  it("throws RangeError if the pattern matches no contract tests", () => {
    for (const pattern of ["test/deploy/preflight.test.ts", "test/contracts/stak", "test/sdk/**/*.ts"]) {
      expect(() => testsMatching(root, pattern), pattern).to.throw(RangeError);
    }
  });
});

describe("Contract coverage: one contract", () => {
  const root = process.cwd();
  const sources = readSources(root, measuredSources(root));
  const roundsFor = (name: string) => roundsOf(root, selectSources(root, sources, [name]), sources);

  it("runs the tests that name the contract first, then its module's, and leaves none out", () => {
    const rounds = roundsFor("NodeStaking");
    expect(rounds[0]).to.include("test/contracts/staking/nodeBonds.test.ts");
    expect(rounds[1]).to.include("test/contracts/staking/COSStaking.test.ts");
    expect(rounds.slice(2, 4).flat()).to.include("test/contracts/validators/authority.test.ts");
    expect(rounds.flat().sort()).to.deep.equal(testsOf(root));
  });

  it("starts with the tests of the importing contracts if no test names a library", () => {
    const [first] = roundsFor("Accrual");
    expect(first).to.include("test/contracts/staking/NodeStaking.test.ts");
    expect(first).not.to.include("test/contracts/token/Vault.test.ts");
  });

  it("does not measure mocks or test tools", () => {
    for (const name of ["NodeCrowdMock", "LocalGateway"]) expect(() => roundsFor(name), name).to.throw(RangeError);
  });
});
