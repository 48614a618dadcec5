import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { MaxUint256, getAddress, id, parseEther, toBeHex } from "ethers";
import { ethers } from "hardhat";
import type { ERC20, Mutual } from "../../../typechain-types";

export const DAY = 86_400;
export const CAP = 100n;
export const DOCUMENT = id("a bill");

export const accountAt = (index: number): string => getAddress(toBeHex(0xc0_0000 + index, 20));
export const accountsAt = (first: number, count: number): string[] =>
  Array.from({ length: count }, (_, index) => accountAt(first + index));

/** Deploys `Mutual` and a token. `by(index)` is the contract as `accountAt(index)` calls it. */
export async function deployMutual(accounts: number) {
  const mutual = await ethers.deployContract("Mutual");
  const token = await ethers.deployContract("HostileERC20Mock");
  await token.mint(await ethers.provider.getSigner(), 2n ** 200n);
  const callers: Mutual[] = [];
  for (const address of accountsAt(0, accounts)) {
    await setBalance(address, parseEther("1000"));
    callers.push(mutual.connect(await ethers.getImpersonatedSigner(address)));
  }
  const by = (index: number) => callers[index] as Mutual;
  /** Gives an account tokens of the first signer, and lets the contract take them. */
  const fund = async (index: number, amount = 100n * CAP, coin: ERC20 = token) => {
    await coin.transfer(accountAt(index), amount);
    await coin.connect(by(index).runner).approve(mutual, MaxUint256);
  };
  return { mutual, token, by, fund };
}

/** Club 1, whose members are covered and have three caps each; and two accounts that are no members. */
export async function coveredClub(size: number) {
  const scene = await deployMutual(size + 2);
  const creation = await scene.by(0).createClub(scene.token, CAP, "Friends", accountsAt(1, size - 1));
  for (let index = 0; index < size + 2; index++) await scene.fund(index);
  for (let index = 1; index < size; index++) await scene.by(index).join(1);
  for (let index = 0; index < size; index++) await scene.by(index).deposit(1, 3n * CAP);
  await time.increase(30 * DAY);
  return { ...scene, creation };
}
