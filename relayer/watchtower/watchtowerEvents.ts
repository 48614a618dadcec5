interface OfChannel {
  readonly chainId: bigint;
  readonly channelId: string;
}

/** All watchtower events; log and metrics handle them by exhaustive switch. */
export type WatchtowerEvent =
  | ({ readonly kind: "state_stored"; readonly version: bigint } & OfChannel)
  | { readonly kind: "state_rejected"; readonly code: string; readonly message: string }
  /** A challenge shows a state older than the stored one. */
  | ({ readonly kind: "stale_challenge"; readonly disputed: bigint; readonly version: bigint } & OfChannel)
  | ({ readonly kind: "responded"; readonly version: bigint; readonly transactionHash: string } & OfChannel)
  /** The contract rejected an answer, and not because it came too late. */
  | ({ readonly kind: "response_rejected"; readonly version: bigint; readonly reason: string } & OfChannel)
  /** The time to answer has passed, and an older state is final. */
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
