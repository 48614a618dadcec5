import { parseEther } from "ethers";
import { DAY, HOUR, MINUTE } from "../../protocol/durations";
import type { EnvironmentReader } from "./environment";
import { readAccount } from "./accounts";
import type { Report } from "./problems";

/** The parameters of COS staking on the home chain. The contracts call a staking position a pledge. */
export interface CosStakingParameters {
  /** The minimum amount of a staking position, in wei of COS. */
  readonly minimum: bigint;
  /** The time between leaving a flexible staking position and being able to withdraw it, in seconds. */
  readonly cooldownSeconds: bigint;
  /** The available lock periods in seconds, in ascending order. A period of 0 means a flexible position. */
  readonly termSeconds: readonly bigint[];
  /** The maximum yearly reward rate, in basis points of the COS that is earning in the pool. */
  readonly maxYearlyBps: bigint;
}

/** The parameters of revenue sharing on the home chain. BNB and COS are accepted as revenue from the start. */
export interface RevenueParameters {
  /** The account that receives the treasury's share of the revenue. */
  readonly treasury: string;
  /**
   * The portion of the stakers' share that goes to BNB stakers (nodes), in basis points. COS stakers receive the rest.
   */
  readonly nodeShareBps: bigint;
  /** Tokens other than BNB and COS that are accepted as revenue from the start. */
  readonly tokens: readonly string[];
}

/** The default maximum yearly reward rate for COS staking and delegation, which is 50% of the locked amount. */
export const MAX_YEARLY_BPS = 5_000n;

/**
 * The COS staking parameters for a local network. They have the live network's minimum and lock periods, plus a
 * one-hour lock period, and a cooldown that is short enough to wait for.
 */
export const LOCAL_COS_STAKING: CosStakingParameters = {
  minimum: parseEther("100"),
  cooldownSeconds: 10n * MINUTE,
  termSeconds: [0n, HOUR, 90n * DAY, 180n * DAY, 365n * DAY, 730n * DAY],
  maxYearlyBps: MAX_YEARLY_BPS,
};

/**
 * The COS staking parameters for a live network. The minimum makes a position worth the gas that settling its expiry
 * costs. The one-week cooldown, like the validators' two weeks, prevents stakers from withdrawing at a day's notice.
 */
const LIVE_COS_STAKING: CosStakingParameters = {
  minimum: parseEther("100"),
  cooldownSeconds: 7n * DAY,
  termSeconds: [0n, 90n * DAY, 180n * DAY, 365n * DAY, 730n * DAY],
  maxYearlyBps: MAX_YEARLY_BPS,
};

export function readCosStaking(read: EnvironmentReader): CosStakingParameters {
  return { ...LIVE_COS_STAKING, maxYearlyBps: readYearlyBps(read) };
}

/** Reads the maximum yearly reward rate for COS staking and delegation. It must be above 0 and at most 100%. */
export function readYearlyBps(read: EnvironmentReader): bigint {
  const bps = read.integer("MAX_YEARLY_BPS", MAX_YEARLY_BPS);
  if (bps === 0n || bps > 10_000n) {
    read.report("MAX_YEARLY_BPS", `must be from 1 to 10000 basis points (100% a year), but is ${bps}.`);
  }
  return bps;
}

/**
 * The default portion of the stakers' revenue that goes to BNB stakers (nodes). They get more because they lock BNB for
 * two years, while COS stakers choose their lock period. The environment can override it.
 */
const NODE_SHARE_BPS = 6_000n;

/** Returns the revenue parameters for a local network, which are the defaults of a live network. */
export function localRevenue(treasury: string): RevenueParameters {
  return { treasury, nodeShareBps: NODE_SHARE_BPS, tokens: [] };
}

export function readRevenue(read: EnvironmentReader, multisig: string): RevenueParameters {
  return {
    treasury: readAccount(read, "TREASURY", multisig),
    nodeShareBps: read.integer("NODE_SHARE_BPS", NODE_SHARE_BPS),
    tokens: read.optional("REVENUE_TOKENS") === undefined ? [] : read.addresses("REVENUE_TOKENS", "tokens"),
  };
}

export function validateRevenue({ nodeShareBps }: RevenueParameters, report: Report): void {
  if (nodeShareBps <= 10_000n) return;
  report("NODE_SHARE_BPS", `must be at most 10000 basis points (100%), but is ${nodeShareBps}.`);
}
