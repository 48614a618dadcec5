import { CHANNEL_PHASE } from "../../protocol/game/channel";

/** State of a channel on chain. */
export interface ChannelView {
  readonly phase: bigint;
  /** Version of the disputed state. */
  readonly version: bigint;
  /** Unix seconds; last one in which an answer counts during a dispute. */
  readonly deadline: bigint;
}

export const isPhase = (view: ChannelView, phase: keyof typeof CHANNEL_PHASE): boolean =>
  view.phase === BigInt(CHANNEL_PHASE[phase]);

/** Name of a phase, for error messages. */
export function phaseName({ phase }: ChannelView): string {
  const found = Object.entries(CHANNEL_PHASE).find(([, number]) => BigInt(number) === phase);
  return found === undefined ? `phase ${phase}` : found[0];
}
