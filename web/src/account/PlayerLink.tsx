import { playerAddress } from "./remembered";
import { playerName } from "./knownNames";
import { Identity } from "../ui/Identity";
import { t } from "../ui/language";
import { isSameAddress } from "../ui/text";

/** Returns "You" for the connected account, and otherwise the player's name. */
export const nameOf = (owner: string): string => (isSameAddress(playerAddress(), owner) ? t("You") : playerName(owner));

export const PlayerLink = ({ owner }: { readonly owner: string }) => (
  <a class="player" href={`/players/${owner}`}>
    <Identity address={owner} name={nameOf(owner)} />
  </a>
);
