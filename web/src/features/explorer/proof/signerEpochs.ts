import { rotationDigest, type Target } from "../../../../../protocol/crosschain/header";
import { rotationSchema } from "../../../../../protocol/api/indexerApi";
import { quorumOf } from "../../../../../protocol/crosschain/quorum";
import { recoverByNoble } from "../../../../../sdk/keys/nobleSignatures";
import { Unavailable, parsed, type Prover, type TrustedSigners } from "./proof";
import { t } from "../../../ui/language";

type SignerSet = Pick<TrustedSigners, "epoch" | "signers">;

/** Counts how many of `members` produced one of the given signatures over `digest`. */
export function countSigners(members: readonly string[], digest: string, signatures: readonly string[]): number {
  const signers = new Set(signatures.map((signature) => recoverByNoble(digest, signature)));
  return members.filter((member) => signers.has(member)).length;
}

/**
 * Verifies a gateway's signer rotations, from a trusted signer set up to the epoch `goal`, using bisection. A later set
 * becomes trusted if two thirds of the currently trusted set signed it. Otherwise, the epoch halfway between the two is
 * tried first.
 */
export async function followSigners(
  { ask }: Pick<Prover, "ask">,
  target: Target,
  from: SignerSet,
  goal: number,
): Promise<SignerSet & { readonly jumps: number }> {
  let trusted = { ...from, jumps: 0 };
  for (let epoch = goal; trusted.epoch < goal;) {
    const { validUntil, signers, signatures } = parsed(
      rotationSchema,
      await ask(`/chains/${target.chainId}/rotations/${epoch}`),
    );
    const digest = rotationDigest({ epoch: BigInt(epoch), validUntil: BigInt(validUntil), signers }, target);
    if (countSigners(trusted.signers, digest, signatures) >= quorumOf(trusted.signers.length)) {
      trusted = { epoch, signers, jumps: trusted.jumps + 1 };
      epoch = goal;
    } else if (epoch > trusted.epoch + 1) {
      epoch = Math.floor((trusted.epoch + epoch) / 2);
    } else {
      throw new Unavailable(
        t("The server returned too few signatures from epoch {epoch} for the signer set of epoch {epoch2}.", {
          epoch: trusted.epoch,
          epoch2: epoch,
        }),
      );
    }
  }
  return trusted;
}
