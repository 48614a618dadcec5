import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import type { Header, Target } from "../../protocol/crosschain/header";
import { storable } from "../../runtime/json";
import { digestOf, type Content, type Statement } from "../store/statement";
import type { EvidenceDeps } from "./evidenceDeps";

type Deps = Pick<EvidenceDeps, "lanes" | "store">;

/** Returns the watched lane that a header belongs to, or undefined if there is none. */
export function laneOf(lanes: readonly LaneEnds[], { source }: Header, target: Target): LaneEnds | undefined {
  return lanes.find(
    (lane) =>
      lane.sourceChainId === source &&
      lane.targetChainId === target.chainId &&
      lane.targetGateway.toLowerCase() === target.gateway.toLowerCase(),
  );
}

/**
 * Returns true if this relayer has computed the same lane header, or has executed the batch and found it valid.
 *
 * Such a signature is never reported on its own, even if the contracts would accept it. If a fraud proof rolls back a
 * batch that this relayer found valid, the cause is a bug, and reporting would slash every honest validator.
 */
export async function isReproduced({ lanes, store }: Deps, content: Content): Promise<boolean> {
  if ("rotation" in content) return false;
  if ("certificate" in content) return store.evidence.isValidBatch(content.target, content.certificate);
  const lane = laneOf(lanes, content.header, content.target);
  return lane !== undefined && store.unverifiedHeaders.isVerified(lane, digestOf(content));
}

/** Returns stored lane headers of the same signer that may conflict with a statement. */
export async function storedConflicts({ lanes, store }: Deps, statement: Statement): Promise<readonly Statement[]> {
  if (!("header" in statement)) return [];
  const { header, target, signer } = statement;
  const lane = laneOf(lanes, header, target);
  if (lane === undefined) return [];
  const conflicting = await store.attestations.contradicting(lane, signer, {
    ...header,
    sourceBlock: storable(header.sourceBlock),
    toSeq: storable(header.toSeq),
    ackSeq: storable(header.ackSeq),
  });
  const found: Statement[] = [];
  for (const other of conflicting) {
    const signature = (await store.attestations.signaturesOf(lane, other.digest)).get(signer);
    if (signature !== undefined) found.push({ header: other.header, target, signer, signature });
  }
  return found;
}
