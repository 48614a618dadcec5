import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { CONTRACT_ERRORS } from "../../protocol/allContractErrors";
import { CONTRACTS } from "../../services/indexer/chains/contracts";

const PROTOCOL = join(__dirname, "../../protocol");

/** The contracts that only validators, sequencers and token issuers send transactions to. */
const FOR_OPERATORS = ["Rollup", "Liveness", "Slashing", "CertificateSlashing", "ValidatorRegistry", "QSCFactory"];

/** The errors of the other contracts that no call from the web app can cause. */
const NEVER_MET = {
  inConstructors: [
    "AccessManagerInvalidInitialAdmin",
    "AllocationSumMismatch",
    "BudgetBeyondCap",
    "CapOutOfRange",
    "InvalidGenesisOperator",
    "InvalidPrice",
    "InvalidToken",
    "MinimumTooLow",
    "MinSignersTooFew",
    "OverlapTooLong",
    "TermCountOutOfRange",
    "TermsNotAscending",
    "TermTooLong",
    "ZeroEpochSeconds",
    "ZeroVault",
  ],
  inAdministration: [
    "AccessControlBadConfirmation",
    "AccessControlEnforcedDefaultAdminRules",
    "AccessControlInvalidDefaultAdmin",
    "AccessManagedInvalidAuthority",
    "AccessManagerBadConfirmation",
    "AccessManagerLockedFunction",
    "AccessManagerLockedRole",
    "FreezeOverflow",
    "GasBelowDefault",
    "InvalidLane",
    "InvalidLink",
    "LinkAlreadyRegistered",
    "TooManyLanes",
    "ZeroHeaderInterval",
  ],
  inSignerRotations: [
    "EpochStillValid",
    "EpochTooFar",
    "FloorAboveCurrent",
    "SignersNotAscending",
    "ValidityOutOfRange",
  ],
  inCallsFromOtherContracts: [
    "AccessManagerUnauthorizedConsume",
    "MaxChangeOutOfRange",
    "NothingToSlash",
    "PoolExists",
    "SlashOutOfRange",
  ],
  inLibraryAssertions: [
    "CheckpointUnorderedInsertion",
    "Create2EmptyBytecode",
    "InvalidShortString",
    "StringsInsufficientHexLength",
  ],
};

/** Loads the catalogues of the core and of the optional applications. */
function catalogues(): readonly object[] {
  return readdirSync(PROTOCOL, { recursive: true, encoding: "utf8" })
    .filter((file) => /^(contractErrors[\\/]\w+|apps[\\/]\w+[\\/]errors)\.ts$/.test(file))
    .flatMap((file) =>
      // eslint-disable-next-line @typescript-eslint/no-require-imports
      Object.values(require(join(PROTOCOL, file)) as Readonly<Record<string, object>>),
    );
}

describe("Catalog of contract error explanations", () => {
  it("explains every error that a user of the web app can meet", () => {
    const neverMet = Object.values(NEVER_MET).flat();
    const unexplained = new Set<string>();
    for (const [contract, { abi }] of Object.entries(CONTRACTS)) {
      if (FOR_OPERATORS.includes(contract)) continue;
      abi.dynamic.forEachError(({ name }) => {
        if (!(name in CONTRACT_ERRORS) && !neverMet.includes(name)) unexplained.add(name);
      });
    }
    expect([...unexplained].join(" ")).to.equal("");
  });

  it("has exactly one explanation for each custom error, across the core and the optional applications", () => {
    const names = catalogues().flatMap((catalogue) => Object.keys(catalogue));
    expect(names.filter((name, index) => names.indexOf(name) !== index)).to.deep.equal([]);
    expect([...names].sort()).to.deep.equal(Object.keys(CONTRACT_ERRORS).sort());
  });
});
