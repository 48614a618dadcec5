import { parseEther } from "ethers";
import { DAY } from "../../protocol/durations";
import { parseTime } from "../../protocol/input/time";
import { wholeTokens, type EnvironmentReader } from "./environment";
import type { AccountRules } from "./accounts";
import type { Report } from "./problems";

/** The earliest plausible start time, the year 2020. An earlier value is probably a typo. */
const MIN_START = 1_577_836_800n;
/** The latest plausible start time, the year 2100. A later value is probably in milliseconds, or a typo. */
const MAX_START = 4_102_444_800n;

/** Returns true if `seconds` is a plausible start time, as a Unix timestamp in seconds. */
function isStart(seconds: bigint): boolean {
  return seconds >= MIN_START && seconds <= MAX_START;
}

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

/** The schedule on which COS is released to validators and their delegators, in seven phases. */
export interface ReleaseParameters {
  /** The maximum amount that all phases together release, in wei of COS. */
  readonly budget: bigint;
  /** The Unix time, in seconds, at which the first phase starts. */
  readonly start: bigint;
}

/** The rewards of a staking pool. They stream from the handover until `start + duration`. */
export interface StreamParameters {
  /** The total rewards, in wei of COS. If it is 0, the deployment does not fund the pool. */
  readonly amount: bigint;
  /** The Unix time, in seconds, from which the duration is counted. */
  readonly start: bigint;
  readonly duration: bigint;
}

/** The staking pools that get a reward stream: BNB staking (nodes) and COS staking. */
export const STREAMS = ["nodes", "cos"] as const;
export type Stream = (typeof STREAMS)[number];

/** The COS that the treasurer can spend from a vault. */
export interface ReserveParameters {
  /** The amount that stays in the vault at the deployment, in wei of COS. */
  readonly unlocked: bigint;
  /** The amount that vests linearly into the vault, in wei of COS. */
  readonly vesting: bigint;
  /** The Unix time, in seconds, at which vesting starts. */
  readonly start: bigint;
  /** The number of seconds after `start` at which everything has vested. */
  readonly duration: bigint;
}

export const RESERVES = ["ecosystem", "airdrop"] as const;
export type Reserve = (typeof RESERVES)[number];

/** The token plan, which assigns the whole supply of COS on the home chain. */
export interface TokenParameters {
  readonly release: ReleaseParameters;
  readonly streams: Readonly<Record<Stream, StreamParameters>>;
  readonly reserves: Readonly<Record<Reserve, ReserveParameters>>;
  readonly vesting: Readonly<Record<VestingGroup, VestingParameters>>;
}

/** One COS, in wei. */
export const COS = parseEther("1");

/** The total supply of COS, in wei. */
export const COS_SUPPLY = parseEther("1000000000");

/** The initial allocation of COS, in the order in which it is passed to the token's constructor. */
export const COS_SHARES = [
  { holder: "EcosystemVault", bps: 5_000n },
  { holder: "ContributorsVesting", bps: 1_500n },
  { holder: "AdvisorsVesting", bps: 500n },
  { holder: "InvestorsVesting", bps: 1_000n },
  { holder: "AirdropVault", bps: 2_000n },
] as const;

export const VESTING_GROUPS: readonly VestingGroup[] = ["contributors", "advisors", "investors"];

const GROUP_WALLETS = {
  contributors: "ContributorsVesting",
  advisors: "AdvisorsVesting",
  investors: "InvestorsVesting",
} as const;

/** Returns the amount that the token's constructor mints to a contract, in wei of COS. */
export function shareOf(holder: (typeof COS_SHARES)[number]["holder"]): bigint {
  return (COS_SUPPLY * (COS_SHARES.find((share) => share.holder === holder)?.bps ?? 0n)) / 10_000n;
}

/** Returns the amount that vests to a group, in wei of COS. */
export function groupShareOf(group: VestingGroup): bigint {
  return shareOf(GROUP_WALLETS[group]);
}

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

/** The default budget for validator rewards, which is half of the ecosystem's allocation. */
const RELEASE_BUDGET = parseEther("250000000");

export const STREAM_KEYS = { nodes: "NODE_REWARDS", cos: "COS_STAKING_REWARDS" } as const;
const RESERVE_KEYS = { ecosystem: "ECOSYSTEM_RESERVE", airdrop: "AIRDROP_RESERVE" } as const;
const REWARD_KEYS = ["RELEASE_BUDGET", ...Object.values(STREAM_KEYS)];

/** The settings that determine how much COS is unlocked at a given time. */
export const TOKEN_PLAN_KEYS: readonly string[] = [
  "COS_START",
  "RELEASE_START",
  ...REWARD_KEYS,
  ...Object.values(RESERVE_KEYS),
  ...VESTING_GROUPS.map((group) => `${group.toUpperCase()}_VESTING`),
];

/** The default staking rewards, in whole COS. The two pools share them 60 to 40, as they share revenue. */
const DEFAULT_STREAMS = {
  nodes: { amount: 90_000_000n, days: 2_920n },
  cos: { amount: 60_000_000n, days: 2_920n },
} as const;

/** The default reserves, in whole COS. A fifth of each is available at launch, and the rest vests over four years. */
const DEFAULT_RESERVES = {
  ecosystem: { unlocked: 20_000_000n, vesting: 80_000_000n, days: 1_460n },
  airdrop: { unlocked: 40_000_000n, vesting: 160_000_000n, days: 1_460n },
} as const;

/**
 * The default vesting start on a local chain. It is far enough in the past that all cliffs have ended and there is COS
 * to release.
 */
export const LOCAL_START = 1_700_000_000n;

/**
 * Returns the token parameters for a local network. Everything in the vaults except the validator rewards is unlocked,
 * so that it can fund a faucet and the staking pools. All vesting groups have the same beneficiary.
 */
export function localToken(beneficiary: string, start: bigint): TokenParameters {
  const stream = { amount: 0n, start, duration: DAY };
  const reserve = (unlocked: bigint): ReserveParameters => ({ unlocked, vesting: 0n, start, duration: DAY });
  return {
    streams: { nodes: stream, cos: stream },
    reserves: {
      ecosystem: reserve(shareOf("EcosystemVault") - RELEASE_BUDGET),
      airdrop: reserve(shareOf("AirdropVault")),
    },
    vesting: forEachGroup((group) => ({ beneficiary, start, ...VESTING[group] })),
    release: { budget: RELEASE_BUDGET, start },
  };
}

export function readToken(read: EnvironmentReader): TokenParameters {
  return {
    vesting: forEachGroup((group) => readVesting(read, group, VESTING[group])),
    streams: { nodes: readStream(read, "nodes"), cos: readStream(read, "cos") },
    reserves: { ecosystem: readReserve(read, "ecosystem"), airdrop: readReserve(read, "airdrop") },
    release: {
      budget: read.integer("RELEASE_BUDGET", RELEASE_BUDGET / COS, wholeTokens("COS")) * COS,
      start: read.integer("RELEASE_START", readStart(read), parseTime),
    },
  };
}

/** Reports implausible schedules, and a plan that does not assign exactly the whole supply. */
export function validateToken(token: TokenParameters, accounts: AccountRules, report: Report): void {
  const { vesting, release } = token;
  for (const group of VESTING_GROUPS) {
    const { beneficiary, start, cliff, duration } = vesting[group];
    const key = group.toUpperCase();
    accounts.require(key, beneficiary);
    if (!isStart(start)) report("COS_START", `must be a Unix timestamp in seconds, but is ${start}.`);
    if (duration > MAX_DURATION) {
      report(`${key}_VESTING`, `must last at most ${MAX_DURATION / DAY} days, but lasts ${duration / DAY} days.`);
    }
    if (duration === 0n || cliff > duration) {
      report(
        `${key}_VESTING`,
        `has a cliff of ${cliff} s and a duration of ${duration} s. The duration must be above 0 and at least ` +
          `as long as the cliff.`,
      );
    }
  }
  const { budget, start } = release;
  const max = shareOf("EcosystemVault");
  if (budget > max) {
    report(
      "RELEASE_BUDGET",
      `is ${budget / COS}, which is out of range. Enter whole COS, up to the ${max / COS} that the ecosystem ` +
        `vault holds.`,
    );
  }
  if (!isStart(start)) report("RELEASE_START", `must be a Unix timestamp in seconds, but is ${start}.`);
  validatePlan(token, report);
}

function validatePlan({ release, streams, reserves }: TokenParameters, report: Report): void {
  const rewards = release.budget + streams.nodes.amount + streams.cos.amount;
  const parts = {
    ecosystem: { others: rewards, share: shareOf("EcosystemVault"), dependsOn: REWARD_KEYS },
    airdrop: { others: 0n, share: shareOf("AirdropVault"), dependsOn: [] },
  };
  for (const name of RESERVES) {
    const { others, share, dependsOn } = parts[name];
    const sum = others + reserves[name].unlocked + reserves[name].vesting;
    if (sum === share) continue;
    const including = others === 0n ? "" : ` together with RELEASE_BUDGET, ${Object.values(STREAM_KEYS).join(" and ")}`;
    report(
      RESERVE_KEYS[name],
      `adds up to ${sum / COS} COS${including}, but the ${name} allocation is ${share / COS}. Change the amounts so ` +
        "that they assign exactly that much.",
      dependsOn,
    );
  }
  // The sums come first, because a wrong duration would otherwise hide a wrong amount in the same setting.
  for (const name of STREAMS) requireDuration(STREAM_KEYS[name], streams[name].duration, report);
  for (const name of RESERVES) requireDuration(RESERVE_KEYS[name], reserves[name].duration, report);
}

function requireDuration(key: string, duration: bigint, report: Report): void {
  if (duration > 0n && duration <= MAX_DURATION) return;
  report(key, `must last from 1 to ${MAX_DURATION / DAY} days, but lasts ${duration / DAY} days.`);
}

/** Reads a setting such as `NODE_REWARDS=90000000:2920`, which is an amount in whole COS and a duration in days. */
function readStream(read: EnvironmentReader, name: Stream): StreamParameters {
  const { amount, days } = read.integers(STREAM_KEYS[name], "amount", "days") ?? DEFAULT_STREAMS[name];
  return { amount: amount * COS, start: readStart(read), duration: days * DAY };
}

/** Reads a setting such as `AIRDROP_RESERVE=40000000:160000000:1460`, with two amounts in whole COS and the days. */
function readReserve(read: EnvironmentReader, name: Reserve): ReserveParameters {
  const { unlocked, vesting, days } =
    read.integers(RESERVE_KEYS[name], "unlocked", "vesting", "days") ?? DEFAULT_RESERVES[name];
  return { unlocked: unlocked * COS, vesting: vesting * COS, start: readStart(read), duration: days * DAY };
}

function readStart(read: EnvironmentReader): bigint {
  return read.integer("COS_START", "the Unix timestamp, in seconds, at which vesting starts", parseTime);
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
