import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { allowPayment } from "../transactions/allowance";
import { openSession, type Session } from "../session";
import { parseDuration } from "../parseValues";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import {
  balancesIn,
  openAccounts,
  openAsset,
  openLayer2,
  parsePayment,
  type Asset,
  type Layer2,
  withAsset,
  withSequencer,
} from "./layer2";
import type { SequencerArgs } from "../sequencerClient";
import { onLayer2 } from "./onLayer2";
import { arrival, checkAssetDeposit, enqueue, vaultCall } from "./queue";
import { receiverOf } from "../receivers";
import { followedBy } from "../dryRun/dryRun";

interface DepositArgs extends SequencerArgs {
  readonly asset: string;
  readonly amount: string;
  readonly to?: string;
  readonly wait: string;
}

/**
 * The result of `layer2:deposit`: the number of the L1 queue entry and, if the deposit has arrived, the leaf index of
 * the credited balance.
 */
export interface Deposit {
  readonly entry: bigint;
  readonly balance: number | undefined;
}

withAsset(
  withSequencer(
    withCommonParams(task("layer2:deposit", "Deposits BNB or a token to layer 2, where transfers are free")),
  ),
)
  .addParam("amount", "Amount to deposit, such as 1.5")
  .addOptionalParam("to", "Recipient on layer 2 (default: the sender)")
  .addOptionalParam("wait", "Seconds to wait for the deposit to arrive", "60")
  .setAction(async (args: DepositArgs, hre): Promise<Deposit> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    const { contracts, sequencer } = layer2;
    const asset = await openAsset(session, contracts, args.asset);
    const amount = parsePayment(asset, args.amount);
    const wait = parseDuration("wait", args.wait);
    const own = (await session.signer()).address;
    const to = await receiverOf(session, "to", args.to, { sequencer });
    await requireRoom(session, layer2, asset, amount);

    const [known] = balancesIn(await onLayer2(() => sequencer.accountsOf(to.toLowerCase())), asset.number);
    const what = `Deposit ${asset.show(amount)} to ${to} on layer 2`;
    const openOwn = (): Promise<number> => followedBy([what], () => openOwnBalance(session, layer2, asset));
    const into = known?.index ?? (to === own ? await openOwn() : 0);
    const data = contracts.vault.interface.encodeFunctionData("deposit", [asset.number, amount, to, into]);
    const call = await vaultCall(contracts, data, asset.address === ZeroAddress ? amount : 0n);
    const { address: token, show } = asset;
    await allowPayment(session, { token, amount, show, payee: call.to, name: "the vault" }, call);
    const entry = await enqueue(session, contracts, what, call);
    const arrived = await arrival(session, sequencer, entry, Number(wait));
    if (!arrived) {
      session.say(
        "  The deposit has not arrived yet. It will be included in an upcoming batch. layer2:status shows the " +
          "L1 queue.",
      );
      return { entry, balance: undefined };
    }
    const balance = await onLayer2(async () =>
      into === 0
        ? balancesIn(await sequencer.accountsOf(to.toLowerCase()), asset.number).find((each) => each.amount >= amount)
        : sequencer.leaf(into),
    );
    if (balance?.kind === "Balance") session.say(`  balance ${balance.index} on layer 2 has ${show(balance.amount)}`);
    return { entry, balance: balance?.index };
  });

/** Throws if the guardian has stopped deposits, or if the deposit would exceed the asset's cap. */
async function requireRoom(session: Session, { contracts }: Layer2, asset: Asset, amount: bigint): Promise<void> {
  const { error, room } = await checkAssetDeposit(session, contracts, asset.number, amount);
  if (error === undefined) return;
  const reason =
    error === "DepositsAreStopped"
      ? "the guardian has stopped all deposits. Withdrawals still work. Try again after deposits have been resumed"
      : `the deposit cap leaves room for only ${asset.show(room)}. layer2:deposit-cap shows the caps`;
  throw new TaskError(`Cannot deposit ${asset.show(amount)} because ${reason}. (${error})`);
}

/**
 * Creates a balance in `asset` for the signer's layer 2 account, and returns its leaf index. Returns 0 if the signer
 * has no account yet, in which case the deposit creates both the account and the balance.
 */
async function openOwnBalance(session: Session, layer2: Layer2, asset: Asset): Promise<number> {
  const [account] = await openAccounts(session, layer2);
  if (account === undefined) return 0;
  const { leaves } = await onLayer2(() => account.openBalance(asset.number));
  return leaves[0] ?? 0;
}
