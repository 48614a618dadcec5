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

describe("The check of a validator's registration", () => {
  it("reports every status except active", async () => {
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

  it("gives a jailed validator the reason, the deadline and the command for its network", async () => {
    const [problem] = await problemsOf({ status: OPERATOR_STATUS.inactive, absence: 2n });
    expect(problem?.message).to.match(/liveness.*2027-01-15T08:00:00Z.*npx hardhat validator:unjail --network bsc$/);
  });

  it("reports a registered key that the relayer does not hold, and ignores a spare unregistered one", async () => {
    const status = OPERATOR_STATUS.active;
    expect(await namesOf({ status, signer: OTHER })).to.deep.equal(["SignerReplaced"]);
    expect(await namesOf({ status }, [OTHER, OWN])).to.deep.equal([]);
    expect(await namesOf({ status }, [OTHER])).to.deep.equal(["ValidatorNotActive"]);
  });
});
