import { parseEther } from "ethers";
import { throwInvalid } from "../deploymentError";
import type { EnvironmentReader } from "./environment";
import type { AccountRules } from "./accounts";
import { DAY, isStart } from "./time";

/** COS that vests over time, and its beneficiary. */
export interface VestingParameters {
  /** The account that receives the vested COS. It cannot be changed later. */
  readonly beneficiary: string;
  /** The Unix time, in seconds, at which vesting starts. */
  readonly start: bigint;
  /** The number of seconds after `start` before which nothing can be released. */
  readonly cliff: bigint;
  /** The number of seconds after `start` at which everything has vested. */
  readonly duration: bigint;
}

export type VestingGroup = "contributors" | "advisors" | "investors";

/** The schedule on which the ecosystem vault releases COS to validators and their delegators, in seven phases. */
export interface ReleaseParameters {
  /** The maximum amount that all phases together release, in wei of COS. */
  readonly budget: bigint;
  /** The Unix time, in seconds, at which the first phase starts. */
  readonly start: bigint;
}

/** The parameters of the COS token on the home chain. */
export interface TokenParameters {
  readonly release: ReleaseParameters;
  readonly vesting: Readonly<Record<VestingGroup, VestingParameters>>;
}

/** One COS, in wei. */
export const COS = parseEther("1");

/** The total supply of COS, in wei. */
export const COS_SUPPLY = parseEther("1000000000");

/**
 * The initial allocation of COS from the white paper, in the order in which it is passed to the token's constructor.
 */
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
 * The default vesting schedules, in seconds. Contributors have a one-year cliff and vest over four years. Advisors and
 * investors have a 180-day cliff and vest over two years. The environment can override them.
 */
const VESTING: Readonly<Record<VestingGroup, Schedule>> = {
  contributors: { cliff: 365n * DAY, duration: 1_460n * DAY },
  advisors: { cliff: 180n * DAY, duration: 730n * DAY },
  investors: { cliff: 180n * DAY, duration: 730n * DAY },
};

/**
 * The longest allowed vesting duration, 20 years. A larger value is probably a typo, or was entered in seconds instead
 * of days.
 */
const MAX_DURATION = 7_305n * DAY;

/**
 * The default budget for validator rewards, which is half of the ecosystem vault's COS. The other half funds staking
 * rewards.
 */
const RELEASE_BUDGET = parseEther("250000000");

/**
 * The default vesting start on a local chain. It is far enough in the past that all cliffs have ended and there is COS
 * to release.
 */
export const LOCAL_START = 1_700_000_000n;

/**
 * Returns the token parameters for a local network. They are the live defaults, with one beneficiary for all groups.
 */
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

/**
 * Throws if a vesting or release schedule is implausible, or if the release budget exceeds the ecosystem vault's
 * allocation.
 */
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

/**
 * Reads a group's beneficiary and vesting schedule from settings such as `CONTRIBUTORS=0xAccount` and
 * `CONTRIBUTORS_VESTING=365:1460`. The two numbers are the cliff and the total duration, in days.
 */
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
