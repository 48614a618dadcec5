import { dataSlice, toBeHex } from "ethers";
import type { EventName } from "../../protocol/contractAbi";
import { type LaneEnds, type ResultRecord } from "../../protocol/crosschain/hashChain";
import {
  DEFAULT_GAS_LIMIT,
  messageId,
  messageIdSeq,
  parseInteroperableAddress,
  type Message,
} from "../../protocol/crosschain/message";
import type { ChainLog } from "../../runtime/ports";
import { ATTRIBUTES } from "../../protocol/abi/attributes";
import { GATEWAY, type GatewayAbi } from "../../protocol/abi/gateway";

/** A decoded log of the source gateway, for one lane. */
export type LaneEvent = { readonly block: bigint; readonly transactionHash: string } & (
  | { readonly kind: "message"; readonly message: Message }
  | { readonly kind: "result"; readonly record: ResultRecord }
  | { readonly kind: "epoch"; readonly epoch: bigint }
  | { readonly kind: "headerInterval"; readonly headerInterval: bigint }
);

const topicOf = (event: EventName<GatewayAbi>): string => GATEWAY.getEvent(event).topicHash;

const MESSAGE_SENT = topicOf("MessageSent");
const BATCH_DELIVERED = topicOf("BatchDelivered");
const EPOCH_ROTATED = topicOf("EpochRotated");
const LIMITS_SET = topicOf("LimitsSet");

/** The log filter for the gateway events that determine a lane's state. */
export const LANE_TOPICS = [[MESSAGE_SENT, BATCH_DELIVERED, EPOCH_ROTATED, LIMITS_SET]] as const;

/** True if a log of {@link LANE_TOPICS} belongs to this lane. Checks the topics only, since the data may be long. */
export function concerns(lane: LaneEnds, { topics }: Pick<ChainLog, "topics">): boolean {
  const [event, subject = ""] = topics;
  if (event === EPOCH_ROTATED) return true;
  if (event === MESSAGE_SENT) return subject.slice(18, 34) === toBeHex(lane.targetChainId, 8).slice(2);
  return subject === toBeHex(lane.targetChainId, 32);
}

function attributesOf(attributes: readonly string[]): Pick<Message, "gasLimit" | "deadline" | "reclaimable"> {
  let gasLimit = DEFAULT_GAS_LIMIT;
  let deadline = 0n;
  let reclaimable = false;
  for (const attribute of attributes) {
    const parsed = ATTRIBUTES.parseTransaction({ data: attribute });
    if (parsed === null) {
      throw new RangeError(
        `a MessageSent log has an unknown attribute with the selector ${dataSlice(attribute, 0, 4)}`,
      );
    }
    if (parsed.name === "gasLimit") [gasLimit] = parsed.args;
    else if (parsed.name === "deadline") [deadline] = parsed.args;
    else [reclaimable] = parsed.args;
  }
  return { gasLimit, deadline, reclaimable };
}

/** The index of the 32-byte word in a `MessageSent` log's data that holds the ABI offset of the payload. */
const PAYLOAD_WORD = 2;

/**
 * Extracts the payload from a `MessageSent` log's data, and returns the remaining data with the payload's length set to
 * zero. This keeps the payload away from ethers. The message's sender controls its size, and ethers would need a second
 * and 200 MB of memory to convert 4 MB to hex.
 */
function cutPayload(data: string): { readonly payload: string; readonly rest: Uint8Array } {
  const rest = Buffer.from(data.slice(2), "hex");
  const wordAt = (position: number): number => {
    const word = BigInt(`0x${rest.toString("hex", position, position + 32) || "0"}`);
    if (word > BigInt(rest.length)) throw new RangeError("log data ends before the end of its payload");
    return Number(word);
  };
  const start = wordAt(PAYLOAD_WORD * 32) + 32;
  const length = wordAt(start - 32);
  if (start + length > rest.length) throw new RangeError("log data ends before the end of its payload");
  const payload = `0x${rest.toString("hex", start, start + length)}`;
  rest.fill(0, start - 32, start);
  return { payload, rest };
}

function messageOf(lane: LaneEnds, log: ChainLog): Message {
  const { payload, rest } = cutPayload(log.data);
  const args = GATEWAY.decodeEventLog("MessageSent", { topics: log.topics, data: rest });
  const id = args.sendId;
  const seq = messageIdSeq(id);
  const { sourceChainId, targetChainId, sourceGateway } = lane;
  if (id !== messageId({ sourceChainId, targetChainId, sourceGateway, seq })) {
    throw new RangeError(`message ID belongs to a different gateway: ${id}`);
  }
  const recipient = parseInteroperableAddress(args.recipient);
  if (recipient.chainId !== targetChainId) {
    throw new RangeError(
      `the recipient of ${id} is on chain ${recipient.chainId}, but the message's lane leads to chain ` +
        `${targetChainId}`,
    );
  }
  return {
    seq,
    sender: parseInteroperableAddress(args.sender).account,
    recipient: recipient.account,
    ...attributesOf(args.attributes),
    payload,
  };
}

/** Decodes a log; undefined if it belongs to another lane. Throws on a log that the gateway cannot have emitted. */
export function laneEvent(lane: LaneEnds, log: ChainLog): LaneEvent | undefined {
  if (!concerns(lane, log)) return undefined;
  const at = { block: log.blockNumber, transactionHash: log.transactionHash };
  switch (log.topics[0]) {
    case MESSAGE_SENT:
      return { ...at, kind: "message", message: messageOf(lane, log) };
    case BATCH_DELIVERED: {
      const { first, last, failures, payout } = GATEWAY.decodeEventLog("BatchDelivered", log);
      return { ...at, kind: "result", record: { first, last, failures, payout } };
    }
    case EPOCH_ROTATED:
      return { ...at, kind: "epoch", epoch: GATEWAY.decodeEventLog("EpochRotated", log).epoch };
    case LIMITS_SET:
      return { ...at, kind: "headerInterval", headerInterval: GATEWAY.decodeEventLog("LimitsSet", log).headerInterval };
    default:
      return undefined;
  }
}
