import { fromWhenOn, formatTime } from "../explain";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { isRejectedCall } from "../../sdk/chain/rpcErrors";
import { deployFolderOf, projectPath } from "../../runtime/installation";
import type { Session } from "../session";

/** The state of a lane, as recorded by this chain's gateway. */
export interface LaneStatus {
  readonly chainId: bigint;
  readonly gateway: string;
  readonly sent: bigint;
  readonly acknowledged: bigint;
  readonly received: bigint;
  readonly paused: boolean;
  readonly headerInterval: bigint;
  readonly maxGas: bigint;
  readonly maxBytes: bigint;
  readonly minGas: bigint;
}

/** A gateway's current signer set. Its epoch is 0 before the first set is published. */
export interface SignerSetStatus {
  readonly epoch: bigint;
  readonly validUntil: bigint;
  readonly signers: readonly string[];
}

/** Prints the gateway's signer set and lanes, and returns the lanes. */
export async function showLanes(session: Session, deployment: DeployedContracts): Promise<readonly LaneStatus[]> {
  const { gateway, validatorRegistry } = deployment;
  session.say(`chain ${session.chainId}, gateway ${await gateway.getAddress()}`);
  const set = await showSignerSet(session, deployment);
  if (set.epoch !== 0n) await showKeys(session, deployment, set);
  if (validatorRegistry !== undefined) {
    const due = await validatorRegistry.publishableFrom();
    const active = await validatorRegistry.activeSigners();
    const min = await validatorRegistry.MIN_ACTIVE_VALIDATORS();
    const few = `once ${min} operators are registered and active (${active.length} are)`;
    const when = BigInt(active.length) < min ? few : fromWhenOn(due, await session.time());
    session.say(`this is the validators' home chain: the next epoch can be published ${when}`);
  }
  return listLanes(session, deployment);
}

/** Prints the epoch, the expiry and the size of the gateway's signer set. */
export async function showSignerSet(session: Session, { gateway }: DeployedContracts): Promise<SignerSetStatus> {
  const epoch = await gateway.currentEpoch();
  const validUntil = await gateway.epochValidUntil(epoch);
  const signers = [...(await gateway.signersOf(epoch))];
  if (epoch === 0n) {
    session.say("no signer set yet: it is published once the operators have registered (qcp:rotate)");
  } else {
    const expired = validUntil < (await session.time()) ? ", EXPIRED" : "";
    const validity = `valid until ${formatTime(validUntil)} (${validUntil})`;
    session.say(`epoch ${epoch}, ${validity}, ${signers.length} signers${expired}`);
  }
  return { epoch, validUntil, signers };
}

async function showKeys(
  session: Session,
  { validatorRegistry }: DeployedContracts,
  { epoch, validUntil, signers }: SignerSetStatus,
): Promise<void> {
  // A new gateway trusts its first signer set, so that set must come from the registry and contain no slashed key.
  const isAccountable = await validatorRegistry?.isAccountable(epoch).catch(falseIfRejected);
  if (isAccountable !== true) return session.say(`  ${signers.join(",")}`);
  const file = `${deployFolderOf(projectPath())}/networks/custom.yaml`;
  session.say(`to deploy a remote chain with this signer set, add these lines to its ${file}:`);
  session.say(
    `  GENESIS_EPOCH: ${epoch}\n  GENESIS_VALID_UNTIL: ${validUntil}\n  GENESIS_SIGNERS: ${signers.join(",")}`,
  );
}

/** Prints each lane's counters and limits. */
export async function listLanes(session: Session, { gateway }: DeployedContracts): Promise<readonly LaneStatus[]> {
  const all: LaneStatus[] = [];
  for (const chainId of await gateway.laneChainIds()) {
    const lane = await gateway.laneState(chainId);
    const { remoteGateway, outSeq, ackSeq, inSeq, paused, headerInterval, maxGas, maxBytes, minGas } = lane;
    all.push({
      chainId,
      gateway: remoteGateway,
      sent: outSeq,
      acknowledged: ackSeq,
      received: inSeq,
      paused,
      headerInterval,
      maxGas,
      maxBytes,
      minGas,
    });
    session.say(`lane to ${remoteGateway} on chain ${chainId}${paused ? ", PAUSED" : ""}`);
    session.say(`  sent ${outSeq}, acknowledged ${ackSeq}, in flight ${outSeq - ackSeq}; received ${inSeq}`);
    session.say(`  each message is limited to ${maxBytes} bytes and ${maxGas} gas; header interval ${headerInterval}`);
    if (minGas > 0n) session.say(`  each incoming message is executed with at least ${minGas} gas`);
  }
  if (all.length === 0) session.say("no lane is open: qcp:add-lane opens one");
  return all;
}

/** A registry that cannot vouch for a signer set must not hide the lanes, which show whether a pause has worked. */
function falseIfRejected(error: unknown): false {
  if (!isRejectedCall(error)) throw error;
  return false;
}
