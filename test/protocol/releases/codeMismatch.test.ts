import { expect } from "chai";
import { getBytes, hexlify } from "ethers";
import { ethers } from "hardhat";
import { checkableContracts, mismatchOf, type NamedContract } from "../../../protocol/releases/codeMismatch";
import { SERVED_CODE } from "../../../protocol/releases/servedCode";
import { useCodeOf2 } from "../../support/otherReleases";
import { deployHome } from "../../support/scenes/deployment";

async function deployedGateway() {
  const { deploymentFile, gateway } = await deployHome();
  const contract: NamedContract = { name: "Gateway", address: await gateway.getAddress() };
  return { deploymentFile, contract, code: await ethers.provider.getCode(contract.address) };
}

describe("mismatchOf: identifying a contract by its runtime code", () => {
  it("accepts every contract of a deployment, whatever its immutables are", async () => {
    const { deploymentFile } = await deployHome();
    const contracts = checkableContracts(deploymentFile);
    const unchecked = Object.keys(deploymentFile.contracts).filter(
      (name) => !contracts.some((each) => each.name === name),
    );
    expect(unchecked).to.have.members(["TicTacToe", "RockPaperScissors", "LiarsDice"]);
    for (const contract of contracts) {
      expect(mismatchOf(contract, await ethers.provider.getCode(contract.address)), contract.name).to.equal(undefined);
    }
  });

  it("ignores exactly the bytes of the immutables", async () => {
    const { contract, code } = await deployedGateway();
    const [first = 0] = SERVED_CODE.Gateway?.immutables ?? [];
    const isAcceptedWithChange = (offset: number): boolean => {
      const changed = getBytes(code).map((byte, at) => (at === offset ? byte ^ 1 : byte));
      return mismatchOf(contract, hexlify(changed)) === undefined;
    };
    const offsets = [0, first - 1, first, first + 31, first + 32, getBytes(code).length - 20];
    expect(offsets.map(isAcceptedWithChange)).to.deep.equal([false, false, true, true, false, false]);
  });

  it("names 2.0.0 for its code, and no release for the code of another contract", async () => {
    const { deploymentFile, contract, code } = await deployedGateway();
    const rollup = { ...contract, name: "Rollup" };
    expect(mismatchOf(rollup, code)).to.deep.equal({ ...rollup, release: undefined });
    await useCodeOf2("Gateway", deploymentFile);
    const earlier = await ethers.provider.getCode(contract.address);
    expect(mismatchOf(contract, earlier)).to.deep.equal({ ...contract, release: "2.0.0" });
  });
});
