import type { KnownSigners } from "./knownSigners";
import type { SignatureRecovery } from "./signatureBatch";

/**
 * Lets a follower use the signers that the sequencer of its process recovered moments before, which halves the
 * recoveries. An answer is reused only for the same digest and signature, so results do not change.
 */
export function sharedRecovery(
  recovery: SignatureRecovery,
  memory: KnownSigners,
): { readonly ofSequencer: SignatureRecovery; readonly ofFollower: SignatureRecovery } {
  return {
    ofSequencer: {
      recover: async (items) => {
        const addresses = await recovery.recover(items);
        // Copies: a signature is a view of its request, all of which would stay in memory for it.
        const copies = items.map(({ digest, signature }) => ({ digest, signature: new Uint8Array(signature) }));
        memory.learn(copies, addresses);
        return addresses;
      },
    },
    ofFollower: {
      recover: async (items) => {
        const known = items.map((item) => memory.take(item.digest, item.signature));
        const others = await recovery.recover(items.filter((_, i) => known[i] === undefined));
        let next = 0;
        return known.map((found) => (found === undefined ? others[next++] : found.address));
      },
    },
  };
}
