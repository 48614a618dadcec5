import { task } from "hardhat/config";
import type { Provider } from "ethers";
import { logHistoryOf } from "../../deploy/logHistory";
import { GATEWAY_MESSAGING } from "../../protocol/abi/gatewayMessaging";
import { decodeMessage } from "../../protocol/crosschain/message";
import { findMessage } from "../../sdk/bridge/findMessage";
import type { GatewayClient } from "../../sdk/bridge/gatewayClient";
import { onOtherChain } from "../otherChain";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { parseChainId, parseMessageId } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openGateway, remoteGatewayOf, sourceGatewayOf } from "../openGateway";

/** Number of the source chain's newest blocks that are searched for a message. */
const SEARCHED_BLOCKS = 1_000_000n;

interface RetryArgs extends CommonArgs {
  readonly id?: string;
  readonly source?: string;
  readonly transaction?: string;
  readonly message?: string;
  readonly chain?: string;
}

withCommonParams(task("qcp:retry", "Retries a cross-chain message that failed on this chain"))
  .addOptionalParam("id", "Message ID. Requires --source. Alternatively, pass --message and --chain")
  .addOptionalParam("source", "Source chain: a configured network's name, or an RPC URL")
  .addOptionalParam("transaction", "Hash of the transaction that sent the message, which avoids a log search")
  .addOptionalParam("message", "The encoded message, in hex. Requires --chain")
  .addOptionalParam("chain", "Chain ID of the source chain, for use with --message")
  .setAction(async (args: RetryArgs, hre): Promise<{ readonly transaction: string }> => {
    const session = await openSession(hre, args);
    const gateway = await openGateway(session);
    const { chainId, packed } = await messageOf(session, args, gateway);
    const what = `Retry message ${decodeMessage(packed).seq} from chain ${chainId}`;
    const receipt = await submit(session, what, gateway.retry(chainId, packed));
    session.say("  executed");
    return { transaction: receipt.hash };
  });

async function messageOf(
  session: Session,
  args: RetryArgs,
  gateway: GatewayClient,
): Promise<{ readonly chainId: bigint; readonly packed: string }> {
  if (args.message !== undefined) {
    if (args.chain === undefined) {
      throw new TaskError("--chain is missing. With --message, set it to the ID of the chain that sent the message.");
    }
    const chainId = parseChainId("chain", args.chain);
    await remoteGatewayOf(gateway, chainId);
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
  const { id, transaction } = args;
  const sourceGateway = await sourceGatewayOf(gateway, id);
  const packed = await onOtherChain(session, { key: "source", named: args.source, chainId }, async (provider) => {
    const hash = transaction ?? (await findSending(provider, sourceGateway, id));
    return hash === undefined ? undefined : findMessage(provider, sourceGateway, id, hash);
  });
  if (packed !== undefined) return { chainId, packed };
  throw new TaskError(
    transaction === undefined
      ? `Message ${id} was not found in the source chain's recent logs. Pass the hash of the transaction that sent ` +
          "it with --transaction."
      : `Transaction ${transaction} did not send message ${id}. Check --transaction and --id.`,
  );
}

/** Returns the hash of the transaction that sent a message, if it is in the source chain's recent logs. */
async function findSending(provider: Provider, gateway: string, id: string): Promise<string | undefined> {
  const history = logHistoryOf(provider);
  const to = await history.head();
  const { logs } = await history.search(
    { address: gateway, topics: [GATEWAY_MESSAGING.getEvent("MessageSent").topicHash, id] },
    { from: to < SEARCHED_BLOCKS ? 0n : to - SEARCHED_BLOCKS + 1n, to, until: (page) => page.length > 0 },
  );
  return logs[0]?.transactionHash;
}
