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
  status: "status/status",
  "validator:status": "validator/status",
  verify: "verify/defineVerify",
  "verify:all": "verify/verifyAll",
  "verify:game": "verify/verifyGame",
  "verify:token": "verify/verifyToken",
};

export const HARDHAT_TASKS: readonly string[] = [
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
];

/** The other tasks that have no scenario, and why. */
export const LEFT_OUT: readonly { readonly reason: string; readonly tasks: readonly string[] }[] = [
  {
    reason: "Hardhat and its plugins define them, and they send nothing of their own.",
    tasks: HARDHAT_TASKS,
  },
  {
    reason: "They only read, but they load the configured accounts to learn their addresses.",
    tasks: ["layer2:accounts", "layer2:delegations", "layer2:status", "mining:show", "roles", "verify:state"],
  },
];
