import { time } from "@nomicfoundation/hardhat-network-helpers";
import { MaxUint256, parseEther } from "ethers";
import type { Deployment } from "../../../deploy/deployment";
import { accountOf } from "../../support/localAccounts";
import { signerAs } from "../../support/scenes/accountScene";
import { deployRunningHome } from "../../support/scenes/deployment";
import { taskScenarios, type Stage } from "../harness/scenario";

/** The first account, which is the default sender. */
export const SENDER = accountOf(0).address;
/** An account that has no role. */
export const OTHER = accountOf(11).address;
/** Selects the multisig as the sender. It is the security council too. */
export const AS_MULTISIG = { from: "1" };
export const DAY = 86_400;

const FUNDED_SECONDS = 1_000 * DAY;

export type HomeStage = Stage & { readonly deployment: Deployment };

/** A home chain with four validators. Its three staking pools pay rewards, and the sender has 1,000 COS. */
async function fundedHome(): Promise<{ readonly deployment: Deployment }> {
  const deployment = await deployRunningHome();
  const { cos, ecosystemVault } = deployment.token!;
  const vault = await signerAs(ecosystemVault);
  await cos.connect(vault).transfer(SENDER, parseEther("1000"));
  for (const pool of [deployment.nodeStaking!, deployment.cosStaking!, deployment.delegation!]) {
    await cos.connect(vault).approve(pool, MaxUint256);
    await pool.connect(vault).fund(parseEther("10000000"), (await time.latest()) + FUNDED_SECONDS);
  }
  return { deployment };
}

/** Defines a scenario of a task on a running home chain. */
export const onHome = taskScenarios(fundedHome);

/** Schedules a task's call as the multisig, waits out its delay, and returns the arguments that execute it. */
export async function scheduled({ run, deployment }: HomeStage, task: string, args: object): Promise<object> {
  await run(task, { ...args, ...AS_MULTISIG });
  await time.increase(deployment.parameters.delays.admin + 1n);
  return { ...args, ...AS_MULTISIG };
}
