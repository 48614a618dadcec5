import { STATE_CHANNELS } from "../../protocol/abi/stateChannels";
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

/** Reverts of answers that are not needed any more. */
const OVERTAKEN: ReadonlySet<string> = new Set(["WrongChannelPhase", "WindowOver", "StateNotNewer"]);

/** Name of the revert that rejected an answer; undefined if it only came too late. */
export function answerRefusal(data: string): string | undefined {
  let name = data;
  try {
    name = STATE_CHANNELS.parseError(data)?.name ?? data;
  } catch {
    // Not an error of this contract.
  }
  return OVERTAKEN.has(name) ? undefined : name;
}
