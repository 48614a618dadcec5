import { Identity } from "../ui/Identity";
import { shortHex } from "../ui/text";
import { knownName, playerName } from "./knownNames";

/**
 * Shows a player's avatar, name and shortened address. Use it where the user decides whom to trust, such as in a list
 * of friends or members, because a generated name alone does not identify a player.
 */
export const PlayerName = ({ address }: { readonly address: string }) => (
  <Identity address={address} name={playerName(address)}>
    <small class="muted">{shortHex(address)}</small>
  </Identity>
);

/** Names a player inside a sentence. As in `PlayerName`, a generated name comes with the shortened address. */
export const playerText = (address: string): string =>
  knownName(address) ?? `${playerName(address)} (${shortHex(address)})`;
