import { parseEther } from "ethers";
import { throwInvalid } from "../deploymentError";
import type { EnvironmentReader } from "./environment";
import { readAccount, type AccountRules } from "./accounts";
import { DAY, MINUTE } from "./time";
import { WORK_RATES, type WorkRates } from "../../protocol/layer2/batches/batchRateLimiter";

/** Layer 2, on the home chain, where what it holds comes from. */
export interface RollupParameters {
  /** Wei of BNB behind whoever posts batches. */
  readonly bond: bigint;
  /** Seconds after which a batch that nobody proved false is final. */
  readonly challengeSeconds: bigint;
  /** Seconds without a batch, or with an entry that waits, after which every bonded account may post. */
  readonly openSeconds: bigint;
  /** Time of layer 1 that batches are charged for the work of followers. */
  readonly rates: WorkRates;
  /** Wei that an entry of a short queue pays for each unit of gas that its proof may cost. */
  readonly l1QueueGasPrice: bigint;
  /** May post at any time, once it has paid its bond. */
  readonly sequencer: string | undefined;
  /** Receives what posting has cost, of the games' fees in BNB. */
  readonly repaid: string;
  /** Share of the games' fees in BNB that is kept to repay it, in basis points. */
  readonly repaymentBps: bigint;
}

type Values = Omit<RollupParameters, "sequencer" | "repaid">;

/** The default charge for a segment is less than twice what the recorded follower needs (`requireFollowable`). */
export const LIVE_RATES: WorkRates = { ...WORK_RATES, segmentMicros: 8_000n };

const LIVE_ROLLUP: Values = {
  // As much as stands behind a core node.
  bond: parseEther("100"),
  // Long enough that nobody can be kept from proving by being kept out of blocks.
  challengeSeconds: 7n * DAY,
  openSeconds: DAY,
  rates: LIVE_RATES,
  // Twice BSC's least gas price: whoever fills the queue pays for what it makes others do.
  l1QueueGasPrice: 100_000_000n,
  repaymentBps: 500n,
};

/** As on a live network, but for a window that one can wait for, and the default rates. */
const LOCAL_ROLLUP: Values = { ...LIVE_ROLLUP, challengeSeconds: MINUTE, rates: WORK_RATES };

/** More is wei or seconds, or a slip. */
const [MAX_BOND, MAX_CHALLENGE_SECONDS] = [parseEther("10000"), 30n * DAY];

/** `RollupVault.MAX_REPAYMENT_BPS` and `L1Queue.MAX_L1_QUEUE_GAS_PRICE`. */
const [MAX_REPAYMENT_BPS, MAX_L1_QUEUE_GAS_PRICE] = [2_000n, 1_000_000_000n];

export function localRollup(multisig: string, sequencer: string | undefined): RollupParameters {
  return { ...LOCAL_ROLLUP, sequencer, repaid: sequencer ?? multisig };
}

export function readRollup(read: EnvironmentReader, multisig: string): RollupParameters {
  const sequencer = read.optional("SEQUENCER") === undefined ? undefined : read.address("SEQUENCER", "an account");
  return {
    bond: read.integer("SEQUENCER_BOND", LIVE_ROLLUP.bond / parseEther("1")) * parseEther("1"),
    challengeSeconds: read.integer("CHALLENGE_DAYS", LIVE_ROLLUP.challengeSeconds / DAY) * DAY,
    openSeconds: LIVE_ROLLUP.openSeconds,
    rates: LIVE_ROLLUP.rates,
    l1QueueGasPrice: read.integer("L1_QUEUE_GAS_PRICE", LIVE_ROLLUP.l1QueueGasPrice),
    sequencer,
    repaid: readAccount(read, "POSTING_RECEIVER", sequencer ?? multisig),
    repaymentBps: read.integer("POSTING_REPAYMENT_BPS", LIVE_ROLLUP.repaymentBps),
  };
}

/** Refuses a rollup behind which nothing stands, or that the contracts would refuse. */
export function validateRollup(rollup: RollupParameters, accounts: AccountRules): void {
  const { bond, challengeSeconds, l1QueueGasPrice, sequencer, repaid, repaymentBps } = rollup;
  if (bond === 0n)
    throwInvalid("SEQUENCER_BOND", "must be above 0, or posting an invalid batch would carry no penalty.");
  if (bond > MAX_BOND) {
    throwInvalid(
      "SEQUENCER_BOND",
      `must be at most ${MAX_BOND / parseEther("1")} (in whole BNB, not wei), but is ${bond / parseEther("1")}.`,
    );
  }
  if (challengeSeconds > MAX_CHALLENGE_SECONDS) {
    throwInvalid(
      "CHALLENGE_DAYS",
      `must be at most ${MAX_CHALLENGE_SECONDS / DAY} days, but is ${challengeSeconds / DAY}.`,
    );
  }
  if (challengeSeconds === 0n)
    throwInvalid("CHALLENGE_DAYS", "must be above 0, or nobody could challenge an invalid batch.");
  if (l1QueueGasPrice > MAX_L1_QUEUE_GAS_PRICE)
    throwInvalid("L1_QUEUE_GAS_PRICE", `must be at most ${MAX_L1_QUEUE_GAS_PRICE} wei, but is ${l1QueueGasPrice}.`);
  if (repaymentBps > MAX_REPAYMENT_BPS) {
    throwInvalid("POSTING_REPAYMENT_BPS", `must be at most ${MAX_REPAYMENT_BPS} basis points, but is ${repaymentBps}.`);
  }
  if (sequencer !== undefined) accounts.require("SEQUENCER", sequencer);
  accounts.require("POSTING_RECEIVER", repaid);
}
