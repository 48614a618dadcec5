import type { CHANNEL_PHASE } from "../../protocol/game/channel";

/** The name of a channel's on-chain phase. `CHANNEL_PHASE` explains each one. */
export type ChannelPhase = keyof typeof CHANNEL_PHASE;

/** A channel's status in the `StateChannels` contract. All fields except `phase` describe a dispute. */
export interface ChannelStatus {
  /** The channel's phase. See `CHANNEL_PHASE`. */
  readonly phase: ChannelPhase;
  /** The version of the disputed state. */
  readonly version: bigint;
  /**
   * In the `disputed` phase, the last Unix second for submitting a newer state. In the `playing` phase, the last Unix
   * second for the current move.
   */
  readonly deadline: bigint;
  /** The last Unix second in which a move can be played or timed out on chain. */
  readonly end: bigint;
  /** The EIP-712 struct hash of the disputed state, including any moves that were played on chain. */
  readonly stateHash: string;
}
