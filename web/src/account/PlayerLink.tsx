import { remembered } from "./remembered";
import { knownName } from "./knownNames";
import { Identity } from "../ui/Identity";
import { t } from "../ui/language";
import { isSameAddress } from "../ui/text";

/**
 * Returns a player's display name: "You" for the connected account, and otherwise the player's name or the start of
 * their address.
 */
export function nameOf(owner: string): string {
  if (isSameAddress(remembered.value?.address, owner)) return t("You");
  return knownName(owner) ?? owner.slice(0, 6);
}

export const PlayerLink = ({ owner }: { readonly owner: string }) => (
  <a class="player" href={`/players/${owner}`}>
    <Identity address={owner} name={nameOf(owner)} />
  </a>
);
