import { keccak256 } from "ethers";
import { hexToBytes } from "../../hex";

/** Hash of the queue before its first entry. */
export const EMPTY_QUEUE_HASH = `0x${"00".repeat(27)}`;

/** Hash of the queue after one more entry, as 27 bytes of hex. Twin of `contracts/layer2/types/Batch.sol`. */
export function nextQueueHash(before: string, entry: Uint8Array): string {
  const words = hexToBytes(before.padEnd(66, "0") + keccak256(entry).slice(2));
  return keccak256(words).slice(0, EMPTY_QUEUE_HASH.length);
}
