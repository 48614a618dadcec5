import { sha256 } from "ethers";

const VERSION = "01";

/**
 * Returns the EIP-4844 versioned hash of a KZG commitment as lowercase hex. A blob transaction contains this hash for
 * each of its blobs.
 */
export const versionedHash = (commitment: Uint8Array): string => `0x${VERSION}${sha256(commitment).slice(4)}`;
