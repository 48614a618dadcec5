import { parseEther } from "ethers";
import { throwInvalid } from "../deploymentError";
import type { EnvironmentReader } from "./environment";
import type { AccountRules } from "./accounts";
import { DAY, isStart } from "./time";

/** COS that vests over time, and its beneficiary. */
export interface VestingParameters {
  /** Receives it; for good. */
  readonly beneficiary: string;
  /** Unix seconds from which time counts. */
  readonly start: bigint;
  /** Seconds from the start before which nothing is released. */
  readonly cliff: bigint;
  /** Seconds from the start after which everything is. */
  readonly duration: bigint;
}

export type VestingGroup = "contributors" | "advisors" | "investors";

/** COS that the ecosystem's vault gives to the validators and their delegators over seven phases. */
export interface ReleaseParameters {
  /** Most that all phases give, in wei. */
  readonly budget: bigint;
  /** Unix seconds from which the first phase counts. */
  readonly start: bigint;
}

/** COS, on the home chain. */
export interface TokenParameters {
  readonly release: ReleaseParameters;
  readonly vesting: Readonly<Record<VestingGroup, VestingParameters>>;
}

/** One COS, in wei. */
export const COS = parseEther("1");

/** All of COS, in wei. */
export const COS_SUPPLY = parseEther("1000000000");

/** First holders of COS: the white paper's table, in the order of the token's constructor. */
export const COS_SHARES = [
  { holder: "EcosystemVault", bps: 5_000n },
  { holder: "ContributorsVesting", bps: 1_500n },
  { holder: "AdvisorsVesting", bps: 500n },
  { holder: "InvestorsVesting", bps: 1_000n },
  { holder: "AirdropVault", bps: 2_000n },
] as const;

export const VESTING_GROUPS: readonly VestingGroup[] = ["contributors", "advisors", "investors"];

type Schedule = Pick<VestingParameters, "cliff" | "duration">;

/**
 * Seconds. Contributors stay for a year to receive anything and for four to receive all; advisors and investors have half
 * of that. The environment may say otherwise.
 */
const VESTING: Readonly<Record<VestingGroup, Schedule>> = {
  contributors: { cliff: 365n * DAY, duration: 1_460n * DAY },
  advisors: { cliff: 180n * DAY, duration: 730n * DAY },
  investors: { cliff: 180n * DAY, duration: 730n * DAY },
};

/** 20 years: more is seconds, or a slip. */
const MAX_DURATION = 7_305n * DAY;

/** Half of the ecosystem's COS, for the validators; the other half funds the stakers. */
const RELEASE_BUDGET = parseEther("250000000");

/** In the past of any clock, so that the cliffs are over and something is to be released. */
export const LOCAL_START = 1_700_000_000n;

/** As on a live network, for one beneficiary. */
export function localToken(beneficiary: string, start: bigint): TokenParameters {
  return {
    vesting: forEachGroup((group) => ({ beneficiary, start, ...VESTING[group] })),
    release: { budget: RELEASE_BUDGET, start },
  };
}

export function readToken(read: EnvironmentReader): TokenParameters {
  return {
    vesting: forEachGroup((group) => readVesting(read, group, VESTING[group])),
    release: {
      budget: read.integer("RELEASE_BUDGET", RELEASE_BUDGET / COS) * COS,
      start: read.integer("RELEASE_START", readStart(read)),
    },
  };
}

/** Refuses schedules that could not be meant, and a budget that is not there. */
export function validateToken({ vesting, release }: TokenParameters, accounts: AccountRules): void {
  for (const group of VESTING_GROUPS) {
    const { beneficiary, start, cliff, duration } = vesting[group];
    const key = group.toUpperCase();
    accounts.require(key, beneficiary);
    if (!isStart(start)) throwInvalid("COS_START", `must be a Unix timestamp in seconds, but is ${start}.`);
    if (duration > MAX_DURATION) {
      throwInvalid(`${key}_VESTING`, `must last at most ${MAX_DURATION / DAY} days, but lasts ${duration / DAY} days.`);
    }
    if (duration === 0n || cliff > duration) {
      throwInvalid(
        `${key}_VESTING`,
        `has a cliff of ${cliff} s and a duration of ${duration} s. The duration must be above 0 and at least ` +
          `as long as the cliff.`,
      );
    }
  }
  const { budget, start } = release;
  const max = (COS_SUPPLY * 5_000n) / 10_000n;
  if (budget > max) {
    throwInvalid(
      "RELEASE_BUDGET",
      `is ${budget / COS}, which is out of range. Enter whole COS, up to the ${max / COS} that the ecosystem ` +
        `vault holds.`,
    );
  }
  if (!isStart(start)) throwInvalid("RELEASE_START", `must be a Unix timestamp in seconds, but is ${start}.`);
}

function readStart(read: EnvironmentReader): bigint {
  return read.integer("COS_START", "the Unix timestamp, in seconds, at which vesting starts");
}

/** `CONTRIBUTORS=0xAccount`, `CONTRIBUTORS_VESTING=365:1460` (days of the cliff and of the whole) */
function readVesting(read: EnvironmentReader, group: VestingGroup, usual: Schedule): VestingParameters {
  const key = group.toUpperCase();
  const beneficiary = read.address(key, `the account that receives the vested COS of the ${group}`);
  const start = readStart(read);
  const days = read.integers(`${key}_VESTING`, "cliffDays", "durationDays");
  if (days === undefined) return { beneficiary, start, ...usual };
  return { beneficiary, start, cliff: days.cliffDays * DAY, duration: days.durationDays * DAY };
}

function forEachGroup<Value>(of: (group: VestingGroup) => Value): Readonly<Record<VestingGroup, Value>> {
  return { contributors: of("contributors"), advisors: of("advisors"), investors: of("investors") };
}
