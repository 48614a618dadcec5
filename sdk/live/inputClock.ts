import { TICK_MS } from "../../protocol/game/live";

/** The number of recent inputs whose delays are remembered. */
const SAMPLES = 40;
/** The share of recent inputs that would have arrived in time with the estimate, before the margin is added. */
const IN_TIME_SHARE = 0.9;
/** The margin that is added to the estimate, in ticks. */
const MARGIN_TICKS = 0.25;
/** The number of newest samples that show the present delay. */
const NEWEST_SAMPLES = 3;
/** How far samples must have exceeded the present delay to count as a fault, in ticks. */
const FAULT_TICKS = 1.5;
/** The longest delay that a resent packet explains, in ticks. Anything longer is a stall. */
const RESEND_TICKS = 9;

/**
 * Estimates the first tick for which an input that is sent now will reach the referee in time. It needs no synchronized
 * clocks, because each frame echoes the newest stamp that the referee has received.
 */
export class InputClock {
  /** The stamps that the referee has not echoed yet, with the local times at which they were sent. */
  private inFlight: { readonly stamp: number; readonly sentAt: number }[] = [];
  /** For each recent input, the last tick that it missed, minus the local time in ticks at which it was sent. */
  private readonly samples: number[] = [];
  private offset: number | undefined;

  /** Records that an input with a new stamp was sent at the local time `now`, in milliseconds. */
  sent(stamp: number, now: number): void {
    this.inFlight.push({ stamp, sentAt: now });
  }

  /** Records that the inputs up to `stamp` reached the referee before it sealed `tick`. */
  echoed(stamp: number, tick: number): void {
    const arrived = this.inFlight.filter((input) => input.stamp <= stamp);
    if (arrived.length === 0) return;
    this.inFlight = this.inFlight.slice(arrived.length);
    // Inputs that a stall has held up arrive together, and count as one sample.
    const spanMs = (arrived.at(-1)?.sentAt ?? 0) - (arrived[0]?.sentAt ?? 0);
    const counted = spanMs > RESEND_TICKS * TICK_MS ? arrived.slice(-1) : arrived;
    for (const { sentAt } of counted) this.samples.push(tick - 1 - sentAt / TICK_MS);
    this.samples.splice(0, this.samples.length - SAMPLES);

    const sorted = withoutPastFaults(this.samples).sort((a, b) => a - b);
    const usual = sorted[Math.floor(IN_TIME_SHARE * sorted.length)] ?? 0;
    // A sample is up to one tick too low, depending on where in a tick the input arrived. More samples correct that.
    this.offset = usual + MARGIN_TICKS + 1 / sorted.length;
  }

  /** Returns the tick with which to stamp an input at the local time `now`, or `undefined` before the first echo. */
  tickAt(now: number): number | undefined {
    return this.offset === undefined ? undefined : Math.ceil(now / TICK_MS + this.offset);
  }
}

/**
 * Leaves out the faults that are over and say nothing about the next input: every stall, and a shorter fault if it is
 * the only one. Short faults that recur are the packet loss of a link, so the estimate must allow for them.
 */
function withoutPastFaults(samples: readonly number[]): number[] {
  const present = Math.max(...samples.slice(-NEWEST_SAMPLES));
  const excessOf = (run: readonly number[]): number => Math.max(...run) - present;
  const runs = splitAt(present, samples);
  const withoutStalls = runs.filter((run) => excessOf(run) <= RESEND_TICKS);
  const faults = withoutStalls.filter((run) => excessOf(run) > FAULT_TICKS);
  return withoutStalls.filter((run) => faults.length > 1 || run !== faults[0]).flat();
}

/** Splits samples into runs that are either all above a level, or all at or below it. */
function splitAt(level: number, samples: readonly number[]): number[][] {
  const runs: number[][] = [];
  let wasAbove: boolean | undefined;
  for (const sample of samples) {
    const isAbove = sample > level;
    if (isAbove !== wasAbove) runs.push([]);
    runs.at(-1)?.push(sample);
    wasAbove = isAbove;
  }
  return runs;
}
