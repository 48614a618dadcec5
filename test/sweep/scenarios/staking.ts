import { time } from "@nomicfoundation/hardhat-network-helpers";
import { MaxUint256, parseEther } from "ethers";
import type { StakeResult } from "../../../tasks/cos/pledge";
import type { WithdrawResult } from "../../../tasks/cos/withdraw";
import type { NodeResult } from "../../../tasks/node/pledge";
import { signerAs } from "../../support/scenes/accountScene";
import { deployHome } from "../../support/scenes/deployment";
import { accountOf } from "../../support/localAccounts";
import { taskScenarios, type Scenario, type Stage } from "../harness/scenario";

const FUNDED_SECONDS = 1_000n * 86_400n;
const from = "9";

/** Both pools pay 1 COS a second, and the sender has 1,000 COS. */
async function fundedPools() {
  const deployment = await deployHome();
  const { cos, ecosystemVault } = deployment.token!;
  const vault = await signerAs(ecosystemVault);
  await cos.connect(vault).transfer(accountOf(Number(from)).address, parseEther("1000"));
  for (const pool of [deployment.nodeStaking!, deployment.cosStaking!]) {
    await cos.connect(vault).approve(pool, MaxUint256);
    await pool.connect(vault).fund(parseEther(`${FUNDED_SECONDS}`), BigInt(await time.latest()) + FUNDED_SECONDS);
  }
  return { deployment };
}

async function endedNode({ run }: Stage): Promise<object> {
  const { position, end } = await run<NodeResult>("node:pledge", { kind: "cellular", from });
  await time.increaseTo(end);
  return { position: `${position}`, from };
}

async function endedStake({ run }: Stage): Promise<object> {
  const { position, end } = await run<StakeResult>("cos:pledge", { amount: "100", term: "90d", from });
  await time.increaseTo(end);
  return { position: `${position}`, from };
}

async function flexibleStake({ run }: Stage): Promise<object> {
  const { position } = await run<StakeResult>("cos:pledge", { amount: "100", term: "open", from });
  return { position: `${position}`, from };
}

const scenario = taskScenarios(fundedPools);

export const STAKING: readonly Scenario[] = [
  scenario("node:pledge", { args: () => ({ kind: "cellular", from }) }),
  scenario("node:pledge", { signing: "node", args: () => ({ kind: "cellular", from }) }),
  scenario("node:claim", { args: endedNode }),
  scenario("node:withdraw", { args: endedNode }),
  scenario("node:repledge", { args: endedNode }),
  scenario("cos:pledge", { args: () => ({ amount: "100", term: "90d", from }) }),
  scenario("cos:claim", { args: endedStake }),
  scenario("cos:withdraw", { variant: "after the lock period", args: endedStake }),
  scenario("cos:withdraw", { variant: "to start a cooldown", args: flexibleStake }),
  scenario("cos:withdraw", {
    variant: "after a cooldown",
    async args(stage) {
      const args = await flexibleStake(stage);
      const result = await stage.run<WithdrawResult>("cos:withdraw", args);
      if (result.outcome === "leaving") await time.increaseTo(result.withdrawableAt);
      return args;
    },
  }),
  scenario("cos:sweep", {
    async args() {
      await time.increase(86_400);
      return {};
    },
  }),
];
