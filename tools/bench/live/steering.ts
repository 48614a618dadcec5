import { KEEP_GOING, lightCyclesBot, readLightCycles } from "../../../sdk/games/lightCycles";

/** The bot plans its way at every this many steps. In between, it only evades what is directly ahead. */
const PLAN_STEPS = 8;

/** Steers one seat of `LightCycles` with the sample's bot, at a fraction of that bot's usual CPU time. */
export class Steering {
  input: number = KEEP_GOING;
  /** The length of the last world. It grows by one byte with each step, so other ticks need no decoding. */
  private worldBytes = 0;

  /** @param lastStep The step of each round after which the seat goes straight on until it crashes. */
  constructor(
    private readonly seat: number,
    private readonly lastStep = Infinity,
  ) {}

  /** Updates `input` for the world that the seat now sees. */
  see(world: Uint8Array): void {
    if (world.length === this.worldBytes) return;
    this.worldBytes = world.length;
    const view = readLightCycles(world);
    if (view.steps > this.lastStep) return;
    // The bot only evades if the next step is imminent.
    const timer = view.steps % PLAN_STEPS === 0 ? view.timer : 0;
    this.input = lightCyclesBot({ ...view, timer }, this.seat, this.input);
  }
}
