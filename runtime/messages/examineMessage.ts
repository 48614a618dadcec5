import { ZeroAddress, ZeroHash, toQuantity } from "ethers";
import { ITEM_LOCKBOX } from "../../protocol/abi/itemLockbox";
import { QSC } from "../../protocol/abi/qsc";
import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { messageId } from "../../protocol/crosschain/message";
import type { ErrorParser } from "../../sdk/bridge/diagnosis/decodeFailure";
import { diagnoseMessage, type MessageDiagnosis, type Outcome } from "../../sdk/bridge/diagnosis/diagnoseMessage";
import { MESSAGE_STATUSES, type MessageStatus } from "../../sdk/bridge/gatewayClient";
import { findHome, gatewayOf, viewsOf, type GatewayChain } from "./gatewayChain";
import { findArrival, findSending, type Arrival, type Sending } from "./messageLogs";
import { blockOf, readObstacle, type Leg, type SignatureSources } from "./readTransit";

/** A message to examine, and the means to do so. */
export interface Inquiry extends Omit<SignatureSources, "onSilent"> {
  readonly lane: LaneEnds;
  readonly seq: bigint;
  /** Undefined if only the target can be read. `sending` is then required. */
  readonly source: GatewayChain | undefined;
  readonly target: GatewayChain;
  /** This and `arrival` are searched for in the logs if they are needed but not given. */
  readonly sending?: Sending | undefined;
  readonly arrival?: Arrival | undefined;
  readonly parseOwnError?: ErrorParser;
}

/** A diagnosis, with the details that its report and its next command need. */
export interface Examination {
  readonly lane: LaneEnds;
  readonly id: string;
  readonly diagnosis: MessageDiagnosis;
  readonly sending?: Sending;
  /** What the message's sender refunds, if it is one of the product's bridges. */
  readonly refund?: "tokens" | "items" | undefined;
  /** The home chain, if it is one of the lane's chains and the next step depends on it. */
  readonly homeChainId?: bigint | undefined;
  /** The public URLs of the validators that were asked for signatures in vain. */
  readonly silentPeers: readonly string[];
}

/**
 * Reads a message's state from its two chains, and diagnoses it.
 * @returns "unsent" if the source gateway has not sent it, or "notInLogs" if its content is needed but was not found.
 */
export async function examineMessage(inquiry: Inquiry): Promise<Examination | "unsent" | "notInLogs"> {
  const { lane, seq, source, target } = inquiry;
  const id = messageId({ ...lane, seq });
  // The source is read first, because it learns of everything after the target.
  const known = source && MESSAGE_STATUSES[Number(await gatewayOf(source)("statusOf", id))];
  if (known === "unknown") return "unsent";
  const silentPeers: string[] = [];
  const settled = async (status: Exclude<Outcome, "pending" | "failed">): Promise<Examination> => {
    return { lane, id, silentPeers, diagnosis: await diagnoseMessage({ lane, status, obstacle: undefined }) };
  };
  if (known === "succeeded") return settled("executed");

  const { inSeq: received, paused: isPaused, minGas } = await gatewayOf(target)("laneState", lane.sourceChainId);
  const isAcknowledged = known === "retriable" || known === "failed";
  const isDelivered = isAcknowledged || seq <= received;
  const isRetriable = isDelivered && (await gatewayOf(target)("retriable", lane.sourceChainId, seq)) !== ZeroHash;
  // A lagging endpoint of the target has no record of the failure yet, which must not count as a retry.
  const isClosed = seq <= received && !isRetriable;
  if (isClosed && known === "retriable") return settled("retried");
  const needsArrival = isClosed && !isAcknowledged;
  const arrival = inquiry.arrival ?? (needsArrival ? await findArrival(target, lane.sourceChainId, seq) : undefined);
  if (needsArrival && arrival?.hasFailed !== true) return settled(arrival === undefined ? "delivered" : "executed");

  const sending = inquiry.sending ?? (source && (await findSending(source, id)));
  if (sending === undefined) return "notInLogs";
  const { message } = sending;
  if (isClosed && !message.reclaimable) return settled("retried");
  const refund = source && known === "failed" ? await refundOf(source, message.sender, id) : undefined;
  if (refund === "reclaimed") return settled("reclaimed");

  const leg = openLeg(inquiry, { known, isDelivered, sending, arrival });
  const onSilent = (publicUrl: string): void => void silentPeers.push(publicUrl);
  const diagnosis = await diagnoseMessage({
    lane,
    status: isDelivered ? "failed" : "pending",
    message,
    received,
    isPaused,
    obstacle: leg && (await readObstacle(leg, { ...inquiry, onSilent })),
    attemptTime: await attemptTimeOf(inquiry, isClosed && message.deadline !== 0n, arrival),
    simulator: { ask: target.ask, minGas: async () => minGas, parseOwnError: inquiry.parseOwnError },
  });
  const home = diagnosis.next.action === "restoreSigners" ? await findHome([source, target]) : undefined;
  return { lane, id, diagnosis, sending, refund, homeChainId: home?.chain.chainId, silentPeers };
}

interface Progress {
  /** The status on the source chain. */
  readonly known: MessageStatus | undefined;
  readonly isDelivered: boolean;
  readonly sending: Sending;
  readonly arrival: Arrival | undefined;
}

/** Returns the leg that the sender is waiting for. An acknowledgment matters only if it allows a refund. */
function openLeg({ lane, seq, source, target }: Inquiry, progress: Progress): Leg | undefined {
  const { known, isDelivered, sending, arrival } = progress;
  if (!isDelivered) {
    const { block } = sending;
    return { from: source, fromChainId: lane.sourceChainId, to: target, block, covers: ({ toSeq }) => toSeq >= seq };
  }
  if (source === undefined || known !== "pending" || !sending.message.reclaimable) return undefined;
  const block = arrival?.block;
  return { from: target, fromChainId: target.chainId, to: source, block, covers: ({ ackSeq }) => ackSeq >= seq };
}

/** @param isPast True if the time of the message's delivery counts, instead of the current time. */
async function attemptTimeOf({ lane, seq, target }: Inquiry, isPast: boolean, arrival?: Arrival): Promise<bigint> {
  const past = isPast ? (arrival ?? (await findArrival(target, lane.sourceChainId, seq))) : undefined;
  return (await blockOf(target, past === undefined ? "latest" : toQuantity(past.block))).time;
}

/** Asks a message's sender, which can be any account, whether it is a bridge and still owes the refund. */
async function refundOf(
  source: GatewayChain,
  sender: string,
  id: string,
): Promise<Examination["refund"] | "reclaimed"> {
  const exchange = await viewsOf(source, QSC, sender)("exchangeOf", id).catch(() => undefined);
  if (exchange !== undefined) return exchange.holder === ZeroAddress ? "reclaimed" : "tokens";
  return viewsOf(source, ITEM_LOCKBOX, sender)("isRecorded", id, ZeroAddress, 0n, 0n, 0n).then(
    () => "items",
    () => undefined,
  );
}
