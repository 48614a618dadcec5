import { time } from "@nomicfoundation/hardhat-network-helpers";
import { parseEther } from "ethers";
import { ethers } from "hardhat";
import type { Scenario } from "../../harness/scenario";
import { DAY, OTHER, SENDER, onHome, type HomeStage } from "../home";

/** The life of a campaign. Each scenario starts after the tasks that come before its own. */
const STEPS: readonly (readonly [command: string, args: object])[] = [
  ["mining:create", { daily: "50", ceiling: "2" }],
  ["mining:fund", { amount: "100", reserve: "10" }],
  ["mining:lock", { amount: "5" }],
  ["mining:pay", { to: OTHER, amount: "100" }],
  ["mining:claim", {}],
  ["mining:collect", {}],
  ["mining:unlock", { amount: "2" }],
];

/** Runs the first `count` steps, two days apart, and returns the address of the reward token. */
async function runSteps({ run }: HomeStage, count: number): Promise<string> {
  const rewards = await ethers.deployContract("OwnedERC20Mock");
  await rewards.mint(SENDER, parseEther("1000"));
  const token = await rewards.getAddress();
  for (const [command, args] of STEPS.slice(0, count)) {
    await run(command, { ...args, token });
    await time.increase(2 * DAY);
  }
  return token;
}

export const MINING_TASKS: readonly Scenario[] = STEPS.map(([command, args], index) =>
  onHome(command, { args: async (stage) => ({ ...args, token: await runSteps(stage, index) }) }),
);
