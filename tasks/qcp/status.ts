import { task } from "hardhat/config";
import { messageIdSeq } from "../../protocol/crosschain/message";
import { fromWhenOn, formatTime } from "../explain";
import { parseMessageId } from "../parseValues";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { openSession, type Session } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { openGateway, sourceGatewayOf } from "../openGateway";
import { isRejectedCall } from "../../sdk/chain/rpcErrors";
import { deployFolderOf, projectPath } from "../../runtime/installation";

interface StatusArgs extends CommonArgs {
  readonly id?: string;
}

/** The state of a lane, as recorded by this chain's gateway. */
export interface LaneStatus {
  readonly chainId: bigint;
  readonly gateway: string;
  readonly sent: bigint;
  readonly acknowledged: bigint;
  readonly received: bigint;
  readonly paused: boolean;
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

withCommonParams(task("qcp:status", "Shows the status of a cross-chain message, or of all lanes"))
  .addOptionalParam("id", "ID of a message sent from or to this chain (default: show all lanes)")
  .setAction(async (args: StatusArgs, hre): Promise<MessageStatus | readonly LaneStatus[]> => {
    const session = await openSession(hre, args);
    return args.id === undefined ? lanes(session, await openDeployment(session)) : message(session, args.id);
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

async function lanes(
  session: Session,
  { gateway, validatorRegistry }: DeployedContracts,
): Promise<readonly LaneStatus[]> {
  const epoch = await gateway.currentEpoch();
  const validUntil = await gateway.epochValidUntil(epoch);
  const signers = await gateway.signersOf(epoch);
  session.say(`chain ${session.chainId}, gateway ${await gateway.getAddress()}`);
  if (epoch === 0n) {
    session.say("no signer set yet: it is published once the operators have registered (qcp:rotate)");
  } else {
    session.say(`epoch ${epoch}, valid until ${formatTime(validUntil)} (${validUntil}), ${signers.length} signers`);
    // A new gateway trusts its first signer set, so that set must come from the registry and contain no slashed key.
    const isAccountable = await validatorRegistry?.isAccountable(epoch).catch(falseIfRejected);
    if (isAccountable !== true) session.say(`  ${signers.join(",")}`);
    else {
      const file = `${deployFolderOf(projectPath())}/networks/custom.yaml`;
      session.say(`to deploy a remote chain with this signer set, add these lines to its ${file}:`);
      session.say(
        `  GENESIS_EPOCH: ${epoch}\n  GENESIS_VALID_UNTIL: ${validUntil}\n  GENESIS_SIGNERS: ${signers.join(",")}`,
      );
    }
  }
  if (validatorRegistry !== undefined) {
    const due = await validatorRegistry.publishableFrom();
    const active = await validatorRegistry.activeSigners();
    const min = await validatorRegistry.MIN_ACTIVE_VALIDATORS();
    const few = `once ${min} operators are registered and active (${active.length} are)`;
    const when = BigInt(active.length) < min ? few : fromWhenOn(due, await session.time());
    session.say(`this is the validators' home chain: the next epoch can be published ${when}`);
  }
  const all: LaneStatus[] = [];
  for (const chainId of await gateway.laneChainIds()) {
    const lane = await gateway.laneState(chainId);
    const { remoteGateway, outSeq, ackSeq, inSeq, paused, headerInterval, maxGas, maxBytes } = lane;
    all.push({ chainId, gateway: remoteGateway, sent: outSeq, acknowledged: ackSeq, received: inSeq, paused });
    session.say(`lane to ${remoteGateway} on chain ${chainId}${paused ? ", PAUSED" : ""}`);
    session.say(`  sent ${outSeq}, acknowledged ${ackSeq}, in flight ${outSeq - ackSeq}; received ${inSeq}`);
    session.say(`  each message is limited to ${maxBytes} bytes and ${maxGas} gas; header interval ${headerInterval}`);
    if (lane.minGas > 0n) session.say(`  each incoming message is executed with at least ${lane.minGas} gas`);
  }
  if (all.length === 0) session.say("no lane is open: qcp:add-lane opens one");
  return all;
}

/** A registry that cannot vouch for a signer set must not hide the lanes, which show whether a pause has worked. */
function falseIfRejected(error: unknown): false {
  if (!isRejectedCall(error)) throw error;
  return false;
}
