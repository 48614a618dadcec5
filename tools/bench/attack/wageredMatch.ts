import { TICKS_PER_SECOND } from "../../../protocol/game/live";
import { MatchLink } from "../../../sdk/live/matchLink";
import type { Server } from "../../../sdk/site/server";
import { seatDuel, type DuelGame } from "../live/duelSeat";
import { MatchAudit } from "../live/matchAudit";
import { Rider } from "../live/rider";
import { WAGER, type Player } from "./wageredGames";

/**
 * The opponent steers around the first wall of each round, and then goes straight on. The honest player therefore wins
 * a round by steering, and loses it by being absent for about three seconds.
 */
const OPPONENT_LAST_STEP = 24;
/** The honest player reconnects after this tick. By then, every attack has opened all of its connections. */
const RECONNECT_TICK = 10 * TICKS_PER_SECOND;
const MATCH_MS = 280_000;

export interface MatchOutcome {
  readonly isLost: boolean;
  /** The ticks that the referee sealed while it had heard nothing from the honest player for half a second. */
  readonly absentTicks: number;
}

/** How the players of a match reach the referee. */
export interface MatchRoutes {
  readonly opponentRoute: Server;
  /** True if the honest player drops the connection in the middle of the match, and opens a new one. */
  readonly reconnects: boolean;
}

/** Seats two players at a real-time duel with a wager, and returns a function that plays it. */
export async function sitDownToMatch(
  game: DuelGame,
  opponent: Player,
  honest: Player,
  { opponentRoute, reconnects }: MatchRoutes,
): Promise<() => Promise<MatchOutcome>> {
  const ended = new AbortController();
  const timeout = setTimeout(() => ended.abort(), MATCH_MS);
  const [theirs, own] = await seatDuel(game, [opponent, honest], WAGER, ended.signal);
  theirs.link.close();
  const link = new MatchLink(opponentRoute, theirs.link.token);
  return async () => {
    const audit = new MatchAudit();
    const shared = { rules: game.liveRules, audit };
    const onFrame = (tick: number): void => {
      if (!reconnects || tick !== RECONNECT_TICK) return;
      // The old connection is closed first, so the player is absent until the proxy admits a new one.
      own.link.connect();
    };
    const honestRider = new Rider({ ...shared, seat: own.seat, link: own.link, onFrame });
    const opponentRider = new Rider({ ...shared, seat: theirs.seat, link, lastStep: OPPONENT_LAST_STEP });
    // Only the opponent is sure to see the end, because the attack may cut the honest player off.
    const collecting = honestRider.result.then((result) => own.collect(result, audit));
    const watching = opponentRider.result.then((result) => theirs.collect(result, audit));
    const payout = await Promise.race([watching, collecting.then(() => watching)]);
    clearTimeout(timeout);
    ended.abort();
    honestRider.close();
    if (audit.hasDiverged) throw new Error("the players and the referee disagree about a real-time match");
    return { isLost: payout?.shares[own.seat] !== 10_000, absentTicks: opponentRider.opponentAbsentTicks };
  };
}

/** Starts a free duel between two of the attacker's accounts, and returns their match tokens. Nobody plays it yet. */
export async function tokensOfMatch(game: DuelGame, accounts: readonly [Player, Player]): Promise<readonly string[]> {
  const left = new AbortController();
  const timeout = setTimeout(() => left.abort(), MATCH_MS);
  const seats = await seatDuel(game, accounts, 0n, left.signal);
  clearTimeout(timeout);
  left.abort();
  for (const { link } of seats) link.close();
  return seats.map(({ link }) => link.token);
}
