import { installPeer } from "../installPeer";

/**
 * The release of `@hyperlane-xyz/sdk`, which pins the contracts. Later SDKs leave the relayer to
 * `@hyperlane-xyz/relayer`, whose dependencies npm could not resolve at version 4.0.2.
 */
export const HYPERLANE_VERSION = "20.1.0";
const DEPENDENCIES = { "@hyperlane-xyz/sdk": HYPERLANE_VERSION, ethers: "5.8.0" };

/** Installs Hyperlane's packages into a folder of their own unless they are there, and returns that folder. */
export function installHyperlane(): string {
  return installPeer(`hyperlane-${HYPERLANE_VERSION}`, DEPENDENCIES, "Pass --only-ours to measure without it.");
}
