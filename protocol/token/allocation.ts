/** An account's initial token balance. Mirrors `QSCHolding` in `IQSC`. */
export interface Holding {
  readonly account: string;
  readonly amount: bigint;
}

/**
 * A vesting token allocation. Mirrors `Allocation` in `IDistributions`. `start` is a Unix time in seconds, and
 * `duration` and `cliff` are measured in seconds from `start`.
 */
export interface Allocation {
  readonly label: string;
  readonly beneficiary: string;
  readonly amount: bigint;
  readonly start: number;
  readonly duration: number;
  readonly cliff: number;
}

/** Returns the part of an allocation that has not vested at `time`, as `Vesting` computes it. */
export function lockedAt({ amount, start, duration, cliff }: Allocation, time: number): bigint {
  if (time < start + cliff) return amount;
  return time >= start + duration ? 0n : amount - (amount * BigInt(time - start)) / BigInt(duration);
}
