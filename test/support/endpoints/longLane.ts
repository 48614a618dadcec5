import { keccak256, toBeHex } from "ethers";
import { extend, messageSeed, resultSeed, type LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { ProvenLane } from "../../../protocol/crosschain/laneStorage";
import {
  interoperableAddress,
  encodeMessage,
  gatewayTag,
  messageId,
  type Message,
} from "../../../protocol/crosschain/message";
import type { ChainLog, VerifiedBlock } from "../../../runtime/ports";
import { opposite } from "../../../relayer/cassini/lane";
import { ATTRIBUTES } from "../../../protocol/abi/attributes";
import { GATEWAY } from "../../../protocol/abi/gateway";

const ACCOUNT = "0x00000000000000000000000000000000000A11cE";
const MESSAGE_SENT = GATEWAY.getEvent("MessageSent").topicHash;
const HEADER_INTERVAL = 4n;
/** Block of the first epoch and of the lane's limits. */
const BEGINNING = 1n;

export interface LongLaneShape {
  /** Number of the last block, which is final. */
  readonly blocks: bigint;
  /** Distance in blocks between two blocks with messages. */
  readonly every: bigint;
  /** Messages in such a block. */
  readonly messages: number;
  readonly payloadBytes: number;
}

/** A lane whose source has any number of blocks: computed from its parameters, nothing is stored. */
export class LongLane {
  readonly length: bigint;
  /** The fields that all messages share. */
  private readonly sent: Omit<Message, "seq">;
  private readonly sentData: string;
  private end: ProvenLane | undefined;

  constructor(
    readonly ends: LaneEnds,
    readonly shape: LongLaneShape,
  ) {
    this.length = shape.blocks - (shape.blocks % HEADER_INTERVAL);
    const payload = `0x${"ab".repeat(shape.payloadBytes)}`;
    this.sent = { sender: ACCOUNT, recipient: ACCOUNT, gasLimit: 50_000n, deadline: 0n, reclaimable: false, payload };
    this.sentData = GATEWAY.dynamic.encodeEventLog("MessageSent", [
      toBeHex(0, 32),
      interoperableAddress(ends.sourceChainId, ACCOUNT),
      interoperableAddress(ends.targetChainId, ACCOUNT),
      payload,
      0n,
      [ATTRIBUTES.encodeFunctionData("gasLimit", [this.sent.gasLimit])],
    ]).data;
  }

  get messages(): bigint {
    return (this.length / this.shape.every) * BigInt(this.shape.messages);
  }

  async finalized(): Promise<VerifiedBlock> {
    return this.block(this.length);
  }

  async block(number: bigint): Promise<VerifiedBlock> {
    const hash = toBeHex(number + 1n, 32);
    const parentHash = toBeHex(number, 32);
    return { number, hash, parentHash, stateRoot: hash, timestamp: number };
  }

  /** State of the lane at the end of its last block. */
  async laneState(): Promise<ProvenLane> {
    if (this.end !== undefined) return this.end;
    let acc = messageSeed(this.ends);
    for (let seq = 1n; seq <= this.messages; seq++) {
      acc = extend(acc, keccak256(Buffer.from(encodeMessage({ ...this.sent, seq }).slice(2), "hex")));
    }
    const resAcc = resultSeed(opposite(this.ends));
    const remoteTag = gatewayTag(this.ends.targetGateway);
    this.end = { toSeq: this.messages, acc, ackSeq: 0n, resAcc, headerInterval: HEADER_INTERVAL, epoch: 1n, remoteTag };
    return this.end;
  }

  *logs(from: bigint, to: bigint): Generator<ChainLog> {
    const { every, messages } = this.shape;
    if (from <= BEGINNING && to >= BEGINNING) {
      const limits = [this.ends.targetChainId, HEADER_INTERVAL, 5_000_000, 48_000];
      yield this.log(BEGINNING, 0, GATEWAY.dynamic.encodeEventLog("EpochRotated", [1n, 2n ** 40n, [ACCOUNT]]));
      yield this.log(BEGINNING, 1, GATEWAY.dynamic.encodeEventLog("LimitsSet", limits));
    }
    const first = from === 0n ? every : ((from + every - 1n) / every) * every;
    for (let block = first; block <= to; block += every) {
      for (let index = 0; index < messages; index++) {
        const seq = (block / every - 1n) * BigInt(messages) + BigInt(index) + 1n;
        const topics = [MESSAGE_SENT, messageId({ ...this.ends, seq })];
        yield this.log(block, index + 2, { topics, data: this.sentData });
      }
    }
  }

  private log(
    blockNumber: bigint,
    logIndex: number,
    event: { readonly topics: readonly string[]; readonly data: string },
  ): ChainLog {
    return {
      ...event,
      address: this.ends.sourceGateway.toLowerCase(),
      blockNumber,
      blockHash: toBeHex(blockNumber + 1n, 32),
      transactionHash: toBeHex(blockNumber * 1_000n + BigInt(logIndex), 32),
      logIndex,
    };
  }
}
