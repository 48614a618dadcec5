import type { AppMutation } from "../../mutation/apps";

export const MUTATION: AppMutation = {
  targets: [
    {
      sources: ["apps/cover/Mutual.sol"],
      contracts: { Mutual: "apps/cover/Mutual.sol" },
      tests: ["test/contracts/apps/cover/Mutual.test.ts"],
    },
  ],
  equivalent: {
    "apps/cover/Mutual.sol": [
      [
        "for (uint256 seat; seat < club.seats.length; ++seat) {",
        "for (uint256 seat; seat <= club.seats.length; ++seat) {",
        "a settlement skips a seat beyond the last, which is no payer",
      ],
    ],
  },
};
