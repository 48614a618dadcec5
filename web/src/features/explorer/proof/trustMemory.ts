import { isLocalChain } from "../../../../../protocol/chains";
import { readyNetwork } from "../../../chain/networkState";
import type { Trust } from "./proof";

export const NO_TRUST: Trust = { validators: {}, signers: {} };

/** Each run of a local network has new chains under the same ids. */
function key(): string {
  const network = readyNetwork();
  return network && isLocalChain(BigInt(network.chainId)) ? `trust ${network.id}` : "trust";
}

/** Returns the validators and signers that this browser has trusted. */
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
    // Without storage each proof starts from the server's set, and says so.
  }
}
