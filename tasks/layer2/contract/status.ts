import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { openRollup } from "../layer2";
import { directSequencer, sequencerUrl, type SequencerArgs } from "../../sequencerClient";
import { onLayer2 } from "../onLayer2";
import { MICROS } from "../../../protocol/layer2/batches/batchRateLimiter";
import { servedAt } from "../../../relayer/layer2/contract/servedAt";
import { formatTime } from "../../explain";
import { openSession } from "../../session";
import { withCommonParams } from "../../taskParams";

interface StatusArgs extends SequencerArgs {
  readonly poster?: string;
}

/** The status of layer 2, as the rollup contract on layer 1 reports it. */
export interface RollupStatus {
  readonly number: bigint;
  readonly postedAt: bigint;
  /** Number of L1 queue entries that no batch has processed yet. */
  readonly waiting: bigint;
  /**
   * The time, in Unix seconds, from which any bonded account can post if no further batch arrives. Undefined before
   * layer 2 has launched.
   */
  readonly opensAt: bigint | undefined;
  /** The L1 queue's backlog: how many seconds its rate limit clock (`queueUntil`) is ahead of the current time. */
  readonly backlog: bigint;
  /** The current L1 queue fee for a deposit, in wei. */
  readonly price: bigint;
  readonly frozen: boolean;
}

withCommonParams(
  task("layer2:status", "Shows the status of layer 2: launch, latest batch, L1 queue and sequencer bond"),
)
  .addOptionalParam("sequencer", "URL of a sequencer to query as well (default: SEQUENCER_URL, if set)")
  .addOptionalParam("poster", "Account whose bond to show (default: the sender, if one is configured)")
  .setAction(async (args: StatusArgs, hre): Promise<RollupStatus> => {
    const session = await openSession(hre, args);
    const { rollup, vault } = await openRollup(session);
    const head = await rollup.head();
    const window = await rollup.CHALLENGE_SECONDS();
    const open = await rollup.OPEN_SECONDS();
    const since = await servedAt(head, rollup);
    const opensAt = since === undefined ? undefined : since + open;
    const ahead = (await rollup.queueUntil()) / MICROS - (await session.time());
    const price = await rollup.depositPrice();
    const backlog = ahead > 0n ? ahead : 0n;
    const waiting = head.queueLength - head.queue;
    const say = session.say;

    say(`Rollup ${await rollup.getAddress()}, vault ${await vault.getAddress()}`);
    if (head.frozen) say("  FROZEN: funds can only be recovered with layer2:escape, from the state of this batch");
    if (opensAt === undefined) {
      say("  not launched: deposits and listings are rejected until the sequencer posts its first batch");
    } else {
      say(`  latest batch ${head.number}, posted ${formatTime(head.postedAt)} in block ${head.blockNumber}`);
      say(`  final from ${formatTime(head.postedAt + window)}; layer 2 time is ${formatTime(head.time)}`);
      if (!head.frozen) say(`  if no further batch is posted, any bonded account can post from ${formatTime(opensAt)}`);
    }
    if (await vault.areDepositsStopped()) say("  the guardian has stopped all deposits; withdrawals still work");
    say(`  L1 queue: ${head.queueLength} entries, ${waiting} of them waiting; backlog ${backlog} s`);
    say(`  an entry costs ${formatEther(price)} BNB; the price rises when the backlog exceeds one minute`);

    const poster =
      args.poster === undefined
        ? (session.from ?? (await session.signerAtHand())?.address)
        : await session.account("poster", args.poster);
    if (poster !== undefined) {
      const { bond, leavingAt, sequencer } = await rollup.posterOf(poster);
      const role = sequencer ? "a sequencer" : "not a sequencer";
      say(`  ${poster}: ${role}, bond ${formatEther(bond)} of ${formatEther(await rollup.BOND())} BNB`);
      if (leavingAt !== 0n) say(`    leaving; the bond can be withdrawn from ${formatTime(leavingAt + window)}`);
    }

    const baseUrl = sequencerUrl(args);
    if (baseUrl !== undefined) {
      const info = await onLayer2(() => directSequencer(session.waitFor, baseUrl).info());
      say(`Sequencer ${baseUrl}: ${info.pending.transactions} transactions in batch ${info.pending.batch}`);
      say(`  posted ${info.posted}, certified ${info.certified}, final ${info.final}; data in ${info.mode}`);
    }
    const { number, postedAt, frozen } = head;
    return { number, postedAt, waiting, opensAt, backlog, price, frozen };
  });
