import { fail } from "node:assert";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { percentile } from "../../../devnet/traffic/observer";
import { KEEP_GOING, lightCyclesBot, readLightCycles } from "../../../sdk/games/lightCycles";
import { liveRulesOfCode } from "../../../sdk/live/liveRules";
import { startBrowser } from "../../../test/e2e/browser/person";
import type { Recording } from "./rollbackPage";

const CPU_THROTTLING = 4;
const PASSES = 21;
/** The recording covers these steps of the second round. The trails are long by then, and both cycles are riding. */
const STEPS = { first: 30, last: 70 };
const MAX_SEEDS = 100;
/** A bit of an input that the rules of `LightCycles` ignore. */
const IGNORED_BIT = 0x2000;

/** Returns an input that steers like `input`, but differs from that of the tick before. */
const changedAt = (tick: number, input: number): number => (tick % 2 === 0 ? input : input | IGNORED_BIT);

/** Lets two bots play, and returns the middle of their match. Returns `undefined` if one of them crashes too early. */
async function recordDuel(code: string, seed: number): Promise<Recording | undefined> {
  const rules = await liveRulesOfCode(code);
  const frames: number[][] = [];
  let start: Pick<Recording, "tick" | "world"> | undefined;
  let world = rules.begin(2, new Uint8Array(32).fill(seed)) ?? fail("the rules could not begin a duel");
  let inputs: number[] = [KEEP_GOING, KEEP_GOING];
  for (let tick = 0; ; tick++) {
    const view = readLightCycles(world);
    if (view.round > 0 && view.phase !== "riding") return undefined;
    if (view.round > 0 && view.steps === STEPS.last) return start && { code, ...start, frames };
    if (view.round > 0 && view.steps === STEPS.first) start ??= { tick, world: [...world] };
    inputs = inputs.map((input, seat) => lightCyclesBot(view, seat, input));
    if (start) frames.push(inputs.map((input, seat) => (seat === 0 ? input : changedAt(tick, input))));
    world = rules.tick(world, inputs) ?? fail("the rules failed in a duel");
  }
}

async function firstLongDuel(code: string): Promise<Recording> {
  for (let seed = 0; seed < MAX_SEEDS; seed++) {
    const recording = await recordDuel(code, seed);
    if (recording !== undefined) return recording;
  }
  return fail(`no duel had a second round of ${STEPS.last} steps`);
}

/**
 * Measures a ten-tick rollback of `LightCycles` in Chromium at fourfold CPU throttling.
 * @param code The deployed bytecode of the rules, in hex.
 * @returns The mean time in the median pass through a recording, and in the first pass, when the code is still cold.
 */
export async function measureRollback(code: string) {
  const recording = await firstLongDuel(code);
  const entryPoints = [join(__dirname, "rollbackPage.ts")];
  const [script] = buildSync({ entryPoints, bundle: true, write: false, globalName: "bench" }).outputFiles;
  const browser = await startBrowser();
  try {
    const page = await browser.newPage();
    await page.addScriptTag({ content: script?.text ?? "" });
    const devtools = await page.context().newCDPSession(page);
    await devtools.send("Emulation.setCPUThrottlingRate", { rate: CPU_THROTTLING });
    const passes = await page.evaluate<number[]>(`bench.timeRollbacks(${JSON.stringify(recording)}, ${PASSES})`);
    return { rollbackMs: percentile(passes, 50), coldRollbackMs: passes[0] ?? Infinity };
  } finally {
    await browser.close();
  }
}
