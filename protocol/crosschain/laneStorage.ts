import { getAddress, keccak256, toBeHex } from "ethers";

/**
 * The base storage slots of a gateway's lanes and quorum state. They are ERC-7201 namespaces, so storage proofs do not
 * depend on the contract's inheritance order. Mirrors `contracts/crosschain/types/Lane.sol` and `Quorum.sol`.
 */
const LANES_SLOT = "0xfc9184e4f6e9572110eb5f8eecfbcb5cb99d52d9a4f33429bd7ceef1ce2fd400";
export const QUORUM_SLOT = "0x3f24966cf8d851f5d9cd461e4d2255b27b77ff506672c6a2b35c63d9a4efa800";

/** Slot of a mapping's value for an integer key. */
export const mappingSlot = (mapping: bigint | string, key: bigint): string =>
  keccak256(toBeHex(key, 32) + toBeHex(mapping, 32).slice(2));

/** The slot offsets, within a lane, of the fields that {@link laneSlots} does not include. */
export const LANE_FIELD = { remoteGateway: 5n, checkpoints: 6n, resultCheckpoints: 11n } as const;

/** Returns the storage slot at offset `position` in the lane to `remoteChainId`. */
export const laneSlot = (remoteChainId: bigint, position: bigint): string =>
  toBeHex(BigInt.asUintN(256, BigInt(mappingSlot(LANES_SLOT, remoteChainId)) + position), 32);

/** Slots of one lane, in the order that {@link readLaneState} expects. */
export function laneSlots(remoteChainId: bigint): readonly string[] {
  return [...[0n, 1n, 3n, 2n].map((position) => laneSlot(remoteChainId, position)), QUORUM_SLOT];
}

/** The fields of a lane header, as a gateway stores them. */
export interface LaneState {
  readonly toSeq: bigint;
  readonly acc: string;
  readonly ackSeq: bigint;
  readonly resAcc: string;
  readonly headerInterval: bigint;
  readonly epoch: bigint;
}

const bits = (word: bigint, offset: bigint, width: bigint): bigint => (word >> offset) & ((1n << width) - 1n);

/** A lane's state together with the identity of its remote gateway, which the same storage proof covers. */
export interface ProvenLane extends LaneState {
  /** The `gatewayTag` of the remote gateway, or zero if the lane does not exist. */
  readonly remoteTag: string;
}

/** Decodes the values of {@link laneSlots}. */
export function readLaneState(values: readonly bigint[]): ProvenLane {
  const [outAcc, out, inbox, resAcc, quorum] = values as [bigint, bigint, bigint, bigint, bigint];
  return {
    toSeq: bits(out, 0n, 64n),
    headerInterval: bits(out, 64n, 16n),
    acc: toBeHex(outAcc, 32),
    ackSeq: bits(inbox, 0n, 64n),
    resAcc: toBeHex(resAcc, 32),
    epoch: bits(quorum, 0n, 64n),
    remoteTag: toBeHex(bits(inbox, 128n, 64n), 8),
  };
}

/**
 * Returns the storage slot of an epoch. It holds the address of the contract whose code stores the signer set, and the
 * epoch's expiry time.
 */
export function epochSlot(epoch: bigint): string {
  return mappingSlot(BigInt(QUORUM_SLOT) + 1n, epoch);
}

/** Decodes the value of {@link epochSlot}. */
export function readEpoch(value: bigint): { readonly set: string; readonly validUntil: bigint } {
  return { set: getAddress(toBeHex(bits(value, 0n, 160n), 20)), validUntil: bits(value, 160n, 64n) };
}

/** Extracts the current epoch number from the value at {@link QUORUM_SLOT}. */
export const readCurrentEpoch = (value: bigint): bigint => bits(value, 0n, 64n);

/**
 * Decodes a signer set that is stored as contract code. The code is a `STOP` opcode followed by 20 bytes for each
 * signer.
 */
export function readSignerSet(code: string): readonly string[] {
  const count = (code.length - 4) / 40;
  return Array.from({ length: count }, (_, index) => getAddress(`0x${code.slice(4 + 40 * index, 44 + 40 * index)}`));
}
