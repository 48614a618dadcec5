/** The tasks that cannot send, each with its module below `tasks`. A test checks that their code never asks for a key. */
export const READ_ONLY: Readonly<Record<string, string>> = {
  "airdrop:build": "airdrop/build",
  "cover:show": "apps/cover/show",
  "eas:show": "apps/eas/show",
  "game:check": "game/check",
  "game:new": "game/new",
  "govern:show": "apps/governance/show",
  "layer2:exit-proof": "layer2/contract/exitProof",
  "name:show": "apps/people/show",
  "qcp:status": "qcp/status",
  "qsc:show": "qsc/show",
  "role:import-tx": "role/importTx",
  "role:pending": "role/pending",
  "validator:status": "validator/status",
  verify: "verify/defineVerify",
  "verify:all": "verify/verifyAll",
  "verify:game": "verify/verifyGame",
  "verify:token": "verify/verifyToken",
};

/** The other tasks that have no scenario, and why. */
export const LEFT_OUT: readonly { readonly reason: string; readonly tasks: readonly string[] }[] = [
  {
    reason: "Hardhat and its plugins define them, and they send nothing of their own.",
    tasks: [
      "check",
      "clean",
      "compile",
      "console",
      "coverage",
      "flatten",
      "gas-reporter:merge",
      "help",
      "hhgas:merge",
      "node",
      "run",
      "size-contracts",
      "test",
      "typechain",
    ],
  },
  {
    reason: "They only read, but they load the configured accounts to learn their addresses.",
    tasks: ["layer2:accounts", "layer2:delegations", "layer2:status", "mining:show", "roles", "verify:state"],
  },
];

/** TEMPORARY: tasks that send, and whose scenarios are still being written. Delete this list once it is empty. */
export const AWAITING_SCENARIO: readonly string[] = [
  "game:play",

  "game:retire",
  "layer2:bond",
  "layer2:buy",
  "layer2:challenge",
  "layer2:change-owner",
  "layer2:close-game",
  "layer2:collect",
  "layer2:deposit",
  "layer2:deposit-cap",
  "layer2:escape",
  "layer2:fill-exit",
  "layer2:force",
  "layer2:grant-key",
  "layer2:lend",
  "layer2:list-game",
  "layer2:list-item",
  "layer2:offer",
  "layer2:play",
  "layer2:reopen-game",
  "layer2:revoke-key",
  "layer2:transfer",
  "layer2:withdraw",
];
