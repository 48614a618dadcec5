import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { firstIdIn } from "../../protocol/game/versions";
import { ask, type Server } from "../site/server";
import { CommandError } from "./commandError";
import type { Studio } from "./studio";

/** Maps each network's ID to the IDs of the game's versions there, oldest first. Older files have a single ID. */
const PUBLISHED_FILE = "published.json";

type Registry = Pick<Studio, "registry"> & { readonly wallet: Pick<Studio["wallet"], "address"> };
type Place = Registry & { readonly network: Pick<Studio["network"], "id"> };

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
 * Returns the IDs under which the game in `folder` is registered, oldest first. The last ID in the file is left out if
 * its registration failed, even if someone else has registered a game with that ID since.
 */
export async function publishedVersions({ registry, network }: Place, folder: string): Promise<number[]> {
  const count = Number(await registry.read("gameCount", []));
  const versions = [readFile(folder)[network.id] ?? []].flat().filter((id) => id <= count);
  const [first, last] = [versions[0], versions.at(-1)];
  if (first === undefined || last === undefined || first === last) return versions;
  const developerOf = async (id: number): Promise<string> => (await registry.read("gameOf", [id])).developer;
  const isVersion =
    firstIdIn(await registry.read("metadataOf", [last])) === first &&
    (await developerOf(last)) === (await developerOf(first));
  return isVersion ? versions : versions.slice(0, -1);
}

/** Returns the IDs of all versions of a game that a site has indexed, oldest first. */
export const versionsAt = async (server: Server, gameId: number): Promise<number[]> =>
  (await ask<number[][]>(server, `/api/versions?games=${gameId}`)).flat();

/** @throws `CommandError` unless the studio's key is the game's developer. */
export async function requireDeveloper({ registry, wallet }: Registry, gameId: number): Promise<void> {
  const { developer } = await registry.read("gameOf", [gameId]);
  if (developer !== wallet.address)
    throw new CommandError(
      `Game ${gameId} belongs to ${developer}, and only that account can publish versions of it or withdraw its income. ` +
        `Use that account's key, or delete ${PUBLISHED_FILE} to publish a separate game.`,
    );
}
