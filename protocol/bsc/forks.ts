/** A hard fork. It keeps every consensus parameter that it does not list. */
export interface Fork {
  readonly name: string;
  /** The activation time in Unix seconds. The fork applies to blocks with this timestamp or a later one. */
  readonly time: number;
  readonly epochLength?: number | undefined;
  readonly voteInterval?: number | undefined;
}

/** The consensus parameters that the light client depends on. */
export interface BscRules {
  /** The time from which these parameters apply, in Unix seconds. */
  readonly time: number;
  /** The number of blocks in a BSC epoch. The validator set is announced once per epoch. */
  readonly epochLength: number;
  /** Validators vote for every block whose number is a multiple of this (BEP-667). */
  readonly voteInterval: number;
}

/** A chain's consensus parameters in order of activation. The first entry applies from time 0. */
export type Schedule = readonly BscRules[];

/** BSC's parameters since the Maxwell hard fork. The turn length is not among them, as each epoch header states it. */
export const BSC_RULES: BscRules = { time: 0, epochLength: 1_000, voteInterval: 1 };

/**
 * The forks after Maxwell that this version supports, with their activation times on BSC and on its testnet. A time is
 * undefined until it is scheduled. Add a fork only if the off-chain EVM charges its gas costs, because the sequencer
 * posts gas limits under every fork in this list.
 */
const BSC_FORKS: readonly (readonly [fork: Omit<Fork, "time">, mainnet: number | undefined, testnet: number])[] = [
  [{ name: "Fermi" }, 1_768_357_800, 1_762_741_500],
  [{ name: "Mendel" }, 1_777_343_400, 1_774_319_400],
  [{ name: "Pasteur" }, 1_787_625_000, 1_784_601_000],
  [{ name: "Jenner" }, 1_796_697_000, 1_793_241_000],
  [{ name: "Hooke" }, undefined, 1_797_834_600],
];

/** Returns the forks that this version knows for a chain. The list is empty except for BSC and its testnet. */
export const builtInForks = (chainId: bigint): readonly Fork[] =>
  BSC_FORKS.flatMap(([fork, mainnet, testnet]) => {
    const time = chainId === 56n ? mainnet : chainId === 97n ? testnet : undefined;
    return time === undefined ? [] : { ...fork, time };
  });

/**
 * Builds the schedule of a chain.
 * @param forks The chain's forks in order of activation.
 * @param epochLength The epoch length before the first of them.
 */
export function scheduleOf(forks: readonly Fork[] = [], epochLength = BSC_RULES.epochLength): Schedule {
  let rules = { ...BSC_RULES, epochLength };
  return [
    rules,
    ...forks.map(({ time, epochLength = rules.epochLength, voteInterval = rules.voteInterval }) => {
      rules = { time, epochLength, voteInterval };
      return rules;
    }),
  ];
}

/** Returns the vote interval of a block with this timestamp, in Unix seconds. */
export const voteIntervalAt = (schedule: Schedule, time: number): number =>
  (schedule.findLast((rules) => rules.time <= time) ?? BSC_RULES).voteInterval;

/** How long after a fork the previous epoch length may still be in use, in seconds. This covers several epochs. */
const SWITCH_SECONDS = 3_600;

/**
 * Returns every epoch length that may apply to a block with this timestamp or to a later one.
 *
 * BSC does not switch at the activation time itself. It keeps the old length until the first block whose number is a
 * multiple of the new one and whose parent belongs to the fork, so both lengths are possible for a while.
 */
export const epochLengthsFrom = (schedule: Schedule, time: number): readonly number[] =>
  schedule.flatMap(({ epochLength }, at) =>
    (schedule[at + 1]?.time ?? Infinity) + SWITCH_SECONDS > time ? epochLength : [],
  );

/** Returns the smallest block number whose multiples are epoch headers under all parameters of a schedule. */
export function commonEpochLength(schedule: Schedule): number {
  const divisor = (a: number, b: number): number => (b === 0 ? a : divisor(b, a % b));
  return schedule.reduce((common, { epochLength }) => (common * epochLength) / divisor(common, epochLength), 1);
}
