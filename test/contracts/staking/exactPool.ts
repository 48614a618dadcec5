/** A sum of fractions, exact: never rounded, never reduced. */
export interface Fraction {
  readonly numerator: bigint;
  readonly denominator: bigint;
}

const ZERO: Fraction = { numerator: 0n, denominator: 1n };

function gcd(a: bigint, b: bigint): bigint {
  while (b !== 0n) {
    const remainder = a % b;
    a = b;
    b = remainder;
  }
  return a;
}

/** `sum + numerator / divisor`; later denominators are multiples of earlier ones. */
function plus({ numerator, denominator }: Fraction, addend: bigint, divisor: bigint): Fraction {
  const factor = divisor / gcd(divisor, denominator % divisor);
  const common = denominator * factor;
  return { numerator: numerator * factor + addend * (common / divisor), denominator: common };
}

/** `scale · (later − earlier)`, rounded down. */
export function difference(later: Fraction, earlier: Fraction, scale: bigint): bigint {
  const numerator = later.numerator - earlier.numerator * (later.denominator / earlier.denominator);
  return (numerator * scale) / later.denominator;
}

export interface ExactPosition {
  readonly id: number;
  readonly weight: bigint;
  readonly amount: bigint;
  readonly from: bigint;
  readonly perWeightFrom: Fraction;
  readonly inverseFrom: Fraction;
  perWeightTo: Fraction | undefined;
  inverseTo: Fraction | undefined;
  to: bigint;
}

interface Expiry {
  readonly id: number;
  readonly at: bigint;
  readonly order: number;
}

const WEEK = 604_800n;

/**
 * Exact model of a pool: weights over time, the stream, and the earnings of each position, as exact fractions. Rates
 * are whole numbers, as in the contract.
 */
export class ExactPool {
  weight = 0n;
  /** Wei that the positions with weight have locked. */
  earning = 0n;
  rate = 0n;
  emissionEnd = 0n;
  undistributed = 0n;
  emitted = 0n;
  funded = 0n;
  idle = 0n;
  /** Number of additions, which bounds the contract's rounding error. */
  additions = 0n;
  perWeight = ZERO;
  inverse = ZERO;
  positions = new Map<number, ExactPosition>();
  weeks = new Map<bigint, { readonly inverse: Fraction; readonly idle: bigint }>();
  private expiries: Expiry[] = [];

  constructor(
    public time: bigint,
    /** Part of the rate that a pool with weight pays. */
    private readonly paidOf: (pool: ExactPool) => bigint,
  ) {}

  /** An independent copy of the pool. */
  copy(): ExactPool {
    const copy = Object.assign(new ExactPool(this.time, this.paidOf), this);
    copy.positions = new Map([...this.positions].map(([id, position]) => [id, { ...position }]));
    copy.weeks = new Map(this.weeks);
    return copy;
  }

  open(id: number, weight: bigint, end: bigint | undefined, order = 0, amount = weight): void {
    const { perWeight, inverse, time } = this;
    this.positions.set(id, {
      id,
      weight,
      amount,
      from: time,
      perWeightFrom: perWeight,
      inverseFrom: inverse,
      perWeightTo: undefined,
      inverseTo: undefined,
      to: 0n,
    });
    this.weight += weight;
    this.earning += amount;
    if (end !== undefined) this.expiries.push({ id, at: end, order });
  }

  /** Ends a position's weight now. */
  end(id: number): void {
    const position = this.positions.get(id)!;
    if (position.to !== 0n) return;
    position.to = this.time;
    position.perWeightTo = this.perWeight;
    position.inverseTo = this.inverse;
    this.weight -= position.weight;
    this.earning -= position.amount;
  }

  /** Lets time pass up to `now`, or until `steps` endings; true if it reached `now`. */
  advance(now: bigint, steps = Number.POSITIVE_INFINITY): boolean {
    for (let step = 0; ; step++) {
      const next = this.nextExpiry();
      if (next === undefined || next.at > now) break;
      if (step >= steps) return false;
      this.expiries = this.expiries.filter(({ id }) => id !== next.id);
      if (this.positions.get(next.id)!.to !== 0n) continue;
      this.pass(next.at);
      this.end(next.id);
    }
    this.pass(now);
    return true;
  }

  /** Number of endings that are over at `now`. */
  waiting(now: bigint): number {
    return this.expiries.filter(({ at }) => at <= now).length;
  }

  /** The rate after a funding now. */
  rateAfter(amount: bigint, newEnd: bigint): bigint {
    return this.pot(amount) / (newEnd - this.time);
  }

  fund(amount: bigint, newEnd: bigint): void {
    const pot = this.pot(amount);
    this.rate = this.rateAfter(amount, newEnd);
    this.emissionEnd = newEnd;
    this.undistributed += pot - this.rate * (newEnd - this.time);
    this.funded += amount;
  }

  paidRate(): bigint {
    return this.time < this.emissionEnd && this.weight !== 0n ? this.paidOf(this) : 0n;
  }

  unelapsed(): bigint {
    return this.time < this.emissionEnd ? this.rate * (this.emissionEnd - this.time) : 0n;
  }

  /** Earnings of a position, rounded down, and the number of wei by which the contract may be lower. */
  reward(id: number): { readonly exact: bigint; readonly slack: bigint } {
    const { weight, perWeightFrom, perWeightTo } = this.positions.get(id)!;
    const exact = difference(perWeightTo ?? this.perWeight, perWeightFrom, weight);
    return { exact, slack: 1n + (weight * this.additions) / 10n ** 27n };
  }

  private pot(amount: bigint): bigint {
    return amount + this.unelapsed();
  }

  private nextExpiry(): Expiry | undefined {
    return this.expiries.reduce<Expiry | undefined>((first, expiry) => {
      if (first === undefined || expiry.at < first.at) return expiry;
      if (expiry.at > first.at) return first;
      return expiry.order < first.order || (expiry.order === first.order && expiry.id < first.id) ? expiry : first;
    }, undefined);
  }

  /** Advances to `to`, at most to the next week's start or the end of the stream at a time. */
  private pass(to: bigint): void {
    while (this.time < to) {
      const nextWeek = (this.time / WEEK + 1n) * WEEK;
      let until = nextWeek < to ? nextWeek : to;
      if (this.time < this.emissionEnd && this.emissionEnd < until) until = this.emissionEnd;
      const elapsed = until - this.time;
      const streamed = this.time < this.emissionEnd ? this.rate * elapsed : 0n;
      const paid = this.paidRate() * elapsed;
      this.undistributed += streamed - paid;
      if (this.weight === 0n) {
        this.idle += elapsed;
      } else {
        this.emitted += paid;
        this.perWeight = plus(this.perWeight, paid, this.weight);
        this.inverse = plus(this.inverse, elapsed, this.weight);
        this.additions += 1n;
      }
      this.time = until;
      if (until % WEEK === 0n) this.weeks.set(until / WEEK, { inverse: this.inverse, idle: this.idle });
    }
  }
}
