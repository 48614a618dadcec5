import { SdkError } from "../../../sdk/errors";
import type { LedgerSession } from "../../../sdk/layer2/sequencerApi";
import { stakeOf } from "./coins";
import { ignoreRefusal, tablesOf, type Guest } from "./guest";
import { after } from "./layer1";
import { ServerError, ask, type Server } from "../shell/server";
import type { ReadyNetwork, GameName } from "../../../protocol/api/siteNetwork";
import type { SessionId, ShownSession } from "../../../sdk/layer2/terms";

/** Interval at which a waiting player renews the table in the lobby, where it expires after half a minute. */
export const KEEP_EVERY_MS = 13_000;

/** Time for which a table waits for any opponent, and for a friend. Then the sequencer returns its stake. */
const WAIT_SECONDS = { open: 300, invited: 900 } as const;
/** Time for which a signed join is valid. */
const JOIN_SECONDS = 120;
const PLAYERS = 2;
/** Time for a move: the shortest of a protected table. */
const MOVE_SECONDS = 3_600;
/**
 * Lifetime of a session: time for as many moves as the game can have, so that a losing player cannot run out the clock;
 * layer 2 requires at least a hundred moves.
 */
const LIFE_SECONDS = { TicTacToe: 720_000, RockPaperScissors: 720_000, LiarsDice: 387 * MOVE_SECONDS } as const;

/** Reason why a player cannot join a table. */
export type Obstacle = "gone" | "taken" | "unusual";

export const isObstacle = (found: GameName | Obstacle): found is Obstacle =>
  found === "gone" || found === "taken" || found === "unusual";

/** Returns a session's game, regardless of its other terms; undefined if this site has no board for it. */
export function gameAt(network: ReadyNetwork, found: LedgerSession | undefined): GameName | undefined {
  if (found === undefined || found.game.asset !== 0) return undefined;
  const { gameId } = found.game;
  return (Object.keys(LIFE_SECONDS) as GameName[]).find((name) => network.games[name] === Number(gameId));
}

/** Returns the game of a table with this site's terms, or the reason why it cannot be joined. */
export function gameOf(network: ReadyNetwork, found: LedgerSession | undefined): GameName | Obstacle {
  if (found === undefined) return "gone";
  const game = gameAt(network, found);
  if (game === undefined) return "unusual";
  if (found.phase !== "waiting") return "taken";
  const { stake, seats, moveSeconds, lifeSeconds, state, items, guests } = found;
  // The state of a waiting session is its setup.
  const isUsual = stake === stakeOf(network) && seats === PLAYERS && moveSeconds === MOVE_SECONDS && state === "0x";
  return isUsual && items.length + guests.length === 0 && lifeSeconds === LIFE_SECONDS[game] ? game : "unusual";
}

/** Joins a player who waits for any opponent. Resolves to the table; undefined if no player waits. Throws as `joinTable`. */
export async function findTable(
  server: Server,
  network: ReadyNetwork,
  guest: Guest,
  game: GameName,
): Promise<SessionId | undefined> {
  const { sessions } = await ask<{ readonly sessions: readonly number[] }>(server, `/lobby?game=${game}`);
  const now = await after(server, 0);
  for (const session of sessions) {
    const found = await guest.api.session(session);
    if (found === undefined || gameOf(network, found) !== game || hasSeat(found, guest)) continue;
    if (found.startBy > now && (await joinTable(server, guest, found))) return found;
  }
  return undefined;
}

/**
 * Joins a waiting table on the terms shown. Resolves to true if the guest has the seat, also if the answer to an
 * earlier attempt was lost; false if another player took it. Throws NONCE_MOVED if a join that was refused before has
 * used its nonce: its stake may be at a table that the sequencer hides.
 */
export async function joinTable(server: Server, guest: Guest, session: ShownSession): Promise<boolean> {
  try {
    await guest.account.joinSession(session, guest.balance, await after(server, JOIN_SECONDS));
    return true;
  } catch (error) {
    if (!(error instanceof SdkError) || error.code === "NONCE_MOVED") throw error;
    // The error may be misleading, so check who has the seat.
    const found = await guest.api.session(session);
    if (found?.phase === "waiting") throw error;
    return hasSeat(found, guest);
  }
}

/** Opens a table and takes its first seat. Throws ServerError `NO_GAME` if the game is not listed on layer 2. */
export async function openTable(
  server: Server,
  network: ReadyNetwork,
  guest: Guest,
  game: GameName,
  kind: keyof typeof WAIT_SECONDS = "open",
): Promise<SessionId> {
  const gameId = BigInt(network.games[game] ?? 0);
  const leaf = (await guest.api.games()).find((each) => each.asset === 0 && each.gameId === gameId);
  if (leaf === undefined) throw new ServerError("NO_GAME");
  const times = {
    moveSeconds: MOVE_SECONDS,
    lifeSeconds: LIFE_SECONDS[game],
    startBy: await after(server, WAIT_SECONDS[kind]),
  };
  const terms = { game: leaf, stake: stakeOf(network), players: PLAYERS, setup: new Uint8Array(), ...times };
  return (await guest.account.openSession(guest.balance, terms)).session;
}

/** Lists a waiting table in the lobby, or renews it there. */
export async function keepTable(server: Server, { index: session }: SessionId, game: GameName): Promise<void> {
  await ask(server, "/lobby", { game, session });
}

/** Leaves all tables at which this browser still waits for an opponent. */
export async function leaveWaiting(guest: Guest): Promise<void> {
  for (const found of await tablesOf(guest)) {
    // Refused if an opponent has just joined: the table now counts as open.
    if (found.phase === "waiting") await guest.account.leaveSession(found, guest.balance).catch(ignoreRefusal);
  }
}

/** True if the guest has a seat in the session. */
function hasSeat(found: LedgerSession | undefined, { address }: Guest): boolean {
  return found?.players.some(({ owner }) => owner === address.toLowerCase()) === true;
}
