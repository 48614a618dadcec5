import { decodeRefereeMessage, type RefereeMessage } from "../../protocol/game/liveMessages";
import type { Position } from "../board/host";
import type { LiveRules } from "./liveRules";
import { Lock } from "./lock";
import { ADVANCE_MS, MatchPlayer, type RefereeConnection } from "./matchPlayer";
import { Room, type MatchResult } from "./room";
import { TickSchedule } from "./tickSchedule";

/** Options of `LocalMatch`. */
export interface LocalMatchOptions {
  /** The game's rules. See `liveRulesOfCode`. */
  readonly rules: LiveRules;
  /** The number of players, from 2 to 4. */
  readonly seats: number;
  /** Called with each new world of each seat. Pass it to that seat's board. */
  readonly onPosition: (seat: number, position: Position) => void;
  /** Called once, when the first seat learns that the match has ended. */
  readonly onResult?: (result: MatchResult) => void;
}

/**
 * Runs a real-time match in memory, with the referee's own code and without a table or wagers. Use it for practice games
 * and for developing a board. The countdown starts at once, so create it when the boards have loaded.
 *
 * @example
 * ```ts
 * const match = new LocalMatch({ rules, seats: 2, onPosition: (seat, position) => boards[seat]?.show(position) });
 * match.roundTripMs = 100;
 * match.input(0, 1);
 * ```
 */
export class LocalMatch {
  /** The simulated round trip between each seat and the referee, in milliseconds. It can be changed at any time. */
  roundTripMs = 0;
  private readonly room: Room;
  private readonly players: readonly MatchPlayer[];
  private readonly schedule = new TickSchedule(performance.now());
  private readonly timer = setInterval(() => this.advance(), ADVANCE_MS / 2);
  /** The messages that are on their way in either direction, oldest first. */
  private readonly inFlight: { readonly arrivesAt: number; readonly deliver: () => void }[] = [];
  private running: number;

  constructor({ rules, seats, onPosition, onResult }: LocalMatchOptions) {
    this.room = new Room(rules, new Lock(seats));
    this.running = seats;
    const finish = (result: MatchResult): void => {
      if (this.running === seats) onResult?.(result);
      this.running -= 1;
      if (this.running === 0) this.close();
    };
    this.players = Array.from({ length: seats }, (_, seat) => {
      const show = (position: Position): void => onPosition(seat, position);
      return new MatchPlayer({
        rules,
        connection: this.connect(seat),
        seat,
        seats,
        onPosition: show,
        onResult: finish,
      });
    });
  }

  /** Sets the input of a seat, counted from 0. See `MatchPlayer.input`. */
  input(seat: number, value: number): void {
    this.players[seat]?.input(value);
  }

  /** Stops the match. */
  close(): void {
    clearInterval(this.timer);
    for (const player of this.players) player.close();
  }

  private connect(seat: number): RefereeConnection {
    const listen = (listener: (message: RefereeMessage) => void): void =>
      this.room.connect(seat, (bytes) => {
        const message = decodeRefereeMessage(bytes);
        if (message !== undefined) this.delay(() => listener(message));
      });
    return { listen, send: (bytes) => this.delay(() => this.room.receive(seat, bytes)) };
  }

  private delay(deliver: () => void): void {
    this.inFlight.push({ arrivesAt: performance.now() + this.roundTripMs / 2, deliver });
  }

  private advance(): void {
    this.deliverArrived();
    if (this.schedule.take(performance.now())) this.room.step();
    this.deliverArrived();
  }

  private deliverArrived(): void {
    const now = performance.now();
    while ((this.inFlight[0]?.arrivesAt ?? Infinity) <= now) this.inFlight.shift()?.deliver();
  }
}
