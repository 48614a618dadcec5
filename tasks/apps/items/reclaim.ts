import { isHexString } from "ethers";
import { task } from "hardhat/config";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";
import { openBridge, sentIn } from "./openBridge";
import { receiverOf } from "../../receivers";

interface ReclaimArgs extends CommonArgs {
  readonly sent: string;
  readonly id?: string;
  readonly to?: string;
}

withCommonParams(
  task("asset:reclaim", "Returns items to their sender after a bridge transfer has failed on the target chain"),
)
  .addParam("sent", "Hash of the transaction that sent the items")
  .addOptionalParam("id", "Message ID, if that transaction made several transfers")
  .addOptionalParam(
    "to",
    "Recipient of the items (default: their sender). Only the sender can choose another recipient",
  )
  .setAction(async (args: ReclaimArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const chosen = args.to === undefined ? undefined : await receiverOf(session, "to", args.to);
    const { address, end } = await openBridge(session);
    const receipt = isHexString(args.sent, 32) ? await session.provider.getTransactionReceipt(args.sent) : null;
    const sent = receipt && sentIn(receipt, end).find(({ sendId }) => sendId === (args.id ?? sendId));
    if (!sent) {
      throw new TaskError(
        `--sent ${args.sent}: no matching item transfer was found on ${session.network}. Check the transaction ` +
          "hash, --id and --network.",
      );
    }
    const { sendId, from, chainId, id, amount } = sent;
    const receiver = chosen ?? from;
    const data = end.interface.encodeFunctionData("reclaim", [sendId, from, chainId, id, amount, receiver]);
    await submit(session, `Reclaim ${amount} of item ${id} for ${receiver}`, { to: address, data });
  });
