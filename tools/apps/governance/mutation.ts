import type { AppMutation } from "../../mutation/apps";

export const MUTATION: AppMutation = {
  targets: [
    {
      sources: ["apps/governance/StakeGovernor.sol"],
      contracts: { StakeGovernor: "apps/governance/StakeGovernor.sol" },
      tests: ["test/contracts/apps/governance/StakeGovernor.test.ts"],
    },
  ],
};
