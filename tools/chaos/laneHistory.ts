import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { LANE_TOPICS, laneEvent, type LaneEvent } from "../../relayer/cassini/gatewayLogs";
import type { LocalChain } from "../../devnet/network";

export async function laneBetween(source: LocalChain, target: LocalChain): Promise<LaneEnds> {
  return {
    sourceChainId: BigInt(source.node.chainId),
    sourceGateway: await source.deployment.gateway.getAddress(),
    targetChainId: BigInt(target.node.chainId),
    targetGateway: await target.deployment.gateway.getAddress(),
  };
}

/** Reads all of a lane's events from its source gateway, in order. It queries the source chain's node directly. */
export async function laneHistory(source: LocalChain, lane: LaneEnds): Promise<readonly LaneEvent[]> {
  const [topics] = LANE_TOPICS;
  const logs = await source.provider.getLogs({ address: lane.sourceGateway, topics: [[...topics]], fromBlock: 0 });
  return logs.flatMap(({ index, blockNumber, ...log }) => {
    const event = laneEvent(lane, { ...log, logIndex: index, blockNumber: BigInt(blockNumber) });
    return event === undefined ? [] : [event];
  });
}
