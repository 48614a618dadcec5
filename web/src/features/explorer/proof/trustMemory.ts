import { isLocalChain } from "../../../../../protocol/chains";
import { readyNetwork } from "../../../chain/networkState";
import type { Trust } from "./proof";
import { parseStored } from "../../../ui/storedJson";

export const NO_TRUST: Trust = { validators: {}, signers: {} };

/**
 * Returns the localStorage key for the trusted sets. Local networks get a key per run, because each run creates new
 * chains with the same chain IDs.
 */
function key(): string {
  const network = readyNetwork();
  return network && isLocalChain(BigInt(network.chainId)) ? `trust ${network.id}` : "trust";
}

const read = (): Partial<Trust> => parseStored(localStorage.getItem(key()) ?? "{}");

/** Returns the validator sets and gateway signer sets that this browser trusted in earlier verifications. */
export function loadTrust(): Trust {
  try {
    return { ...NO_TRUST, ...read() };
  } catch {
    return NO_TRUST;
  }
}

/** Copies damaged sets aside. Throws if a newer version has stored them, so that they are not replaced. */
function keepUnreadable(): void {
  try {
    read();
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    localStorage.setItem(`unreadable ${key()}`, localStorage.getItem(key()) ?? "");
  }
}

export function saveTrust(trust: Trust): void {
  try {
    keepUnreadable();
    localStorage.setItem(key(), JSON.stringify(trust));
  } catch {
    // Without storage, each verification starts from the validator set that the server reports, and discloses that.
  }
}
