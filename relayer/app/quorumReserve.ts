import { ZeroAddress } from "ethers";
import { VALIDATOR_REGISTRY } from "../../protocol/abi/validatorRegistry";
import { quorumOf } from "../../protocol/crosschain/quorum";
import { operatorView } from "../cassini/operatorStatus";
import { respondsOk, peerRequest, type PeerSettings } from "../role/peerRequest";
import type { ChainAccess } from "./chainAccess";

/** Remedy for a quorum that is lost, or that cannot tolerate another signer going offline. */
export const RESTORE_RESERVE =
  "Contact the validators that are not ready (validator:status lists them), or admit more validators.";

export interface QuorumReserve {
  /** The number of further signers whose failure the quorum survives. It is negative if there is no quorum. */
  readonly reserve: number;
  /** The signers that are not ready, each with its validator's owner account. */
  readonly missing: readonly { readonly signer: string; readonly validator: string }[];
  readonly summary: string;
}

/**
 * Checks how many signers of the current epoch are ready by querying each validator's relayer at its registered public
 * URL.
 * @param own The addresses of this relayer's signing keys. They are counted as ready, because the local process is
 * checked separately.
 */
export async function quorumReserve(
  config: PeerSettings,
  access: ChainAccess,
  registry: string,
  own: readonly string[],
  signal: AbortSignal,
): Promise<QuorumReserve> {
  const view = access.views(VALIDATOR_REGISTRY, registry, signal);
  const { signers } = await access.currentEpoch(signal);
  // Compare validators instead of keys, because the epoch may contain this validator's other key during a key rotation.
  const ownOperators = await Promise.all(own.map(async (key) => (await view("keyOf", key)).operator));
  const found = await Promise.all(
    signers.map(async (signer) => {
      if (own.includes(signer)) return [];
      const { operator } = await view("keyOf", signer);
      if (ownOperators.includes(operator) && operator !== ZeroAddress) return [];
      const { publicUrl } = operatorView(await view("operatorOf", operator));
      return (await respondsOk(peerRequest(config), publicUrl, "ready", signal))
        ? []
        : [{ signer, validator: operator }];
    }),
  );
  const missing = found.flat();
  const ready = signers.length - missing.length;
  const needed = quorumOf(signers.length);
  const counted = `${ready} of ${signers.length} signers are ready, ${needed} are needed`;
  const named = missing.map(({ signer, validator }) => `signer ${signer} of validator ${validator}`);
  return {
    reserve: ready - needed,
    missing,
    summary: missing.length === 0 ? counted : `${counted}; not ready: ${named.join(", ")}`,
  };
}

/** Says what is wrong with a quorum. Returns undefined if it would survive the loss of another signer. */
export function quorumProblem({ reserve, summary }: QuorumReserve): string | undefined {
  if (reserve < 0) return `the quorum is lost: ${summary}`;
  return reserve === 0 ? `the quorum cannot tolerate another signer going offline: ${summary}` : undefined;
}
