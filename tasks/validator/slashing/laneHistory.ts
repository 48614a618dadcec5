import { concat, type Provider } from "ethers";
import { eventsSince } from "../../../deploy/eventLogs";
import {
  encodeResult,
  extendAll,
  messageSeed,
  resultLeaf,
  resultSeed,
  type LaneEnds,
  type ResultRecord,
} from "../../../protocol/crosschain/hashChain";
import { messageLeaf } from "../../../protocol/crosschain/message";
import { LANE_TOPICS, laneEvent } from "../../../relayer/cassini/gatewayLogs";
import { TaskError } from "../../taskError";

/** Messages between two accumulators that a gateway stores. */
const CHECKPOINT_INTERVAL = 256n;

/**
 * The messages and results of one lane of the home gateway, read from its logs. They are the evidence against an
 * invalid lane header.
 */
export class LaneHistory {
  private readonly leaves: string[] = [];
  private readonly records: ResultRecord[] = [];

  /** @param nextBlock The block of the gateway's deployment. */
  constructor(
    private readonly provider: Provider,
    private readonly lane: LaneEnds,
    private nextBlock: number,
  ) {}

  /** Reads the new logs. Evidence after the last checkpoint must reach the lane's present end. */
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

  /** Returns `HeadEvidence` of `ISlashing`. */
  head(toSeq: bigint) {
    const [at, end] = [Number(toSeq), Number((toSeq / CHECKPOINT_INTERVAL + 1n) * CHECKPOINT_INTERVAL)];
    const acc = extendAll(messageSeed(this.lane), this.leaves.slice(0, at));
    return { acc, leavesAfter: concat(this.leaves.slice(at, end)) };
  }

  /** Returns `ResultEvidence` of `ISlashing`; undefined if the inbox has not passed `ackSeq`. */
  result(ackSeq: bigint) {
    const { lane, records } = this;
    const at = records.findIndex(({ last }) => last > ackSeq);
    const next = records[at];
    if (next === undefined) return undefined;
    const checkpoint = ackSeq / CHECKPOINT_INTERVAL + 1n;
    const end = records.findIndex(({ last }) => last >= checkpoint * CHECKPOINT_INTERVAL);
    const seed = resultSeed({
      ...{ sourceChainId: lane.targetChainId, sourceGateway: lane.targetGateway },
      ...{ targetChainId: lane.sourceChainId, targetGateway: lane.sourceGateway },
    });
    return {
      resAcc: extendAll(seed, records.slice(0, at).map(resultLeaf)),
      next: encodeResult(next),
      leavesAfter: concat(records.slice(at + 1, end < 0 ? undefined : end + 1).map(resultLeaf)),
      checkpoint: end < 0 ? 0n : checkpoint,
    };
  }
}
