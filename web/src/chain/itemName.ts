import type { HostedGame } from "../../../protocol/api/hostedGames";
import { equipmentId, readAssetId } from "../../../protocol/game/assetId";
import { ask, type Server } from "../../../sdk/site/server";
import { appsOn, type Home } from "./webApps";
import { i18n, t } from "../ui/language";

const listedGames = new WeakMap<Server, Promise<readonly HostedGame[]>>();

/** Reads the listed games once; after a failure, none until the next call. */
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
 * Names an item by its game's manifest, by the application that issued it, or else by its id. Only listed games count,
 * because anyone can publish a game with an item called "BNB".
 */
export async function itemName(
  { server, home }: { readonly server: Server; readonly home: Home },
  id: bigint,
): Promise<string> {
  for (const { id: gameId, manifest } of await gamesOf(server)) {
    const item = manifest.items.find(({ number }) => equipmentId(gameId, number) === id);
    if (item === undefined) continue;
    const [name, game] = [item, manifest].map((each) => each.translations[i18n.locale]?.name ?? each.name);
    return `${name} (${game})`;
  }
  const names = appsOn(home).map(async (app) => (await app.explorer?.())?.itemName?.(server, id));
  return (await Promise.all(names.map((name) => name.catch(() => undefined)))).find(Boolean) ?? nameById(id);
}

function nameById(id: bigint): string {
  const item = readAssetId(id);
  if (item === undefined) return t("item {id}", { id });
  const { kind, number, serial, gameId: game } = item;
  return item.unique
    ? t("{kind} {number} no. {serial} of game {game}", { kind, number, serial, game })
    : t("{kind} {number} of game {game}", { kind, number, game });
}
