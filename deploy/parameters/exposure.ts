import { DAY } from "../../protocol/durations";
import { throwInvalid } from "../deploymentError";
import type { CoreParameters } from "./coreParameters";
import type { Report } from "./problems";
import {
  COS,
  COS_SUPPLY,
  RESERVES,
  STREAMS,
  STREAM_KEYS,
  TOKEN_PLAN_KEYS,
  VESTING_GROUPS,
  groupShareOf,
} from "./token";
import type { ReleaseParameters, TokenParameters } from "./token";
import { BSC_CHAIN_ID } from "../../protocol/chains";

/**
 * The most COS that can have left the contracts that lock it, in wei. Someone who holds every role can take no more
 * than this, because no role can speed up a vesting wallet, a funded reward stream or the release schedule.
 */
export interface Exposure {
  /** The vaults' reserves that were unlocked at the deployment or have vested since. */
  readonly reserves: bigint;
  /** The staking rewards that have streamed. Whatever stakers do not earn returns to the ecosystem vault. */
  readonly streams: bigint;
  /** The validator rewards that are due, if every phase that can still be changed is made as large as possible. */
  readonly validators: bigint;
  /** The COS that has vested to contributors, advisors and investors, whose accounts the multisig may control. */
  readonly groups: bigint;
  readonly total: bigint;
}

/** At most `MAX_EXPOSURE` may be unlocked within this time after the deployment. */
export const EXPOSURE_SECONDS = 30n * DAY;
export const MAX_EXPOSURE = COS_SUPPLY / 10n;

/** The length of an issuance phase. Mirrors `EmissionSchedule.PHASE_SECONDS`. */
export const PHASE_SECONDS = 1_460n * DAY;
/** The notice that a change to a phase needs. Mirrors `Emission.MIN_NOTICE_SECONDS`. */
const MIN_NOTICE_SECONDS = 180n * DAY;

/** Returns the exposure `seconds` after a deployment that ends at the Unix time `deployedAt`. */
export function exposureOf(token: TokenParameters, deployedAt: bigint, seconds: bigint): Exposure {
  const at = deployedAt + seconds;
  const reserves = sumOf(RESERVES, (name) => {
    const { unlocked, vesting, start, duration } = token.reserves[name];
    return unlocked + linear(vesting, start, start + duration, at);
  });
  const streams = sumOf(STREAMS, (name) => {
    const { amount, start, duration } = token.streams[name];
    return linear(amount, deployedAt, start + duration, at);
  });
  const groups = sumOf(VESTING_GROUPS, (group) => {
    const { start, cliff, duration } = token.vesting[group];
    return at < start + cliff ? 0n : linear(groupShareOf(group), start, start + duration, at);
  });
  const validators = fastestRelease(token.release, deployedAt, at);
  return { reserves, streams, validators, groups, total: reserves + streams + validators + groups };
}

/**
 * Checks the token plan for a deployment at the Unix time `now`, and returns the lines to print about its exposure.
 * Reports a reward stream that would already be over, and an exposure above the limit on BSC mainnet. Other live
 * networks get a caution about the exposure instead.
 */
export function checkExposure(
  { token, live, chainId }: CoreParameters,
  now: bigint,
  report: Report = throwInvalid,
): readonly string[] {
  if (token === undefined) return [];
  for (const name of STREAMS) {
    const { amount, start, duration } = token.streams[name];
    if (amount > 0n && start + duration <= now) {
      report(STREAM_KEYS[name], "ends in the past. Choose a later COS_START or a longer duration.", [
        "COS_START",
        STREAM_KEYS[name],
      ]);
    }
  }
  const { total } = exposureOf(token, now, EXPOSURE_SECONDS);
  const summary =
    `a stolen multisig can move at most ${total / COS} COS (${percentOfSupply(total)} of the supply) in the first ` +
    `${EXPOSURE_SECONDS / DAY} days`;
  if (!live || total <= MAX_EXPOSURE) return [summary];
  const problem =
    `the token plan unlocks ${total / COS} COS in the first ${EXPOSURE_SECONDS / DAY} days, but the limit is ` +
    `${MAX_EXPOSURE / COS}. Check that COS_START and RELEASE_START are not in the past, unlock less in ` +
    "ECOSYSTEM_RESERVE and AIRDROP_RESERVE, or choose longer schedules.";
  if (chainId === BSC_CHAIN_ID) report("COS_START", problem, TOKEN_PLAN_KEYS);
  return [summary, `caution: ${problem}`];
}

/** Formats an amount in wei of COS as a share of the supply, such as `6.9%`. */
export function percentOfSupply(amount: bigint): string {
  return `${(Number((amount * 1_000_000n) / COS_SUPPLY) / 10_000).toFixed(1)}%`;
}

/**
 * By default, the first phase releases half of the budget, and a change can move the other half into the second. If the
 * first phase starts late enough to be changed too, it can release the whole budget.
 */
function fastestRelease({ budget, start }: ReleaseParameters, deployedAt: bigint, at: bigint): bigint {
  const phases = start - deployedAt >= MIN_NOTICE_SECONDS ? 1n : 2n;
  return linear(budget, start, start + phases * PHASE_SECONDS, at);
}

/** Returns the part of `amount` that is released by the time `at`, at a constant rate from `start` to `end`. */
function linear(amount: bigint, start: bigint, end: bigint, at: bigint): bigint {
  if (at >= end) return amount;
  return at <= start ? 0n : (amount * (at - start)) / (end - start);
}

function sumOf<Name>(names: readonly Name[], amountOf: (name: Name) => bigint): bigint {
  return names.reduce((sum, name) => sum + amountOf(name), 0n);
}
