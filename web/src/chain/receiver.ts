import { getAddress, isAddress } from "ethers";
import { isContract, type Chain } from "./chain";
import { HolderError } from "./holderError";
import type { Site } from "./site";
import { isSameAddress } from "../ui/text";
import { t } from "../ui/language";

/** Parses a typed receiver. Refuses the zero address, tokens and this network's contracts, which would keep what they get. */
export function parseReceiver({ tokens, contracts, chains, network }: Site, text: string): string {
  const typed = text.trim();
  if (typed === "") throw new HolderError("NOT_AN_ADDRESS", t("Give the receiver’s address."));
  if (!typed.startsWith("0x") || !isAddress(typed)) {
    throw new HolderError("NOT_AN_ADDRESS", t("That is not an address, or it has a typing error. Copy it again."));
  }
  const known = [
    ...tokens.flatMap(({ address, exchange }) => [address, exchange]),
    ...chains.map(({ gateway }) => gateway),
    ...Object.values(contracts),
    network.rollup,
  ];
  if (known.some((address) => isSameAddress(address, typed))) {
    throw new HolderError("NOT_A_RECEIVER", t("That address is no person’s: what you send there would be lost."));
  }
  return getAddress(typed);
}

/** Refuses a receiver that is a contract on `origin`, such as a multisig, and nothing on `target`: no key opens it there. */
export async function requireOnBoth(origin: Chain, target: Chain, receiver: string): Promise<void> {
  if (origin === target || !(await isContract(origin, receiver)) || (await isContract(target, receiver))) return;
  throw new HolderError(
    "NOT_A_RECEIVER",
    t("The receiver is a contract that {name} does not have.", { name: target.name }),
  );
}
