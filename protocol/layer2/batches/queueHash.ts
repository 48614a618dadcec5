import { keccak256 } from "ethers";
import { hexToBytes } from "../../hex";

/** The hash chain head of the L1 queue before any entry has been added. */
export const EMPTY_QUEUE_HASH = `0x${"00".repeat(27)}`;

/**
 * Returns the hash chain head of the L1 queue after appending `entry`, as 27 hex-encoded bytes. Mirrors the computation
 * in `contracts/layer2/types/Batch.sol`.
 */
export function nextQueueHash(before: string, entry: Uint8Array): string {
  const words = hexToBytes(before.padEnd(66, "0") + keccak256(entry).slice(2));
  return keccak256(words).slice(0, EMPTY_QUEUE_HASH.length);
}
