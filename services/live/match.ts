import { hexlify } from "ethers";
import type { Attempt } from "../../protocol/api/live";
import type { RoomRequest } from "../../protocol/api/rooms";
import { INPUT_BYTES, encodeRefereeMessage, type CancelReason } from "../../protocol/game/liveMessages";
import type { L2Session } from "../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../sdk/layer2/terms";
import type { LiveRules } from "../../sdk/live/liveRules";
import type { Lock } from "../../sdk/live/lock";
import { Room, type MatchResult } from "../../sdk/live/room";
import { AttemptOrder } from "./attemptOrder";

const WAITING = encodeRefereeMessage({ type: "waiting" });
const REPLACED = encodeRefereeMessage({ type: "replaced" });

/** One player's connection to a match. */
export interface Connection {
  send(message: Uint8Array): void;
  /** Closes the connection once the messages so far have been sent. */
  close(): void;
}

interface MatchEvents {
  /** Called once, when the match has its result. */
  onEnd(match: Match): void;
  /** Called with an unexpected exception, which has cancelled the match. */
  onError(match: Match, error: unknown): void;
}

/**
 * One match, from the lobby's request until the referee forgets its result. It holds the players' connections while the
 * table fills, and hands them to a `Room` when the table has started. A player is an index into the request's players.
 */
export class Match {
  /** The lock in hex, which also names the match. */
  readonly id: string;
  /** The table that the lobby has bound the match to. */
  table: SessionId | undefined;
  /** The table's deadline in layer 1's Unix seconds, once the table has started. */
  deadline: number | undefined;
  result: MatchResult | undefined;
  private room: Room | undefined;
  /** The seat of each player, once the table has started. */
  private seats: readonly number[] = [];
  private readonly connections = new Map<number, Connection>();
  private readonly attempts = new Map<number, AttemptOrder>();

  constructor(
    readonly request: RoomRequest,
    private readonly rules: LiveRules,
    private readonly lock: Lock,
    private readonly events: MatchEvents,
  ) {
    this.id = hexlify(lock.setup);
  }

  get state(): "waiting" | "playing" | "finished" {
    if (this.result !== undefined) return "finished";
    return this.room === undefined ? "waiting" : "playing";
  }

  /** True if any player is connected. */
  get isAttended(): boolean {
    return this.connections.size > 0;
  }

  /** Starts the match at its running table, or cancels it if that is not the table that the lobby arranged. */
  start(session: L2Session): void {
    if (!this.isArranged(session)) return this.cancel("NOT_STARTED");
    this.guard(() => {
      const owners = session.players.map(({ owner }) => owner);
      this.seats = this.request.players.map(({ owner }) => owners.indexOf(owner));
      this.deadline = Number(session.deadline);
      this.room = new Room(this.rules, this.lock);
      for (const [player, connection] of this.connections) this.greet(player, connection);
    });
  }

  /**
   * Gives a player's seat to a new connection, and closes the previous one. If the page has already made a later
   * attempt, it closes the new connection instead.
   * @param attempt If it is missing, the connection counts as that of another page.
   */
  connect(player: number, connection: Connection, attempt?: Attempt): void {
    const order = this.attempts.getOrInsertComputed(player, () => new AttemptOrder());
    if (attempt !== undefined && !order.admit(attempt)) return connection.close();
    const previous = this.connections.get(player);
    previous?.send(REPLACED);
    previous?.close();
    this.connections.set(player, connection);
    this.greet(player, connection);
    if (this.result !== undefined) this.closeConnections();
  }

  /** Records that a connection has closed. */
  disconnect(player: number, connection: Connection): void {
    if (this.connections.get(player) !== connection) return;
    this.connections.delete(player);
    this.room?.connect(this.seatOf(player), undefined);
  }

  /** Takes a player's message. Returns false if it is invalid, and its connection should then be closed. */
  receive(player: number, message: Uint8Array): boolean {
    return this.room?.receive(this.seatOf(player), message) ?? message.length === INPUT_BYTES;
  }

  /** Tells the connected players that the table has not started yet. */
  announceWaiting(): void {
    for (const connection of this.connections.values()) connection.send(WAITING);
  }

  /** Advances a started match by one tick. */
  step(): void {
    this.guard(() => this.room?.step());
  }

  /** Ends the match without a verdict, unless it already has a result. */
  cancel(reason: CancelReason): void {
    if (this.result !== undefined) return;
    this.room?.cancel(reason);
    const result = this.room?.result ?? { type: "cancelled", reason };
    if (this.room === undefined) {
      for (const connection of this.connections.values()) connection.send(encodeRefereeMessage(result));
    }
    this.end(result);
  }

  /**
   * Returns true if a running session is exactly the table that was requested. A game's ID determines its rules,
   * because `GameRegistry` never changes them. The state of `LiveGame` is the lock and the number of seats.
   */
  private isArranged(session: L2Session): boolean {
    const { settings, players } = this.request;
    const ownersOf = (all: readonly { readonly owner: string }[]): string => `${all.map(({ owner }) => owner).sort()}`;
    return (
      session.game.gameId === BigInt(settings.gameId) &&
      session.game.asset === 0 &&
      session.stake === BigInt(settings.stake) &&
      session.moveSeconds === settings.moveSeconds &&
      session.lifeSeconds === settings.lifeSeconds &&
      session.state === hexlify(Uint8Array.of(...this.lock.setup, settings.seats)) &&
      ownersOf(session.players) === ownersOf(players)
    );
  }

  private greet(player: number, connection: Connection): void {
    if (this.room !== undefined) this.room.connect(this.seatOf(player), (message) => connection.send(message));
    else connection.send(this.result === undefined ? WAITING : encodeRefereeMessage(this.result));
  }

  /** Runs a game's rules, so that an exception ends only this match. */
  private guard(run: () => void): void {
    try {
      run();
    } catch (error) {
      this.events.onError(this, error);
      this.cancel("RULES_FAILED");
    }
    if (this.result === undefined && this.room?.result !== undefined) this.end(this.room.result);
  }

  private end(result: MatchResult): void {
    this.result = result;
    this.closeConnections();
    this.events.onEnd(this);
  }

  private closeConnections(): void {
    for (const [player, connection] of this.connections) {
      this.disconnect(player, connection);
      connection.close();
    }
  }

  private seatOf(player: number): number {
    return this.seats[player] ?? -1;
  }
}
