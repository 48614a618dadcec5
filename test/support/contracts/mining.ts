import { time } from "@nomicfoundation/hardhat-network-helpers";
import { MaxUint256, parseEther } from "ethers";
import { ethers } from "hardhat";
import { signPermit } from "./behaviors/erc2612";
import { DAY, actors, deployCOS } from "./token";

/** The contract with a commission of 1 %, and two tokens of `operator`. Five accounts hold and have approved all three. */
export async function deployMining() {
  const { admin: operator, treasurer: shop, alice: payer, bob: dealer, carol: locker } = await actors();
  const cos = await deployCOS(operator.address);
  const mining = await ethers.deployContract("ConsumptionMining", [cos, 100]);
  const token = await ethers.deployContract("OwnedERC20Mock");
  const other = await ethers.deployContract("OwnedERC20Mock");
  const everybody = [operator, shop, payer, dealer, locker];
  for (const account of everybody) {
    await cos.transfer(account, parseEther("100000000"));
    await cos.connect(account).approve(mining, MaxUint256);
    for (const each of [token, other]) {
      await each.mint(account, 2n ** 130n);
      await each.connect(account).approve(mining, MaxUint256);
    }
  }
  const day = BigInt(await time.latest()) / DAY + 1n;
  await time.increaseTo(day * DAY);
  /** Signs the payer's permit for COS. */
  const permitOf = (value: bigint) => signPermit(cos, payer, mining, value);
  return { permitOf, cos, mining, token, other, day, everybody, operator, shop, payer, dealer, locker };
}
