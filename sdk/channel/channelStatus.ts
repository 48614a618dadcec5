import type { CHANNEL_PHASE } from "../../protocol/game/channel";

export type ChannelPhase = keyof typeof CHANNEL_PHASE;

/** A channel's status in the contract. */
export interface ChannelStatus {
  readonly phase: ChannelPhase;
  /** Version of the disputed state. */
  readonly version: bigint;
  /** Unix seconds. While disputed: last second for a newer state. While playing: last second for the move. */
  readonly deadline: bigint;
  /** Unix seconds: last second in which moves can be played or expired. */
  readonly end: bigint;
  readonly stateHash: string;
}
