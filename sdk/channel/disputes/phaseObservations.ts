import type { ChannelPhase } from "../channelStatus";

/** Phases in which no signed state leads to a newer one any more. */
const ENDING: ReadonlySet<ChannelPhase> = new Set(["cancelled", "disputed", "playing", "closed"]);

interface Observation {
  readonly phase: ChannelPhase;
  /** Time of the reading, by a monotonic clock. */
  readonly at: number;
}

/** The channel's phase on chain, as each endpoint said last. */
export class PhaseObservations {
  private readonly observations = new Map<object, Observation>();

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
    this.observations.set(endpoint, { phase, at: performance.now() });
  }

  /** True if every endpoint has said lately that the channel is open. */
  get isOpen(): boolean {
    const now = performance.now();
    return this.endpoints.every((endpoint) => {
      const observation = this.observations.get(endpoint);
      return observation?.phase === "open" && now - observation.at < this.validMs;
    });
  }

  /** True while there is a guard, and one of its endpoints has not said that the channel is closed or cancelled. */
  get needsGuard(): boolean {
    return this.endpoints.some((endpoint) => {
      const phase = this.observations.get(endpoint)?.phase;
      return phase !== "closed" && phase !== "cancelled";
    });
  }

  /** True if an endpoint says that the channel is in dispute or over. */
  get isEnding(): boolean {
    return [...this.observations.values()].some(({ phase }) => ENDING.has(phase));
  }
}
