/**
 * The batch rate limit, with which layer 1 bounds the execution work and the new state leaves that batches can add.
 * Each of the two limits is a clock that batches advance and that must not pass the current time. Mirrors
 * `contracts/layer2/BatchRateLimiter.sol`.
 */

/**
 * The amount of layer 1 time that the batch rate limit charges for each part of a batch. These rates are fixed at
 * deployment.
 */
export interface WorkRates {
  readonly batchMicros: bigint;
  readonly blobMicros: bigint;
  readonly segmentMicros: bigint;
  /** The amount of gas granted to game rules that is charged as one microsecond. */
  readonly gasPerMicro: bigint;
  /** The number of milliseconds charged to the leaf growth limit for each new state leaf. */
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

/** The constants of a rollup that its batch rate limit depends on. */
export interface RateLimitParams {
  readonly rates: WorkRates;
  readonly challengeSeconds: bigint;
}

/**
 * The state of the batch rate limit after a batch, as returned by `Rollup.rateLimitState`. It includes the gas and leaf
 * counters of that batch's state.
 */
export interface RateLimitState {
  readonly gas: bigint;
  readonly nextLeaf: bigint;
  /** The Unix time, in microseconds, up to which the budget for execution work has been used. */
  readonly busyUntil: bigint;
  /** The Unix time, in milliseconds, up to which the budget for new state leaves has been used. */
  readonly grownUntil: bigint;
}

/**
 * The quantities of a batch that the rate limit charges for. `gas` and `nextLeaf` are the counters of the state after
 * the batch.
 */
export interface BatchLoad {
  readonly gas: bigint;
  readonly nextLeaf: number;
  readonly entries: number;
  readonly segments: number;
  readonly blobs: number;
}

export const MICROS = 1_000_000n;
export const MILLIS = 1_000n;
const MAX_SAVED_WORK_SECONDS = 3_600n;
const MAX_SAVED_GROWTH_SECONDS = 7n * 86_400n;
const FREE_LEAVES_PER_ENTRY = 2;

const max = (a: bigint, b: bigint): bigint => (a > b ? a : b);

/**
 * Returns the maximum idle time that can be saved up and spent on work later, in microseconds. A batch that costs more
 * than this can never be posted.
 */
export function savedMicros(challengeSeconds: bigint): bigint {
  const [half, cap] = [(challengeSeconds * MICROS) / 2n, MAX_SAVED_WORK_SECONDS * MICROS];
  return half < cap ? half : cap;
}

/**
 * Returns the rate limit state after a batch that is posted at `now`, in Unix seconds. A counter that decreases is
 * charged nothing.
 */
export function charged(
  { rates, challengeSeconds }: RateLimitParams,
  before: RateLimitState,
  load: BatchLoad,
  now: bigint,
): RateLimitState {
  const nextLeaf = BigInt(load.nextLeaf);
  const data = rates.batchMicros + BigInt(load.blobs) * rates.blobMicros + BigInt(load.segments) * rates.segmentMicros;
  const rules = max(0n, load.gas - before.gas) / rates.gasPerMicro;
  const leaves = max(0n, nextLeaf - before.nextLeaf - BigInt(FREE_LEAVES_PER_ENTRY * load.entries));
  return {
    gas: load.gas,
    nextLeaf,
    busyUntil: max(before.busyUntil, now * MICROS - savedMicros(challengeSeconds)) + data + rules,
    grownUntil: max(before.grownUntil, (now - MAX_SAVED_GROWTH_SECONDS) * MILLIS) + leaves * rates.leafMillis,
  };
}

/** Returns true if layer 1 would accept, at the Unix time `now`, a batch that results in this rate limit state. */
export function isWithinRateLimit({ busyUntil, grownUntil }: RateLimitState, now: bigint): boolean {
  return busyUntil <= now * MICROS && grownUntil <= now * MILLIS;
}
