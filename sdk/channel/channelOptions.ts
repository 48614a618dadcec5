import type { Channel, ChannelVenue } from "../../protocol/game/channel";
import type { ChannelKey, Signatures } from "../keys/channelKey";
import type { Rules } from "../rules/rules";
import type { StateStore } from "../store/stateStore";
import type { PeerLink } from "../transport/peerLink";
import type { ChannelEvent } from "./channelEvent";
import type { GuardOptions } from "./disputes/guard";
import type { RoundTerms } from "./steps/step";

/** Options of {@link ChannelClient.open}. */
export interface ChannelOptions {
  readonly channel: Channel;
  readonly venue: ChannelVenue;
  readonly key: ChannelKey;
  readonly signatures: Signatures;
  readonly rules: Rules;
  readonly store: StateStore;
  /** A link to each of the others, by participant number. */
  readonly peers: ReadonlyMap<number, PeerLink>;
  /**
   * Watches the channel on chain from now on, answers challenges and submits the closing; without it, any peer
   * can take what the others win. Give `undefined` only where nothing is at stake.
   */
  readonly guard: GuardOptions | undefined;
  /** Decides on an invitation to a round. Without this function all invitations are declined. */
  readonly acceptTerms?: ((terms: RoundTerms, by: number) => boolean | Promise<boolean>) | undefined;
  readonly onEvent?: (event: ChannelEvent) => void;
  /** Time after which an acceptance ends, if the round has not begun; 5 minutes. */
  readonly acceptanceMs?: number;
  /** Time after which lost messages are repeated; 5 seconds. */
  readonly repeatMs?: number;
}
