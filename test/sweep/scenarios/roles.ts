import { time } from "@nomicfoundation/hardhat-network-helpers";
import type { Scenario } from "../harness/scenario";
import { AS_MULTISIG, DAY, OTHER, onHome, scheduled } from "./home";

const SET_FEE = { contract: "Marketplace", function: "setFee", args: "1" };

export const ROLE_TASKS: readonly Scenario[] = [
  onHome("role:call", {
    variant: "without a delay",
    args: () => ({ contract: "Gateway", function: "pauseLane", args: "56", from: "2" }),
  }),
  onHome("role:call", { variant: "to schedule", args: () => ({ ...SET_FEE, ...AS_MULTISIG }) }),
  onHome("role:call", { variant: "to execute", args: (stage) => scheduled(stage, "role:call", SET_FEE) }),
  onHome("role:call", {
    variant: "to cancel",
    args: async (stage) => ({ ...(await scheduled(stage, "role:call", SET_FEE)), cancel: true }),
  }),
  onHome("vault:transfer", { args: (stage) => scheduled(stage, "vault:transfer", { to: OTHER, amount: "7" }) }),
  onHome("vault:fund", {
    async args(stage) {
      const until = `${await stage.deployment.nodeStaking?.emissionEnd()}`;
      return scheduled(stage, "vault:fund", { pool: "node", amount: "1000", until });
    },
  }),
  onHome("layer2:halt-moves", {
    args: async () => ({ start: `${(await time.latest()) + 20 * DAY}`, days: "3", ...AS_MULTISIG }),
  }),
  onHome("council:cancel-all", {
    async args(stage) {
      await scheduled(stage, "role:call", SET_FEE);
      return AS_MULTISIG;
    },
  }),
  onHome("council:suspend", { args: () => ({ account: OTHER, ...AS_MULTISIG }) }),
  onHome("council:lift-suspension", {
    async args({ run }) {
      const args = { account: OTHER, ...AS_MULTISIG };
      await run("council:suspend", args);
      return args;
    },
  }),
  onHome("council:revoke-guardian", { args: () => AS_MULTISIG }),
];
