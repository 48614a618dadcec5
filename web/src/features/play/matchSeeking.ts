import type { GameWithRules } from "../../../../protocol/api/hostedGames";
import { findMatch, type FoundMatch, type MatchSeeking } from "../../../../sdk/live/findMatch";
import { liveRulesOfCode, type LiveRules } from "../../../../sdk/live/liveRules";
import { MatchLink } from "../../../../sdk/live/matchLink";
import { readGame } from "../../chain/games";
import { server } from "../../chain/networkState";
import { t } from "../../ui/language";
import { UserFacingError } from "../../ui/userFacingError";
import { loadBoard } from "./board/LargeBoard";

/** The rules that were loaded last, which matchmaking, the match and its rematches share. */
let loaded: { readonly code: string; readonly rules: Promise<LiveRules> } | undefined;
/** The connection that matchmaking has opened, until the match's page takes it. */
let opened: MatchLink | undefined;

export function matchRulesOf({ code }: GameWithRules): Promise<LiveRules> {
  if (loaded?.code !== code) loaded = { code, rules: liveRulesOfCode(code) };
  return loaded.rules;
}

/**
 * Loads a real-time game's board and rules, and only then submits the ticket, because a match waits at most 15 seconds
 * for a player. The options and the result are those of `findMatch`.
 */
export async function loadAndFindMatch(seeking: MatchSeeking): Promise<FoundMatch | undefined> {
  const { ticket, signal } = seeking;
  const game = await readGame(ticket.gameId);
  const board = (ticket.stake === "0" ? undefined : game.listedBoard) ?? game.manifest.board.cid;
  const [hasBoard] = await Promise.all([loadBoard(board, signal), matchRulesOf(game)]);
  if (signal.aborted) return undefined;
  if (!hasBoard) {
    throw new UserFacingError("NO_BOARD", t("The game failed to load. Check your connection and try again."));
  }

  const found = await findMatch(seeking);
  opened?.close();
  opened = found?.match;
  return found;
}

/** Returns the connection that matchmaking has opened with this token, or a new one after a reload. */
export function takeMatchLink(token: string): MatchLink {
  if (opened?.token !== token) return new MatchLink(server, token);
  const link = opened;
  opened = undefined;
  return link;
}
