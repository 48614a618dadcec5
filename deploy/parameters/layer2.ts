import { parseEther } from "ethers";
import { DAY, MINUTE } from "../../protocol/durations";
import { wholeTokens, type EnvironmentReader } from "./environment";
import { readAccount, type AccountRules } from "./accounts";
import type { Report } from "./problems";
import { WORK_RATES, type WorkRates } from "../../protocol/layer2/batches/batchRateLimiter";
import { parseDuration } from "../../protocol/input/duration";

/** The parameters of the layer 2 rollup. It is deployed on the home chain, where its assets come from. */
export interface RollupParameters {
  /** The bond that an account must pay to post batches, in wei of BNB. */
  readonly bond: bigint;
  /** The challenge period, in seconds. A batch that nobody has proven invalid by then is final. */
  readonly challengeSeconds: bigint;
  /**
   * Any bonded account can post batches once no batch has been posted, or an L1 queue entry has been waiting, for this
   * many seconds.
   */
  readonly openSeconds: bigint;
  /**
   * The rates of the batch rate limit, which charges each batch an amount of layer 1 time for the work that followers
   * must do to process it.
   */
  readonly rates: WorkRates;
  /**
   * The price that an L1 queue entry pays while the queue is short, in wei for each unit of gas that its proof may
   * cost.
   */
  readonly l1QueueGasPrice: bigint;
  /** The account that can post batches at any time, once it has paid its bond. */
  readonly sequencer: string | undefined;
  /** The amount of BNB, in wei, above which the vault accepts no further deposits of BNB. */
  readonly bnbDepositCap: bigint;
  /** The amount of COS, in wei, above which the vault accepts no further deposits of COS. */
  readonly cosDepositCap: bigint;
  /** The account that is reimbursed for the cost of posting batches, out of the games' BNB fees. */
  readonly repaid: string;
  /** The share of the games' BNB fees that is reserved for reimbursing posting costs, in basis points. */
  readonly repaymentBps: bigint;
}

type Values = Omit<RollupParameters, "sequencer" | "repaid">;

const LIVE_ROLLUP: Values = {
  // The bond equals the stake of a core node.
  bond: parseEther("100"),
  // The period is long enough that an attacker cannot prevent a fraud proof by keeping it out of blocks.
  challengeSeconds: 7n * DAY,
  openSeconds: DAY,
  rates: WORK_RATES,
  // This is twice BSC's minimum gas price, so anyone who fills the queue pays for the work that this causes others.
  l1QueueGasPrice: 100_000_000n,
  // The caps start low, and `ROLLUP_ADMIN` raises them as the rollup proves itself. The BNB cap equals the bond.
  bnbDepositCap: parseEther("100"),
  cosDepositCap: parseEther("1000000"),
  repaymentBps: 500n,
};

/**
 * The values for a local network. They are the same as on a live network, except for a one-minute challenge period and
 * deposit caps that leave room for any experiment.
 */
const LOCAL_ROLLUP: Values = {
  ...LIVE_ROLLUP,
  challengeSeconds: MINUTE,
  bnbDepositCap: parseEther("1000000"),
  cosDepositCap: parseEther("1000000000"),
};

/** Sanity limit for the bond. A larger value is probably a typo, or was entered in wei instead of BNB. */
const MAX_BOND = parseEther("10000");
/** Sanity limit for the challenge period. A larger value is probably a typo, or is in seconds instead of days. */
const MAX_CHALLENGE_SECONDS = 30n * DAY;

/**
 * Sanity limit for a deposit cap. It is above the supply of BNB and of COS, so a larger value was probably entered in
 * wei. It also keeps a cap within the 128 bits in which the vault stores it.
 */
const MAX_DEPOSIT_CAP = parseEther("1000000000000");

/** `RollupVault.MAX_REPAYMENT_BPS`. */
const MAX_REPAYMENT_BPS = 2_000n;
/** `L1Queue.MAX_L1_QUEUE_GAS_PRICE`. */
const MAX_L1_QUEUE_GAS_PRICE = 1_000_000_000n;

/** The only chains on which `PosterBonds` accepts a challenge period of less than a day. */
const SHORT_CHALLENGE_CHAIN_IDS: readonly bigint[] = [31_337n, 31_338n];

export function localRollup(chainId: bigint, multisig: string, sequencer: string | undefined): RollupParameters {
  const challengeSeconds = SHORT_CHALLENGE_CHAIN_IDS.includes(chainId) ? LOCAL_ROLLUP.challengeSeconds : DAY;
  return { ...LOCAL_ROLLUP, challengeSeconds, sequencer, repaid: sequencer ?? multisig };
}

export function readRollup(read: EnvironmentReader, multisig: string): RollupParameters {
  const sequencer = read.optional("SEQUENCER") === undefined ? undefined : read.address("SEQUENCER", "an account");
  return {
    bond: read.integer("SEQUENCER_BOND", LIVE_ROLLUP.bond / parseEther("1"), wholeTokens("BNB")) * parseEther("1"),
    challengeSeconds:
      read.integer("CHALLENGE_DAYS", LIVE_ROLLUP.challengeSeconds / DAY, (text) => parseDuration(text, "days")) * DAY,
    openSeconds: LIVE_ROLLUP.openSeconds,
    rates: LIVE_ROLLUP.rates,
    l1QueueGasPrice: read.integer("L1_QUEUE_GAS_PRICE", LIVE_ROLLUP.l1QueueGasPrice),
    bnbDepositCap:
      read.integer("BNB_DEPOSIT_CAP", LIVE_ROLLUP.bnbDepositCap / parseEther("1"), wholeTokens("BNB")) *
      parseEther("1"),
    cosDepositCap:
      read.integer("COS_DEPOSIT_CAP", LIVE_ROLLUP.cosDepositCap / parseEther("1"), wholeTokens("COS")) *
      parseEther("1"),
    sequencer,
    repaid: readAccount(read, "POSTING_RECEIVER", sequencer ?? multisig),
    repaymentBps: read.integer("POSTING_REPAYMENT_BPS", LIVE_ROLLUP.repaymentBps),
  };
}

/**
 * Reports a rollup without a bond or a challenge period, values above a sanity limit or the contracts' limits, and
 * accounts that are not allowed.
 */
export function validateRollup(rollup: RollupParameters, accounts: AccountRules, report: Report): void {
  const { bond, challengeSeconds, l1QueueGasPrice, sequencer, repaid, repaymentBps } = rollup;
  if (bond === 0n) {
    report("SEQUENCER_BOND", "must be above 0, or posting an invalid batch would carry no penalty.");
  }
  if (bond > MAX_BOND) {
    report(
      "SEQUENCER_BOND",
      `must be at most ${MAX_BOND / parseEther("1")} (in whole BNB, not wei), but is ${bond / parseEther("1")}.`,
    );
  }
  if (challengeSeconds > MAX_CHALLENGE_SECONDS) {
    report("CHALLENGE_DAYS", `must be at most ${MAX_CHALLENGE_SECONDS / DAY} days, but is ${challengeSeconds / DAY}.`);
  }
  if (challengeSeconds === 0n) {
    report("CHALLENGE_DAYS", "must be above 0, or nobody could challenge an invalid batch.");
  }
  if (l1QueueGasPrice > MAX_L1_QUEUE_GAS_PRICE) {
    report("L1_QUEUE_GAS_PRICE", `must be at most ${MAX_L1_QUEUE_GAS_PRICE} wei, but is ${l1QueueGasPrice}.`);
  }
  if (repaymentBps > MAX_REPAYMENT_BPS) {
    report("POSTING_REPAYMENT_BPS", `must be at most ${MAX_REPAYMENT_BPS} basis points, but is ${repaymentBps}.`);
  }
  validateDepositCap("BNB", rollup.bnbDepositCap, report);
  validateDepositCap("COS", rollup.cosDepositCap, report);
  if (sequencer !== undefined) accounts.require("SEQUENCER", sequencer);
  accounts.require("POSTING_RECEIVER", repaid);
}

function validateDepositCap(symbol: "BNB" | "COS", cap: bigint, report: Report): void {
  const key = `${symbol}_DEPOSIT_CAP` as const;
  if (cap === 0n) report(key, `must be above 0, or nobody could deposit ${symbol} to layer 2.`);
  if (cap > MAX_DEPOSIT_CAP) {
    const max = MAX_DEPOSIT_CAP / parseEther("1");
    report(key, `must be at most ${max} (in whole ${symbol}, not wei), but is ${cap / parseEther("1")}.`);
  }
}
