import { ZeroHash, keccak256 } from "ethers";
import { task } from "hardhat/config";
import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { decodeMessage, encodeMessage, messageId } from "../../protocol/crosschain/message";
import { gatewayOf, type GatewayChain } from "../../runtime/messages/gatewayChain";
import { findSending, type Sending } from "../../runtime/messages/messageLogs";
import { describeReport, type MessageReport } from "../../runtime/messages/messageReport";
import type { GatewayClient } from "../../sdk/bridge/gatewayClient";
import { RecordError } from "../../sdk/records/recordError";
import { onOtherChain } from "../otherChain";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { parseChainId, parseMessageId } from "../parseValues";
import { withCommonParams } from "../taskParams";
import { isRevert, submit } from "../transactions/submit";
import { openGateway, remoteGatewayOf } from "../openGateway";
import { diagnose, gatewayChainOf, notInLogs, type DiagnosisArgs } from "./diagnose";
import { laneOf, selectMessages, type SelectionArgs } from "./selectMessages";

interface RetryArgs extends DiagnosisArgs, SelectionArgs {
  readonly message?: string;
  readonly chain?: string;
}

/** The message to retry. */
interface Subject {
  readonly lane: LaneEnds;
  readonly sending: Sending;
}

withCommonParams(task("qcp:retry", "Retries a cross-chain message that failed on this chain, or says why it cannot"))
  .addOptionalParam(
    "id",
    "Message ID or transaction hash. Requires --source. Alternatively, pass --message and --chain",
  )
  .addOptionalParam("source", "Source chain: a configured network's name, or an RPC URL")
  .addOptionalParam("transaction", "Hash of the transaction that sent the message, which avoids a log search")
  .addOptionalParam("message", "The encoded message, in hex. Requires --chain")
  .addOptionalParam("chain", "Chain ID of the source chain, for use with --message")
  .addOptionalParam("peerUrls", "Comma-separated public URLs of validators, to explain an undelivered message")
  .setAction(async (args: RetryArgs, hre): Promise<{ readonly transaction: string }> => {
    const session = await openSession(hre, args);
    const gateway = await openGateway(session);
    const subject =
      args.message === undefined
        ? await findSubject(session, gateway, args)
        : await parseSubject(gateway, args.message, args.chain);
    const { sourceChainId } = subject.lane;
    const { message } = subject.sending;
    const what = `Retry message ${message.seq} from chain ${sourceChainId}`;
    const receipt = await submit(session, what, gateway.retry(sourceChainId, encodeMessage(message))).catch(
      async (error: unknown) => {
        throw await withDiagnosis(session, args, subject, error);
      },
    );
    session.say("  retried, and the recipient has accepted it");
    return { transaction: receipt.hash };
  });

async function parseSubject(gateway: GatewayClient, packed: string, chain: string | undefined): Promise<Subject> {
  if (chain === undefined) {
    throw new TaskError("--chain is missing. With --message, set it to the ID of the chain that sent the message.");
  }
  const sourceChainId = parseChainId("chain", chain);
  const sourceGateway = await remoteGatewayOf(gateway, sourceChainId);
  const lane = { sourceChainId, sourceGateway, targetChainId: gateway.chainId, targetGateway: gateway.address };
  try {
    return { lane, sending: { message: decodeMessage(packed) } };
  } catch (cause) {
    throw new TaskError(`Cannot decode --message: ${cause instanceof Error ? cause.message : String(cause)}`, cause);
  }
}

async function findSubject(session: Session, gateway: GatewayClient, args: RetryArgs): Promise<Subject> {
  if ((args.id ?? args.transaction) === undefined || args.source === undefined) {
    throw new TaskError("Specify the message with --id and --source, or --message and --chain.");
  }
  const selected = await selectMessages(session, gateway, args);
  const [first, second] = selected;
  if (first === undefined || second !== undefined) {
    const ids = selected.map(({ id }) => `\n  ${id}`).join("");
    throw new TaskError(`The transaction sent ${selected.length} messages. Set --id to one of them:${ids}`);
  }
  const [, target] = parseMessageId(first.id);
  if (target !== session.chainId) {
    throw new TaskError(
      `Message ${first.id} must be retried on its target chain ${target}, but this is chain ${session.chainId}. ` +
        "Check --network.",
    );
  }
  const lane = await laneOf(gateway, first.id);
  const sending =
    first.sending ?? (await onSource(session, args.source, lane, (source) => findSending(source, first.id)));
  if (sending === undefined) throw new TaskError(notInLogs(first.id));
  return { lane, sending };
}

function onSource<Result>(
  session: Session,
  named: string,
  { sourceChainId: chainId, sourceGateway }: LaneEnds,
  action: (source: GatewayChain) => Promise<Result>,
): Promise<Result> {
  return onOtherChain(session, { key: "source", named, chainId }, (provider) =>
    action(gatewayChainOf(provider, chainId, sourceGateway)),
  );
}

/** Adds the message's diagnosis to the error of a retry that reverts. Any other error is returned as it is. */
async function withDiagnosis(session: Session, args: RetryArgs, subject: Subject, error: unknown): Promise<unknown> {
  if (!(error instanceof TaskError) || !isRevert(error.cause)) return error;
  // The gateway's error gives no reason, so its general advice makes way for the diagnosis.
  const headline = error.cause instanceof RecordError ? error.message : error.message.replace(/: .*/s, ".");
  const lines = await explainRevert(session, args, subject).catch(() => undefined);
  return lines === undefined ? error : new TaskError([headline, ...lines].join("\n"), error.cause);
}

async function explainRevert(
  session: Session,
  args: RetryArgs,
  { lane, sending }: Subject,
): Promise<readonly string[]> {
  const { seq } = sending.message;
  const target = gatewayChainOf(session.provider, session.chainId, lane.targetGateway);
  const leaf = await gatewayOf(target)("retriable", lane.sourceChainId, seq);
  if (leaf !== ZeroHash && leaf !== keccak256(encodeMessage(sending.message))) {
    return [
      `These bytes differ from those of message ${messageId({ ...lane, seq })}. Retry it with --id and --source.`,
    ];
  }
  const from = (source: GatewayChain | undefined): Promise<MessageReport> =>
    diagnose(session, args, { lane, seq, source, target, sending });
  return describeReport(
    await (args.source === undefined ? from(undefined) : onSource(session, args.source, lane, from)),
  );
}
