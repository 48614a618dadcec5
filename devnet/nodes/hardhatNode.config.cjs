/* global Buffer, module, process, require */
/* eslint-disable @typescript-eslint/no-require-imports */
const { createECDH, createHmac, pbkdf2Sync } = require("node:crypto");

/** The `HardhatNodeOptions` that `startHardhatNode` was called with. */
const options = JSON.parse(process.env.HARDHAT_NODE_OPTIONS);

const MNEMONIC = "test test test test test test test test test test test junk";
const ACCOUNTS = 20;
const BALANCE_WEI = 10n ** 22n;
const CURVE_ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;
const HARDENED = 2 ** 31;

const toBytes = (value, length) => Buffer.from(value.toString(16).padStart(2 * length, "0"), "hex");

function extendedKey(hmacKey, data, parentKey = 0n) {
  const digest = createHmac("sha512", hmacKey).update(data).digest();
  const key = (BigInt(`0x${digest.toString("hex", 0, 32)}`) + parentKey) % CURVE_ORDER;
  return { key, chainCode: digest.subarray(32) };
}

/** Derives a child key as specified in BIP-32. */
function deriveChild({ key, chainCode }, index) {
  const curve = createECDH("secp256k1");
  curve.setPrivateKey(toBytes(key, 32));
  const parent = index >= HARDENED ? toBytes(key, 33) : curve.getPublicKey(null, "compressed");
  return extendedKey(chainCode, Buffer.concat([parent, toBytes(index, 4)]), key);
}

/**
 * Returns Hardhat's default accounts, whose keys are public. They are derived with Node's own cryptography, because
 * Hardhat's JavaScript implementation would double the node's startup time.
 */
function defaultAccounts() {
  const master = extendedKey("Bitcoin seed", pbkdf2Sync(MNEMONIC, "mnemonic", 2048, 64, "sha512"));
  const root = [HARDENED + 44, HARDENED + 60, HARDENED, 0].reduce(deriveChild, master);
  return Array.from({ length: ACCOUNTS }, (_, index) => ({
    privateKey: `0x${toBytes(deriveChild(root, index).key, 32).toString("hex")}`,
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
