import { ABSENT, TICK_MS, percentsIn, percentsOf } from "../../protocol/game/live";
import { encodeInput, type InputMessage, type RefereeMessage } from "../../protocol/game/liveMessages";
import { InputClock } from "./inputClock";
import type { LiveRules } from "./liveRules";

/** The furthest that a stamp is ahead of the last frame. If frames stop arriving, the picture then stands still. */
const MAX_AHEAD_TICKS = 15;
/** How far the picture is behind the newest stamp. This delays the controls slightly, and shortens every rollback. */
const INPUT_DELAY_TICKS = 2;
/** The time after which an unchanged input is sent again. It is not a whole number of ticks, which helps `InputClock`. */
const HEARTBEAT_MS = 90;

type Message<Type extends RefereeMessage["type"]> = Extract<RefereeMessage, { readonly type: Type }>;

/** A world and the number of ticks that have led to it. */
export interface TimedWorld {
  readonly tick: number;
  readonly world: Uint8Array;
}

interface Guess extends TimedWorld {
  readonly inputs: readonly number[];
}

/**
 * Simulates a real-time match for one seat. It runs ahead of the referee on the assumption that the other seats keep
 * their inputs, and simulates again from the last frame when that was wrong. It has no timer and no socket.
 */
export class Predictor {
  /** The world after the last tick that the referee has sealed. It is `undefined` until the first snapshot. */
  confirmed: TimedWorld | undefined;
  /** The seconds left until the match starts or resumes, or 0 while it runs. */
  startsIn = 0;
  /** True if a snapshot, a frame or the verdict has contradicted this seat's own simulation. */
  hasDiverged = false;
  private isOver = false;
  /** The inputs of the last frame. */
  private lastInputs: readonly number[];
  /** The predicted ticks that follow `confirmed`. */
  private guesses: Guess[] = [];
  /** The inputs that this seat has sent, from the one that applies to the next tick onward. */
  private sent: InputMessage[] = [];
  private sentAt = -Infinity;
  /** The tick with which a new input would be stamped. It never decreases between two snapshots. */
  private inputTick = 0;
  private clock = new InputClock();

  /**
   * @param seat The player's seat, counted from 0.
   * @param send Sends a message to the referee.
   */
  constructor(
    private readonly rules: LiveRules,
    private readonly seat: number,
    private readonly seats: number,
    private readonly send: (message: Uint8Array) => void,
  ) {
    this.lastInputs = Array<number>(seats).fill(0);
  }

  /** Takes a message from the referee. */
  receive(message: RefereeMessage): void {
    if (message.type === "snapshot") this.restart(message);
    else if (message.type === "frame") this.confirm(message);
    else if (message.type === "verdict") this.checkVerdict(message);
    if (message.type === "verdict" || message.type === "cancelled") this.isOver = true;
  }

  /**
   * Sends the seat's input if it has changed or a heartbeat is due, and returns the world to show. Call it several times
   * per tick, and whenever the input changes.
   *
   * @param now The time in milliseconds, on a monotonic clock.
   * @returns The predicted world, or `undefined` until the first snapshot.
   */
  advance(now: number, input: number): TimedWorld | undefined {
    const { confirmed } = this;
    if (confirmed === undefined || this.isOver) return confirmed;
    const wanted = Math.min(this.clock.tickAt(now) ?? 0, confirmed.tick + MAX_AHEAD_TICKS);
    if (this.startsIn === 0) this.inputTick = Math.max(this.inputTick, confirmed.tick + 1, wanted);
    this.sendIfDue(now, input);
    return this.predict(confirmed, this.inputTick - INPUT_DELAY_TICKS);
  }

  private sendIfDue(now: number, input: number): void {
    const last = this.sent.at(-1);
    const stamp = this.inputTick;
    // The referee ignores the input of a repeated stamp, except during a countdown.
    const counts = this.startsIn > 0 || stamp > (last?.stamp ?? 0);
    const isNewTick = this.startsIn === 0 || now >= this.sentAt + TICK_MS;
    const sendsChange = input !== last?.input && counts && isNewTick;
    if (!sendsChange && now < this.sentAt + HEARTBEAT_MS) return;
    this.sentAt = now;
    this.send(encodeInput({ stamp, input }));
    if (this.startsIn > 0) this.sent = [{ stamp, input }];
    else if (counts) {
      this.sent.push({ stamp, input });
      this.clock.sent(stamp, now);
    }
  }

  private predict(confirmed: TimedWorld, untilTick: number): TimedWorld {
    let last: TimedWorld = this.guesses.at(-1) ?? confirmed;
    while (last.tick < untilTick) {
      const tick = last.tick + 1;
      const own = this.sent.filter(({ stamp }) => stamp <= tick).at(-1)?.input ?? ABSENT;
      const inputs = this.lastInputs.map((input, seat) => (seat === this.seat ? own : input));
      const guess: Guess = { tick, inputs, world: this.rules.tick(last.world, inputs) ?? last.world };
      this.guesses.push(guess);
      last = guess;
    }
    return last;
  }

  private restart({ tick, startsIn, world }: Message<"snapshot">): void {
    const { confirmed } = this;
    const isContradicted = confirmed !== undefined && tick <= confirmed.tick && !areEqual(confirmed.world, world);
    if (isContradicted) this.hasDiverged = true;
    this.confirmed = { tick, world };
    this.startsIn = startsIn;
    this.guesses = [];
    this.sent = [];
    this.inputTick = 0;
    this.clock = new InputClock();
  }

  private confirm({ tick, inputs, stamps }: Message<"frame">): void {
    const { confirmed } = this;
    if (confirmed === undefined || this.isOver) return;
    const isNext = tick === confirmed.tick + 1 && inputs.length === this.seats;
    const guess = this.guesses.shift();
    const wasRight = guess !== undefined && areEqual(guess.inputs, inputs);
    if (!wasRight) this.guesses = [];
    const world = isNext && (wasRight ? guess.world : this.rules.tick(confirmed.world, inputs));
    if (!world) {
      this.hasDiverged = true;
      return;
    }
    this.confirmed = { tick, world };
    this.lastInputs = inputs;
    this.clock.echoed(stamps[this.seat] ?? 0, tick);
    const superseded = this.sent.filter(({ stamp }) => stamp <= tick).length - 1;
    this.sent.splice(0, superseded);
  }

  private checkVerdict({ move }: Message<"verdict">): void {
    const own = this.confirmed && this.rules.standing(this.confirmed.world, this.seats);
    if (own?.over !== true || !areEqual(percentsOf(own.shareBps), percentsIn(move))) this.hasDiverged = true;
  }
}

function areEqual(first: ArrayLike<number>, second: ArrayLike<number>): boolean {
  return first.length === second.length && Array.from(first).every((value, index) => value === second[index]);
}
