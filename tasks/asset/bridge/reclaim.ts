import { isHexString } from "ethers";
import { task } from "hardhat/config";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";
import { openBridge, sentIn } from "./openBridge";

interface ReclaimArgs extends CommonArgs {
  readonly sent: string;
  readonly id?: string;
  readonly to?: string;
}

withCommonParams(task("asset:reclaim", "Gives pieces that another chain has refused back to their sender"))
  .addParam("sent", "Hash of the transaction that sent them")
  .addOptionalParam("id", "Id of their message, if that transaction sent several")
  .addOptionalParam("to", "Another receiver, which only their sender may name")
  .setAction(async (args: ReclaimArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const { address, end } = await openBridge(session);
    const receipt = isHexString(args.sent, 32) ? await session.provider.getTransactionReceipt(args.sent) : null;
    const sent = receipt && sentIn(receipt, end).find(({ sendId }) => sendId === (args.id ?? sendId));
    if (!sent) throw new TaskError(`--sent ${args.sent}: no such transaction has sent items from ${session.network}`);
    const { sendId, from, chainId, id, amount } = sent;
    const receiver = args.to === undefined ? from : await session.account("to", args.to);
    const data = end.interface.encodeFunctionData("reclaim", [sendId, from, chainId, id, amount, receiver]);
    await submit(session, `Reclaim ${amount} of item ${id} for ${receiver}`, { to: address, data });
  });
