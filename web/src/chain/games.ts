import type { GameWithRules, HostedGame } from "../../../protocol/api/hostedGames";
import type { WaitingPlayers } from "../../../protocol/api/lobby";
import type { FileId } from "../../../protocol/files/cid";
import { ask } from "../../../sdk/site/server";
import { network, server } from "./networkState";
import { useCachedQuery, type QueryResult } from "./queries";
import { language } from "../ui/settings";

/** Polling interval for the lobby. The server sends no change notification when players start or stop waiting. */
const LOBBY_MS = 20_000;

/** Reads the games that the site lists. */
export const useGames = (): QueryResult<readonly HostedGame[]> =>
  useCachedQuery("games", () => ask<HostedGame[]>(server, "/games"), { keepsLast: true });

export const readGame = (path: string | number | bigint, query = ""): Promise<GameWithRules> =>
  ask(server, `/games/${encodeURIComponent(`${path}`)}${query}`);

/**
 * Reads a game by its URL path or its ID, whether or not the site lists it.
 * @param isNewest If true, it reads the version of that game that the site now offers for new tables.
 */
export const useGame = (path: string | number, isNewest = false): QueryResult<GameWithRules> =>
  useCachedQuery(`game ${path} ${isNewest}`, () => readGame(path, isNewest ? "?newest" : ""), { keepsLast: true });

/** Reads the players who are waiting for any opponent, either for one game or for all games. */
export function useWaiting(gameId?: number): readonly WaitingPlayers[] {
  const path = gameId === undefined ? "/lobby" : `/lobby?game=${gameId}`;
  const read = async () => (network.value?.state === "ready" ? ask<WaitingPlayers[]>(server, path) : []);
  return useCachedQuery(path, read, { everyMs: () => LOBBY_MS }).value ?? [];
}

/** Returns a game manifest, or one of its items, with its texts in the user's language where a translation exists. */
export const localize = <Texts>(
  of: Texts & { readonly translations: Readonly<Record<string, NoInfer<Partial<Texts>>>> },
): Texts => ({
  ...of,
  ...of.translations[language()],
});

export const fileUrl = ({ cid }: FileId): string => `/files/${cid}`;
