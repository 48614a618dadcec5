import { time } from "@nomicfoundation/hardhat-network-helpers";
import type { StakeResult } from "../../../tasks/cos/pledge";
import type { WithdrawResult } from "../../../tasks/cos/withdraw";
import type { NodeResult } from "../../../tasks/node/pledge";
import type { Scenario, Stage } from "../harness/scenario";
import { DAY, onHome } from "./home";

async function endedNode({ run }: Stage): Promise<object> {
  const { position, end } = await run<NodeResult>("node:pledge", { kind: "cellular" });
  await time.increaseTo(end);
  return { position: `${position}` };
}

async function endedStake({ run }: Stage): Promise<object> {
  const { position, end } = await run<StakeResult>("cos:pledge", { amount: "100", term: "90d" });
  await time.increaseTo(end);
  return { position: `${position}` };
}

async function flexibleStake({ run }: Stage): Promise<object> {
  const { position } = await run<StakeResult>("cos:pledge", { amount: "100", term: "open" });
  return { position: `${position}` };
}

export const STAKING_TASKS: readonly Scenario[] = [
  onHome("node:pledge", { args: () => ({ kind: "cellular" }) }),
  onHome("node:pledge", { signing: "node", args: () => ({ kind: "cellular" }) }),
  onHome("node:claim", { args: endedNode }),
  onHome("node:withdraw", { args: endedNode }),
  onHome("node:repledge", { args: endedNode }),
  onHome("cos:pledge", { args: () => ({ amount: "100", term: "90d" }) }),
  onHome("cos:claim", { args: endedStake }),
  onHome("cos:withdraw", { variant: "after the lock period", args: endedStake }),
  onHome("cos:withdraw", { variant: "to start a cooldown", args: flexibleStake }),
  onHome("cos:withdraw", {
    variant: "after a cooldown",
    async args(stage) {
      const args = await flexibleStake(stage);
      const result = await stage.run<WithdrawResult>("cos:withdraw", args);
      if (result.outcome === "leaving") await time.increaseTo(result.withdrawableAt);
      return args;
    },
  }),
  onHome("cos:sweep", {
    async args() {
      await time.increase(DAY);
      return {};
    },
  }),
];
