/* global Buffer, module, process, require */
/* eslint-disable @typescript-eslint/no-require-imports */
const { pbkdf2Sync } = require("node:crypto");
const { HDKey } = require("@scure/bip32");
const { TASK_NODE_SERVER_CREATED } = require("hardhat/builtin-tasks/task-names");
const { subtask } = require("hardhat/config");

const COINS = 10n ** 22n;
const ACCOUNTS = 20;

/** Hardhat's usual accounts. It would compute the mnemonic's seed in JavaScript for each of them, which takes a second. */
function usualAccounts() {
  const mnemonic = "test test test test test test test test test test test junk";
  const root = HDKey.fromMasterSeed(pbkdf2Sync(mnemonic, "mnemonic", 2048, 64, "sha512")).derive("m/44'/60'/0'/0");
  return Array.from({ length: ACCOUNTS }, (_, index) => ({
    privateKey: `0x${Buffer.from(root.deriveChild(index).privateKey).toString("hex")}`,
    balance: `${COINS}`,
  }));
}

// Clients close idle connections. If the node did so too, it would now and then close one that a request is just using.
subtask(TASK_NODE_SERVER_CREATED, async ({ server }) => {
  server._httpServer.keepAliveTimeout = 0;
});

/** A bare `hardhat node`: no plugins and no sources, so that it starts fast; the chain comes from the environment. */
module.exports = {
  solidity: "0.8.30",
  networks: {
    hardhat: {
      chainId: Number(process.env.NODE_CHAIN_ID ?? 31337),
      hardfork: process.env.NODE_HARDFORK ?? "prague",
      accounts: usualAccounts(),
      ...(process.env.NODE_BASE_FEE && { initialBaseFeePerGas: Number(process.env.NODE_BASE_FEE) }),
      mining: process.env.NODE_BLOCK_MS
        ? { auto: false, interval: Number(process.env.NODE_BLOCK_MS) }
        : { auto: true, interval: 0 },
      // Several blocks of one second, as on BSC: else a block every 0.45 s would put the chain's clock ever further ahead.
      allowBlocksWithSameTimestamp: true,
      throwOnTransactionFailures: false,
    },
  },
};
