import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import type { Scenario } from "../../harness/scenario";
import { AS_MULTISIG, DAY, OTHER, SENDER, onHome, type HomeStage } from "../home";

/** Certifies the sender, and returns the arguments that create a token whose supply vests in two wallets. */
async function creation({ run, folder }: HomeStage): Promise<object> {
  await run("qsc:certify", { issuer: SENDER, ...AS_MULTISIG });
  const allocations = join(folder, "allocations.yaml");
  const row = `{ label: Team, share: 100%, to: "${OTHER}", vestDays: 10, phases: 2 }`;
  writeFileSync(allocations, `{ supply: 100, allocations: [${row}] }`);
  return { name: "App", symbol: "APP", allocations };
}

export const DECLARING = onHome("qsc:create", { variant: "with a distribution", args: creation });

export const DISTRIBUTION_TASKS: readonly Scenario[] = [
  DECLARING,
  onHome("qsc:release", {
    variant: "from a wallet that has vested, and from one that is vesting",
    async args(stage) {
      await stage.run("qsc:create", await creation(stage));
      await time.increase(15 * DAY);
      return { token: "APP", beneficiary: OTHER };
    },
  }),
];
