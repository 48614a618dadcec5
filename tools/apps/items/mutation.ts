import type { AppMutation } from "../../mutation/apps";

export const MUTATION: AppMutation = {
  targets: [
    {
      sources: [
        "apps/items/ItemBridge.sol",
        "apps/items/ItemLockbox.sol",
        "apps/items/ItemCustody.sol",
        "apps/items/BridgedItems.sol",
      ],
      contracts: { ItemLockbox: "apps/items/ItemLockbox.sol", BridgedItems: "apps/items/BridgedItems.sol" },
      tests: ["test/contracts/apps/items/ItemBridge.test.ts"],
    },
  ],
  equivalent: {
    "apps/items/ItemBridge.sol": [
      ["if (present.level == 0) return 0;", "if (false) return 0;", "stores an empty bucket, which only costs gas"],
    ],
  },
};
