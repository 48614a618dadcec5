import type { HostedGame } from "../../../../protocol/api/hostedGames";
import { equipmentId, readAssetId } from "../../../../protocol/game/assetId";
import { ask } from "../../../../sdk/site/server";
import type { Site } from "../../chain/site";
import { i18n, t } from "../../ui/language";

const listedGames = new WeakMap<Site, Promise<readonly HostedGame[]>>();

/** Reads the listed games once; after a failure, none until the next call. */
function gamesOf(site: Site): Promise<readonly HostedGame[]> {
  const games =
    listedGames.get(site) ??
    ask<HostedGame[]>(site.server, "/games").catch(() => {
      listedGames.delete(site);
      return [];
    });
  listedGames.set(site, games);
  return games;
}

/** Names an item by its game's manifest, or else by its id. Only listed games count: a stranger could call an item "BNB". */
export async function itemName(site: Site, id: bigint): Promise<string> {
  for (const { id: gameId, manifest } of await gamesOf(site)) {
    const item = manifest.items.find(({ number }) => equipmentId(gameId, number) === id);
    if (item === undefined) continue;
    const [name, game] = [item, manifest].map((each) => each.translations[i18n.locale]?.name ?? each.name);
    return `${name} (${game})`;
  }
  return nameById(id);
}

function nameById(id: bigint): string {
  const item = readAssetId(id);
  if (item === undefined) return t("item {id}", { id });
  const { kind, number, serial, gameId: game } = item;
  return item.unique
    ? t("{kind} {number} no. {serial} of game {game}", { kind, number, serial, game })
    : t("{kind} {number} of game {game}", { kind, number, game });
}
