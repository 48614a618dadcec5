import { encodeRlp, keccak256, toBeArray } from "ethers";

/** A block header as JSON-RPC returns it, unchecked. */
export type RpcHeader = Readonly<Record<string, unknown>>;

type Kind = "quantity" | number | "bytes";

/** The header fields that every hardfork has, in RLP order. Fixed-size byte fields are listed with their length. */
const REQUIRED: readonly (readonly [string, Kind])[] = [
  ["parentHash", 32],
  ["sha3Uncles", 32],
  ["miner", 20],
  ["stateRoot", 32],
  ["transactionsRoot", 32],
  ["receiptsRoot", 32],
  ["logsBloom", 256],
  ["difficulty", "quantity"],
  ["number", "quantity"],
  ["gasLimit", "quantity"],
  ["gasUsed", "quantity"],
  ["timestamp", "quantity"],
  ["extraData", "bytes"],
  ["mixHash", 32],
  ["nonce", 8],
];

/** Fields that hardforks added, in order. A chain may stop anywhere in this list. */
const OPTIONAL: readonly (readonly [string, Kind])[] = [
  ["baseFeePerGas", "quantity"],
  ["withdrawalsRoot", 32],
  ["blobGasUsed", "quantity"],
  ["excessBlobGas", "quantity"],
  ["parentBeaconBlockRoot", 32],
  ["requestsHash", 32],
  // Amsterdam (EIP-7928 and EIP-7843).
  ["blockAccessListHash", 32],
  ["slotNumber", "quantity"],
];

/** Matches the fields of a JSON-RPC block that are not part of the hashed header. */
const UNHASHED = /^(hash|size|totalDifficulty|milliTimestamp|transactions|uncles|withdrawals)$/;

/** Returns the names of a block's fields that this version does not know. A hard fork may have added them. */
export function unknownFields(header: RpcHeader): readonly string[] {
  const known = new Set([...REQUIRED, ...OPTIONAL].map(([name]) => name));
  return Object.keys(header).filter((name) => header[name] !== null && !known.has(name) && !UNHASHED.test(name));
}

function hasLength(value: string, kind: Kind): boolean {
  const digits = value.length - 2;
  if (kind === "quantity") return digits >= 1 && digits <= 64;
  return kind === "bytes" || digits === 2 * kind;
}

function encodeField(header: RpcHeader, name: string, kind: Kind): string | Uint8Array {
  const value = header[name];
  if (typeof value !== "string" || !/^0x[0-9a-f]*$/i.test(value) || !hasLength(value, kind)) {
    throw new TypeError(`malformed ${name} in a block header`);
  }
  return kind === "quantity" ? toBeArray(value) : value;
}

/**
 * Yields every candidate hash of a block header, starting with the hash over all of its fields. Some nodes return
 * fields that did not exist yet at the block's hardfork, so the hashes of shorter encodings are candidates too. Every
 * candidate commits to the fields that all hardforks share.
 * @throws TypeError if a field is malformed.
 */
export function* headerHashes(header: RpcHeader): Iterable<string> {
  const required = REQUIRED.map(([name, kind]) => encodeField(header, name, kind));
  const present = OPTIONAL.map(([name]) => header[name] !== undefined && header[name] !== null);
  // A missing field before a present one is encoded as an empty string, as geth and alloy do.
  const optional = OPTIONAL.slice(0, present.lastIndexOf(true) + 1).map(([name, kind], index) =>
    present[index] ? encodeField(header, name, kind) : "0x",
  );
  for (let count = optional.length; count >= 0; count--) {
    yield keccak256(encodeRlp([...required, ...optional.slice(0, count)]));
  }
}

/** Hash over every field that the header has. Throws a TypeError on a malformed field. */
export function headerHash(header: RpcHeader): string {
  const [hash] = headerHashes(header);
  return hash as string;
}

/** Returns true if `hash` is one of the header's candidate hashes (see `headerHashes`). */
export function hashesTo(header: RpcHeader, hash: string): boolean {
  for (const candidate of headerHashes(header)) if (candidate === hash) return true;
  return false;
}
