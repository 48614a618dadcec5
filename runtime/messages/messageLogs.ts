import { toBeHex } from "ethers";
import { GATEWAY } from "../../protocol/abi/gateway";
import { decodeMessage, type Message } from "../../protocol/crosschain/message";
import { SEARCHED_BLOCKS, messageIn } from "../../sdk/bridge/findMessage";
import type { ChainLog } from "../ports";
import type { GatewayChain } from "./gatewayChain";

/** A message, with the place where it was sent if that is known. */
export interface Sending {
  readonly message: Message;
  readonly block?: bigint;
  readonly transaction?: string;
}

/** The delivery of a message on its target chain. */
export interface Arrival {
  readonly hasFailed: boolean;
  readonly block: bigint;
}

interface Receipt {
  readonly blockNumber: string;
  readonly logs: readonly Pick<ChainLog, "address" | "topics" | "data">[];
}

const topicOf = (event: "MessageSent" | "MessageRetried" | "BatchDelivered"): string =>
  GATEWAY.getEvent(event).topicHash;

/** Returns the messages that a transaction has sent, by ID, or undefined if the chain does not have the transaction. */
export async function sentBy(
  { ask, gateway }: Pick<GatewayChain, "ask" | "gateway">,
  transaction: string,
): Promise<ReadonlyMap<string, Sending> | undefined> {
  const receipt = (await ask("eth_getTransactionReceipt", [transaction])) as Receipt | null;
  if (receipt === null) return undefined;
  const block = BigInt(receipt.blockNumber);
  const sent = new Map<string, Sending>();
  for (const log of receipt.logs) {
    const [topic, id = ""] = log.topics;
    if (log.address.toLowerCase() !== gateway.toLowerCase() || topic !== topicOf("MessageSent")) continue;
    sent.set(id, { message: decodeMessage(messageIn(log)), block, transaction });
  }
  return sent;
}

/** Searches a gateway's recent logs from the newest one back, until a page contains a log that is `isEnough`. */
async function search(
  { history, gateway }: GatewayChain,
  topics: readonly string[],
  isEnough: (log: ChainLog) => boolean = () => true,
): Promise<readonly ChainLog[]> {
  const to = await history.head();
  const from = BigInt(Math.max(0, Number(to) - SEARCHED_BLOCKS + 1));
  const { logs } = await history.search(
    { address: gateway, topics },
    { from, to, until: (page) => page.some(isEnough) },
  );
  return logs;
}

/** Finds a message in the recent logs of its source chain. */
export async function findSending(source: GatewayChain, id: string): Promise<Sending | undefined> {
  const [log] = await search(source, [topicOf("MessageSent"), id]);
  return log && { message: decodeMessage(messageIn(log)), block: log.blockNumber, transaction: log.transactionHash };
}

/** Finds a message's delivery in the recent logs of its target chain. */
export async function findArrival(target: GatewayChain, source: bigint, seq: bigint): Promise<Arrival | undefined> {
  const batchIn = (log: ChainLog) => GATEWAY.decodeEventLog("BatchDelivered", log);
  const topics = [topicOf("BatchDelivered"), toBeHex(source, 32)];
  const logs = await search(target, topics, (log) => batchIn(log).first <= seq);
  for (const log of logs) {
    const { first, last, failures } = batchIn(log);
    if (first <= seq && seq <= last) {
      return { hasFailed: hasFailedIn({ first, failures }, seq), block: log.blockNumber };
    }
  }
  return undefined;
}

/** Returns true if a message has failed in the batch that contains it. */
export const hasFailedIn = (
  { first, failures }: Readonly<Record<"first" | "failures", bigint>>,
  seq: bigint,
): boolean => ((failures >> (seq - first)) & 1n) === 1n;

/** Returns true if the recent logs of a message's target chain show a successful retry. */
export async function wasRetried(target: GatewayChain, id: string): Promise<boolean> {
  return (await search(target, [topicOf("MessageRetried"), id])).length > 0;
}
