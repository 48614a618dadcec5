import type { HostedGame } from "../../../../protocol/api/hostedGames";
import type { TableSettings } from "../../../../protocol/api/lobby";
import { ask } from "../../../../sdk/site/server";
import { tablesOffered } from "../../../../sdk/site/tableSettings";
import { localize } from "../../chain/games";
import { server } from "../../chain/networkState";
import { t } from "../../ui/language";
import { showSheet } from "../../ui/Sheet";
import { UserFacingError } from "../../ui/userFacingError";
import { invite } from "../invitations/invite";

/**
 * Prompts the player to choose a table with no wager and at most `players` seats, and returns the path of a
 * new invitation to it. Rejects with `CANCELLED` if the player dismisses the prompt.
 */
export async function chooseTable(players: number): Promise<string> {
  const tables = (await ask<HostedGame[]>(server, "/games")).flatMap((game) =>
    game.manifest.tables
      .filter(({ seats }) => seats <= players && game.id !== 0)
      .flatMap(({ seats }) => tablesOffered(game, seats, { max: 0n, fast: 0n }))
      .map((settings) => ({ game, settings })),
  );
  const chosen: TableSettings[] = [];
  await showSheet(t("Invite to a game"), (done) => (
    <div class="stack">
      {tables.map(({ game, settings }) => (
        <button
          key={`${game.id} ${settings.seats}`}
          onClick={() => {
            chosen.push(settings);
            done();
          }}
        >
          {t("{game} ({seats} players)", { game: localize(game.manifest).name, seats: settings.seats })}
        </button>
      ))}
      <p class="muted">{t("These games are free. To play for a wager, send an invitation from the game’s page.")}</p>
    </div>
  ));
  const [settings] = chosen;
  if (settings === undefined) throw new UserFacingError("CANCELLED", t("Cancelled."));
  return invite(settings);
}
