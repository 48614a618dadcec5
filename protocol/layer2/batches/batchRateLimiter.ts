/** Layer 1's bounds on the work and the leaves that batches cause. Twin of `contracts/layer2/BatchRateLimiter.sol`. */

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

/** A rollup's constants that its clocks depend on. */
export interface RateLimitParams {
  readonly rates: WorkRates;
  readonly challengeSeconds: bigint;
}

/** The clocks after a batch, with the counters of its state: the answer of `Rollup.rateLimitState`. */
export interface RateLimitState {
  readonly gas: bigint;
  readonly nextLeaf: bigint;
  /** The work clock, in Unix microseconds. */
  readonly busyUntil: bigint;
  /** The growth clock, in Unix milliseconds. */
  readonly grownUntil: bigint;
}

/** The parts of a batch that are charged. `gas` and `nextLeaf` are those of the state after it. */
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

/** Idle time that can be spent later as work. A batch that costs more can never be posted. */
export function savedMicros(challengeSeconds: bigint): bigint {
  const [half, cap] = [(challengeSeconds * MICROS) / 2n, MAX_SAVED_WORK_SECONDS * MICROS];
  return half < cap ? half : cap;
}

/** Returns the clocks after a batch that is posted at `now`, in Unix seconds. A counter that falls costs nothing. */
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

/** True if layer 1 accepts, at `now`, a batch that leads to these clocks. */
export function isWithinRateLimit({ busyUntil, grownUntil }: RateLimitState, now: bigint): boolean {
  return busyUntil <= now * MICROS && grownUntil <= now * MILLIS;
}
