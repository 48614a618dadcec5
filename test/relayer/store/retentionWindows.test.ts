import { expect } from "chai";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { EVIDENCE_SECONDS } from "../../../relayer/store/retention/retentionWindows";

/** Reads a constant that is given in days from a contract's source, in seconds. */
function secondsOf(file: string, name: string): bigint {
  const source = readFileSync(join(__dirname, "../../../contracts", file), "utf8");
  return BigInt(new RegExp(`constant ${name} = (\\d+) days;`).exec(source)?.[1] as string) * 86_400n;
}

describe("Relayer Store: retention period for signatures", () => {
  it("covers both the period in which a leaving validator can be slashed and the validity of a signer set", () => {
    expect(EVIDENCE_SECONDS).to.be.at.least(secondsOf("staking/NodeStaking.sol", "BOND_SECONDS"));
    expect(EVIDENCE_SECONDS).to.be.at.least(secondsOf("validators/ValidatorRegistry.sol", "VALIDITY_SECONDS"));
  });
});
