import { ZeroAddress, getAddress, keccak256 } from "ethers";
import { task } from "hardhat/config";
import { taskCommand } from "../../runtime/hints";
import { exitBytes, fillOffer } from "../../sdk/layer2/exit";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { withCommonParams } from "../taskParams";
import { continueFromChain, submitAll, type PlannedCall } from "../transactions/submit";
import { assetOf, openLayer2, parseLeaf, type Layer2, openSpending, withSpending, type SpendingArgs } from "./layer2";
import { onLayer2 } from "./onLayer2";
import { formatTotal, itemAmount, type Amount } from "../payouts/total";
import { receiverOf } from "../receivers";
import { paymentIn } from "../../sdk/receivers/receiverRule";

interface WithdrawArgs extends SpendingArgs {
  readonly amount?: string;
  readonly to?: string;
  readonly fee: string;
  readonly claim?: string;
}

/**
 * The result of `layer2:withdraw`: the leaf indexes of the withdrawals that it started on layer 2 or claimed on layer
 * 1.
 */
export interface Withdrawn {
  readonly exits: readonly number[];
}

withSpending(
  withCommonParams(
    task(
      "layer2:withdraw",
      "Withdraws funds from layer 2. Start with --amount, then run it with --claim when the withdrawal is final",
    ),
  ),
)
  .addOptionalParam("amount", "Amount to withdraw, such as 1.5")
  .addOptionalParam("to", "Recipient on layer 1 (default: the sender)")
  .addOptionalParam(
    "fee",
    "Fast withdrawal fee, deducted if someone pays the recipient within six hours with layer2:fill-exit",
    "0",
  )
  .addOptionalParam(
    "claim",
    "Withdrawal to claim on layer 1: its leaf index, or `all` for all of your final withdrawals",
  )
  .setAction(async (args: WithdrawArgs, hre): Promise<Withdrawn> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    if ((args.amount === undefined) === (args.claim === undefined)) {
      throw new TaskError("Specify either --amount to start a withdrawal, or --claim to claim a final one.");
    }
    return args.claim === undefined ? leave(session, layer2, args) : claim(session, layer2, args.claim);
  });

async function leave(session: Session, layer2: Layer2, args: WithdrawArgs): Promise<Withdrawn> {
  const { account, asset, amount, from } = await openSpending(session, layer2, args, args.amount ?? "");
  const payment = paymentIn(asset.address);
  const receiver = await receiverOf(session, "to", args.to, { payment, sequencer: layer2.sequencer });
  const fee = asset.parse("fee", args.fee);
  if (fee >= amount) {
    throw new TaskError(`--fee ${args.fee}: the fee must be less than --amount, because it is deducted from it.`);
  }
  const feeNote = fee === 0n ? "" : `, with a fast withdrawal fee of ${asset.show(fee)}`;
  await session.confirm(`Withdraw ${asset.show(amount)} from layer 2 to ${receiver}${feeNote}`);
  const offer = fillOffer(fee, await session.time());
  const receipt = await onLayer2(() => account.withdraw({ index: from, asset: asset.number }, amount, receiver, offer));
  const exit = receipt.exit.index;
  const window = await layer2.contracts.rollup.CHALLENGE_SECONDS();
  session.say(
    `  Started withdrawal ${exit} in batch ${receipt.batch}. It becomes final ${window} seconds after the ` +
      "batch is posted. Then claim it with:",
  );
  session.say(`  ${taskCommand("layer2:withdraw")} --network ${session.network} --claim ${exit}`);
  if (fee > 0n) {
    session.say(
      `  For six hours, anyone can fill it with: ` +
        `${taskCommand("layer2:fill-exit")} --network ${session.network} --exit ${exit}`,
    );
  }
  return { exits: [exit] };
}

async function claim(session: Session, layer2: Layer2, which: string): Promise<Withdrawn> {
  const { contracts, sequencer } = layer2;
  if (which === "all") await continueFromChain(session);
  const exits = which === "all" ? await unpaid(session, layer2) : [parseLeaf("claim", which)];
  const paid: number[] = [];
  const amounts: Amount[] = [];
  const calls: PlannedCall[] = [];
  for (const exit of exits) {
    if (await contracts.vault.isClaimed(exit)) throw new TaskError(`Withdrawal ${exit} has already been paid.`);
    const withdrawal = await readWithdrawal(session, layer2, exit);
    const what = `withdrawal ${exit}, ${withdrawal.show(withdrawal.amount)} to ${withdrawal.to}`;
    const evidence = await onLayer2(() => sequencer.proof(exit, "final"));
    if (evidence === undefined) {
      const message = `Cannot claim ${what}: its batch is not final yet`;
      if (which !== "all") throw new TaskError(`${message}. Try again after its challenge period.`);
      session.say(`  ${message}`);
      continue;
    }
    const { batch, index, leaf, siblings } = evidence;
    const proof = [batch, { index, leaf, siblings }] as const;
    const data = contracts.vault.interface.encodeFunctionData("claimExit", proof as never);
    calls.push({ what: `Pay ${what}`, call: { to: await contracts.vault.getAddress(), data } });
    paid.push(exit);
    amounts.push(withdrawal);
  }
  await submitAll(session, calls);
  if (amounts.length > 0) session.say(`Paid a total of ${formatTotal(amounts)}.`);
  if (exits.length === 0) session.say("There are no unclaimed withdrawals.");
  return { exits: paid };
}

async function unpaid(session: Session, { contracts, sequencer }: Layer2): Promise<readonly number[]> {
  const { address } = await session.signer();
  const leaves = await onLayer2(() => sequencer.exitsOf(address.toLowerCase()));
  const exits = leaves.map(({ index }) => index);
  const claimed = await Promise.all(exits.map((exit) => contracts.vault.isClaimed(exit)));
  return exits.filter((_, i) => claimed[i] !== true);
}

/** Returns the amount of a withdrawal, and a description of its recipient. */
async function readWithdrawal(
  session: Session,
  { contracts, sequencer }: Layer2,
  exit: number,
): Promise<Amount & { readonly to: string }> {
  const leaf = await onLayer2(() => sequencer.leaf(exit));
  if (leaf?.kind === "ItemExit") return { ...itemAmount(leaf.id, leaf.amount), to: getAddress(leaf.receiver) };
  if (leaf?.kind !== "Exit") throw new TaskError(`--claim ${exit}: leaf ${exit} is not a withdrawal.`);
  const { payer } = await contracts.vault.fillOf(keccak256(exitBytes(leaf)));
  const to = payer === ZeroAddress ? getAddress(leaf.receiver) : `${payer}, who filled it`;
  const { address, show } = await assetOf(session, contracts, leaf.asset);
  return { asset: address, amount: leaf.amount, show, to };
}
