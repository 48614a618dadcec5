import { sha256 } from "ethers";

const VERSION = "01";

/** The hash of a blob's KZG commitment that its transaction contains, as lowercase hex (EIP-4844). */
export const versionedHash = (commitment: Uint8Array): string => `0x${VERSION}${sha256(commitment).slice(4)}`;
