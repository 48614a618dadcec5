import { task } from "hardhat/config";
import { payable } from "../../sdk/layer2/l2Account";
import type { Receipt, SequencerApi } from "../../sdk/layer2/sequencerApi";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { withCommonParams } from "../taskParams";
import { balancesIn, openLayer2, parseLeaf, openSpending, withSpending, type SpendingArgs } from "./layer2";
import { onLayer2 } from "./onLayer2";
import { requireReceiver } from "../receivers";

interface TransferArgs extends SpendingArgs {
  readonly amount: string;
  readonly to: string;
}

withSpending(withCommonParams(task("layer2:transfer", "Transfers BNB or a token on layer 2, without a fee")))
  .addParam("amount", "Amount to transfer, such as 1.5")
  .addParam("to", "Recipient: an address, a name, or the leaf index of a balance")
  .setAction(async (args: TransferArgs, hre): Promise<Receipt> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    const { account, asset, amount, from } = await openSpending(session, layer2, args, args.amount);
    if (payable(amount) !== amount) {
      throw new TaskError(
        `--amount ${args.amount}: too many digits for a layer 2 transfer. Use a rounded amount, such as ` +
          `${asset.show(payable(amount))}.`,
      );
    }

    const { receiver, balance } = await onLayer2(() => resolveTo(session, layer2.sequencer, args.to, asset.number));
    await requireReceiver(session, "to", receiver, { sequencer: layer2.sequencer });
    await session.confirm(`Pay ${asset.show(amount)} to ${receiver} on layer 2`);
    const receipt = await onLayer2(() =>
      balance === undefined
        ? account.transferToNew(from, receiver, amount, asset.number)
        : account.transfer(from, balance, amount, { receiver, asset: asset.number }),
    );
    const left = await onLayer2(() => account.balance(asset.number));
    session.say(`  paid, in batch ${receipt.batch}: ${receipt.hash}`);
    session.say(`  account ${account.index} has ${asset.show(left?.amount ?? 0n)} left`);
    return receipt;
  });

/**
 * Resolves `--to`, which is an address, a name or the leaf index of a balance. Returns the recipient's address, and the
 * leaf index of its balance in the asset if it has one.
 */
async function resolveTo(
  session: Session,
  sequencer: SequencerApi,
  to: string,
  asset: number,
): Promise<{ readonly receiver: string; readonly balance: number | undefined }> {
  if (!/^\d+$/.test(to)) {
    const receiver = await session.account("to", to);
    return { receiver, balance: balancesIn(await sequencer.accountsOf(receiver.toLowerCase()), asset)[0]?.index };
  }
  const balance = parseLeaf("to", to);
  const leaf = await sequencer.leaf(balance);
  const account = leaf?.kind === "Balance" && leaf.asset === asset ? await sequencer.account(leaf.account) : undefined;
  if (account === undefined) throw new TaskError(`--to ${to}: there is no balance with this leaf index in this asset.`);
  return { receiver: account.owner, balance };
}
