import { ZeroAddress, formatEther, type Provider } from "ethers";
import { task } from "hardhat/config";
import { connect } from "../../../deploy/contracts";
import { ITEM_GAS, itemDelivery } from "../../../protocol/crosschain/itemTransfer";
import { parseChainId, parseWhole } from "../../parseValues";
import { withExplainedErrors, openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { requireApprovalAlone } from "../../transactions/allowance";
import { parseDeadline, requireArrived } from "../../transactions/delivery";
import { submit } from "../../transactions/submit";
import { TARGET_HELP, onTarget, openBridge, parseItemAmount, sentIn } from "./openBridge";

interface SendArgs extends CommonArgs, Readonly<Record<"item" | "chain" | "amount" | "gas" | "wait", string>> {
  readonly to?: string;
  readonly deadline?: string;
  readonly target?: string;
  readonly unchecked?: boolean;
}

/** An account that delegates its code (EIP-7702) has a key, on every chain. */
const isContract = async (provider: Provider, account: string): Promise<boolean> =>
  !/^0x($|ef0100)/.test(await provider.getCode(account));

withCommonParams(task("asset:bridge", "Moves pieces of an item from the home chain to another one, or back"))
  .addParam("item", "Id of the item, or of a unique piece")
  .addParam("chain", "Chain id to move them to")
  .addOptionalParam("amount", "How many pieces", "1")
  .addOptionalParam("to", "Who receives them there; default: the account that sends")
  .addOptionalParam("deadline", "Unix seconds, or +seconds from now, after which it fails and can be reclaimed")
  .addOptionalParam("gas", "Gas for their release there, with the receiver's hook", `${ITEM_GAS}`)
  .addOptionalParam("target", TARGET_HELP)
  .addFlag("unchecked", "Send without asking that chain")
  .addOptionalParam("wait", "Seconds to wait until this chain knows that they have arrived", "0")
  .setAction(async (args: SendArgs, hre): Promise<{ readonly id: string; readonly transaction: string }> => {
    const session = await openSession(hre, args);
    const [chainId, id] = [parseChainId("chain", args.chain), parseWhole("item", args.item)];
    const [amount, gasLimit] = [parseItemAmount("amount", args.amount), parseWhole("gas", args.gas)];
    const [wait, deadline] = [parseWhole("wait", args.wait), await parseDeadline(session, args.deadline)];
    const { address: from } = await session.signer();
    const to = args.to === undefined ? from : await session.account("to", args.to);
    const { deploymentFile, address, end } = await openBridge(session);
    const counterpart = await end.counterpartOn(chainId);
    if (counterpart === ZeroAddress) throw new TaskError(`--chain ${chainId}: it is not linked for items (asset:link)`);
    const { GameAssets } = deploymentFile.contracts;
    const assets = await connect("GameAssets", GameAssets?.address ?? address, session.provider, session.artifacts);
    const free = await (GameAssets ? assets.transferableOf(from, id) : assets.balanceOf(from, id));
    if (amount > free) throw new TaskError(`--amount: ${from} can send ${free} pieces: bound and worn ones stay`);
    if (args.unchecked !== true) {
      await onTarget(session, chainId, args.target, async (provider) => {
        if ((await isContract(session.provider, to)) && !(await isContract(provider, to))) {
          throw new TaskError(`--to ${to} is a contract that chain ${chainId} does not have: the pieces would be lost`);
        }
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
      await submit(session, "Let the lockbox take the items that you send", { to: GameAssets.address, data: approval });
    }
    const what = `Move ${amount} of item ${id} to ${to} on chain ${chainId}, for a fee of ${formatEther(value)}`;
    const receipt = await submit(session, what, call);
    const [sent] = sentIn(receipt, end);
    if (sent === undefined) throw new TaskError(`the transaction ${receipt.hash} moved nothing`);
    session.say(`  follow it: npx hardhat qcp:status --network ${session.network} --id ${sent.sendId}`);
    const reclaim = `npx hardhat asset:reclaim --network ${session.network} --sent ${receipt.hash}`;
    if (wait > 0n) await requireArrived(session, reclaim, sent.sendId, Number(wait));
    else session.say(`  if it fails there: ${reclaim}`);
    return { id: sent.sendId, transaction: receipt.hash };
  });
