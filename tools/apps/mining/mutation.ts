import type { AppMutation } from "../../mutation/apps";

export const MUTATION: AppMutation = {
  targets: [
    {
      sources: ["apps/mining/ConsumptionMining.sol"],
      contracts: { ConsumptionMining: "apps/mining/ConsumptionMining.sol" },
      tests: ["test/contracts/apps/mining/ConsumptionMining.test.ts"],
    },
  ],
};
