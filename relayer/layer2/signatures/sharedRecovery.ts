import type { KnownSigners } from "./knownSigners";
import type { SignatureItem, SignatureRecovery } from "./signatureBatch";

/**
 * Lets the follower reuse the signers that the sequencer in the same process has just recovered, which halves the
 * number of recoveries. A signer is reused only for the same digest and signature, so results are unaffected.
 */
export function sharedRecovery(
  sequencer: SignatureRecovery,
  follower: SignatureRecovery,
  memory: KnownSigners,
): { readonly ofSequencer: SignatureRecovery; readonly ofFollower: SignatureRecovery } {
  // Copy each signature. It is a view into its request's buffer, which would otherwise stay in memory.
  const copy = ({ digest, signature }: SignatureItem) => ({ digest, signature: new Uint8Array(signature) });
  return {
    ofSequencer: {
      remember: (item, address) => memory.learn([copy(item)], [address]),
      recover: async (items) => {
        const addresses = await sequencer.recover(items);
        memory.learn(items.map(copy), addresses);
        return addresses;
      },
    },
    ofFollower: {
      recover: async (items) => {
        const known = items.map(({ digest, signature }) => memory.take(digest, signature));
        const recovered = await follower.recover(items.filter((_, i) => known[i] === undefined));
        let next = 0;
        return known.map((each) => (each === undefined ? recovered[next++] : each.address));
      },
    },
  };
}
