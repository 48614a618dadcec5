import { opcodeName } from "./opcodes";

/**
 * Returns the offset of the Solidity compiler's metadata in `code`, or undefined if there is none. The last two bytes
 * of the code give the metadata's length.
 */
export function metadataOffset(code: Uint8Array): number | undefined {
  const length = ((code[code.length - 2] ?? 0) << 8) | (code[code.length - 1] ?? 0);
  const start = code.length - 2 - length;
  if (start < 0) return undefined;
  // The metadata is a CBOR map with one to four entries, one of which is the compiler version.
  const first = code[start] ?? 0;
  const text = new TextDecoder("latin1").decode(code.subarray(start));
  return first >= 0xa1 && first <= 0xa4 && text.includes("solc") ? start : undefined;
}

const OF_CALLS = "an external call or contract creation. This includes sha256, ecrecover and public library functions";
const OF_STORAGE = "storage access. Keep all game data in the state that is passed to the rules";
const OF_TIME = "reading the block time or number. Deadlines are enforced outside the rules, by a call to `expire`";
const OF_ACCOUNTS = "reading account or chain data. Rules identify players only by their index";
const OF_CHANCE = "on-chain randomness. Have the players use commit-reveal instead, as LiarsDice does";
const OF_GAS = "reading the remaining gas, the gas limit or a gas price, which differ between environments";

const CAUSES: Readonly<Record<string, string>> = {
  ADDRESS: "`address(this)`, or a library with public functions. Make library functions internal",
  BALANCE: OF_ACCOUNTS,
  SELFBALANCE: OF_ACCOUNTS,
  ORIGIN: OF_ACCOUNTS,
  CALLER: "`msg.sender`. Use the player index that is passed with the move instead",
  EXTCODESIZE: OF_ACCOUNTS,
  EXTCODECOPY: OF_ACCOUNTS,
  EXTCODEHASH: OF_ACCOUNTS,
  COINBASE: OF_ACCOUNTS,
  CHAINID: OF_ACCOUNTS,
  TIMESTAMP: OF_TIME,
  NUMBER: OF_TIME,
  BLOCKHASH: OF_CHANCE,
  PREVRANDAO: OF_CHANCE,
  BLOBHASH: OF_CHANCE,
  GAS: OF_GAS,
  GASPRICE: OF_GAS,
  GASLIMIT: OF_GAS,
  BASEFEE: OF_GAS,
  BLOBBASEFEE: OF_GAS,
  SLOAD: OF_STORAGE,
  SSTORE: OF_STORAGE,
  TLOAD: OF_STORAGE,
  TSTORE: OF_STORAGE,
  RETURNDATASIZE: `${OF_CALLS}. Compiling for an EVM version before Shanghai also causes this`,
  RETURNDATACOPY: OF_CALLS,
  CREATE: OF_CALLS,
  CREATE2: OF_CALLS,
  CALL: OF_CALLS,
  CALLCODE: OF_CALLS,
  DELEGATECALL: OF_CALLS,
  STATICCALL: OF_CALLS,
  SELFDESTRUCT: "`selfdestruct`. A rules contract must be permanent",
  PC: "inline assembly",
  MSIZE: "inline assembly",
  CLZ: "an opcode that some chains do not support yet",
};

/** Returns the most likely reason why the code contains a forbidden opcode, and how to avoid it. */
export function likelyCause(code: Uint8Array, offset: number, opcode: number): string {
  const metadata = metadataOffset(code);
  if (metadata !== undefined && offset >= metadata) {
    return "compiler metadata. Set `metadata: { appendCBOR: false }`, or `cbor_metadata = false` in Foundry";
  }
  if (offset === 0 && opcode === 0xef) return "a delegated account (EIP-7702), or code that is not legacy EVM bytecode";
  const name = opcodeName(opcode);
  if (name === undefined) return "data appended to the code, or an unsupported EVM version. Set `evmVersion` to cancun";
  if (name.startsWith("LOG")) return "an event. Rules cannot emit events";
  return CAUSES[name] ?? "an opcode that rules are not allowed to use";
}
