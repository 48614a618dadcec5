import { isError } from "ethers";
import { connect } from "../../deploy/contracts";
import { isRejectedCall } from "../../sdk/chain/rpcErrors";
import { loadOtherDeployment, onOtherChain } from "../otherChain";
import type { Session } from "../session";
import { TaskError } from "../taskError";

/** The two ends of a lane that is about to be opened. */
export interface NewLane {
  readonly chainId: bigint;
  readonly remote: string;
  /** The gateway on the connected chain. */
  readonly local: string;
  /** The other chain, as a configured network's name or an RPC URL. */
  readonly target: string | undefined;
}

/**
 * Throws unless the other chain or its deployment file confirms the remote gateway. A lane between local chains needs
 * no confirmation.
 */
export async function requireRemoteGateway(session: Session, lane: NewLane): Promise<void> {
  const { chainId, remote, target } = lane;
  if (target !== undefined) return requireGatewayOn(session, target, lane);
  const recorded = (await loadOtherDeployment(session, chainId))?.contracts.Gateway?.address;
  if (recorded === remote || (recorded === undefined && !session.live)) return;
  const problem =
    recorded === undefined
      ? `there is no deployment file for chain ${chainId} to compare it with`
      : `the deployment file of chain ${chainId} has the gateway ${recorded}`;
  throw new TaskError(
    `--gateway ${remote}: ${problem}. A lane is permanent, so check --chain and --gateway. To check them on that ` +
      "chain itself, pass its RPC URL as --target.",
  );
}

function requireGatewayOn(session: Session, named: string, { chainId, remote, local }: NewLane): Promise<void> {
  return onOtherChain(session, { key: "target", named, chainId }, async (provider) => {
    const gateway = await connect("Gateway", remote, provider, session.artifacts);
    const chainIds = await gateway.laneChainIds().catch((error: unknown) => {
      if (!isError(error, "BAD_DATA") && !isRejectedCall(error)) throw error;
      throw new TaskError(`--gateway ${remote}: chain ${chainId} has no gateway at this address.`, error);
    });
    if (!chainIds.includes(session.chainId)) return;
    const { remoteGateway } = await gateway.laneState(session.chainId);
    if (remoteGateway === local) return;
    throw new TaskError(`--gateway ${remote}: its lane to this chain leads to ${remoteGateway}, not to ${local}.`);
  });
}
