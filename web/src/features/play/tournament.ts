import { signal } from "@preact/signals";
import type { Tournament } from "../../../../protocol/api/siteNetwork";
import { chainSeconds } from "../../../../sdk/site/server";
import { readyNetwork } from "../../chain/networkState";

/** How long a tournament's scores remain visible after it ends. */
const SHOWN_SECONDS = 86_400;

/** ID of the game whose tournament this tab has joined. Its result cards offer the next game instead of a rematch. */
export const joinedGame = signal<number | undefined>(undefined);

/** Returns the indexer's path for a tournament's scores. */
export const scoresPath = ({ gameId, from, until }: Tournament): string =>
  `/games/${gameId}/points?from=${from}&until=${until}`;

/** Returns a game's running or next tournament, or else one that has just ended. */
export function tournamentOf(
  id: number,
): (Tournament & { readonly isRunning: boolean; readonly hasBegun: boolean }) | undefined {
  const network = readyNetwork();
  const now = network === undefined ? 0 : chainSeconds(network);
  const all = (network?.tournaments ?? []).filter(({ gameId }) => gameId === id).toSorted((a, b) => a.from - b.from);
  const found = all.find(({ until }) => now < until) ?? all.findLast(({ until }) => now < until + SHOWN_SECONDS);
  return found && { ...found, hasBegun: found.from <= now, isRunning: found.from <= now && now < found.until };
}
