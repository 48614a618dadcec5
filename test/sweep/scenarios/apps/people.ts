import { time } from "@nomicfoundation/hardhat-network-helpers";
import { buyName } from "../../../support/scenes/buyName";
import type { Scenario } from "../../harness/scenario";
import { OTHER, SENDER, onHome } from "../home";

/** Defines a scenario in which the sender owns the name dice. */
function withName(command: string, args: object): Scenario {
  return onHome(command, {
    async args({ deployment }) {
      await buyName(deployment, "dice", SENDER);
      return args;
    },
  });
}

export const REGISTERING = onHome("name:register", {
  args: () => ({ name: "bakery" }),
  hooks: { duringPause: async () => void (await time.increase(10)) },
});

export const NAME_TASKS: readonly Scenario[] = [
  REGISTERING,
  withName("name:give", { name: "ada@dice", to: OTHER }),
  withName("name:primary", { name: "dice" }),
];
