/** Layer 1's bounds on the work and the leaves that batches cause. Twin of `contracts/rollup/WorkClock.sol`. */

/** Time of layer 1 that a batch is charged; fixed at deployment. */
export interface WorkRates {
  readonly batchMicros: bigint;
  readonly blobMicros: bigint;
  readonly segmentMicros: bigint;
  /** Gas granted to rules per microsecond. */
  readonly gasPerMicro: bigint;
  /** Milliseconds of the growth clock per new leaf. */
  readonly leafMillis: bigint;
}

/** Default rates of a deployment. */
export const WORK_RATES: WorkRates = {
  batchMicros: 100_000n,
  blobMicros: 10_000n,
  segmentMicros: 1_750n,
  gasPerMicro: 20n,
  leafMillis: 490n,
};
