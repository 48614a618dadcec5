import { task } from "hardhat/config";
import { messageIdSeq } from "../../protocol/crosschain/message";
import { parseMessageId } from "../parseValues";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { openSession, type Session } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { openGateway, sourceGatewayOf } from "../openGateway";
import { showLanes, type LaneStatus } from "./lanes";

interface StatusArgs extends CommonArgs {
  readonly id?: string;
}

export interface MessageStatus {
  readonly id: string;
  /** This chain's role for the message: `source` if it sent the message, or `target` if it executes it. */
  readonly side: "source" | "target";
  readonly status: string;
}

const SOURCE_STATUS = {
  unknown: "unknown: this gateway never sent it",
  pending: "pending: sent, not acknowledged yet",
  succeeded: "succeeded",
  retriable: "failed: anyone may retry it on the target (qcp:retry)",
  failed: "failed for good: its sender may reclaim (qcp:reclaim for a token)",
} as const;

withCommonParams(task("qcp:status", "Shows the status of a cross-chain message, or of all lanes"), "lanes")
  .addOptionalParam("id", "ID of a message sent from or to this chain (default: show all lanes)")
  .setAction(async (args: StatusArgs, hre): Promise<MessageStatus | readonly LaneStatus[]> => {
    const session = await openSession(hre, args);
    return args.id === undefined ? showLanes(session, await openDeployment(session)) : message(session, args.id);
  });

async function message(session: Session, id: string): Promise<MessageStatus> {
  const gateway = await openGateway(session);
  const [source, target] = parseMessageId(id);
  const seq = messageIdSeq(id);
  if (source === session.chainId) {
    const status = SOURCE_STATUS[await gateway.status(id)];
    session.say(`message ${seq} from here to chain ${target}: ${status}`);
    return { id, side: "source", status };
  }
  if (target !== session.chainId) {
    throw new TaskError(
      `Message ${id} goes from chain ${source} to chain ${target}, but this is chain ${session.chainId}. Set ` +
        "--network to one of those two chains.",
    );
  }
  await sourceGatewayOf(gateway, id);
  const delivery = await gateway.deliveryStatus(id);
  const status =
    delivery === "pending"
      ? "not delivered yet"
      : delivery === "retriable"
        ? "failed: anyone may retry it (qcp:retry)"
        : "delivered: it succeeded, or failed for good (its source knows)";
  session.say(`message ${seq} from chain ${source} to here: ${status}`);
  return { id, side: "target", status };
}
