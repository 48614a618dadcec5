import type { Provider } from "ethers";
import { eventsSince } from "../../../deploy/eventLogs";
import {
  extendAll,
  messageSeed,
  resultLeaf,
  resultSeed,
  type LaneEnds,
  type ResultRecord,
} from "../../../protocol/crosschain/hashChain";
import { messageLeaf } from "../../../protocol/crosschain/message";
import { LANE_TOPICS, laneEvent } from "../../../relayer/cassini/gatewayLogs";
import { NO_EVIDENCE, headEvidence, resultEvidence } from "../../../relayer/evidence/proofs";
import { TaskError } from "../../taskError";

/**
 * The messages and acknowledgments of one lane of the home chain's gateway, read from its logs. They are the evidence
 * needed to prove a lane header invalid.
 */
export class LaneHistory {
  private readonly leaves: string[] = [];
  private readonly records: ResultRecord[] = [];

  /** @param nextBlock The first block to read logs from, which is the block in which the gateway was deployed. */
  constructor(
    private readonly provider: Provider,
    private readonly lane: LaneEnds,
    private nextBlock: number,
  ) {}

  /**
   * Reads the logs that were emitted since the last call. Evidence about a message after the last checkpoint must
   * include all later messages, so the history must be up to date.
   */
  async catchUp(): Promise<void> {
    const { provider, lane } = this;
    const filter = { address: lane.sourceGateway, topics: [[...LANE_TOPICS[0]]] };
    const served = await eventsSince(provider, this.nextBlock, async (fromBlock, toBlock) => {
      for (const log of await provider.getLogs({ ...filter, fromBlock, toBlock })) {
        const event = laneEvent(lane, { ...log, blockNumber: BigInt(log.blockNumber), logIndex: log.index });
        if (event?.kind === "message") this.leaves.push(messageLeaf(event.message));
        if (event?.kind === "result") this.records.push(event.record);
      }
      this.nextBlock = toBlock + 1;
      return [];
    });
    if (served === undefined)
      throw new TaskError(
        "Cannot build this proof because the RPC endpoint does not serve all logs since the deployment. Use " +
          "another RPC URL.",
      );
  }

  /**
   * Builds the `ISlashing.HeadEvidence` for a sequence number: the hash chain head at `toSeq`, and the message leaves
   * from there to the next checkpoint or the end of the lane.
   */
  head(toSeq: bigint) {
    const acc = extendAll(messageSeed(this.lane), this.leaves.slice(0, Number(toSeq)));
    return headEvidence(toSeq, acc, this.leaves.slice(Number(toSeq)));
  }

  /**
   * Builds the `ISlashing.ResultEvidence` for `ackSeq`. It is empty if the inbox has not received any message
   * after `ackSeq`.
   */
  result(ackSeq: bigint) {
    const { lane, records } = this;
    const at = records.findIndex(({ last }) => last > ackSeq);
    if (at < 0) return NO_EVIDENCE;
    const seed = resultSeed({
      ...{ sourceChainId: lane.targetChainId, sourceGateway: lane.targetGateway },
      ...{ targetChainId: lane.sourceChainId, targetGateway: lane.sourceGateway },
    });
    return resultEvidence(ackSeq, extendAll(seed, records.slice(0, at).map(resultLeaf)), records.slice(at));
  }
}
