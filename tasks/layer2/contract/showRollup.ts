import { formatEther } from "ethers";
import type { RollupContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { MICROS } from "../../../protocol/layer2/batches/batchRateLimiter";
import { servedAt } from "../../../relayer/layer2/contract/servedAt";
import { formatTime } from "../../explain";
import type { Session } from "../../session";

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
  readonly areDepositsStopped: boolean;
  /** The layer 1 block that contains the latest batch. */
  readonly blockNumber: bigint;
  /** The Unix time from which the latest batch is final. */
  readonly finalAt: bigint;
  /** The time on layer 2 after the latest batch. */
  readonly time: bigint;
  /** Number of L1 queue entries since the deployment. */
  readonly queueLength: bigint;
}

/** Prints the rollup's latest batch and its L1 queue. */
export async function showRollup(session: Session, { rollup, vault }: RollupContracts): Promise<RollupStatus> {
  const head = await rollup.head();
  const window = await rollup.CHALLENGE_SECONDS();
  const open = await rollup.OPEN_SECONDS();
  const since = await servedAt(head, rollup);
  const opensAt = since === undefined ? undefined : since + open;
  const ahead = (await rollup.queueUntil()) / MICROS - (await session.time());
  const price = await rollup.depositPrice();
  const backlog = ahead > 0n ? ahead : 0n;
  const waiting = head.queueLength - head.queue;
  const areDepositsStopped = await vault.areDepositsStopped();
  const finalAt = head.postedAt + window;
  const say = session.say;

  say(`Rollup ${await rollup.getAddress()}, vault ${await vault.getAddress()}`);
  if (head.frozen) say("  FROZEN: funds can only be recovered with layer2:escape, from the state of this batch");
  if (opensAt === undefined) {
    say("  not launched: deposits and listings are rejected until the sequencer posts its first batch");
  } else {
    say(`  latest batch ${head.number}, posted ${formatTime(head.postedAt)} in block ${head.blockNumber}`);
    say(`  final from ${formatTime(finalAt)}; layer 2 time is ${formatTime(head.time)}`);
    if (!head.frozen) say(`  if no further batch is posted, any bonded account can post from ${formatTime(opensAt)}`);
  }
  if (areDepositsStopped) say("  the guardian has stopped all deposits; withdrawals still work");
  say(`  L1 queue: ${head.queueLength} entries, ${waiting} of them waiting; backlog ${backlog} s`);
  say(`  an entry costs ${formatEther(price)} BNB; the price rises when the backlog exceeds one minute`);
  const { number, postedAt, frozen, blockNumber, time, queueLength } = head;
  return {
    number,
    postedAt,
    waiting,
    opensAt,
    backlog,
    price,
    frozen,
    areDepositsStopped,
    blockNumber,
    finalAt,
    time,
    queueLength,
  };
}
