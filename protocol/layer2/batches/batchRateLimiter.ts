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
  /** The units of work (see `work.ts`) that are charged as one microsecond. A call to rules adds its gas limit. */
  readonly gasPerMicro: bigint;
  /** The number of milliseconds charged to the leaf growth limit for each new state leaf. */
  readonly leafMillis: bigint;
}

/**
 * The rates of every deployment. A validator with two cores of a 2.0 GHz Intel Xeon needs at most half of the time that
 * they charge, which `npm run bench -- layer2` measures. After changing them, run that benchmark and
 * `npm run snapshot -- gas capacity`.
 */
export const WORK_RATES: WorkRates = {
  batchMicros: 50_000n,
  blobMicros: 16_000n,
  segmentMicros: 300n,
  gasPerMicro: 9n,
  leafMillis: 490n,
};

/** The constants of a rollup that its batch rate limit depends on. */
export interface RateLimitParams {
  readonly rates: WorkRates;
  readonly challengeSeconds: bigint;
}

/**
 * The state of the batch rate limit after a batch, as returned by `Rollup.rateLimitState`. It includes the work and leaf
 * counters of that batch's state.
 */
export interface RateLimitState {
  readonly work: bigint;
  readonly nextLeaf: bigint;
  /** The Unix time, in microseconds, up to which the budget for execution work has been used. */
  readonly busyUntil: bigint;
  /** The Unix time, in milliseconds, up to which the budget for new state leaves has been used. */
  readonly grownUntil: bigint;
}

/**
 * The quantities of a batch that the rate limit charges for. `work` and `nextLeaf` are the counters of the state after
 * the batch.
 */
export interface BatchLoad {
  readonly work: bigint;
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
  const half = (challengeSeconds * MICROS) / 2n;
  const cap = MAX_SAVED_WORK_SECONDS * MICROS;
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
  const execution = max(0n, load.work - before.work) / rates.gasPerMicro;
  const leaves = max(0n, nextLeaf - before.nextLeaf - BigInt(FREE_LEAVES_PER_ENTRY * load.entries));
  return {
    work: load.work,
    nextLeaf,
    busyUntil: max(before.busyUntil, now * MICROS - savedMicros(challengeSeconds)) + data + execution,
    grownUntil: max(before.grownUntil, (now - MAX_SAVED_GROWTH_SECONDS) * MILLIS) + leaves * rates.leafMillis,
  };
}

/** Returns true if layer 1 would accept, at the Unix time `now`, a batch that results in this rate limit state. */
export function isWithinRateLimit({ busyUntil, grownUntil }: RateLimitState, now: bigint): boolean {
  return busyUntil <= now * MICROS && grownUntil <= now * MILLIS;
}
