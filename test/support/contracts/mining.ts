import { time } from "@nomicfoundation/hardhat-network-helpers";
import { MaxUint256, Signature, parseEther } from "ethers";
import { ethers } from "hardhat";
import { DAY, actors, deployCOS } from "./token";

/** The contract with a commission of 1 %, and two tokens of `operator`. Five accounts hold and have approved all three. */
export async function deployMining() {
  const { admin: operator, treasurer: shop, alice: payer, bob: dealer, carol: locker } = await actors();
  const cos = await deployCOS(operator.address);
  const mining = await ethers.deployContract("ConsumptionMining", [cos, 100]);
  const [token, other] = [await ethers.deployContract("OwnedERC20Mock"), await ethers.deployContract("OwnedERC20Mock")];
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
  const permitOf = async (value: bigint) => {
    const fields = { owner: "address", spender: "address", value: "uint256", nonce: "uint256", deadline: "uint256" };
    const { v, r, s } = Signature.from(
      await payer.signTypedData(
        { name: "Cosmicbyte", version: "1", chainId: 31_337, verifyingContract: await cos.getAddress() },
        { Permit: Object.entries(fields).map(([name, type]) => ({ name, type })) },
        { owner: payer.address, spender: mining.target, value, nonce: await cos.nonces(payer), deadline: MaxUint256 },
      ),
    );
    return { deadline: MaxUint256, v, r, s };
  };
  return { permitOf, cos, mining, token, other, day, everybody, operator, shop, payer, dealer, locker };
}
