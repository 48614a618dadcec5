import { expect } from "chai";
import { ZeroAddress } from "ethers";
import type { ChainAccess } from "../../../../relayer/app/chainAccess";
import { validatorCheck } from "../../../../relayer/app/checks/validatorCheck";
import { OPERATOR_STATUS } from "../../../../relayer/cassini/operatorStatus";

const [OPERATOR, OWN, OTHER] = ["0a", "0b", "0c"].map((byte) => `0x${byte.repeat(20)}`) as [string, string, string];

async function problemsOf(operator: { status: bigint; signer?: string; absence?: bigint }, signers = [OWN]) {
  const views = () => async (name: string, key: string) =>
    ({
      keyOf: { operator: key === OWN ? OPERATOR : ZeroAddress },
      operatorOf: key === OPERATOR ? { signer: OWN, absence: 0n, ...operator } : { status: 0n },
      closableAt: 1_800_000_000n,
    })[name];
  const access = { config: { name: "bsc", chainId: 56n }, views } as unknown as ChainAccess;
  return (await validatorCheck(access, ZeroAddress, signers).read(new AbortController().signal)).problems;
}

const namesOf = async (...given: Parameters<typeof problemsOf>) => (await problemsOf(...given)).map(({ name }) => name);

describe("Relayer health check: validator registration", () => {
  it("reports a problem for every validator status except active", async () => {
    const found = Object.entries(OPERATOR_STATUS).map(async ([name, status]) => [name, await namesOf({ status })]);
    expect(Object.fromEntries(await Promise.all(found))).to.deep.equal({
      candidate: ["ValidatorNotActive"],
      active: [],
      standby: ["ValidatorNotActive"],
      inactive: ["ValidatorRemoved"],
      closed: ["ValidatorClosed"],
      slashed: ["ValidatorClosed"],
    });
  });

  it("reports the reason, the deadline and the unjail command if the validator is jailed", async () => {
    const [problem] = await problemsOf({ status: OPERATOR_STATUS.inactive, absence: 2n });
    expect(problem?.message).to.match(/liveness.*2027-01-15T08:00:00Z.*npx hardhat validator:unjail --network bsc$/);
  });

  it("reports SignerReplaced if the relayer does not hold the registered key, and ignores a spare unregistered key", async () => {
    const status = OPERATOR_STATUS.active;
    expect(await namesOf({ status, signer: OTHER })).to.deep.equal(["SignerReplaced"]);
    expect(await namesOf({ status }, [OTHER, OWN])).to.deep.equal([]);
    expect(await namesOf({ status }, [OTHER])).to.deep.equal(["ValidatorNotActive"]);
  });
});
