import type { Channel, ChannelVenue } from "../../protocol/game/channel";
import type { ChannelKey, Signatures } from "../keys/channelKey";
import type { Rules } from "../rules/rules";
import type { StateStore } from "../store/stateStore";
import type { PeerLink } from "../transport/peerLink";
import type { ChannelEvent } from "./channelEvent";
import type { GuardOptions } from "./disputes/guard";
import type { RoundTerms } from "./step";

/** Options of {@link ChannelClient.open}. */
export interface ChannelOptions {
  /** The terms of the channel, which must be identical for all participants. */
  readonly channel: Channel;
  /** The chain and the address of the `StateChannels` contract. */
  readonly venue: ChannelVenue;
  /** The key that signs states. Its address must be the `signer` of one participant. */
  readonly key: ChannelKey;
  /** The ECDSA implementation that verifies the peers' signatures: `nobleSignatures` or `nodeSignatures()`. */
  readonly signatures: Signatures;
  /** The game's rules, loaded with the channel's `rules` address and `callGas`. */
  readonly rules: Rules;
  /** Durable storage for the channel state: `FileStore` in Node.js, or `IndexedDbStore` in a browser. */
  readonly store: StateStore;
  /** A link to each of the other participants, by player number. */
  readonly peers: ReadonlyMap<number, PeerLink>;
  /**
   * Configures the guard, which watches the channel on chain, responds to challenges and submits the cooperative close.
   * Without a guard, any peer can take the others' winnings by submitting an outdated state. Pass `undefined` only if
   * no funds are at risk.
   */
  readonly guard: GuardOptions | undefined;
  /** Decides whether to accept a round that the participant `by` proposes. If omitted, every round is declined. */
  readonly acceptTerms?: ((terms: RoundTerms, by: number) => boolean | Promise<boolean>) | undefined;
  /** Called for each event in the channel, such as a newly agreed state. */
  readonly onEvent?: (event: ChannelEvent) => void;
  /** How long an acceptance stays valid if the round does not start, in milliseconds. Defaults to 5 minutes. */
  readonly acceptanceMs?: number;
  /** The interval for resending messages while the client waits for a peer, in milliseconds. Defaults to 5 seconds. */
  readonly repeatMs?: number;
}
