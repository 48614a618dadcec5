import { isHexString } from "ethers";
import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { isMessageId } from "../../protocol/crosschain/message";
import { sentBy, type Sending } from "../../runtime/messages/messageLogs";
import type { GatewayClient } from "../../sdk/bridge/gatewayClient";
import { remoteGatewayOf, sourceGatewayOf } from "../openGateway";
import { onOtherChain, otherChainId } from "../otherChain";
import { parseMessageId } from "../parseValues";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import { gatewayChainOf } from "./diagnose";

/** The parameters that name messages. */
export interface SelectionArgs {
  /** A message ID or a transaction hash. */
  readonly id?: string;
  readonly transaction?: string;
  readonly source?: string | undefined;
}

/** A message from or to this chain. Its content is known if a transaction has named it. */
export interface Selected {
  readonly id: string;
  readonly sending?: Sending;
}

function parseHash(key: string, value: string): string {
  if (isHexString(value, 32)) return value.toLowerCase();
  throw new TaskError(
    `--${key} ${value}: a message ID or a transaction hash must be 32 bytes of hex, starting with 0x.`,
  );
}

/** Returns the messages that the parameters name. There is at least one. */
export async function selectMessages(
  session: Session,
  gateway: GatewayClient,
  args: SelectionArgs,
): Promise<readonly Selected[]> {
  const given = args.id === undefined ? undefined : parseHash("id", args.id);
  const id = given !== undefined && isMessageId(given) ? given : undefined;
  if (id === undefined && given !== undefined && args.transaction !== undefined) {
    throw new TaskError(`--id ${given} is not a message ID. Pass a transaction hash only once.`);
  }
  if (id !== undefined && args.transaction === undefined) return [{ id }];
  const transaction = parseHash("transaction", args.transaction ?? given ?? "");
  const sent = await sentOnEitherChain(session, gateway, transaction, args.source);
  const isWanted = (each: string): boolean =>
    id === undefined ? parseMessageId(each).includes(session.chainId) : each === id;
  const selected = [...(sent ?? [])]
    .filter(([each]) => isWanted(each))
    .map(([each, sending]) => ({ id: each, sending }));
  if (selected.length > 0) return selected;
  if (id !== undefined) {
    throw new TaskError(
      `Transaction ${transaction} did not send message ${id}. Check --transaction, --id and --source.`,
    );
  }
  if (sent !== undefined) throw new TaskError(`Transaction ${transaction} sent no message from or to this chain.`);
  const remedy =
    args.source === undefined ? "If another chain has it, name that chain with --source." : "Check --source.";
  throw new TaskError(`${transaction} is not a message ID, and no transaction with this hash was found. ${remedy}`);
}

async function sentOnEitherChain(
  session: Session,
  gateway: GatewayClient,
  transaction: string,
  named: string | undefined,
): Promise<ReadonlyMap<string, Sending> | undefined> {
  const here = await sentBy(gatewayChainOf(session.provider, session.chainId, gateway.address), transaction);
  if (here !== undefined || named === undefined) return here;
  const chainId = await otherChainId(session, { key: "source", named });
  if (chainId === session.chainId) return undefined;
  const remoteGateway = await remoteGatewayOf(gateway, chainId);
  return onOtherChain(session, { key: "source", named, chainId }, (provider) =>
    sentBy(gatewayChainOf(provider, chainId, remoteGateway), transaction),
  );
}

/** Returns the lane of a message. Throws if it is not one of this gateway's lanes. */
export async function laneOf(gateway: GatewayClient, id: string): Promise<LaneEnds> {
  const [sourceChainId, targetChainId] = parseMessageId(id);
  if (targetChainId === gateway.chainId) {
    const sourceGateway = await sourceGatewayOf(gateway, id);
    return { sourceChainId, sourceGateway, targetChainId, targetGateway: gateway.address };
  }
  if ((await gateway.status(id)) === "unknown") {
    throw new TaskError(`The gateway on chain ${gateway.chainId} has not sent message ${id}. Check --id.`);
  }
  const targetGateway = await remoteGatewayOf(gateway, targetChainId);
  return { sourceChainId, sourceGateway: gateway.address, targetChainId, targetGateway };
}
