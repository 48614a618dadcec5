import { existsSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import type { Versions } from "../../protocol/api/indexerApi";
import { firstIdIn } from "../../protocol/game/versions";
import { versionOfJson } from "../../protocol/storedVersion";
import { ask, type Server } from "../site/server";
import { nodeFileSystem, replaceFile } from "../store/fileSystem";
import { requireKnownVersion } from "../store/knownVersion";
import { CommandError } from "./commandError";
import type { Studio } from "./studio";
import { parseJsonFile, readProjectText } from "./projectFile";

/** Maps each network's ID to the IDs of the game's versions there, oldest first. */
const PUBLISHED_FILE = "published.json";

type Registry = Pick<Studio, "registry"> & { readonly wallet: Pick<Studio["wallet"], "address"> };
type Place = Registry & Pick<Studio, "server"> & { readonly network: Pick<Studio["network"], "id"> };

/**
 * Reads the file, and the IDs in one network. The entries of other networks are not examined.
 * @throws `CommandError` if the file is malformed, or `DATA_TOO_NEW` if a newer SDK wrote it.
 */
function readPublished(folder: string, networkId: string): { readonly all: object; readonly ids: readonly number[] } {
  const file = join(folder, PUBLISHED_FILE);
  if (!existsSync(file)) return { all: {}, ids: [] };
  const text = readProjectText(file);
  requireKnownVersion(file, versionOfJson(text));
  const advice =
    `${file} must be JSON that lists the game's IDs by network, as in { "${networkId}": [7] }. It was not changed. ` +
    "Correct it, or restore it from version control.";
  // A file without an object has lost its IDs, so publishing would register a separate game.
  if (!text.includes("{")) throw new CommandError(advice);
  const all = parseJsonFile(file, text, z.looseObject({ [networkId]: z.array(z.int()).optional() }), advice);
  return { all, ids: all[networkId] ?? [] };
}

/** Saves the IDs of a game's versions. Call it before a registration, whose response could be lost. */
export async function saveVersions({ network }: Place, folder: string, versions: readonly number[]): Promise<void> {
  const { all } = readPublished(folder, network.id);
  const text = `${JSON.stringify({ ...all, [network.id]: versions }, null, 2)}\n`;
  await replaceFile(nodeFileSystem, join(folder, PUBLISHED_FILE), text);
}

/**
 * Returns the IDs under which the game in `folder` is registered, oldest first. The file may be out of date, so the site
 * is asked too. Each later version is checked in the registry, because its registration may have failed.
 */
export async function publishedVersions({ registry, network, server }: Place, folder: string): Promise<number[]> {
  const count = Number(await registry.read("gameCount", []));
  const [first = Infinity, ...saved] = readPublished(folder, network.id).ids;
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
