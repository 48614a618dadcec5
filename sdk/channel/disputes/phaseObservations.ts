import type { ChannelPhase } from "../channelStatus";

/** The on-chain phases in which participants no longer sign new states. */
const ENDING: ReadonlySet<ChannelPhase> = new Set(["cancelled", "disputed", "playing", "closed"]);

interface Observation {
  readonly phase: ChannelPhase;
  /** When the phase was observed, in milliseconds on a monotonic clock. */
  readonly at: number;
}

/** Tracks the channel's on-chain phase as most recently reported by each RPC endpoint. */
export class PhaseObservations {
  private readonly observations = new Map<object, Observation>();

  constructor(
    /** The RPC endpoints that must all report the channel as open. The list is empty if the client has no guard. */
    private readonly endpoints: readonly object[],
    /**
     * How long an observation stays valid, in milliseconds. If a peer starts a dispute right after an observation, this
     * participant may keep signing for this long. Enough of the challenge period must then remain to respond with those
     * newer states.
     */
    private readonly validMs: number,
  ) {}

  note(endpoint: object, phase: ChannelPhase): void {
    this.observations.set(endpoint, { phase, at: performance.now() });
  }

  /** True if every RPC endpoint has reported the channel as open within the last `validMs`. */
  get isOpen(): boolean {
    const now = performance.now();
    return this.endpoints.every((endpoint) => {
      const observation = this.observations.get(endpoint);
      return observation?.phase === "open" && now - observation.at < this.validMs;
    });
  }

  /**
   * True while at least one of the guard's RPC endpoints has not reported the channel as closed or cancelled. It is
   * always false without a guard.
   */
  get needsGuard(): boolean {
    return this.endpoints.some((endpoint) => {
      const phase = this.observations.get(endpoint)?.phase;
      return phase !== "closed" && phase !== "cancelled";
    });
  }

  /** True if any RPC endpoint reports that the channel is in dispute, closed or cancelled. */
  get isEnding(): boolean {
    return [...this.observations.values()].some(({ phase }) => ENDING.has(phase));
  }
}
