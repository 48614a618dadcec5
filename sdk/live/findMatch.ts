import type { MatchPass } from "../../protocol/api/live";
import { SIT_MS } from "../../protocol/api/lobby";
import { isLiveTable } from "../../protocol/game/live";
import { parseSession } from "../layer2/sequencerApi";
import type { SessionId } from "../layer2/terms";
import { seekTable, type Offer, type Seeking } from "../site/lobby";
import type { FoundTable } from "../site/seatToken";
import { ServerError, type Server } from "../site/server";
import { sleep } from "../sleep";
import { MatchLink } from "./matchLink";

const LOCK = /^0x[0-9a-f]{64}$/;
/** How long to wait for the referee's first message. The player needs the rest of `SIT_MS` to take the seat. */
const CONNECT_MS = 0.7 * SIT_MS;
const REMEMBERED_LOCKS = 10_000;

/**
 * The locks that the lobby has sent to the players of this program, each after its player's address, oldest first. They
 * outlast a call of `findMatch`, because anyone who has seen a lock's verdict can post it at another table with that lock.
 */
const seenLocks = new Set<string>();

/** Options of `findMatch`. */
export interface MatchSeeking extends Seeking {
  /**
   * Called with each table that the player has opened or is about to join, and with the player's match token for it.
   * Store the token, so that the player can reconnect with `new MatchLink(server, token)` after a reload.
   */
  readonly onMatch?: (table: SessionId, token: string) => void;
}

/** A running real-time table that matchmaking has found. */
export interface FoundMatch extends FoundTable {
  /** The player's connection to the referee. Pass it to `MatchPlayer`, and close it if you do not play the match. */
  readonly match: MatchLink;
}

/**
 * Finds opponents for a real-time game in a site's lobby, and takes a seat at a table that the site referees. It works
 * like `findTable`. Load the game's board and rules first, because the match starts soon after this call returns.
 *
 * The lobby supplies the table's lock, and whoever made a lock decides who wins. The player therefore trusts the site
 * with the wager, but not the opponents. Nothing is signed until the referee has confirmed that it is waiting for this
 * player, and a lock is used for at most one seat at one table.
 *
 * @param seeking The ticket must be one of `tablesOffered`. With a wager, it must also list its `players`.
 * @returns The running table, or `undefined` if `signal` was aborted before the table started.
 * @throws The errors of `findTable`, or `ServerError` with one of these codes:
 * - `NOT_OFFERED`: the ticket does not have the settings of a real-time table, or its wager is too high.
 * - `INVITATION_ONLY`: the ticket has a wager, but does not list one player for each seat.
 * - `NOT_REFEREED`: the game is not a real-time game that the site has listed, or the site has no referee.
 * - `IN_A_MATCH`: the player is in an unfinished match.
 * - `TOO_MANY_MATCHES`: too many matches are running for this client or IP address.
 * - `REFEREE_BUSY`: the referee is full or unavailable. Try again later.
 * - `INVALID_LOCK`: the lobby sent no lock, or one that it had sent before.
 * - `TOO_SLOW`: as for `findTable`, and also if the player could not connect to the referee.
 * @example
 * ```ts
 * const [free] = tablesOffered(game, 2, { max: 0n, fast: 0n });
 * const found = free && (await findMatch({ server, player, ticket: free, signal }));
 * ```
 */
export async function findMatch(seeking: MatchSeeking): Promise<FoundMatch | undefined> {
  if (!isLiveTable(seeking.ticket)) throw new ServerError("NOT_OFFERED");
  const attempts = new Attempts(seeking);
  const onSeat = (table: SessionId): void => {
    attempts.sit(table);
    seeking.onSeat?.(table);
  };
  const onStage: Seeking["onStage"] = (stage) => {
    // The other stages are reported only after the player has left any table.
    if (stage !== "sitting") attempts.drop();
    seeking.onStage?.(stage);
  };
  try {
    const table = await seekTable({ ...seeking, onSeat, onStage }, (offer, found) => attempts.lockFor(offer, found));
    const match = table && attempts.takeLink();
    return table && match && { ...table, match };
  } finally {
    attempts.drop();
  }
}

/** Tracks which room one call of `findMatch` is trying to play in. Each offer from the lobby starts a new attempt. */
class Attempts {
  private current: Attempt | undefined;

  constructor(private readonly seeking: MatchSeeking) {}

  /**
   * Returns an offer's lock if the player may sign for it now.
   * @param table The session that the player is about to join.
   */
  async lockFor(offer: Offer, table?: SessionId): Promise<string | undefined> {
    const { server, player, signal } = this.seeking;
    // The room is bound to the table in the offer. The opener may have replaced it with another that has the same lock.
    if (offer.type === "join" && !isSameTable(parseSession(offer.table), table)) return undefined;
    if (this.current?.offer !== offer) {
      // The earlier table can still start, and then needs its link.
      if (this.current?.mayHaveSeat) return undefined;
      this.drop();
      this.current = new Attempt(server, offer, claimPass(player.address, offer));
    }
    const attempt = this.current;
    return (await attempt.isRoomWaiting(signal)) ? attempt.pass.lock : undefined;
  }

  /** Records that the player may have a seat at the current attempt's table. */
  sit(table: SessionId): void {
    const attempt = this.current;
    if (attempt === undefined || attempt.mayHaveSeat) return;
    attempt.mayHaveSeat = true;
    this.seeking.onMatch?.(table, attempt.pass.token);
  }

  /** Ends the current attempt, and returns its link without closing it. */
  takeLink(): MatchLink | undefined {
    const link = this.current?.link;
    this.current = undefined;
    return link;
  }

  /** Ends the current attempt, and closes its link. */
  drop(): void {
    this.takeLink()?.close();
  }
}

/** One attempt to take a seat, with its connection to the room that the lobby has offered. */
class Attempt {
  readonly link: MatchLink;
  mayHaveSeat = false;
  /** True while the referee's latest message says that the room's table has not started. */
  private isWaiting = false;
  /** Aborted as soon as the referee has sent a message, or the link has ended. */
  private readonly connecting = new AbortController();

  constructor(
    server: Server,
    readonly offer: Offer,
    readonly pass: MatchPass,
  ) {
    this.link = new MatchLink(server, pass.token);
    this.link.onStatus = () => this.connecting.abort();
    this.link.listen(({ type }) => {
      this.isWaiting = type === "waiting";
    });
  }

  /** Waits for the referee's first message, and returns true if the player is connected to a room that has not started. */
  async isRoomWaiting(signal: AbortSignal): Promise<boolean> {
    if (signal.aborted) return false;
    const giveUp = (): void => this.connecting.abort();
    signal.addEventListener("abort", giveUp);
    await sleep(CONNECT_MS, this.connecting.signal);
    signal.removeEventListener("abort", giveUp);
    return this.isWaiting && this.link.status === "connected" && !signal.aborted;
  }
}

function isSameTable(one: SessionId | undefined, other: SessionId | undefined): boolean {
  return one !== undefined && one.index === other?.index && one.opening === other.opening;
}

/**
 * Returns the lock and the token of an offer, and records that the player has seen the lock.
 * @throws `INVALID_LOCK` if the offer has no lock, or if the player has seen it before.
 */
function claimPass(address: string, { match }: Offer): MatchPass {
  const key = `${address.toLowerCase()} ${match?.lock}`;
  if (!match || !LOCK.test(match.lock) || seenLocks.has(key)) throw new ServerError("INVALID_LOCK");
  const [oldest] = seenLocks;
  if (oldest !== undefined && seenLocks.size === REMEMBERED_LOCKS) seenLocks.delete(oldest);
  seenLocks.add(key);
  return match;
}
