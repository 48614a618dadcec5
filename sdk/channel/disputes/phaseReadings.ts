import type { ChannelPhase } from "../channelStatus";

/** Phases in which no signed state leads to a newer one any more. */
const ENDING: ReadonlySet<ChannelPhase> = new Set(["cancelled", "disputed", "playing", "closed"]);

interface Reading {
  readonly phase: ChannelPhase;
  /** Time of the reading, by a monotonic clock. */
  readonly at: number;
}

/** The channel's phase on chain, as each endpoint said last. */
export class PhaseReadings {
  private readonly readings = new Map<object, Reading>();

  constructor(
    /** Endpoints that all have to say that the channel is open; none without a guard. */
    private readonly endpoints: readonly object[],
    /**
     * Time for which a reading counts. A peer that challenges right after it must leave enough time for an answer with
     * the states that were signed meanwhile.
     */
    private readonly validMs: number,
  ) {}

  note(endpoint: object, phase: ChannelPhase): void {
    this.readings.set(endpoint, { phase, at: performance.now() });
  }

  /** True if every endpoint has said lately that the channel is open. */
  get isOpen(): boolean {
    const now = performance.now();
    return this.endpoints.every((endpoint) => {
      const reading = this.readings.get(endpoint);
      return reading?.phase === "open" && now - reading.at < this.validMs;
    });
  }

  /** True while there is a guard, and one of its endpoints has not said that the channel is closed or cancelled. */
  get needsGuard(): boolean {
    return this.endpoints.some((endpoint) => {
      const phase = this.readings.get(endpoint)?.phase;
      return phase !== "closed" && phase !== "cancelled";
    });
  }

  /** True if an endpoint says that the channel is in dispute or over. */
  get isEnding(): boolean {
    return [...this.readings.values()].some(({ phase }) => ENDING.has(phase));
  }
}
