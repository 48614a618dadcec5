import { setCode, takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import { deployUnfinishedHome } from "../../../../support/scenes/deployment";

// Run by `gasReport.test.ts`, which expects each of these calls under its contract in the gas table.

describe("Fixture for gasReport.test.ts", () => {
  it("calls contracts that were deployed with CREATE2 and share function names with other contracts", async () => {
    const { contracts } = (await deployUnfinishedHome()).deploymentFile;
    const cos = await ethers.getContractAt("COSToken", contracts.COSToken!.address);
    const cosStaking = await ethers.getContractAt("COSStaking", contracts.COSStaking!.address);
    const nodeStaking = await ethers.getContractAt("NodeStaking", contracts.NodeStaking!.address);
    const vault = await ethers.getContractAt("Vault", contracts.EcosystemVault!.address);
    await vault.approve(cos, cosStaking, 1);
    await cos.approve(cosStaking, 1);
    await cosStaking.delegate(nodeStaking);
    await cosStaking.poke(1);
    await nodeStaking.poke(1);
  });

  it("calls two different contracts that are deployed at the same address, one after the other", async () => {
    const snapshot = await takeSnapshot();
    const hostile = await ethers.deployContract("HostileERC20Mock");
    await hostile.approve(hostile, 1);
    await snapshot.restore();
    const hooked = await ethers.deployContract("HookedERC20Mock");
    await hooked.approve(hooked, 1);
  });

  it("calls a contract whose bytecode is not part of the build", async () => {
    const address = `0x${"77".repeat(20)}`;
    await setCode(address, "0x00");
    await (await ethers.getContractAt("COSToken", address)).transfer(address, 1);
  });

  it("deploys a factory whose bytecode contains another contract's bytecode", async () => {
    await ethers.deployContract("VestingFactory");
  });
});
