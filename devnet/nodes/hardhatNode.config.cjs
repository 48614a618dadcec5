/* global Buffer, module, process, require */
/* eslint-disable @typescript-eslint/no-require-imports */
const { pbkdf2Sync } = require("node:crypto");
const { HDKey } = require("@scure/bip32");

/** The `HardhatNodeOptions` that `startHardhatNode` was called with. */
const options = JSON.parse(process.env.HARDHAT_NODE_OPTIONS ?? "");

const MNEMONIC = "test test test test test test test test test test test junk";
const ACCOUNTS = 20;
const BALANCE_WEI = 10n ** 22n;

/**
 * Returns Hardhat's default accounts, whose keys are public. Hardhat itself would compute the mnemonic's seed in
 * JavaScript for each account, which takes a second.
 */
function defaultAccounts() {
  const root = HDKey.fromMasterSeed(pbkdf2Sync(MNEMONIC, "mnemonic", 2048, 64, "sha512")).derive("m/44'/60'/0'/0");
  return Array.from({ length: ACCOUNTS }, (_, index) => ({
    privateKey: `0x${Buffer.from(/** @type {Uint8Array} */ (root.deriveChild(index).privateKey)).toString("hex")}`,
    balance: `${BALANCE_WEI}`,
  }));
}

const hasTimedBlocks = options.blockTime !== undefined;

/** The configuration of a local node. It has no plugins and no sources, so that the node starts quickly. */
module.exports = {
  solidity: "0.8.30",
  networks: {
    hardhat: {
      chainId: options.chainId,
      hardfork: options.hardfork ?? "prague",
      accounts: defaultAccounts(),
      ...(options.baseFee !== undefined && { initialBaseFeePerGas: options.baseFee }),
      mining: { auto: !hasTimedBlocks, interval: hasTimedBlocks ? Math.round(options.blockTime * 1000) : 0 },
      // Several blocks can share a second, as on BSC. Otherwise, a block every 0.45 s would move the clock ahead.
      allowBlocksWithSameTimestamp: true,
      throwOnTransactionFailures: false,
      // Nobody reads the log. But without it, the node aborts when `evm_mine` mines two empty blocks in a row after
      // a timed block that had a transaction.
      loggingEnabled: hasTimedBlocks,
      ...options.network,
    },
  },
};
