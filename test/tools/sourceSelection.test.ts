import { resolve } from "node:path";
import { expect } from "chai";
import { allSources } from "../../tools/contractSources";
import { readSources, selectSources, splitSubjects, withImporters, type Source } from "../../tools/sourceSelection";

const ROOT = resolve(__dirname, "../..");
const NODE_STAKING = "staking/NodeStaking.sol";

describe("Selecting sources for coverage and Slither", () => {
  const sources = readSources(ROOT, allSources(ROOT));
  const select = (list: string): readonly Source[] => selectSources(ROOT, sources, splitSubjects([list]));
  const pathsOf = (some: readonly Source[]): readonly string[] => some.map(({ path }) => path);

  it("accepts a contract's name, its file's name and each form of its path", () => {
    const paths = [`contracts/${NODE_STAKING}`, `./contracts/${NODE_STAKING}`, "contracts\\staking\\NodeStaking.sol"];
    const absolute = resolve(ROOT, "contracts", NODE_STAKING);
    for (const subject of ["NodeStaking", "NodeStaking.sol", NODE_STAKING, absolute, ...paths]) {
      expect(pathsOf(select(subject)), subject).to.deep.equal([NODE_STAKING]);
    }
  });

  it("accepts modules, folders and lists, and returns each source once", () => {
    expect(pathsOf(select("staking/libraries/, Accrual,echo"))).to.have.members([
      ...pathsOf(sources).filter((path) => path.startsWith("apps/echo/")),
      "staking/libraries/Accrual.sol",
      "staking/libraries/WeekHistory.sol",
    ]);
  });

  it("throws RangeError with the nearest name if a subject is misspelled", () => {
    for (const subject of ["NodeStakng", "nodestaking", "contracts/token/NodeStaking.sol", "Vault,NodeStakng"]) {
      expect(() => select(subject), subject).to.throw(RangeError, "NodeStaking?");
    }
  });

  it("throws RangeError for a folder outside contracts", () => {
    for (const subject of ["..", "test/contracts", "contracts/stak"]) {
      expect(() => select(subject), subject).to.throw(RangeError);
    }
  });

  it("finds the sources that import a library directly or through a base contract", () => {
    const importers = pathsOf(withImporters(select("Accrual"), sources));
    expect(importers).to.include.members(["staking/libraries/Accrual.sol", "staking/StakePool.sol", NODE_STAKING]);
    expect(importers).not.to.include("crosschain/Gateway.sol");
  });
});
