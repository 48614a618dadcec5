import { getAddress, isAddress } from "ethers";
import { HolderError } from "./holderError";
import type { Site } from "./site";
import { isSameAddress } from "./text";

/** Parses a typed receiver. Refuses the zero address, tokens and this network's contracts, which would keep what they get. */
export function parseReceiver({ tokens, contracts, chains, network }: Site, text: string): string {
  const typed = text.trim();
  if (!typed.startsWith("0x") || !isAddress(typed)) {
    throw new HolderError("NOT_AN_ADDRESS", "That is not an address, or it has a typing error. Copy it again.");
  }
  const known = [
    ...tokens.flatMap(({ address, exchange }) => [address, exchange]),
    ...chains.map(({ gateway }) => gateway),
    ...Object.values(contracts),
    network.rollup,
  ];
  if (known.some((address) => isSameAddress(address, typed))) {
    throw new HolderError("NOT_A_RECEIVER", "That address is no person’s: what you send there would be lost.");
  }
  return getAddress(typed);
}
