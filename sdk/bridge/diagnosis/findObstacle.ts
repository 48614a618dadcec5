import type { Obstacle } from "../../../protocol/api/messageDiagnosis";
import type { Header } from "../../../protocol/crosschain/header";
import { quorumOf } from "../../../protocol/crosschain/quorum";

/** The most lane headers that are taken from each relayer, and the most in total whose signers are recovered. */
const HEADERS = { ofPeer: 16, recovered: 3 } as const;

/** The valid signatures of a lane header. The addresses are in lowercase. */
export interface Signing {
  readonly epoch: number;
  readonly members: readonly string[];
  readonly signers: readonly string[];
}

/** What decides whether a message or an acknowledgment can be delivered from the chain `from` to the chain `to`. */
export interface Transit {
  readonly from: number;
  readonly to: number;
  /** Defined if the gateway on `to` has paused the lane. */
  readonly pause: { readonly since?: number } | undefined;
  /** The current signer set of the gateway on `to`. */
  readonly accepted:
    | { readonly epoch: number; readonly validUntil: number; readonly signers: readonly string[] }
    | undefined;
  /** The time on `to`. */
  readonly time: number;
  /** True if the block whose lane header the validators must sign is final. */
  readonly isHeaderDue: boolean;
  /** Finds the covering header with the most signatures. Resolves with "unavailable" if no relayer responds. */
  signing(): Promise<Signing | "unavailable" | undefined>;
}

/** Finds the first reason why a message or an acknowledgment from a final block has not been delivered. */
export async function findObstacle(transit: Transit): Promise<Obstacle> {
  const { from, to, pause, accepted } = transit;
  if (pause !== undefined) return { code: "LANE_PAUSED", chainId: to, ...pause };
  if (accepted === undefined) return { code: "EPOCH_OVER", chainId: to };
  if (accepted.validUntil < transit.time) return { code: "EPOCH_OVER", chainId: to, since: accepted.validUntil };
  if (!transit.isHeaderDue) return { code: "HEADER_NOT_DUE", chainId: from };
  const signing = await transit.signing();
  if (signing === "unavailable") return { code: "SIGNERS_UNAVAILABLE", chainId: from };
  const { epoch, members, signers }: Signing = signing ?? { ...accepted, members: accepted.signers, signers: [] };
  if (epoch !== accepted.epoch) return { code: "EPOCH_BEHIND", chainId: epoch > accepted.epoch ? to : from };
  const required = quorumOf(members.length);
  if (signers.length > 0 && signers.length >= required) return { code: "AWAITING_DELIVERY", chainId: to };
  const missing = members.filter((member) => !signers.includes(member));
  return { code: "SIGNATURES_MISSING", chainId: from, signed: signers.length, required, missing };
}

/**
 * Groups the signatures that relayers have published by lane header, and returns the few headers that most relayers
 * have signed. The signatures are not verified.
 * @param responses Each relayer's signatures, of which one for each header counts.
 */
export function likelyHeaders(
  responses: readonly (readonly { readonly header: Header; readonly signature: string }[])[],
  isWanted: (header: Header) => boolean,
): readonly { readonly header: Header; readonly signatures: readonly string[] }[] {
  const groups = new Map<string, { readonly header: Header; readonly byPeer: Map<number, string> }>();
  for (const [peer, attestations] of responses.entries()) {
    const wanted = attestations.filter(({ header }) => isWanted(header));
    for (const { header, signature } of wanted.slice(0, HEADERS.ofPeer)) {
      const { source, sourceBlock, epoch, toSeq, acc, ackSeq, resAcc } = header;
      const key = [source, sourceBlock, epoch, toSeq, acc, ackSeq, resAcc].join();
      const group = groups.get(key) ?? { header, byPeer: new Map<number, string>() };
      group.byPeer.set(peer, signature);
      groups.set(key, group);
    }
  }
  return [...groups.values()]
    .sort((a, b) => b.byPeer.size - a.byPeer.size)
    .slice(0, HEADERS.recovered)
    .map(({ header, byPeer }) => ({ header, signatures: [...byPeer.values()] }));
}
