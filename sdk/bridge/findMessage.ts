import { dataSlice, type Log, type Provider } from "ethers";
import { ATTRIBUTES, type AttributesAbi } from "../../protocol/abi/attributes";
import { GATEWAY_MESSAGING } from "../../protocol/abi/gatewayMessaging";
import type { FunctionName } from "../../protocol/contractAbi";
import {
  DEFAULT_GAS_LIMIT,
  encodeMessage,
  messageIdSeq,
  parseInteroperableAddress,
} from "../../protocol/crosschain/message";
import { searchLogs } from "../chain/logs/searchLogs";

/** The number of a chain's newest blocks in which a message is searched. The gateway does not store when it was sent. */
export const SEARCHED_BLOCKS = 1_000_000;

/**
 * Finds a cross-chain message in the logs of the chain that sent it, and encodes it for `GatewayClient.retry`.
 *
 * @param provider A provider for the source chain.
 * @param gateway The address of the source chain's gateway.
 * @param id The message ID.
 * @param transaction The hash of the transaction that sent the message. Without it, the function searches the last
 *   million blocks.
 * @returns The encoded message as a hex string, or undefined if it was not found.
 */
export async function findMessage(
  provider: Provider,
  gateway: string,
  id: string,
  transaction?: string,
): Promise<string | undefined> {
  const topics = [GATEWAY_MESSAGING.getEvent("MessageSent").topicHash, id.toLowerCase()];
  if (transaction !== undefined) {
    const found = (await provider.getTransactionReceipt(transaction))?.logs.find(
      (log) => BigInt(log.address) === BigInt(gateway) && topics.every((topic, index) => log.topics[index] === topic),
    );
    return found && messageIn(found);
  }
  const toBlock = await provider.getBlockNumber();
  const fromBlock = Math.max(0, toBlock - SEARCHED_BLOCKS + 1);
  const until = (page: readonly Log[]): boolean => page.length > 0;
  const [found] = await searchLogs(provider, { address: gateway, topics, fromBlock, toBlock, until });
  return found && messageIn(found);
}

/** Rebuilds the encoded message from its `MessageSent` event. */
export function messageIn(log: Pick<Log, "topics" | "data">): string {
  const { sendId, sender, recipient, payload, attributes } = GATEWAY_MESSAGING.decodeEventLog("MessageSent", log);
  const attribute = (name: FunctionName<AttributesAbi>): bigint | undefined => {
    const found = attributes.find((each) => each.startsWith(ATTRIBUTES.getFunction(name).selector));
    return found === undefined ? undefined : BigInt(dataSlice(found, 4, 36));
  };
  return encodeMessage({
    seq: messageIdSeq(sendId),
    sender: parseInteroperableAddress(sender).account,
    recipient: parseInteroperableAddress(recipient).account,
    gasLimit: attribute("gasLimit") ?? DEFAULT_GAS_LIMIT,
    deadline: attribute("deadline") ?? 0n,
    reclaimable: attribute("reclaimable") === 1n,
    payload,
  });
}
