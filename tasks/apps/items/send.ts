import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { connect } from "../../../deploy/contracts";
import { ITEM_GAS, itemDelivery } from "../../../protocol/apps/items/itemTransfer";
import { taskCommand } from "../../../runtime/hints";
import { parseChainId, parseDuration, parseId, parseWhole } from "../../parseValues";
import { withExplainedErrors, openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { requireApprovalAlone } from "../../transactions/allowance";
import { parseDeadline, requireArrived } from "../../transactions/delivery";
import { submit, submitFirst } from "../../transactions/submit";
import { TARGET_HELP, onTarget, openBridge, parseItemAmount, sentIn } from "./openBridge";
import { requireReceiverOn, requireRemoteReceiver } from "../../receivers";
import { formatNative } from "../../formatNative";

interface SendArgs extends CommonArgs, Readonly<Record<"item" | "chain" | "amount" | "gas" | "wait", string>> {
  readonly to?: string;
  readonly deadline?: string;
  readonly target?: string;
  readonly unchecked?: boolean;
}

withCommonParams(task("asset:bridge", "Bridges items from the home chain to a remote chain, or back"))
  .addParam("item", "Item ID. For a unique item, the ID of the individual token")
  .addParam("chain", "ID of the target chain")
  .addOptionalParam("amount", "Quantity to bridge", "1")
  .addOptionalParam("to", "Recipient on the target chain (default: the sender)")
  .addOptionalParam(
    "deadline",
    "Time after which the transfer fails and can be reclaimed: Unix seconds, or +seconds from now",
  )
  .addOptionalParam(
    "gas",
    "Gas limit for the delivery on the target chain, including the recipient's hook",
    `${ITEM_GAS}`,
  )
  .addOptionalParam("target", TARGET_HELP)
  .addFlag("unchecked", "Skip the recipient check and the delivery simulation on the target chain")
  .addOptionalParam("wait", "Seconds to wait for the delivery to be acknowledged on this chain", "0")
  .setAction(async (args: SendArgs, hre): Promise<{ readonly id: string; readonly transaction: string }> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    const id = parseId("item", args.item);
    const amount = parseItemAmount("amount", args.amount);
    const gasLimit = parseWhole("gas", args.gas);
    const wait = parseDuration("wait", args.wait);
    const deadline = await parseDeadline(session, args.deadline);
    const { address: from } = await session.signer();
    const to = args.to === undefined ? from : await session.account("to", args.to);
    const { deploymentFile, address, end } = await openBridge(session);
    const counterpart = await end.counterpartOn(chainId);
    if (counterpart === ZeroAddress) {
      throw new TaskError(
        `--chain ${chainId}: the item bridge is not linked to this chain. Link it with asset:link first.`,
      );
    }
    await requireRemoteReceiver(session, to, { chainId, counterpart });
    const { GameAssets } = deploymentFile.contracts;
    const assets = await connect("GameAssets", GameAssets?.address ?? address, session.provider, session.artifacts);
    const free = await (GameAssets ? assets.transferableOf(from, id) : assets.balanceOf(from, id));
    if (amount > free) {
      throw new TaskError(
        `--amount: ${from} can bridge at most ${free} of this item. Bound and equipped items cannot be bridged.`,
      );
    }
    if (args.unchecked !== true) {
      await onTarget(session, chainId, args.target, async (provider) => {
        await requireReceiverOn(session, provider, to, { chainId });
        const there = await connect("ItemLockbox", counterpart, provider, session.artifacts);
        const delivery = itemDelivery(session.chainId, address, { from, to, id, amount });
        await withExplainedErrors(session, async () =>
          there.receiveMessage.staticCall(...delivery, { from: await there.GATEWAY(), gasLimit }),
        );
      });
    }
    const value = await withExplainedErrors(session, () => end.fee(chainId, gasLimit));
    const data = end.interface.encodeFunctionData("send", [chainId, to, id, amount, deadline, gasLimit]);
    const call = { to: address, data, value };
    if (GameAssets && !(await assets.isApprovedForAll(from, address))) {
      await requireApprovalAlone(session, call);
      const approval = assets.interface.encodeFunctionData("setApprovalForAll", [address, true]);
      await submitFirst(session, "Approve the lockbox to transfer your items", {
        to: GameAssets.address,
        data: approval,
        isRepeatable: true,
      });
    }
    const what = `Move ${amount} of item ${id} to ${to} on chain ${chainId}, for a fee of ${formatNative(session.chainId, value)}`;
    const receipt = await submit(session, what, call);
    const [sent] = sentIn(receipt, end);
    if (sent === undefined) {
      throw new TaskError(`Transaction ${receipt.hash} did not emit an ItemSent event, so no items were bridged.`);
    }
    session.say(`  track the transfer: ${taskCommand("qcp:status")} --network ${session.network} --id ${sent.sendId}`);
    const reclaim = `${taskCommand("asset:reclaim")} --network ${session.network} --sent ${receipt.hash}`;
    if (wait > 0n) await requireArrived(session, reclaim, sent.sendId, Number(wait));
    else session.say(`  if the delivery fails, reclaim the items: ${reclaim}`);
    return { id: sent.sendId, transaction: receipt.hash };
  });
