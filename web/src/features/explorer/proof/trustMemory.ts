import { isLocalChain } from "../../../../../protocol/chains";
import { readyNetwork } from "../../../chain/networkState";
import type { Trust } from "./proof";

export const NO_TRUST: Trust = { validators: {}, signers: {} };

/**
 * Returns the localStorage key for the trusted sets. Local networks get a key per run, because each run creates new
 * chains with the same chain IDs.
 */
function key(): string {
  const network = readyNetwork();
  return network && isLocalChain(BigInt(network.chainId)) ? `trust ${network.id}` : "trust";
}

/** Returns the validator sets and gateway signer sets that this browser trusted in earlier verifications. */
export function loadTrust(): Trust {
  try {
    return { ...NO_TRUST, ...(JSON.parse(localStorage.getItem(key()) ?? "{}") as Partial<Trust>) };
  } catch {
    return NO_TRUST;
  }
}

export function saveTrust(trust: Trust): void {
  try {
    localStorage.setItem(key(), JSON.stringify(trust));
  } catch {
    // Without storage, each verification starts from the validator set that the server reports, and discloses that.
  }
}
