import { MAX_CALL_GAS, MAX_STATE_BYTES } from "../../protocol/game/gameCall";
import { ABSENT, LIVE_SEATS, MAX_TICKS, TICKS_PER_SECOND, TICK_GAS } from "../../protocol/game/live";
import { RulesFailure, testRules, type CompiledRules } from "../rules/testRules";
import type { Trials } from "../rules/trialGames";
import { explainedLiveRules } from "./explainedLiveRules";
import { liveRulesOfCode, type LiveRules } from "./liveRules";
import { Lock } from "./lock";

/** Returns a pseudorandom integer from 0 up to, but not including, `limit`. */
type Random = (limit: number) => number;

/** How the seats behave in a trial match. */
interface Script {
  /** Completes the phrase "a trial match with two seats and". */
  readonly name: string;
  /** Returns a seat's input for the next tick, given its previous one. */
  readonly next: (random: Random, held: number, seat: number) => number;
}

const SEED_BYTES = 32;
const ALL_SIZES = [LIVE_SEATS.min, 3, LIVE_SEATS.max];
/** Each bit alone, and the values at which a signed or unsigned byte or word overflows. */
const EXTREMES = [0, ...Array.from({ length: 16 }, (_, bit) => 1 << bit), 0x7f, 0xff, 0x7f7f, 0x7fff, 0xff00, 0xfffe];

/** Returns a script in which each seat changes its input about twice a second, as a person would. */
const changing = (name: string, draw: (random: Random) => number): Script => ({
  name,
  next: (random, held) => (random(TICKS_PER_SECOND / 2) === 0 ? draw(random) : held),
});

const SCRIPTS: readonly Script[] = [
  ...EXTREMES.map((input) => ({ name: `the input ${input} held throughout`, next: () => input })),
  { name: "every seat absent", next: () => ABSENT },
  { name: "only the first seat present", next: (random, _held, seat) => (seat === 0 ? random(ABSENT) : ABSENT) },
  { name: "new random inputs on every tick", next: (random) => random(ABSENT) },
  changing("random inputs", (random) => random(ABSENT)),
  changing("small random inputs", (random) => random(16)),
  changing("extreme inputs", (random) => EXTREMES[random(EXTREMES.length)] ?? 0),
  changing("seats that leave and return", (random) => (random(2) === 0 ? ABSENT : random(256))),
];

/** Describes a defect of the rules. */
class Fault extends Error {}

/**
 * Plays real-time matches with held, extreme, random and absent inputs, and has the rules verify a verdict. The inputs
 * are the same in every run. The result's `gas` is that of the most expensive call on layer 2.
 *
 * @param sizes The numbers of seats to try. Defaults to those that `begin` accepts.
 */
export async function playTrialMatches(compiled: CompiledRules, sizes?: readonly number[]): Promise<Trials> {
  const trials = new TrialMatches();
  const rules = await explainedLiveRules(compiled, (explain) => trials.fail(explain()));
  const tried = sizes ?? (await acceptedSizes(compiled));
  let gas = 0;
  let fault: string | undefined;
  try {
    for (const seats of tried) {
      for (const [index, script] of SCRIPTS.entries()) trials.play(rules, seats, script, randomFrom(index + 1));
      gas = Math.max(gas, await settlementGas(compiled, seats));
    }
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    fault = error.message;
  }
  const summary = [
    `${tried.length * SCRIPTS.length} trial matches with ${tried.join(", ")} seats ended within ` +
      `${trials.maxTicks} ticks (limit: ${MAX_TICKS})`,
    `the most expensive call of begin, tick or standing used ${trials.maxGas} gas (limit: ${TICK_GAS})`,
    `the largest world had ${trials.maxWorldBytes} bytes (limit: ${MAX_STATE_BYTES})`,
    `verifying a verdict used ${gas} gas`,
  ];
  return { gas, fault, summary: summary.join("\n") };
}

/** Returns the table sizes that `begin` accepts. If there are none, it returns all, so that a trial explains why. */
async function acceptedSizes({ deployedBytecode }: CompiledRules): Promise<readonly number[]> {
  const rules = await liveRulesOfCode(deployedBytecode);
  const accepted = ALL_SIZES.filter((seats) => rules.begin(seats, new Uint8Array(SEED_BYTES)) !== undefined);
  return accepted.length > 0 ? accepted : ALL_SIZES;
}

class TrialMatches {
  maxGas = 0;
  maxWorldBytes = 0;
  maxTicks = 0;
  private match = "";
  private tick = 0;
  private inputs: readonly number[] = [];
  private isOver = false;

  play(rules: LiveRules, seats: number, script: Script, random: Random): void {
    this.match = `a trial match with ${seats} seats and ${script.name}`;
    this.tick = 0;
    this.inputs = Array<number>(seats).fill(0);
    this.isOver = false;
    const seed = Uint8Array.from({ length: SEED_BYTES }, () => random(256));
    let world = this.measure(rules, rules.begin(seats, seed));
    while (!this.isOver) {
      if (this.tick === MAX_TICKS) {
        throw new Fault(
          `did not end ${this.match} within ${MAX_TICKS} ticks. Such a match gets no verdict and is refunded. ` +
            "Count the ticks in the world, and make standing end the match at a time limit.",
        );
      }
      this.tick += 1;
      this.inputs = this.inputs.map((held, seat) => script.next(random, held, seat));
      world = this.measure(rules, rules.tick(world, this.inputs));
      this.isOver = rules.standing(world, seats)?.over === true;
      this.maxGas = Math.max(this.maxGas, rules.gasUsed);
    }
    this.maxTicks = Math.max(this.maxTicks, this.tick);
    // A page predicts beyond the last tick.
    this.measure(rules, rules.tick(world, this.inputs));
  }

  /** Ends the trials with an explanation of the call that has just failed, and with advice for that kind of call. */
  fail(explanation: string): never {
    if (this.tick === 0) {
      throw new Fault(
        `failed at the start of ${this.match}: ${explanation}\nChange begin, or remove this table size from game.json.`,
      );
    }
    if (this.isOver) {
      throw new Fault(`failed after the end of ${this.match}: ${explanation}\nReturn a finished world unchanged.`);
    }
    throw new Fault(
      `failed in tick ${this.tick} of ${this.match}: ${explanation}\nThe inputs were ${this.inputs.join(", ")}. ` +
        `Change the rules so that every input gives a valid result within the limits, including ${ABSENT}, which ` +
        "means that a seat is absent.",
    );
  }

  private measure(rules: LiveRules, result: Uint8Array | undefined): Uint8Array {
    // A call without a result has already thrown in `fail`.
    const world = result as Uint8Array;
    this.maxGas = Math.max(this.maxGas, rules.gasUsed);
    this.maxWorldBytes = Math.max(this.maxWorldBytes, world.length);
    return world;
  }
}

/**
 * Returns the gas of the most expensive call with which layer 2 opens and settles a table. Every verdict takes the same
 * number of hashes to verify, so one verdict stands for all.
 */
async function settlementGas(compiled: CompiledRules, seats: number): Promise<number> {
  const rules = await testRules({ ...compiled, callGas: MAX_CALL_GAS });
  const lock = new Lock(seats);
  const zeros = Array<bigint>(seats).fill(0n);
  const starting = { used: 0n };
  const playing = { used: 0n };
  const paying = { used: 0n };
  try {
    const state = await rules.startWithItems(lock.setup, zeros, starting);
    const decided = await rules.play(state, 0n, lock.verdict([10_000n, ...zeros.slice(1)]), playing);
    await rules.outcome(decided, BigInt(seats), paying);
  } catch (error) {
    if (!(error instanceof RulesFailure)) throw error;
    throw new Fault(`cannot settle a match with ${seats} seats: ${error.message} The rules must inherit LiveGame.`);
  }
  return Math.max(...[starting, playing, paying].map(({ used }) => Number(used)));
}

/** Returns a linear congruential generator. It uses the high bits, because the low ones have short periods. */
function randomFrom(seed: number): Random {
  let state = seed;
  return (limit) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}
