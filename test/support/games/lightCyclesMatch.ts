import { getBytes } from "ethers";
import { artifacts } from "hardhat";
import { MAX_TICKS } from "../../../protocol/game/live";
import { packWords } from "../../../protocol/game/liveMessages";
import {
  KEEP_GOING,
  lightCyclesBot,
  readLightCycles,
  steer,
  type Heading,
  type LightCyclesView,
} from "../../../sdk/games/lightCycles";
import { liveRulesOfCode, type LiveRules } from "../../../sdk/live/liveRules";
import type { LightCycles } from "../../../typechain-types";
import { Random } from "../random";

export async function lightCyclesRules(): Promise<LiveRules> {
  return liveRulesOfCode((await artifacts.readArtifact("LightCycles")).deployedBytecode);
}

/** Where a test puts a cycle. */
export type Placement = readonly [x: number, y: number, heading: Heading];

/** The world and the inputs of a match of `LightCycles`, wherever its rules run. */
abstract class Match {
  view: LightCyclesView;
  inputs: number[];
  ticks = 0;

  constructor(public world: Uint8Array) {
    this.view = readLightCycles(world);
    this.inputs = this.view.cycles.map(() => KEEP_GOING);
  }

  /** Moves the cycles before the first step, and optionally gives them points. */
  place(placements: readonly Placement[], points: readonly number[] = []): this {
    this.world.fill(0, 8, 136);
    for (const [seat, [x, y, heading]] of placements.entries()) {
      const cell = 32 * (y + 1) + x + 1;
      this.world.set([cell >> 8, cell & 255, heading, points[seat] ?? 0], 136 + 6 * seat);
      const wordEnd = 8 + 32 * (cell >> 8) + 31;
      this.world[wordEnd - ((cell & 255) >> 3)]! |= 1 << (cell & 7);
    }
    this.view = readLightCycles(this.world);
    return this;
  }

  turn(seat: number, ...headings: readonly Heading[]): void {
    for (const heading of headings) this.inputs[seat] = steer(this.inputs[seat]!, this.view.cycles[seat]!, heading);
  }

  letBotsSteer(): void {
    this.inputs = this.inputs.map((input, seat) => lightCyclesBot(this.view, seat, input));
  }

  protected finishTick(world: Uint8Array): void {
    this.world = world;
    this.view = readLightCycles(world);
    this.ticks += 1;
    if (this.ticks > MAX_TICKS) throw new Error("The match did not end in time.");
  }
}

/** A match in the SDK's EVM that a test advances by hand. Any call that reverts or breaks a limit fails the test. */
export class LightCyclesMatch extends Match {
  constructor(
    private readonly rules: LiveRules,
    seats: number,
    seed = 1,
  ) {
    super(rules.begin(seats, new Random(seed).bytes(32))!);
  }

  tick(inputs: readonly number[] = this.inputs): void {
    this.finishTick(this.rules.tick(this.world, inputs)!);
  }

  /** Runs this many steps, or fewer if the round ends. */
  step(count = 1): LightCyclesView {
    const last = this.view.steps + count;
    while (this.view.steps < last && this.view.phase === "riding") this.tick();
    return this.view;
  }

  /** Returns each seat's share in basis points, or `undefined` until the match is over. */
  shares(): readonly number[] | undefined {
    const { over, shareBps } = this.rules.standing(this.world, this.inputs.length)!;
    return over ? shareBps.map(Number) : undefined;
  }
}

/** A match that calls the contract on the chain, which is where coverage and mutation testing observe it. */
export class ChainMatch extends Match {
  private constructor(
    private readonly contract: LightCycles,
    world: Uint8Array,
  ) {
    super(world);
  }

  static async begin(contract: LightCycles, seats: number, seed = 1): Promise<ChainMatch> {
    return new ChainMatch(contract, getBytes(await contract.begin(new Random(seed).bytes(32), seats)));
  }

  async tick(inputs: readonly number[] = this.inputs): Promise<void> {
    this.finishTick(getBytes(await this.contract.tick(this.world, packWords(inputs))));
  }

  /** Takes the next step or starts the next round, without the ticks that only count the timer down. */
  async advance(inputs: readonly number[] = this.inputs): Promise<void> {
    this.ticks += this.view.timer - 1;
    this.world[0] = 1;
    await this.tick(inputs);
  }

  /** Runs this many steps, or fewer if the round ends. */
  async step(count = 1): Promise<LightCyclesView> {
    for (let step = 0; step < count && this.view.phase === "riding"; step++) await this.advance();
    return this.view;
  }

  /** Returns each seat's share in basis points, or `undefined` until the match is over. */
  async shares(): Promise<readonly number[] | undefined> {
    const { over, shareBps } = await this.contract.standing(this.world);
    return over ? shareBps.map(Number) : undefined;
  }
}
