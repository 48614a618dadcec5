import { task } from "hardhat/config";
import { messageIdSeq } from "../../protocol/crosschain/message";
import { findArrival, wasRetried } from "../../runtime/messages/messageLogs";
import { describeReport, type MessageReport } from "../../runtime/messages/messageReport";
import type { GatewayClient } from "../../sdk/bridge/gatewayClient";
import { parseMessageId } from "../parseValues";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { openSession, type Session } from "../session";
import { withCommonParams } from "../taskParams";
import { openGateway, sourceGatewayOf } from "../openGateway";
import { onOtherChain, otherChainId } from "../otherChain";
import { commandWordsOf, diagnose, gatewayChainOf, type DiagnosisArgs } from "./diagnose";
import { showLanes, type LaneStatus } from "./lanes";
import { laneOf, selectMessages, type Selected, type SelectionArgs } from "./selectMessages";

type StatusArgs = DiagnosisArgs & SelectionArgs;

export interface MessageStatus {
  readonly id: string;
  /** This chain's role for the message: `source` if it sent the message, or `target` if it executes it. */
  readonly side: "source" | "target";
  readonly status: string;
  /** Present if `--source` names the message's other chain. */
  readonly diagnosis?: MessageReport;
}

/** The messages of a transaction. */
export interface TransactionStatus {
  readonly messages: readonly MessageStatus[];
}

const SOURCE_STATUS = {
  unknown: "unknown: this gateway never sent it",
  pending: "pending: sent, not acknowledged yet",
  succeeded: "succeeded",
  retriable: "failed on delivery: only the target knows whether it has been retried since (qcp:retry)",
  failed: "failed for good: its sender may reclaim (qcp:reclaim for a token)",
} as const;

const TARGET_STATUS = {
  pending: "not delivered yet",
  retriable: "failed: anyone may retry it (qcp:retry)",
  succeeded: "delivered: it succeeded",
  retried: "retried: it failed when it was delivered, and a retry succeeded",
  failed: "delivered: it failed for good",
  delivered: "delivered: its outcome is not in the recent logs, but its source knows",
} as const;

withCommonParams(
  task("qcp:status", "Shows the status of a cross-chain message and its cause, or of all lanes"),
  "lanes",
)
  .addOptionalParam("id", "ID of a message from or to this chain, or a transaction's hash (default: show all lanes)")
  .addOptionalParam("transaction", "Hash of the transaction that sent the message, which avoids a log search")
  .addOptionalParam("source", "The message's other chain, to find the cause: a network's name, or an RPC URL")
  .addOptionalParam("peerUrls", "Comma-separated public URLs of validators (default: those in the registry)")
  .setAction(async (args: StatusArgs, hre): Promise<MessageStatus | TransactionStatus | readonly LaneStatus[]> => {
    const session = await openSession(hre, args);
    if (args.id === undefined && args.transaction === undefined) {
      if ((args.source ?? args.peerUrls) === undefined) return showLanes(session, await openDeployment(session));
      throw new TaskError("--id is missing. Set it to a message ID or a transaction hash.");
    }
    const gateway = await openGateway(session);
    const selected = await selectMessages(session, gateway, args);
    // One transaction can send to several chains, of which --source names one.
    const named = selected.length > 1 ? args.source : undefined;
    const onlyChain = named === undefined ? undefined : await otherChainId(session, { key: "source", named });
    const messages: MessageStatus[] = [];
    for (const each of selected) {
      const isReachable = onlyChain === undefined || otherChainOf(session, each.id) === onlyChain;
      messages.push(await showMessage(session, gateway, each, isReachable ? args : { ...args, source: undefined }));
    }
    return messages.find(({ id }) => id === args.id?.toLowerCase()) ?? { messages };
  });

function otherChainOf({ chainId }: Session, id: string): bigint {
  const [source, target] = parseMessageId(id);
  if (source === chainId) return target;
  if (target === chainId) return source;
  throw new TaskError(
    `Message ${id} goes from chain ${source} to chain ${target}, but this is chain ${chainId}. Set --network to one ` +
      "of those two chains.",
  );
}

async function showMessage(
  session: Session,
  gateway: GatewayClient,
  selected: Selected,
  args: StatusArgs,
): Promise<MessageStatus> {
  const { id } = selected;
  const other = otherChainOf(session, id);
  const side = parseMessageId(id)[0] === session.chainId ? "source" : "target";
  const title = `message ${messageIdSeq(id)} from ${side === "source" ? `here to chain ${other}` : `chain ${other} to here`}`;
  if (args.source !== undefined) {
    const diagnosis = await diagnoseOnBoth(session, gateway, selected, { ...args, source: args.source });
    [`${title}: ${id}`, ...describeReport(diagnosis)].forEach(session.say);
    return { id, side, status: diagnosis.status, diagnosis };
  }
  const known = side === "source" ? await gateway.status(id) : await statusOnTarget(session, gateway, id);
  const texts: Readonly<Partial<Record<string, string>>> = side === "source" ? SOURCE_STATUS : TARGET_STATUS;
  const status = texts[known] ?? known;
  session.say(`${title}: ${status}`);
  const isExplained = known === "succeeded" || known === "retried" || known === "unknown";
  if (!isExplained) session.say(`  find the cause: ${commandWordsOf(session, args).diagnose(id)}`);
  return { id, side, status };
}

async function statusOnTarget(
  session: Session,
  gateway: GatewayClient,
  id: string,
): Promise<keyof typeof TARGET_STATUS> {
  await sourceGatewayOf(gateway, id);
  const delivery = await gateway.deliveryStatus(id);
  if (delivery === "pending" || delivery === "retriable") return delivery;
  const target = gatewayChainOf(session.provider, session.chainId, gateway.address);
  const arrival = await findArrival(target, parseMessageId(id)[0], messageIdSeq(id));
  if (arrival?.hasFailed === false) return "succeeded";
  if (await wasRetried(target, id)) return "retried";
  return arrival === undefined ? "delivered" : "failed";
}

async function diagnoseOnBoth(
  session: Session,
  gateway: GatewayClient,
  { id, sending }: Selected,
  args: StatusArgs & { readonly source: string },
): Promise<MessageReport> {
  const lane = await laneOf(gateway, id);
  const chainId = otherChainOf(session, id);
  const isSource = chainId === lane.targetChainId;
  const here = gatewayChainOf(session.provider, session.chainId, gateway.address);
  return onOtherChain(session, { key: "source", named: args.source, chainId }, (provider) => {
    const there = gatewayChainOf(provider, chainId, isSource ? lane.targetGateway : lane.sourceGateway);
    const chains = isSource ? { source: here, target: there } : { source: there, target: here };
    return diagnose(session, args, { lane, seq: messageIdSeq(id), sending, ...chains });
  });
}
