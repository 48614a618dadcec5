import type { Outcome } from "../../protocol/game/gameCall";
import { ABSENT, COUNTDOWN_SECONDS, MAX_TICKS, TICKS_PER_SECOND } from "../../protocol/game/live";
import {
  decodeInput,
  encodeRefereeMessage,
  type CancelReason,
  type InputMessage,
  type RefereeMessage,
} from "../../protocol/game/liveMessages";
import type { LiveRules } from "./liveRules";
import type { Lock } from "./lock";

/** The number of ticks without a message after which a seat is absent. */
const SILENT_TICKS = 15;
/** The furthest that a stamp may be ahead of the last sealed tick. */
const MAX_LEAD_TICKS = 32;
/** How long a match that starts or resumes waits for absent seats, once the first seat is present. */
const WAIT_TICKS = 15 * TICKS_PER_SECOND;
const COUNTDOWN_TICKS = COUNTDOWN_SECONDS * TICKS_PER_SECOND;

/** Sends a message to one seat's page. */
export type SendToSeat = (message: Uint8Array) => void;

/** How a match has ended: with a verdict, or without one. */
export type MatchResult = Extract<RefereeMessage, { readonly type: "verdict" | "cancelled" }>;

/** The connection and the inputs of one seat. */
class Seat {
  send: SendToSeat | undefined;
  /** The newest stamp received. Frames echo it, so that the page can measure its delay. */
  stamp = 0;
  /** The number of steps since the last message. */
  silentSteps = Infinity;
  private input = ABSENT;
  /** The inputs that are stamped for ticks that are not sealed yet, oldest first. */
  private pending: InputMessage[] = [];

  get isPresent(): boolean {
    return this.silentSteps <= SILENT_TICKS;
  }

  /** Drops the pending inputs, and accepts any stamp again. */
  reset(input = this.input): void {
    this.input = input;
    this.pending = [];
    this.stamp = 0;
  }

  add(message: InputMessage, sealedTick: number): void {
    if (message.stamp <= this.stamp) return;
    this.stamp = message.stamp;
    this.pending.push(message);
    // Applying late inputs at once keeps the list shorter than the largest lead.
    this.applyUpTo(sealedTick);
  }

  inputAt(tick: number): number {
    this.applyUpTo(tick);
    return this.isPresent ? this.input : ABSENT;
  }

  private applyUpTo(tick: number): void {
    const due = this.pending.filter(({ stamp }) => stamp <= tick);
    this.input = due.at(-1)?.input ?? this.input;
    this.pending.splice(0, due.length);
  }
}

/**
 * The referee of one real-time match. It decides which inputs count for each tick, runs the rules, and issues the
 * verdict. It has no timer and no socket, so a site's referee, a practice game and a test all use this class.
 */
export class Room {
  /** The last sealed tick. A sealed tick's inputs are final, and only then are they sent to the seats. */
  tick = 0;
  /** The world after `tick`. It is `undefined` only if the rules could not begin the match. */
  world: Uint8Array | undefined;
  /** How the match has ended, or `undefined` while it is unfinished. */
  result: MatchResult | undefined;
  private readonly seats: readonly Seat[];
  /** The steps left until the match starts or resumes, or 0 while it runs. */
  private holdSteps = WAIT_TICKS;
  /** True once all seats have been present since the last pause began. A seat cannot stop the countdown by leaving. */
  private isCountingDown = false;
  private stepsSinceSnapshot = 0;

  /**
   * Begins a match with as many seats as the lock has.
   * @param seed 32 bytes for the rules' `begin`. Defaults to a random value.
   */
  constructor(
    private readonly rules: LiveRules,
    private readonly lock: Lock,
    seed?: Uint8Array,
  ) {
    this.seats = Array.from({ length: lock.seats }, () => new Seat());
    this.world = rules.begin(lock.seats, seed);
    if (this.world === undefined) this.cancel("RULES_FAILED");
  }

  /**
   * Replaces a seat's connection, and sends it the current world and any result.
   * @param send The new connection, or `undefined` if the seat has disconnected.
   */
  connect(index: number, send: SendToSeat | undefined): void {
    const seat = this.seats[index];
    if (seat === undefined) return;
    seat.send = send;
    seat.reset();
    for (const message of [this.snapshot(), this.result]) if (message) send?.(encodeRefereeMessage(message));
  }

  /**
   * Takes a message from a seat. An input whose tick is already sealed applies from the next tick.
   * @returns False if the message is malformed or stamped too far ahead. Its connection should then be closed.
   */
  receive(index: number, bytes: Uint8Array): boolean {
    const seat = this.seats[index];
    const message = decodeInput(bytes);
    if (seat === undefined || message === undefined || message.stamp > this.tick + MAX_LEAD_TICKS) return false;
    seat.silentSteps = 0;
    if (this.holdSteps > 0) seat.reset(message.input);
    else seat.add(message, this.tick);
    return true;
  }

  /** Seals the next tick, or advances the countdown. Call it `TICKS_PER_SECOND` times a second. */
  step(): void {
    if (this.result !== undefined || this.world === undefined) return;
    for (const seat of this.seats) seat.silentSteps++;
    const present = this.seats.filter((seat) => seat.isPresent).length;
    if (this.holdSteps > 0 || present === 0) this.hold(present);
    else this.seal(this.world);
  }

  /** Ends the match without a verdict, unless it already has a result. */
  cancel(reason: CancelReason): void {
    if (this.result === undefined) this.end({ type: "cancelled", reason });
  }

  /**
   * Pauses the match while every seat is absent, which points to a fault of the site. The first seat to return then
   * waits for the others. Otherwise, a player could flood the site, reconnect first and score against nobody.
   */
  private hold(present: number): void {
    const secondsBefore = this.startsIn();
    if (present === 0) {
      this.holdSteps = WAIT_TICKS;
      this.isCountingDown = false;
    } else if (present === this.seats.length && !this.isCountingDown) {
      this.holdSteps = COUNTDOWN_TICKS;
      this.isCountingDown = true;
    } else {
      this.holdSteps -= 1;
    }
    if (secondsBefore === 0) for (const seat of this.seats) seat.reset();

    this.stepsSinceSnapshot++;
    if (this.startsIn() === secondsBefore && this.stepsSinceSnapshot < TICKS_PER_SECOND) return;
    this.stepsSinceSnapshot = 0;
    this.broadcast(this.snapshot());
  }

  private seal(world: Uint8Array): void {
    const received = this.seats.map((seat) => seat.inputAt(this.tick + 1));
    const sealed = this.simulate(world, received);
    if (sealed === undefined) return this.cancel("RULES_FAILED");
    this.tick += 1;
    this.world = sealed.world;
    const stamps = this.seats.map(({ stamp }) => stamp);
    this.broadcast({ type: "frame", tick: this.tick, inputs: sealed.inputs, stamps });
    if (sealed.outcome.over) this.end({ type: "verdict", move: this.lock.verdict(sealed.outcome.shareBps) });
    else if (this.tick === MAX_TICKS) this.cancel("RULES_FAILED");
  }

  /** Runs one tick with the first inputs that the rules accept, so that a losing player cannot force a refund. */
  private simulate(before: Uint8Array, received: readonly number[]): SealedTick | undefined {
    for (const inputs of fallbacksOf(received)) {
      const world = this.rules.tick(before, inputs);
      const outcome = world && this.rules.standing(world, inputs.length);
      if (world && outcome) return { inputs, world, outcome };
    }
    return undefined;
  }

  private end(result: MatchResult): void {
    this.result = result;
    this.broadcast(result);
  }

  private startsIn(): number {
    return Math.ceil(this.holdSteps / TICKS_PER_SECOND);
  }

  private snapshot(): RefereeMessage | undefined {
    const { tick, world } = this;
    return world && { type: "snapshot", tick, startsIn: this.startsIn(), world };
  }

  private broadcast(message: RefereeMessage | undefined): void {
    if (message === undefined) return;
    const bytes = encodeRefereeMessage(message);
    for (const seat of this.seats) seat.send?.(bytes);
  }
}

interface SealedTick {
  readonly inputs: readonly number[];
  readonly world: Uint8Array;
  readonly outcome: Outcome;
}

/** Yields the inputs as they were received, then with each seat absent in turn, and then with all seats absent. */
function* fallbacksOf(inputs: readonly number[]): Generator<readonly number[]> {
  yield inputs;
  for (const absent of inputs.keys()) yield inputs.map((input, seat) => (seat === absent ? ABSENT : input));
  yield inputs.map(() => ABSENT);
}
