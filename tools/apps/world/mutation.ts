import type { AppMutation } from "../../mutation/apps";

export const MUTATION: AppMutation = {
  targets: [
    {
      sources: ["apps/world/World.sol"],
      contracts: { World: "apps/world/World.sol" },
      tests: ["test/contracts/apps/world/World.test.ts"],
    },
    {
      sources: ["apps/world/Files.sol"],
      contracts: { Files: "apps/world/Files.sol" },
      tests: ["test/contracts/apps/world/Files.test.ts"],
    },
  ],
};
