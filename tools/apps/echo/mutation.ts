import type { AppMutation } from "../../mutation/apps";

export const MUTATION: AppMutation = {
  targets: [
    {
      sources: ["apps/echo/Echo.sol"],
      contracts: { Echo: "apps/echo/Echo.sol" },
      tests: ["test/contracts/apps/echo/Echo.test.ts"],
    },
  ],
};
