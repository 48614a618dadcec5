import type { Invitation } from "../../../../protocol/api/invitations";
import { playerName } from "../../account/knownNames";
import { playerAddress } from "../../account/remembered";
import { localize, readGame } from "../../chain/games";
import { wagerText } from "../../chain/tableSettings";
import { t } from "../../ui/language";
import { momentText } from "../../ui/text";

/** Returns a line with an invitation's game, wager, other players and expiry. */
export async function describeInvitation({ settings, host, invitees, expires }: Invitation): Promise<string> {
  const { gameId } = settings;
  const game = await readGame(gameId).then(
    ({ manifest }) => localize(manifest).name,
    () => t("Game {gameId}", { gameId }),
  );
  const others = [host, ...invitees].filter((owner) => owner !== playerAddress()).map((owner) => playerName(owner));
  const facts = [game, wagerText(settings), ...others].join(" · ");
  return `${facts} · ${t("The link expires on {time}.", { time: momentText(expires) })}`;
}
