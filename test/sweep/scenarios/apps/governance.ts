import { time } from "@nomicfoundation/hardhat-network-helpers";
import { parseEther } from "ethers";
import { signerAs } from "../../../support/scenes/accountScene";
import { parts } from "../../../support/scenes/deployment";
import type { Scenario } from "../../harness/scenario";
import { AS_MULTISIG, OTHER, SENDER, onHome, scheduled, type HomeStage } from "../home";

/** Selects the first validator as the sender. */
const AS_VALIDATOR = { from: "3" };
const HANDOVER = { roles: "parameters", ...AS_MULTISIG };
const PROPOSAL = { calls: "Marketplace.setFee(300)", description: "Raise the fee", ...AS_VALIDATOR };
const GRANT = { to: OTHER, amount: "100", purpose: "A game", ...AS_VALIDATOR };
/** Longer than each of the local waits and delays, in seconds. */
const DELAY = 60;
/** Longer than a local vote, in seconds. */
const VOTE = 300;

/** The first validator has votes for five times the quorum, and the governor has a budget. */
async function delegate({ deployment }: HomeStage): Promise<void> {
  const { token, delegation, governor } = deployment;
  const { operators } = await parts();
  const amount = parseEther("50000");
  const vault = token!.cos.connect(await signerAs(token!.ecosystemVault));
  await vault.transfer(SENDER, amount);
  await vault.transfer(governor!, parseEther("500"));
  await token!.cos.approve(delegation!, amount);
  await delegation!.delegate(operators[0]!, amount);
  await time.increase(DELAY);
}

async function scheduleHandover(stage: HomeStage): Promise<object> {
  await delegate(stage);
  return scheduled(stage, "govern:hand-over", HANDOVER);
}

async function handOver(stage: HomeStage): Promise<void> {
  await stage.run("govern:hand-over", await scheduleHandover(stage));
}

async function activeProposal(stage: HomeStage): Promise<{ readonly proposal: string }> {
  await handOver(stage);
  const proposal = await stage.run<string>("govern:propose", PROPOSAL);
  await time.increase(DELAY);
  return { proposal };
}

async function passedProposal(stage: HomeStage): Promise<object> {
  const args = await activeProposal(stage);
  await stage.run("govern:vote", { ...args, choice: "for", ...AS_VALIDATOR });
  await time.increase(VOTE);
  return args;
}

async function queuedProposal(stage: HomeStage): Promise<object> {
  const args = await passedProposal(stage);
  await stage.run("govern:queue", args);
  await time.increase(DELAY);
  return args;
}

export const SCHEDULING_HANDOVER = onHome("govern:hand-over", {
  variant: "to schedule it",
  args: (stage) => delegate(stage).then(() => HANDOVER),
});

export const GOVERNANCE_TASKS: readonly Scenario[] = [
  SCHEDULING_HANDOVER,
  onHome("govern:hand-over", { variant: "to execute it", args: scheduleHandover }),
  onHome("govern:grant", { args: (stage) => delegate(stage).then(() => GRANT) }),
  onHome("govern:propose", { args: (stage) => handOver(stage).then(() => PROPOSAL) }),
  onHome("govern:vote", {
    args: async (stage) => ({ ...(await activeProposal(stage)), choice: "for", ...AS_VALIDATOR }),
  }),
  onHome("govern:queue", { args: passedProposal }),
  onHome("govern:execute", { args: queuedProposal }),
  onHome("govern:cancel", {
    args: async (stage) => ({ ...(await queuedProposal(stage)), from: stage.deployment.parameters.guardian }),
  }),
];
