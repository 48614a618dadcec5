import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { firstBlockOf } from "../../../deploy/logHistory";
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
import { CHECKPOINT_INTERVAL, checkpointAfter, headEvidence, resultEvidence } from "../../../relayer/evidence/proofs";
import type { SearchOptions } from "../../../runtime/chain/logs/logHistory";
import type { ChainLog } from "../../../runtime/ports";
import { missingLogs, type Session } from "../../session";
import { TaskError } from "../../taskError";

/**
 * The messages and acknowledgments of one lane of the home chain's gateway. They are the evidence needed to prove a
 * lane header invalid. A hash chain is continued from a checkpoint that the gateway stores, so only the logs since that
 * checkpoint are read.
 */
export class LaneHistory {
  /** The message leaves by sequence number. */
  private readonly leaves = new Map<bigint, string>();
  /** The acknowledgments by the sequence number of their first message. */
  private readonly records = new Map<bigint, ResultRecord>();
  /** The blocks that have been read. */
  private read: { readonly from: bigint; readonly to: bigint } | undefined;

  constructor(
    private readonly session: Session,
    private readonly deployment: DeployedContracts,
    private readonly lane: LaneEnds,
  ) {}

  /**
   * Builds the `ISlashing.HeadEvidence` for a sequence number: the hash chain head at `toSeq`, and the message leaves
   * from there to the next checkpoint or the end of the lane. Returns undefined if the lane ends before `toSeq`.
   */
  async head(toSeq: bigint) {
    const { gateway } = this.deployment;
    const { targetChainId } = this.lane;
    const { outSeq } = await gateway.laneState(targetChainId);
    if (toSeq > outSeq) return undefined;
    const index = toSeq / CHECKPOINT_INTERVAL;
    const start = index * CHECKPOINT_INTERVAL;
    await this.readUntil(() => outSeq === start || this.leaves.has(start + 1n));
    const sequence = Array.from({ length: Number(CHECKPOINT_INTERVAL) }, (_, at) => start + 1n + BigInt(at));
    const leaves = sequence.flatMap((seq) => this.leaves.get(seq) ?? []);
    const acc = index === 0n ? messageSeed(this.lane) : await gateway.checkpoint(targetChainId, index);
    const at = Number(toSeq - start);
    return headEvidence(toSeq, extendAll(acc, leaves.slice(0, at)), leaves.slice(at));
  }

  /**
   * Builds the `ISlashing.ResultEvidence` for `ackSeq`. Returns undefined if the inbox has not received any message
   * after `ackSeq`.
   */
  async result(ackSeq: bigint) {
    const { gateway } = this.deployment;
    const lane = this.lane;
    if (ackSeq >= (await gateway.laneState(lane.targetChainId)).inSeq) return undefined;
    const checkpoint = checkpointAfter(ackSeq);
    // A checkpoint is taken after a whole batch, so the last one at or before `ackSeq` may already include that batch.
    const index = checkpoint > 2n ? checkpoint - 2n : 0n;
    const start = index * CHECKPOINT_INTERVAL;
    await this.readUntil(() => [...this.records.keys()].some((first) => first <= start + 1n));
    const records = [...this.records.values()].filter(({ first }) => first > start);
    records.sort((one, other) => Number(one.first - other.first));
    const at = records.findIndex(({ last }) => last > ackSeq);
    if (at < 0) return undefined;
    const seed = resultSeed({
      sourceChainId: lane.targetChainId,
      sourceGateway: lane.targetGateway,
      targetChainId: lane.sourceChainId,
      targetGateway: lane.sourceGateway,
    });
    const acc = index === 0n ? seed : await gateway.resultCheckpoint(lane.targetChainId, index);
    return resultEvidence(ackSeq, extendAll(acc, records.slice(0, at).map(resultLeaf)), records.slice(at));
  }

  /**
   * Reads older logs until `isEnough` returns true, and then the logs that were emitted meanwhile. Evidence about a
   * message after the last checkpoint must include all later messages, so the history must be up to date.
   */
  private async readUntil(isEnough: () => boolean): Promise<void> {
    const to = this.read?.to ?? (await this.session.history.head());
    let from = this.read?.from ?? to + 1n;
    const first = firstBlockOf(this.deployment.deploymentFile, "Gateway");
    if (!isEnough()) ({ from } = await this.search({ from: first, to: from - 1n }, isEnough));
    this.read = { from, to: (await this.search({ from: to + 1n }, () => false)).to };
  }

  private async search(range: SearchOptions, isEnough: () => boolean) {
    const until = (logs: readonly ChainLog[]): boolean => {
      for (const event of logs.map((log) => laneEvent(this.lane, log))) {
        if (event?.kind === "message") this.leaves.set(event.message.seq, messageLeaf(event.message));
        if (event?.kind === "result") this.records.set(event.record.first, event.record);
      }
      return isEnough();
    };
    const filter = { address: this.lane.sourceGateway, topics: LANE_TOPICS };
    const search = await this.session.waitFor(
      "the lane's history from the logs",
      this.session.history.search(filter, { ...range, until }),
    );
    if (search.failure === undefined) return search;
    throw new TaskError(`Cannot build this proof because ${missingLogs(this.session, search)}.`);
  }
}
