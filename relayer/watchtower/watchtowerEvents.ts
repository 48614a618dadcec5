interface OfChannel {
  readonly chainId: bigint;
  readonly channelId: string;
}

/** All watchtower events; log and metrics handle them by exhaustive switch. */
export type WatchtowerEvent =
  | ({ readonly kind: "state_stored"; readonly version: bigint } & OfChannel)
  | { readonly kind: "state_rejected"; readonly code: string; readonly message: string }
  /** A channel was challenged on chain with a state that is older than the one that the watchtower has stored. */
  | ({ readonly kind: "stale_challenge"; readonly disputed: bigint; readonly version: bigint } & OfChannel)
  | ({ readonly kind: "responded"; readonly version: bigint; readonly transactionHash: string } & OfChannel)
  /**
   * The contract rejected the watchtower's response to a challenge for a reason other than a missed deadline, or the
   * channel has reached the watchtower's limit on responses.
   */
  | ({ readonly kind: "response_rejected"; readonly version: bigint; readonly reason: string } & OfChannel)
  /** The challenge period has ended, and a state older than the stored one has become final. */
  | ({ readonly kind: "response_missed"; readonly disputed: bigint; readonly version: bigint } & OfChannel)
  | ({ readonly kind: "forgotten" } & OfChannel)
  | { readonly kind: "polled"; readonly chainId: bigint; readonly watched: number }
  | {
      readonly kind: "failed";
      readonly chainId: bigint;
      readonly channelId?: string;
      readonly error: unknown;
      readonly retryInMs?: number;
    };

export type EmitWatchtower = (event: WatchtowerEvent) => void;
