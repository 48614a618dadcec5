import type { HostedGame } from "../../../../protocol/api/hostedGames";
import { ask } from "../../../../sdk/site/server";
import { tablesOffered } from "../../../../sdk/site/tableSettings";
import { localize } from "../../chain/games";
import { invitationPath, newRoom } from "../../chain/tableSettings";
import { server } from "../../chain/networkState";
import { t } from "../../ui/language";
import { showSheet } from "../../ui/Sheet";

/**
 * Prompts the player to choose a table with no wager and at most `players` seats, and returns the path of its
 * invitation link. Rejects with `CANCELLED` if the player dismisses the prompt.
 */
export async function chooseTable(players: number): Promise<string> {
  const tables = (await ask<HostedGame[]>(server, "/games")).flatMap((game) =>
    game.manifest.tables
      .filter(({ seats }) => seats <= players && game.id !== 0)
      .flatMap(({ seats }) => tablesOffered(game, seats, { max: 0n, fast: 0n }))
      .map((terms) => ({ game, seats: terms.seats, path: invitationPath(game, newRoom(), terms) })),
  );
  let chosen = "";
  await showSheet(t("Invite to a game"), (done) => (
    <div class="stack">
      {tables.map(({ game, seats, path }) => (
        <button key={path} onClick={() => ((chosen = path), done())}>
          {t("{game} ({seats} players)", { game: localize(game.manifest).name, seats })}
        </button>
      ))}
      <p class="muted">{t("These games are free. To play for a wager, send an invitation from the game’s page.")}</p>
    </div>
  ));
  return chosen;
}
