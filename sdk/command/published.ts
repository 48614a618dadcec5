import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Versions } from "../../protocol/api/indexerApi";
import { firstIdIn } from "../../protocol/game/versions";
import { ask, type Server } from "../site/server";
import { CommandError } from "./commandError";
import type { Studio } from "./studio";

/** Maps each network's ID to the IDs of the game's versions there, oldest first. Older files have a single ID. */
const PUBLISHED_FILE = "published.json";

type Registry = Pick<Studio, "registry"> & { readonly wallet: Pick<Studio["wallet"], "address"> };
type Place = Registry & Pick<Studio, "server"> & { readonly network: Pick<Studio["network"], "id"> };

function readFile(folder: string): Record<string, number | number[]> {
  const file = join(folder, PUBLISHED_FILE);
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
}

/** Saves the IDs of a game's versions. Call it before a registration, whose response could be lost. */
export function saveVersions({ network }: Place, folder: string, versions: readonly number[]): void {
  writeFileSync(
    join(folder, PUBLISHED_FILE),
    `${JSON.stringify({ ...readFile(folder), [network.id]: versions }, null, 2)}\n`,
  );
}

/**
 * Returns the IDs under which the game in `folder` is registered, oldest first. The file may be out of date, so the site
 * is asked too. Each later version is checked in the registry, because its registration may have failed.
 */
export async function publishedVersions({ registry, network, server }: Place, folder: string): Promise<number[]> {
  const count = Number(await registry.read("gameCount", []));
  const [first = Infinity, ...saved] = [readFile(folder)[network.id] ?? []].flat();
  if (first > count) return [];
  const developerOf = async (id: number): Promise<string> => (await registry.read("gameOf", [id])).developer;
  const versions = [first];
  const developer = await developerOf(first);
  for (const id of new Set([...saved, ...(await versionsAt(server, first))])) {
    if (id <= first || id > count || firstIdIn(await registry.read("metadataOf", [id])) !== first) continue;
    if ((await developerOf(id)) === developer) versions.push(id);
  }
  return versions.sort((a, b) => a - b);
}

/** Returns the IDs of all versions of a game, oldest first, or none if the site has not indexed that game. */
export const versionsAt = async (server: Server, gameId: number): Promise<number[]> =>
  (await ask<Versions[]>(server, `/api/versions?games=${gameId}`)).flatMap(({ all }) => all);

/** Like `versionsAt`, but throws a `CommandError` if the site has not indexed the game. */
export async function requireIndexed(server: Server, gameId: number): Promise<number[]> {
  const versions = await versionsAt(server, gameId);
  if (versions.length > 0) return versions;
  throw new CommandError(
    `The site has not indexed game ${gameId}. Try again in a minute, or ask its operator to rebuild the indexer.`,
  );
}

/** @throws `CommandError` unless the studio's key is the game's developer. */
export async function requireDeveloper({ registry, wallet }: Registry, gameId: number): Promise<void> {
  const { developer } = await registry.read("gameOf", [gameId]);
  if (developer !== wallet.address) {
    throw new CommandError(
      `Game ${gameId} belongs to ${developer}, and only that account can publish versions of it or withdraw its income. ` +
        `Use that account's key, or delete ${PUBLISHED_FILE} to publish a separate game.`,
    );
  }
}
