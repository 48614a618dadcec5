import type { AppMutation } from "../../mutation/apps";

export const MUTATION: AppMutation = {
  targets: [
    {
      sources: ["apps/people/Names.sol"],
      contracts: { Names: "apps/people/Names.sol" },
      tests: ["test/contracts/apps/people/Names.test.ts"],
    },
    {
      sources: ["apps/people/SavingsModule.sol"],
      contracts: { SavingsModule: "apps/people/SavingsModule.sol" },
      tests: ["test/contracts/apps/people/SavingsModule.test.ts"],
    },
  ],
  equivalent: {
    "apps/people/SavingsModule.sol": [
      [
        "block.timestamp < expiresAt ? 0 : 1 + (block.timestamp - expiresAt) / Math.max(scheduledTx.everySeconds, 1);",
        "block.timestamp < expiresAt ? 0 : 1 + (block.timestamp - expiresAt) / Math.max(scheduledTx.everySeconds, 2);",
        "only a plan of one run has an interval below an hour, and one missed run ends it",
      ],
    ],
  },
};
