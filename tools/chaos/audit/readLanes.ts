import { decodeDelivery } from "../../../protocol/crosschain/delivery";
import { extend, messageSeed, resultLeaf, resultSeed } from "../../../protocol/crosschain/hashChain";
import {
  decodeMessage,
  messageIdSeq,
  messageLeaf,
  parseInteroperableAddress,
} from "../../../protocol/crosschain/message";
import { opposite } from "../../../relayer/cassini/lane";
import type { LocalChain, LocalNetwork } from "../../../devnet/network";
import type { LinkedToken } from "../../../devnet/tokens";
import { laneBetween, laneHistory } from "../laneHistory";
import type { Receivers } from "../actors/messenger";
import type { LaneFacts, SentMessage } from "./lane";
import type { TokenFacts } from "./token";

/** The value that `IOutbox.statusOf` returns for a message with the status `FailedFinal`. */
const FAILED_FINAL = 4n;

/**
 * Returns every hash chain head, for both messages and acknowledgments, that the source gateway has had for a lane.
 * @throws If the gateway's logs do not reproduce its current state.
 */
export async function readAccumulators(source: LocalChain, target: LocalChain): Promise<readonly string[]> {
  const lane = await laneBetween(source, target);
  let acc = messageSeed(lane);
  let resAcc = resultSeed(opposite(lane));
  const found = [acc, resAcc];
  for (const event of await laneHistory(source, lane)) {
    if (event.kind === "message") {
      acc = extend(acc, messageLeaf(event.message));
      found.push(acc);
    }
    if (event.kind === "result") {
      resAcc = extend(resAcc, resultLeaf(event.record));
      found.push(resAcc);
    }
  }
  const { outAcc, resAcc: last } = await source.deployment.gateway.laneState(lane.targetChainId);
  if (acc !== outAcc || resAcc !== last) {
    throw new Error(
      `the hash chains rebuilt from the logs of ${source.name} do not match outAcc and resAcc in its gateway`,
    );
  }
  return found;
}

/** Collects a lane's sent messages, deliveries and acknowledgments from its source and target chains. */
export async function readLane(
  source: LocalChain,
  target: LocalChain,
  { home }: LocalNetwork,
  receivers: Receivers,
): Promise<LaneFacts> {
  const from = source.deployment.gateway;
  const to = target.deployment.gateway;
  const ids = { source: BigInt(source.node.chainId), target: BigInt(target.node.chainId) };
  const receiver = target === home ? receivers.home : receivers.remote;
  const receiverAddress = await receiver.getAddress();

  const sent: SentMessage[] = [];
  const executions = new Map<string, bigint>();
  for (const { args } of await from.queryFilter(from.filters.MessageSent())) {
    const recipient = parseInteroperableAddress(args.recipient);
    if (recipient.chainId !== ids.target) continue;
    const id = args.sendId;
    const sender = parseInteroperableAddress(args.sender).account;
    const status = await from.statusOf(id);
    sent.push({ seq: messageIdSeq(id), id, sender, recipient: recipient.account, payload: args.payload, status });
    if (recipient.account === receiverAddress) {
      executions.set(id, (await receiver.getFunction("executions").staticCall(id)) as bigint);
    }
  }

  const batches = await to.queryFilter(to.filters.BatchDelivered(ids.source));
  const delivered = await Promise.all(
    batches.map(async ({ args: { first, last, failures }, transactionHash }) => {
      const transaction = await target.provider.getTransaction(transactionHash);
      if (transaction === null) throw new Error(`the node no longer has the delivery transaction ${transactionHash}`);
      const [packed] = to.interface.decodeFunctionData("deliver", transaction.data) as unknown as [string];
      return { first, last, failures, messages: decodeDelivery(packed).messages.map(decodeMessage) };
    }),
  );
  const recorded = await from.queryFilter(from.filters.ResultRecorded(ids.target));
  const results = recorded.map(({ args: { first, last, failures } }) => ({ first, last, failures }));
  const [{ outSeq, ackSeq }, { inSeq }] = await Promise.all([from.laneState(ids.target), to.laneState(ids.source)]);
  // A delivery can contain acknowledgments and no messages. Those deliveries are skipped.
  const withMessages = delivered.filter(({ first, last }) => last >= first);
  return {
    name: `${source.name} → ${target.name}`,
    sent,
    delivered: withMessages,
    results,
    outSeq,
    inSeq,
    ackSeq,
    executions,
  };
}

/** Collects a bridgeable token's transfers, refunds and total supply from both chains. */
export async function readToken(
  token: LinkedToken,
  created: bigint,
  { home, remote }: LocalNetwork,
): Promise<TokenFacts> {
  const sides = [
    { qsc: token.home, gateway: home.deployment.gateway },
    { qsc: token.remote, gateway: remote.deployment.gateway },
  ];
  const transfers: { id: string; amount: bigint; failed: boolean }[] = [];
  const received: { id: string; amount: bigint }[] = [];
  const reclaimed: { id: string; amount: bigint }[] = [];
  const supplies: bigint[] = [];
  for (const { qsc, gateway } of sides) {
    for (const { args } of await qsc.queryFilter(qsc.filters.Exchanged())) {
      const failed = (await gateway.statusOf(args.sendId)) === FAILED_FINAL;
      transfers.push({ id: args.sendId, amount: args.amount, failed });
    }
    for (const { args } of await qsc.queryFilter(qsc.filters.ExchangeReceived())) {
      received.push({ id: args.receiveId, amount: args.amount });
    }
    for (const { args } of await qsc.queryFilter(qsc.filters.Reclaimed())) {
      reclaimed.push({ id: args.sendId, amount: args.amount });
    }
    supplies.push(await qsc.totalSupply());
  }
  return { symbol: token.symbol, created, supplies, transfers, received, reclaimed };
}

/** Counts the `deliver` transactions that reverted on a chain, which happens when another operator delivers first. */
export async function countReverted(chain: LocalChain): Promise<number> {
  const { gateway } = chain.deployment;
  const target = (await gateway.getAddress()).toLowerCase();
  const { selector } = gateway.interface.getFunction("deliver");
  const head = await chain.provider.getBlockNumber();
  let reverted = 0;
  for (let number = 0; number <= head; number++) {
    const block = await chain.provider.getBlock(number, true);
    for (const { to, data, hash } of block?.prefetchedTransactions ?? []) {
      if (to?.toLowerCase() !== target || !data.startsWith(selector)) continue;
      if ((await chain.provider.getTransactionReceipt(hash))?.status === 0) reverted += 1;
    }
  }
  return reverted;
}
