import { firstIdOf, type HostedGame } from "../../../protocol/api/hostedGames";
import { equipmentId, readAssetId } from "../../../protocol/game/assetId";
import { ask, type Server } from "../../../sdk/site/server";
import { appsOn, type Home } from "./webApps";
import { i18n, t } from "../ui/language";
import type { Unit } from "../ui/text";

/** The parts of a site that are needed to name an item. */
interface ItemSite {
  readonly server: Server;
  readonly home: Home;
}

const listedGames = new WeakMap<Server, Promise<readonly HostedGame[]>>();

/**
 * Fetches the listed games once and caches them. If the request fails, it returns an empty list, and the next call
 * tries again.
 */
function gamesOf(server: Server): Promise<readonly HostedGame[]> {
  const games =
    listedGames.get(server) ??
    ask<HostedGame[]>(server, "/games").catch(() => {
      listedGames.delete(server);
      return [];
    });
  listedGames.set(server, games);
  return games;
}

/**
 * Returns an item's display name, taken from its game's manifest, from the application that issued it, or else from its
 * ID. Only the manifests of listed games are used, because anyone can publish a game with an item called "BNB".
 */
export async function itemName({ server, home }: ItemSite, id: bigint): Promise<string> {
  for (const listed of await gamesOf(server)) {
    const gameId = firstIdOf(listed);
    const { manifest } = listed;
    const item = manifest.items.find(({ number }) => equipmentId(gameId, number) === id);
    if (item === undefined) continue;
    const [name, game] = [item, manifest].map((each) => each.translations[i18n.locale]?.name ?? each.name);
    return `${name} (${game})`;
  }
  const names = appsOn(home).map(async (app) => (await app.explorer?.())?.itemName?.(server, id));
  return (await Promise.all(names.map((name) => name.catch(() => undefined)))).find(Boolean) ?? nameById(id);
}

/** Returns the unit in which quantities of an item are shown. */
export const itemUnit = async (site: ItemSite, id: bigint): Promise<Unit> => ({
  symbol: await itemName(site, id),
  decimals: 0,
  isItem: true,
  itemId: id,
});

function nameById(id: bigint): string {
  const item = readAssetId(id);
  if (item === undefined) return t("Item {id}", { id });
  const { number, serial, gameId: game } = item;
  return item.unique
    ? t("Item #{number}, no. {serial} (game {game})", { number, serial, game })
    : t("Item #{number} (game {game})", { number, game });
}
