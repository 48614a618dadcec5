import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { Wallet, id, parseEther } from "ethers";
import { ethers } from "hardhat";
import { createPoll, deployPolls } from "../../../test/support/contracts/polls";
import type { AppBench } from "../../bench/apps";
import { gasOf, type GasReport } from "../../bench/receipts";

/**
 * Measures the transaction gas of polls of several sizes: creating the poll, registering the last voter, and casting
 * the first vote.
 */
async function pollGas(): Promise<GasReport> {
  // A vote hashes the contract's address to a curve point, by trial and error. A dedicated deployer keeps that address,
  // and therefore the gas, independent of the benchmarks that ran before.
  const deployer = new Wallet(id("polls benchmark"), ethers.provider);
  await setBalance(deployer.address, parseEther("1"));
  const [creator] = await ethers.getSigners();
  const polls = (await deployPolls(deployer)).connect(creator);
  const gas = {} as Record<string, number>;
  for (const size of [5, 64, 128]) {
    const { creation, pollId, registrationOf, ballotOf } = await createPoll(polls, size, size - 1);
    gas[`pollCreate${size}`] = await gasOf(Promise.resolve(creation));
    gas.pollRegister = await gasOf(polls.register(pollId, await registrationOf(size - 1)));
    gas[`pollVote${size}`] = await gasOf(polls.vote(pollId, ballotOf(0, 1)));
  }
  return gas;
}

export const BENCH: AppBench = { game: [pollGas] };
