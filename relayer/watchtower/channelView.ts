import { CHANNEL_PHASE } from "../../protocol/game/channel";

/** State of a channel on chain. */
export interface ChannelView {
  readonly phase: bigint;
  /** Version of the disputed state. */
  readonly version: bigint;
  /** During a dispute, the last second in which a response is accepted, in Unix seconds. */
  readonly deadline: bigint;
}

export const isPhase = (view: ChannelView, phase: keyof typeof CHANNEL_PHASE): boolean =>
  view.phase === BigInt(CHANNEL_PHASE[phase]);

/** Name of a phase, for error messages. */
export function phaseName({ phase }: ChannelView): string {
  const found = Object.entries(CHANNEL_PHASE).find(([, number]) => BigInt(number) === phase);
  return found === undefined ? `phase ${phase}` : found[0];
}
