import { concat, dataLength, dataSlice, getAddress, keccak256, toBeHex } from "ethers";

/**
 * A message of the cross-chain messaging protocol (QCP). `sender` and `recipient` are checksummed 20-byte addresses.
 */
export interface Message {
  readonly seq: bigint;
  readonly sender: string;
  readonly recipient: string;
  /** Exact amount of gas that the recipient gets. */
  readonly gasLimit: bigint;
  /**
   * The Unix time, in seconds, after which the message fails without being executed. Zero means that it never expires.
   */
  readonly deadline: bigint;
  /** If true, a failed execution is final, and the sender can reclaim the message on the source chain. */
  readonly reclaimable: boolean;
  readonly payload: string;
}

/** Length of a packed message without its payload. */
export const MESSAGE_OVERHEAD_BYTES = 58;
/**
 * The maximum number of messages in one delivery. It is also the number of bits in an acknowledgment's failure bitmap.
 */
export const MAX_BATCH = 256;
/** The maximum number of unacknowledged messages in a lane. */
export const MAX_IN_FLIGHT = 2_048;

export const DEFAULT_GAS_LIMIT = 200_000n;

export function encodeMessage(message: Message): string {
  const { payload } = message;
  // This throws if the payload is not hex. It is appended as a string below, because ethers' `concat` is slow.
  dataLength(payload);
  const head = concat([
    toBeHex(message.seq, 8),
    message.sender,
    message.recipient,
    toBeHex(message.gasLimit, 4),
    toBeHex(message.deadline, 5),
    message.reclaimable ? "0x01" : "0x00",
  ]);
  return head + payload.slice(2).toLowerCase();
}

/** Inverse of {@link encodeMessage}; throws a RangeError on invalid bytes. */
export function decodeMessage(packed: string): Message {
  if (dataLength(packed) < MESSAGE_OVERHEAD_BYTES) {
    throw new RangeError(`a message must have at least ${MESSAGE_OVERHEAD_BYTES} bytes, got ${dataLength(packed)}`);
  }
  const flags = BigInt(dataSlice(packed, 57, 58));
  if (flags > 1n) throw new RangeError(`unknown message flags ${flags}`);
  return {
    seq: BigInt(dataSlice(packed, 0, 8)),
    sender: getAddress(dataSlice(packed, 8, 28)),
    recipient: getAddress(dataSlice(packed, 28, 48)),
    gasLimit: BigInt(dataSlice(packed, 48, 52)),
    deadline: BigInt(dataSlice(packed, 52, 57)),
    reclaimable: flags === 1n,
    payload: dataSlice(packed, MESSAGE_OVERHEAD_BYTES),
  };
}

/** Gas limit of a packed message, read without decoding the rest. */
export function gasLimitOf(packed: string): bigint {
  return BigInt(`0x${packed.slice(2 + 2 * 48, 2 + 2 * 52)}`);
}

export function messageLeaf(message: Message): string {
  return keccak256(encodeMessage(message));
}

export interface MessageIdParts {
  readonly sourceChainId: bigint;
  readonly targetChainId: bigint;
  readonly sourceGateway: string;
  readonly seq: bigint;
}

/** Returns the low 64 bits of a gateway's address, which identify the gateway in message IDs and lane state. */
export const gatewayTag = (gateway: string): string => dataSlice(gateway.toLowerCase(), 12, 20);

/**
 * Computes a message's ID, which is the same on both chains. It consists of the source and target chain IDs, the source
 * gateway's tag and the sequence number.
 */
export function messageId(parts: MessageIdParts): string {
  return concat([
    toBeHex(parts.sourceChainId, 8),
    toBeHex(parts.targetChainId, 8),
    gatewayTag(parts.sourceGateway),
    toBeHex(parts.seq, 8),
  ]);
}

/**
 * Tells a message ID from a transaction hash, which has the same length. Chain IDs are below 2^53 in practice, and only
 * one in four million hashes starts with two such numbers.
 */
export function isMessageId(bytes32: string): boolean {
  return [dataSlice(bytes32, 0, 8), dataSlice(bytes32, 8, 16)].every((chainId) => BigInt(chainId) < 2n ** 53n);
}

export function messageIdSeq(id: string): bigint {
  return BigInt(dataSlice(id, 24, 32));
}

/** ERC-7930 binary address of an account on an EVM chain (chain type `0x0000`). */
export function interoperableAddress(chainId: bigint, account: string): string {
  const reference = chainId.toString(16);
  const bytes = `0x${reference.length % 2 === 0 ? reference : `0${reference}`}`;
  return concat(["0x00010000", toBeHex(dataLength(bytes), 1), bytes, toBeHex(dataLength(account), 1), account]);
}

/** Parses the ERC-7930 address of an EVM account. Throws a `RangeError` for any other input. */
export function parseInteroperableAddress(encoded: string): { readonly chainId: bigint; readonly account: string } {
  const length = dataLength(encoded);
  const start = 6 + (length < 26 ? 0 : Number(dataSlice(encoded, 4, 5)));
  if (
    length !== start + 20 ||
    dataSlice(encoded, 0, 4) !== "0x00010000" ||
    dataSlice(encoded, start - 1, start) !== "0x14"
  ) {
    throw new RangeError(`not an ERC-7930 address of an EVM account: ${encoded}`);
  }
  return {
    chainId: BigInt(dataSlice(encoded, 5, start - 1)),
    account: getAddress(dataSlice(encoded, start, start + 20)),
  };
}
