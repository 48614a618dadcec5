import type { AppMutation } from "../../mutation/apps";

export const MUTATION: AppMutation = {
  targets: [
    {
      sources: ["apps/distribution/Distributions.sol"],
      contracts: { Distributions: "apps/distribution/Distributions.sol" },
      tests: ["test/contracts/apps/distribution/Distributions.test.ts"],
    },
  ],
};
