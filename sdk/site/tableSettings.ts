import type { HostedGame } from "../../protocol/api/hostedGames";
import { START_SECONDS, type TableSettings, type MatchmakingTicket } from "../../protocol/api/lobby";
import { LIVE_TABLE, isLiveTable } from "../../protocol/game/live";
import { MAX_LIFE_SECONDS, MIN_MOVES_IN_LIFE, MIN_MOVE_SECONDS } from "../../protocol/layer2/transition/seats";
import { PROTECTED_MOVE_SECONDS } from "../../protocol/layer2/transition/turns";
import type { L2Session, SequencerApi } from "../layer2/sequencerApi";

/**
 * The furthest that a table's start deadline may be in the future, in seconds. It is twice the delay that the opening
 * player sets, to allow for clock differences.
 */
const MAX_START_DELAY_SECONDS = 2n * BigInt(START_SECONDS);

/** A site's wager limits, in wei. */
interface WagerLimits {
  /** The maximum wager at any of the site's tables. */
  readonly max: bigint;
  /** The maximum wager that the sequencer accepts at a fast table. */
  readonly fast: bigint;
}

/** Returns the maximum BNB wager that the sequencer accepts at a fast table, in wei. */
export const fastWager = async (api: SequencerApi): Promise<bigint> =>
  (await api.info()).fastStakes.find(({ asset }) => asset === 0)?.stake ?? 0n;

/**
 * Returns true for a fast table, whose turns are too short to force a move through layer 1. Players at such a table
 * trust the sequencer with their wagers.
 */
export const isFast = ({ moveSeconds }: Pick<TableSettings, "moveSeconds">): boolean =>
  moveSeconds < PROTECTED_MOVE_SECONDS;

/**
 * Returns true for a real-time table with a wager. The lobby arranges it only for a ticket that lists its `players`, as
 * those of invitations and rematches do, because a program reacts faster than any person.
 */
export const needsInvitation = (settings: TableSettings): boolean => isLiveTable(settings) && settings.stake !== "0";

/**
 * Returns the table settings that a site offers for a game. Each entry can be used as a ticket for `findTable`. There
 * are up to three, in this order:
 * - A free table with 60 seconds per move.
 * - A fast table with 60 seconds per move, whose wager is the lower of `fast` and `max`. A turn is too short to force
 *   a move through layer 1, so the players trust the sequencer with this wager.
 * - A protected table with one hour per move, whose wager is `max`.
 *
 * Tables with a wager are offered only if the site's operator has listed the game and the wager is above 0. Each
 * table's maximum duration covers the longest game in the manifest, so that a losing player cannot run out the clock. A
 * table is left out if that duration would exceed layer 2's limit of 90 days.
 *
 * A real-time game has the free table and the fast table, both with the settings of `LIVE_TABLE`, and no table at all
 * unless it is listed. Pass them to `findMatch`. Its wager is only for invited players. See `needsInvitation`.
 *
 * @param seats The number of players. The result is empty if the manifest has no table of this size.
 */
export function tablesOffered(
  { id, manifest, isListed }: HostedGame,
  seats: number,
  { max, fast }: WagerLimits,
): readonly TableSettings[] {
  // A single-player game is not played on layer 2.
  const size = manifest.tables.find((each) => each.seats === seats && seats > 1);
  const fastStake = fast < max ? fast : max;
  if (manifest.live) {
    const wagers = size && isListed ? [...new Set([0n, fastStake])] : [];
    return wagers.map((wager) => ({ gameId: id, stake: `${wager}`, seats, ...LIVE_TABLE }));
  }
  const wagered = [
    [fastStake, MIN_MOVE_SECONDS],
    [max, PROTECTED_MOVE_SECONDS],
  ] as const;
  return [[0n, MIN_MOVE_SECONDS] as const, ...wagered.filter(([wager]) => isListed && wager > 0n)]
    .map(([wager, moveSeconds]) => ({
      gameId: id,
      stake: `${wager}`,
      seats,
      moveSeconds,
      allowsItems: manifest.items.length > 0,
      lifeSeconds: Math.max(size?.moves ?? Infinity, MIN_MOVES_IN_LIFE) * moveSeconds,
    }))
    .filter(({ lifeSeconds }) => lifeSeconds <= MAX_LIFE_SECONDS);
}

/**
 * Returns true if each seat of a table is reserved for a different player from the ticket's list. A table without invited
 * players fails this check, because anyone can join it. A ticket without a list allows every table.
 */
export function reservesSeats(
  { players, seats }: MatchmakingTicket,
  opener: string,
  guests: readonly string[],
): boolean {
  const owners = [opener, ...guests];
  return players === undefined || (new Set(owners).size === seats && owners.every((owner) => players.includes(owner)));
}

/**
 * Returns true if a player with this matchmaking ticket may join the session. The lobby and the players' clients both
 * use this rule, so that the lobby never sends a player to a table that the player's client rejects.
 *
 * The session must be waiting for players with exactly the ticket's settings and the expected setup, and its start
 * deadline must be near. With a distant deadline, the opener could start the game hours later, when the other players
 * have left.
 * @param now The current time on layer 1, in Unix seconds.
 * @param setup For a real-time table, the lock that the lobby got from the referee for this match, in lowercase hex.
 *   Any other table has the game's default setup, which is empty.
 */
export function waitsOn(session: L2Session, ticket: MatchmakingTicket, now: bigint, setup = "0x"): boolean {
  const { phase, state, game, stake, seats, moveSeconds, lifeSeconds, items, startBy, guests, players } = session;
  if (startBy < now || startBy > now + MAX_START_DELAY_SECONDS) return false;
  if (!reservesSeats(ticket, players[0]?.owner ?? "", guests)) return false;
  const isUsual = phase === "waiting" && state === setup && game.asset === 0 && items.length > 0 === ticket.allowsItems;
  const wanted = [ticket.gameId, ticket.stake, ticket.seats, ticket.moveSeconds, ticket.lifeSeconds];
  return isUsual && `${[game.gameId, stake, seats, moveSeconds, lifeSeconds]}` === `${wanted}`;
}
