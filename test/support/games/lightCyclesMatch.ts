import { artifacts } from "hardhat";
import { MAX_TICKS } from "../../../protocol/game/live";
import {
  KEEP_GOING,
  lightCyclesBot,
  readLightCycles,
  steer,
  type Heading,
  type LightCyclesView,
} from "../../../sdk/games/lightCycles";
import { liveRulesOfCode, type LiveRules } from "../../../sdk/live/liveRules";
import { Random } from "../random";

export async function lightCyclesRules(): Promise<LiveRules> {
  return liveRulesOfCode((await artifacts.readArtifact("LightCycles")).deployedBytecode);
}

/** Where a test puts a cycle. */
export type Placement = readonly [x: number, y: number, heading: Heading];

/** A match of `LightCycles` that a test advances by hand. Any call that reverts or breaks a limit fails the test. */
export class LightCyclesMatch {
  world: Uint8Array;
  view: LightCyclesView;
  inputs: number[];
  ticks = 0;

  constructor(
    private readonly rules: LiveRules,
    seats: number,
    seed = 1,
  ) {
    this.world = rules.begin(seats, new Random(seed).bytes(32))!;
    this.view = readLightCycles(this.world);
    this.inputs = Array<number>(seats).fill(KEEP_GOING);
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

  tick(inputs: readonly number[] = this.inputs): void {
    this.world = this.rules.tick(this.world, inputs)!;
    this.view = readLightCycles(this.world);
    this.ticks += 1;
    if (this.ticks > MAX_TICKS) throw new Error("The match did not end in time.");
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
