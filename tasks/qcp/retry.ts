import { AbiCoder, dataSlice, type Provider } from "ethers";
import { task } from "hardhat/config";
import { ATTRIBUTES, type AttributesAbi } from "../../protocol/abi/attributes";
import type { FunctionName } from "../../protocol/contractAbi";
import { GATEWAY } from "../../protocol/abi/gateway";
import {
  DEFAULT_GAS_LIMIT,
  decodeMessage,
  encodeMessage,
  messageId,
  messageIdSeq,
  parseInteroperableAddress,
  type Message,
} from "../../protocol/crosschain/message";
import { onOtherChain } from "../otherChain";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { openSession, type Session } from "../session";
import { parseChainId, parseMessageId } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";

interface RetryArgs extends CommonArgs {
  readonly id?: string;
  readonly source?: string;
  readonly transaction?: string;
  readonly message?: string;
  readonly chain?: string;
}

/** Number of blocks that public RPC endpoints allow in one log query. */
const LOG_WINDOW = 5_000;
const MAX_LOG_WINDOWS = 200;

withCommonParams(task("qcp:retry", "Retries a cross-chain message that failed on this chain"))
  .addOptionalParam("id", "Message ID. Requires --source. Alternatively, pass --message and --chain")
  .addOptionalParam("source", "Source chain: a network name from hardhat.config.ts, or an RPC URL")
  .addOptionalParam("transaction", "Hash of the transaction that sent the message, which avoids a log search")
  .addOptionalParam("message", "The encoded message, in hex. Requires --chain")
  .addOptionalParam("chain", "Chain ID of the source chain, for use with --message")
  .setAction(async (args: RetryArgs, hre): Promise<{ readonly transaction: string }> => {
    const session = await openSession(hre, args);
    const { gateway } = await openDeployment(session);
    const { chainId, packed } = await messageOf(session, args, async (source) => {
      if (!(await gateway.laneChainIds()).includes(source)) {
        throw new TaskError(`There is no lane from chain ${source} to this chain. Check the message and --network.`);
      }
      return (await gateway.laneState(source)).remoteGateway;
    });
    const seq = decodeMessage(packed).seq;
    const data = gateway.interface.encodeFunctionData("retry", [chainId, packed]);
    const what = `Retry message ${seq} from chain ${chainId}`;
    const receipt = await submit(session, what, { to: await gateway.getAddress(), data });
    session.say("  executed");
    return { transaction: receipt.hash };
  });

async function messageOf(
  session: Session,
  args: RetryArgs,
  gatewayOf: (chainId: bigint) => Promise<string>,
): Promise<{ readonly chainId: bigint; readonly packed: string }> {
  if (args.message !== undefined) {
    if (args.chain === undefined)
      throw new TaskError("--chain is missing. With --message, set it to the ID of the chain that sent the message.");
    const chainId = parseChainId("chain", args.chain);
    await gatewayOf(chainId);
    try {
      decodeMessage(args.message);
    } catch (cause) {
      throw new TaskError(`Cannot decode --message: ${cause instanceof Error ? cause.message : String(cause)}`, cause);
    }
    return { chainId, packed: args.message };
  }
  if (args.id === undefined || args.source === undefined) {
    throw new TaskError("Specify the message with --id and --source, or --message and --chain.");
  }
  const [chainId, target] = parseMessageId(args.id);
  if (target !== session.chainId) {
    throw new TaskError(
      `Message ${args.id} must be retried on its target chain ${target}, but this is chain ${session.chainId}. ` +
        "Check --network.",
    );
  }
  const { id } = args;
  const sourceGateway = await gatewayOf(chainId);
  const seq = messageIdSeq(args.id);
  if (messageId({ sourceChainId: chainId, targetChainId: target, sourceGateway, seq }) !== args.id) {
    throw new TaskError(
      `Message ${args.id} was not sent by ${sourceGateway}, the gateway at the other end of this lane. Check --id.`,
    );
  }
  const source = { key: "source", named: args.source, chainId };
  return onOtherChain(session, source, async (provider) => {
    const packed = await sentMessage(provider, sourceGateway, id, args.transaction);
    return { chainId, packed };
  });
}

/** Rebuilds the encoded message from the source chain's `MessageSent` event. */
async function sentMessage(
  provider: Provider,
  address: string,
  id: string,
  transaction: string | undefined,
): Promise<string> {
  const topic = GATEWAY.getEvent("MessageSent").topicHash;
  const isIt = (log: { address: string; topics: readonly string[] }): boolean =>
    log.address === address && log.topics[0] === topic && log.topics[1] === id;
  const unpack = (log: { topics: readonly string[]; data: string }): string => {
    const { sender, recipient, payload, attributes } = GATEWAY.decodeEventLog("MessageSent", log);
    return encodeMessage(rebuild(id, sender, recipient, payload, [...attributes]));
  };
  if (transaction !== undefined) {
    const receipt = await provider.getTransactionReceipt(transaction);
    const found = receipt?.logs.find(isIt);
    if (found === undefined)
      throw new TaskError(`Transaction ${transaction} did not send message ${id}. Check --transaction and --id.`);
    return unpack(found);
  }
  let to = await provider.getBlockNumber();
  for (let window = 0; window < MAX_LOG_WINDOWS && to >= 0; ++window) {
    const from = Math.max(0, to - LOG_WINDOW + 1);
    const [found] = await provider.getLogs({ address, topics: [topic, id], fromBlock: from, toBlock: to });
    if (found !== undefined) return unpack(found);
    to = from - 1;
  }
  throw new TaskError(
    `Message ${id} was not found in the source chain's recent logs. Pass the hash of the transaction that sent it ` +
      "with --transaction.",
  );
}

function rebuild(
  id: string,
  sender: string,
  recipient: string,
  payload: string,
  attributes: readonly string[],
): Message {
  const value = (name: FunctionName<AttributesAbi>): bigint | undefined => {
    const found = attributes.find((attribute) => attribute.startsWith(ATTRIBUTES.getFunction(name).selector));
    return found === undefined
      ? undefined
      : (AbiCoder.defaultAbiCoder().decode(["uint256"], dataSlice(found, 4))[0] as bigint);
  };
  return {
    seq: messageIdSeq(id),
    sender: parseInteroperableAddress(sender).account,
    recipient: parseInteroperableAddress(recipient).account,
    gasLimit: value("gasLimit") ?? DEFAULT_GAS_LIMIT,
    deadline: value("deadline") ?? 0n,
    reclaimable: value("reclaimable") === 1n,
    payload,
  };
}
