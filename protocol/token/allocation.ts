/** `Allocation` of `IDistributions`: `start` is in Unix seconds, `duration` and `cliff` are seconds from then. */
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
