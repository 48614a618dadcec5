import { hexlify } from "ethers";
import { SdkError } from "../../../sdk/errors";
import type { LedgerSession } from "../../../sdk/layer2/sequencerApi";
import type { Guest } from "./guest";
import { ServerError, ask, type GameName, type ReadyNetwork, type Server } from "./network";
import type { SessionId, ShownSession } from "../../../sdk/layer2/terms";

/** Each player's stake, in wei. */
export const STAKE = 10n ** 17n;
/** Interval at which a waiting player renews the table in the lobby, where it expires after fifteen seconds. */
export const KEEP_EVERY_MS = 5_000;

const PLAYERS = 2;
/** Time for a move: the shortest that layer 2 allows. */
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
  const { stake, seats, moveSeconds, lifeSeconds, state, items } = found;
  // The state of a waiting session is its setup.
  const isUsual = stake === STAKE && seats === PLAYERS && moveSeconds === MOVE_SECONDS && state === "0x";
  return isUsual && items.length === 0 && lifeSeconds === LIFE_SECONDS[game] ? game : "unusual";
}

/** Joins a player who waits for any opponent. Resolves to the table; undefined if no player waits. */
export async function findTable(
  server: Server,
  network: ReadyNetwork,
  guest: Guest,
  game: GameName,
): Promise<SessionId | undefined> {
  const { sessions } = await ask<{ readonly sessions: readonly number[] }>(server, `/lobby?game=${game}`);
  for (const session of sessions) {
    const found = await guest.api.session(session);
    if (found === undefined || gameOf(network, found) !== game || hasSeat(found, guest)) continue;
    if (await joinTable(guest, found)) return found;
  }
  return undefined;
}

/**
 * Joins a waiting table on the terms shown. Resolves to true if the guest has the seat, also if the answer to an
 * earlier attempt was lost; false if another player took it. Throws other errors.
 */
export async function joinTable(guest: Guest, session: ShownSession): Promise<boolean> {
  try {
    await guest.account.joinSession(session, guest.balance);
    return true;
  } catch (error) {
    if (!(error instanceof SdkError)) throw error;
    // The error may be misleading, so check who has the seat.
    const found = await guest.api.session(session);
    if (found?.phase === "waiting") throw error;
    return hasSeat(found, guest);
  }
}

/** Opens a table and takes its first seat. Throws ServerError `NO_GAME` if the game is not listed on layer 2. */
export async function openTable(network: ReadyNetwork, guest: Guest, game: GameName): Promise<SessionId> {
  const gameId = BigInt(network.games[game] ?? 0);
  const leaf = (await guest.api.games()).find((each) => each.asset === 0 && each.gameId === gameId);
  if (leaf === undefined) throw new ServerError("NO_GAME");
  const times = { moveSeconds: MOVE_SECONDS, lifeSeconds: LIFE_SECONDS[game] };
  const terms = { game: leaf, stake: STAKE, players: PLAYERS, setup: new Uint8Array(), ...times };
  return (await guest.account.openSession(guest.balance, terms)).session;
}

/**
 * Renews a waiting table in the lobby, or (`isPrivate`) only for holders of its link. The server receives a signed
 * `SessionLeave`, so that it can free the seat after the player has gone and no opponent joins an absent player.
 */
export async function keepTable(
  server: Server,
  guest: Guest,
  { index: session, opening }: SessionId,
  game: GameName,
  isPrivate: boolean,
): Promise<void> {
  const leave = hexlify(await guest.account.signOnly({ kind: "SessionLeave", session, player: 0 }, { opening }));
  await ask(server, "/lobby", { game, session, isPrivate, leave });
}

/** Leaves all tables at which the guest still waits for an opponent. */
export async function leaveWaiting(guest: Guest): Promise<void> {
  for (const session of await guest.api.sessionsOf(guest.address.toLowerCase())) {
    const found = await guest.api.session(session);
    const [seat] = found?.players.filter(({ account }) => account === guest.account.index) ?? [];
    if (found?.phase !== "waiting" || seat === undefined) continue;
    await guest.account.leaveSession(found, seat.player).catch((error: unknown) => {
      // An opponent has just joined: the table now counts as open.
      if (!(error instanceof SdkError) || error.code !== "LEDGER_REFUSED") throw error;
    });
  }
}

/** True if the guest has a seat in the session. */
export function hasSeat(found: LedgerSession | undefined, { account }: Pick<Guest, "account">): boolean {
  return found?.players.some((player) => player.account === account.index) === true;
}
