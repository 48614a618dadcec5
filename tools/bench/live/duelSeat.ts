import { fail } from "node:assert";
import type { GameWithRules } from "../../../protocol/api/hostedGames";
import type { MatchmakingTicket } from "../../../protocol/api/lobby";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { LIVE_TABLE } from "../../../protocol/game/live";
import { findMatch } from "../../../sdk/live/findMatch";
import { liveRulesOfCode, type LiveRules } from "../../../sdk/live/liveRules";
import type { MatchLink } from "../../../sdk/live/matchLink";
import { postVerdict } from "../../../sdk/live/postVerdict";
import type { MatchResult } from "../../../sdk/live/room";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import type { Rules } from "../../../sdk/rules/rules";
import { memoryKeyStore, type PlayerAccount } from "../../../sdk/site/playerAccount";
import { ask, type Server } from "../../../sdk/site/server";
import { Table } from "../../../sdk/site/table/table";
import type { TableView } from "../../../sdk/site/table/tableView";
import { forcingAt, watch } from "../../../sdk/site/watch";
import type { MatchAudit } from "./matchAudit";

/** The sample `LightCycles` at a site, with its rules for the table and for the match. */
export interface DuelGame {
  readonly gameId: number;
  readonly tableRules: Rules;
  readonly liveRules: LiveRules;
}

/** A signed-in player. */
export interface Duelist {
  readonly server: Server;
  readonly network: ReadyNetwork;
  readonly player: PlayerAccount;
}

/** A player's seat at a running real-time table. */
export interface DuelSeat {
  /** Counted from 0. */
  readonly seat: number;
  readonly link: MatchLink;
  /** Posts the verdict as the web app does, and waits for the payout. Resolves to `undefined` if there is none. */
  collect(result: MatchResult | undefined, audit: MatchAudit): Promise<Payout | undefined>;
}

/** A payout, as one player has seen it. */
export interface Payout {
  /** Each seat's share of the pot, in basis points. */
  readonly shares: readonly number[];
  /** The time from the verdict, which arrives with the last tick, until the payout. */
  readonly waitMs: number;
}

export async function loadDuelGame(server: Server): Promise<DuelGame> {
  const { id, code, callGas } = await ask<GameWithRules>(server, "/games/light-cycles");
  return { gameId: id, tableRules: await rulesOfCode(code, callGas), liveRules: await liveRulesOfCode(code) };
}

/**
 * Seats two invited players at a table through the site's lobby. The first one opens the table.
 * @param wager Each player's wager, in wei.
 * @param signal Ends the matchmaking, and later the following of the table.
 */
export function seatDuel(game: DuelGame, duelists: readonly [Duelist, Duelist], wager: bigint, signal: AbortSignal) {
  const players = duelists.map(({ player }) => player.address.toLowerCase());
  const ticket = { ...LIVE_TABLE, gameId: game.gameId, stake: `${wager}`, seats: players.length, players };
  const [opener, guest] = duelists;
  return Promise.all([takeSeat(game, opener, ticket, signal), takeSeat(game, guest, ticket, signal)]);
}

async function takeSeat(
  { tableRules }: DuelGame,
  { server, network, player }: Duelist,
  ticket: MatchmakingTicket,
  signal: AbortSignal,
): Promise<DuelSeat> {
  const session = (await findMatch({ server, player, ticket, signal })) ?? fail("no real-time table was found in time");
  let onPaid: (view: TableView) => void = () => undefined;
  const paid = new Promise<{ readonly shares: readonly number[]; readonly at: number }>((resolve) => {
    onPaid = ({ position }) => resolve({ shares: position?.shares ?? [], at: performance.now() });
  });
  const table = new Table({
    api: player.api,
    player,
    session,
    agreed: ticket,
    rules: tableRules,
    store: memoryKeyStore(),
    forcing: forcingAt(server, network, session),
    onView: (view) => view.isPaid && onPaid(view),
  });
  const followed = watch(server, table, session, signal).then(() => undefined);
  return {
    seat: ticket.players?.indexOf(player.address.toLowerCase()) ?? 0,
    link: session.match,
    async collect(result, audit) {
      if (result?.type !== "verdict") return undefined;
      const began = performance.now();
      const error = await postVerdict(table, result.move, signal);
      if (error !== undefined) throw new Error(`the table rejected the referee's verdict with ${error}`);
      const payout = await Promise.race([paid, followed]);
      if (payout === undefined) return undefined;
      audit.checkPayout(result.move, payout.shares);
      return { shares: payout.shares, waitMs: Math.max(0, payout.at - began) };
    },
  };
}
