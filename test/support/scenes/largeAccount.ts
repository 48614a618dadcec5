import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { parseEther } from "ethers";
import { ethers } from "hardhat";
import type { accountScene, deployForWebApp } from "./accountScene";

type Home = Awaited<ReturnType<typeof deployForWebApp>>;

/** Gives the scene's account `count` nodes and as many COS stakes, and lists them in the scene's index. */
export async function stakeMany(home: Home, { script, wallet }: ReturnType<typeof accountScene>, count: number) {
  const { nodeStaking, cosStaking, token } = home;
  if (cosStaking === undefined) throw new Error("not the home chain");
  const owner = await ethers.getImpersonatedSigner(wallet.address);
  const value = await nodeStaking.priceOf(0);
  const gasLimit = 1_000_000;
  await setBalance(wallet.address, value * BigInt(count) + parseEther("100"));
  await token.cos.connect(owner).approve(cosStaking, ethers.MaxUint256);
  const first = { NodePledged: await nodeStaking.lastPosition(), Pledged: await cosStaking.lastPosition() };
  for (let staked = 0; staked < count; staked++) {
    await nodeStaking.connect(owner).pledge(0, 0, { value, gasLimit });
    await cosStaking.connect(owner).pledge(1, parseEther("100"), 0, { gasLimit });
  }
  script.events = Object.entries(first).flatMap(([name, before]) =>
    Array.from({ length: count }, (_, back) => ({ name, args: { position: `${before + BigInt(count - back)}` } })),
  );
}
