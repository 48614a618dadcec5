import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroHash, parseEther } from "ethers";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { nameCommitment } from "../../../protocol/apps/people/nameClaims";

/** Buys a name for an account with the ecosystem's COS. The account does not show it yet. */
export async function buyName({ names, token }: Pick<Deployment, "names" | "token">, label: string, to: string) {
  await setBalance(`${token!.ecosystemVault.target}`, parseEther("100"));
  const vault = await ethers.getImpersonatedSigner(`${token!.ecosystemVault.target}`);
  await token!.cos.connect(vault).approve(names!, await names!.priceOf(label));
  await names!.connect(vault).commit(nameCommitment(label, to, ZeroHash));
  await time.increase(await names!.MIN_COMMITMENT_SECONDS());
  await names!.connect(vault).register(label, to, ZeroHash);
}
