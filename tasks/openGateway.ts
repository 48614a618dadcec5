import { messageId, messageIdSeq } from "../protocol/crosschain/message";
import { GatewayClient } from "../sdk/bridge/gatewayClient";
import { openDeployment } from "./openDeployment";
import { parseMessageId } from "./parseValues";
import type { Session } from "./session";
import { TaskError } from "./taskError";

/** Returns a client for the gateway of the connected chain. */
export async function openGateway(session: Session): Promise<GatewayClient> {
  const { gateway } = await openDeployment(session);
  return new GatewayClient(await gateway.getAddress(), session.chainId, session.provider);
}

/** Returns the address of the gateway on another chain. Throws if there is no lane from that chain. */
export async function remoteGatewayOf(gateway: GatewayClient, chainId: bigint): Promise<string> {
  if (!(await gateway.remoteChainIds()).includes(chainId)) {
    throw new TaskError(`There is no lane from chain ${chainId} to this chain. Check the message and --network.`);
  }
  return (await gateway.lane(chainId)).remoteGateway;
}

/** Returns the address of the gateway that sent a message to this chain. Throws if the ID belongs to none of its lanes. */
export async function sourceGatewayOf(gateway: GatewayClient, id: string): Promise<string> {
  const [sourceChainId, targetChainId] = parseMessageId(id);
  const sourceGateway = await remoteGatewayOf(gateway, sourceChainId);
  if (messageId({ sourceChainId, targetChainId, sourceGateway, seq: messageIdSeq(id) }) !== id) {
    throw new TaskError(
      `Message ${id} was not sent by ${sourceGateway}, the gateway at the other end of this lane. Check --id.`,
    );
  }
  return sourceGateway;
}
