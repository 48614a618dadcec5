import { ownAmong } from "./remembered";
import { playerName } from "./knownNames";
import { Identity } from "../ui/Identity";
import { t } from "../ui/language";

/** Returns "You" for the connected account and this browser's guests, and otherwise the player's name. */
export const nameOf = (owner: string): string => (ownAmong([owner.toLowerCase()]) ? t("You") : playerName(owner));

export const PlayerLink = ({ owner }: { readonly owner: string }) => (
  <a class="player" href={`/players/${owner}`}>
    <Identity address={owner} name={nameOf(owner)} />
  </a>
);
