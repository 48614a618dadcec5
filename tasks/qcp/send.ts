import { isHexString } from "ethers";
import { task } from "hardhat/config";
import { ATTRIBUTES } from "../../protocol/abi/attributes";
import { GATEWAY } from "../../protocol/abi/gateway";
import {
  DEFAULT_GAS_LIMIT,
  interoperableAddress,
  messageIdSeq,
  parseInteroperableAddress,
} from "../../protocol/crosschain/message";
import { taskCommand } from "../../runtime/hints";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession, type Session } from "../session";
import { openDeployment } from "../openDeployment";
import { parseChainId, parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { parseDeadline } from "../transactions/delivery";
import { submit, eventIn } from "../transactions/submit";
import { formatNative } from "../formatNative";

interface SendArgs extends CommonArgs {
  readonly recipient?: string;
  readonly chain?: string;
  readonly to?: string;
  readonly payload: string;
  readonly gasLimit?: string;
  readonly deadline?: string;
  readonly reclaimable: boolean;
}

export interface SentMessage {
  readonly id: string;
  readonly seq: bigint;
  /** Message fee in wei, excluding gas. */
  readonly fee: bigint;
  readonly transaction: string;
  readonly block: number;
}

withCommonParams(task("qcp:send", "Sends a message to a contract on another chain"))
  .addOptionalParam("recipient", "Recipient as an ERC-7930 address. Alternatively, pass --chain and --to")
  .addOptionalParam("chain", "Chain ID of the target chain")
  .addOptionalParam("to", "Address of the recipient on the target chain")
  .addOptionalParam("payload", "Message payload, as 0x-prefixed hex", "0x")
  .addOptionalParam("gasLimit", "Gas limit for the call to the recipient (default: 200,000)")
  .addOptionalParam(
    "deadline",
    "Time after which the message fails without being executed: Unix seconds, or +seconds from now (default: none)",
  )
  .addFlag("reclaimable", "Make a failure final, with no retries, so that the sender can safely issue a refund")
  .setAction(async (args: SendArgs, hre): Promise<SentMessage> => {
    const session = await openSession(hre, args);
    const { chainId, account } = await recipientOf(session, args);
    if (!isHexString(args.payload) || args.payload.length % 2 !== 0) {
      throw new TaskError(`Invalid --payload ${args.payload}. Expected 0x followed by an even number of hex digits.`);
    }
    const attributes: string[] = [];
    const gasLimit = args.gasLimit === undefined ? DEFAULT_GAS_LIMIT : parseWhole("gas-limit", args.gasLimit);
    if (args.gasLimit !== undefined) attributes.push(ATTRIBUTES.encodeFunctionData("gasLimit", [gasLimit]));
    if (args.deadline !== undefined) {
      attributes.push(ATTRIBUTES.encodeFunctionData("deadline", [await parseDeadline(session, args.deadline)]));
    }
    if (args.reclaimable) attributes.push(ATTRIBUTES.encodeFunctionData("reclaimable", [true]));

    const { gateway } = await openDeployment(session);
    const data = gateway.interface.encodeFunctionData("sendMessage", [
      interoperableAddress(chainId, account),
      args.payload,
      attributes,
    ]);
    const bytes = (args.payload.length - 2) / 2;
    const value = await withExplainedErrors(session, () => gateway.quote(chainId, bytes, gasLimit));
    const what = `Send a ${bytes}-byte message to ${account} on chain ${chainId}, for a fee of ${formatNative(session.chainId, value)}`;
    const receipt = await submit(session, what, { to: await gateway.getAddress(), data, value });
    const id = eventIn(receipt, gateway, GATEWAY, "MessageSent").sendId;
    session.say(`  message ${id}, sequence ${messageIdSeq(id)}`);
    session.say(`  follow it: ${taskCommand("qcp:status")} --network ${session.network} --id ${id}`);
    return { id, seq: messageIdSeq(id), fee: value, transaction: receipt.hash, block: receipt.blockNumber };
  });

async function recipientOf(
  session: Session,
  args: SendArgs,
): Promise<{ readonly chainId: bigint; readonly account: string }> {
  if (args.recipient === undefined) {
    if (args.chain === undefined || args.to === undefined) {
      throw new TaskError("The recipient is missing. Pass either --recipient, or both --chain and --to.");
    }
    return { chainId: parseChainId("chain", args.chain), account: await session.account("to", args.to) };
  }
  if (args.chain !== undefined || args.to !== undefined) {
    throw new TaskError(
      "Do not combine --recipient with --chain or --to. Pass either --recipient, or both --chain and --to.",
    );
  }
  try {
    return parseInteroperableAddress(args.recipient);
  } catch (cause) {
    throw new TaskError(
      `Invalid --recipient ${args.recipient}. Expected the ERC-7930 address of an EVM account.`,
      cause,
    );
  }
}
