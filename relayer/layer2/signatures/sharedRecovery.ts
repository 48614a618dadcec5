import type { KnownSigners } from "./knownSigners";
import type { ParallelRecovery } from "./recoveryThread";
import type { SignatureRecovery } from "./signatureBatch";

/**
 * Lets the follower reuse the signers that the sequencer in the same process has just recovered, which halves the
 * number of recoveries. A signer is reused only for the same digest and signature, so results are unaffected.
 */
export function sharedRecovery(
  recovery: SignatureRecovery,
  parallel: ParallelRecovery,
  memory: KnownSigners,
): { readonly ofSequencer: SignatureRecovery; readonly ofFollower: ParallelRecovery } {
  return {
    ofSequencer: {
      recover: async (items) => {
        const addresses = await recovery.recover(items);
        // Copy each signature. It is a view into its request's buffer, which would otherwise stay in memory.
        const copies = items.map(({ digest, signature }) => ({ digest, signature: new Uint8Array(signature) }));
        memory.learn(copies, addresses);
        return addresses;
      },
    },
    ofFollower: {
      recover: (digest, signature, meanwhile) => {
        const known = memory.take(digest, signature);
        return known === undefined ? parallel.recover(digest, signature, meanwhile) : known.address;
      },
    },
  };
}
