import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import type { Target } from "../../protocol/crosschain/header";
import type { ProvenLane } from "../../protocol/crosschain/laneStorage";
import { gatewayTag } from "../../protocol/crosschain/message";
import { RelayerError } from "../../runtime/errors";

const NO_LANE = "0x0000000000000000";

export const sourceOf = (lane: LaneEnds): Target => ({ chainId: lane.sourceChainId, gateway: lane.sourceGateway });

export const targetOf = (lane: LaneEnds): Target => ({ chainId: lane.targetChainId, gateway: lane.targetGateway });

/** The same lane in the opposite direction. */
export const opposite = (lane: LaneEnds): LaneEnds => ({
  sourceChainId: lane.targetChainId,
  sourceGateway: lane.targetGateway,
  targetChainId: lane.sourceChainId,
  targetGateway: lane.sourceGateway,
});

/**
 * Throws LANE_MISMATCH if the lane, as proven from the storage of gateway `own`, points to a gateway other than
 * `other`. A lane that has not been added yet passes the check.
 */
export function requireLaneTo(other: Target, own: Target, { remoteTag }: ProvenLane): void {
  const expected = gatewayTag(other.gateway);
  if (remoteTag === expected || remoteTag === NO_LANE) return;
  throw new RelayerError(
    "LANE_MISMATCH",
    "The lane points to a different gateway than the configured one. Run `relayer doctor` to see both " +
      "addresses, and correct chains[].deployment.",
    {
      retriable: true,
      alert: true,
      context: { chainId: own.chainId, gateway: own.gateway, other, remoteTag, expected },
    },
  );
}
