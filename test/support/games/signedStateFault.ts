import {
  channelDomain,
  stateDigest,
  type Channel,
  type ChannelVenue,
  type SignedState,
} from "../../../protocol/game/channel";
import { signaturesFault, stateFault, type ChannelFault } from "../../../protocol/game/channelFault";

/**
 * Validates a channel state and its signatures. Returns the name of the error if the contract would reject them, or
 * undefined if they are valid.
 */
export function signedStateFault(
  channel: Channel,
  venue: ChannelVenue,
  { state, signatures }: SignedState,
): ChannelFault | undefined {
  const fault = stateFault(channel, venue, state);
  if (fault !== undefined) return fault;
  if (state.version === 0n) return signatures.length === 0 ? undefined : "SignatureBytes";
  return signaturesFault(channel, stateDigest(state, channelDomain(venue)), signatures);
}
