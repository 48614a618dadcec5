import { artifacts } from "hardhat";
import { TICK_MS } from "../../../protocol/game/live";
import { decodeRefereeMessage, type RefereeMessage } from "../../../protocol/game/liveMessages";
import { liveRulesOfCode, type LiveRules } from "../../../sdk/live/liveRules";
import { Lock } from "../../../sdk/live/lock";
import { ADVANCE_MS } from "../../../sdk/live/matchPlayer";
import { Predictor, type TimedWorld } from "../../../sdk/live/predictor";
import { Room } from "../../../sdk/live/room";
import { Random } from "../random";

/** The inputs that make `LiveGameMock` misbehave or end. See that contract. */
export const MOCK_INPUTS = {
  overflow: 0xdead,
  breakStanding: 0xdeae,
  breakWorld: 0xdeaf,
  neverEnd: 0xdeb0,
  endNow: 0xdeb1,
} as const;
/** The length of a match of `LiveGameMock`. */
export const MOCK_TICKS = 300;

export async function mockLiveRules(): Promise<LiveRules> {
  const { deployedBytecode } = await artifacts.readArtifact("LiveGameMock");
  return liveRulesOfCode(deployedBytecode);
}

/** The quality of one seat's connection, in each direction. */
export interface Connection {
  readonly delayMs: number;
  readonly jitterMs: number;
  /** The share of messages that are lost once. As with TCP, each is resent and holds up the messages behind it. */
  readonly lossPercent?: number;
}

const RESEND_MS = 200;

/** One direction of a connection, which delivers in order. */
class Pipe {
  private queue: { readonly arrivesAt: number; readonly bytes: Uint8Array }[] = [];
  private stalledUntil = 0;

  constructor(
    private readonly connection: Connection,
    private readonly random: Random,
  ) {}

  send(bytes: Uint8Array, now: number): void {
    const { delayMs, jitterMs, lossPercent = 0 } = this.connection;
    const resendMs = this.random.below(100) < lossPercent ? RESEND_MS : 0;
    const arrivesAt = now + delayMs + this.random.below(jitterMs + 1) + resendMs;
    this.queue.push({ arrivesAt: Math.max(arrivesAt, this.queue.at(-1)?.arrivesAt ?? 0), bytes });
  }

  take(now: number): readonly Uint8Array[] {
    if (now < this.stalledUntil) return [];
    const arrived = this.queue.filter(({ arrivesAt }) => arrivesAt <= now);
    this.queue = this.queue.slice(arrived.length);
    return arrived.map(({ bytes }) => bytes);
  }

  /** Delivers nothing until the given time. */
  stall(until: number): void {
    this.stalledUntil = until;
  }

  clear(): void {
    this.queue = [];
  }
}

/** A seat of a `SimulatedMatch`, with everything that it has sent and received. */
export interface SimulatedSeat {
  readonly predictor: Predictor;
  readonly received: RefereeMessage[];
  /** Each message that the seat has sent, with the time at which it did. */
  readonly sent: { readonly at: number; readonly bytes: Uint8Array }[];
  readonly up: Pipe;
  readonly down: Pipe;
  input: number;
  shown: TimedWorld | undefined;
  isOnline: boolean;
}

/** A real `Room` and one real `Predictor` per seat, connected by a simulated network, on a simulated clock. */
export class SimulatedMatch {
  now = 0;
  readonly room: Room;
  readonly seats: readonly SimulatedSeat[];
  readonly random: Random;
  private steps = 0;

  constructor(rules: LiveRules, connections: readonly Connection[], seed = 1) {
    this.random = new Random(seed);
    this.room = new Room(rules, new Lock(connections.length), this.random.bytes(32));
    this.seats = connections.map((connection, index) => {
      const send = (bytes: Uint8Array): void => {
        seat.sent.push({ at: this.now, bytes });
        if (seat.isOnline) seat.up.send(bytes, this.now);
      };
      const seat: SimulatedSeat = {
        predictor: new Predictor(rules, index, connections.length, send),
        received: [],
        sent: [],
        up: new Pipe(connection, this.random),
        down: new Pipe(connection, this.random),
        input: 0,
        shown: undefined,
        isOnline: false,
      };
      return seat;
    });
    for (const index of connections.keys()) this.setOnline(index, true);
  }

  /** Breaks or restores a seat's connection. The messages in flight are lost. */
  setOnline(index: number, isOnline: boolean): void {
    const seat = this.seats[index]!;
    seat.isOnline = isOnline;
    seat.up.clear();
    seat.down.clear();
    this.room.connect(index, isOnline ? (bytes) => seat.down.send(bytes, this.now) : undefined);
  }

  /** Simulates this many milliseconds, and calls `each` before every one of them. */
  run(milliseconds: number, each?: () => void): void {
    for (let elapsed = 0; elapsed < milliseconds; elapsed++) {
      this.now++;
      each?.();
      this.seats.forEach((seat, index) => this.serve(seat, index));
      if (this.now < this.steps * TICK_MS) continue;
      this.steps++;
      this.room.step();
    }
  }

  private serve(seat: SimulatedSeat, index: number): void {
    for (const bytes of seat.up.take(this.now)) {
      if (!this.room.receive(index, bytes)) throw new Error("the referee rejected a message of an honest page");
    }
    for (const bytes of seat.down.take(this.now)) {
      const message = decodeRefereeMessage(bytes)!;
      seat.received.push(message);
      seat.predictor.receive(message);
    }
    if (this.now % ADVANCE_MS === index) seat.shown = seat.predictor.advance(this.now, seat.input);
  }
}
