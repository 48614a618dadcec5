import { DIMENSIONS, type Dimension, type RequestSize } from "./logFilter";

/** The default limit of geth and Erigon for the addresses of a filter, and for the alternatives of one topic. */
const MAX_VALUES = 1_000;
/** A limit counts as found once the sizes that were accepted and rejected differ by at most this share. */
const PRECISION = 1 / 128;
/**
 * The numbers of pages after which a larger size is tried again, of which the last repeats. Some endpoints return the
 * same error for overload as for a request that is too large, so no reduction can be permanent.
 */
const PATIENCE = [8, 16, 32, 64, 128] as const;
const RETRY_FACTOR = 1.125;

/** A smaller size that an endpoint has accepted, or is likely to accept, after it rejected a larger one. */
export interface Reduction {
  readonly dimension: Dimension;
  readonly size: number;
  readonly rejected: number;
  /**
   * - `stated`: The size is the limit, or close to it.
   * - `guessed`: The limit lies between the two sizes, and is worth finding.
   * - `overload`: Sizes close to the limit would often time out, so none is tried.
   */
  readonly basis: "stated" | "guessed" | "overload";
}

/** Finds an endpoint's limit in one dimension by bisection. Each step is the size of a page that is needed anyway. */
class Limit {
  /** The size of the next request. */
  current: number;
  /** The largest size that the endpoint has accepted. */
  proven = 0;
  /** The size before the last attempt at a larger one. */
  private settled = 0;
  /** The smallest size that the endpoint has rejected. */
  private rejected = Infinity;
  /** A guess is often a round number that is exactly the limit, so the first step after one is small. */
  private step: "small" | "half" | "none" = "none";
  private pages = 0;
  private retries = 0;

  constructor(private readonly max: number) {
    this.current = max;
  }

  reduce({ size, rejected, basis }: Reduction): void {
    const isNew = size !== this.settled;
    if (isNew) this.retries = basis === "stated" ? PATIENCE.length : 0;
    if (basis === "overload" || basis === "stated") this.step = "none";
    else if (isNew) this.step = "small";
    this.current = size;
    this.settled = size;
    this.proven = Math.min(this.proven, size);
    this.rejected = rejected;
    this.pages = 0;
  }

  /** Counts a page of the current size that was accepted. Returns true if the next one is to be larger. */
  widen(): boolean {
    this.settled = this.current;
    this.current = Math.min(this.next(), this.max);
    return this.current > this.settled;
  }

  private next(): number {
    const { current } = this;
    if (current >= this.rejected) this.rejected = Infinity;
    if (this.rejected === Infinity) {
      this.step = "half";
      return 2 * current;
    }
    const smallest = Math.ceil(current * PRECISION);
    if (this.step !== "none" && current + smallest < this.rejected) {
      const size = this.step === "small" ? current + smallest : Math.ceil((current + this.rejected) / 2);
      this.step = "half";
      return size;
    }
    if (++this.pages < (PATIENCE[this.retries] ?? PATIENCE[4])) return current;
    this.retries += 1;
    this.step = "none";
    // If this size is accepted, the limit has risen.
    this.rejected = Math.ceil(current * RETRY_FACTOR);
    return this.rejected;
  }
}

/** The largest request that one RPC endpoint is believed to accept. */
export class LogLimits {
  /** The limit that was raised for the next page. It is the likeliest cause of a rejection. */
  widened: Dimension | undefined;
  private readonly limits: Readonly<Record<Dimension, Limit>>;

  constructor(maxBlocks: number) {
    this.limits = { blocks: new Limit(maxBlocks), addresses: new Limit(MAX_VALUES), topics: new Limit(MAX_VALUES) };
  }

  get current(): RequestSize {
    const { blocks, addresses, topics } = this.limits;
    return { blocks: blocks.current, addresses: addresses.current, topics: topics.current };
  }

  /** Returns the largest size in a dimension that the endpoint has accepted, or zero. */
  proven(dimension: Dimension): number {
    return this.limits[dimension].proven;
  }

  accepted(size: RequestSize): void {
    for (const each of DIMENSIONS) this.limits[each].proven = Math.max(this.proven(each), size[each]);
  }

  hasAccepted(size: RequestSize): boolean {
    return DIMENSIONS.every((each) => size[each] <= this.proven(each));
  }

  reduce(reduction: Reduction): void {
    this.limits[reduction.dimension].reduce(reduction);
    this.widened = undefined;
  }

  /** Counts a page that was read without a rejection, and raises at most one of the limits that it has reached. */
  succeeded(page: RequestSize): void {
    this.widened = DIMENSIONS.find((each) => page[each] >= this.limits[each].current && this.limits[each].widen());
  }
}
