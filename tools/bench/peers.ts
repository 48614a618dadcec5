import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { readArguments } from "../arguments";
import { provenance } from "../provenance";
import { VALIDATORS, namesOf, startChains } from "./peers/chains";
import type { Contestant } from "./peers/contestant";
import { startGameNet } from "./peers/gameNet";
import { loadHyperlane, startHyperlane, type Packages } from "./peers/hyperlane/hyperlane";
import { HYPERLANE_VERSION } from "./peers/hyperlane/install";
import { reportOf } from "./peers/report";
import { RequestMeter } from "./peers/requestMeter";
import { PHASES, type Phase, type Results } from "./peers/results";
import { Route } from "./peers/route";
import { runPhases } from "./peers/runPhases";
import { verdictsOf } from "./peers/targets";
import { record } from "./record";

// Runs four of our validators and Hyperlane's TypeScript relayer on the same two chains, and compares their RPC
// requests, CPU time, disk writes, delivery time and gas. Requires Linux's /proc.
//
// Name phases to run only those, and pass `--only-ours` to leave out Hyperlane. `--checkout <folder>` runs the
// validators from another checkout, and `--validators` limits how many of them. Such runs save no results.
//
// The requests per single message are the difference between the phases `single` and `idle`, so work that a relayer
// repeats only every few minutes can shift them by about 20.

const ROOT = resolve(__dirname, "../..");
const DIRECTORY = join(ROOT, ".data/bench-peers");

/** Returns the repository of each validator. The last `count` of them run from `other`, if that is given. */
function checkoutsOf(other: string, count: number): readonly string[] {
  const folder = other === "" ? ROOT : resolve(other);
  if (!existsSync(join(folder, "tools/build/launch.cjs"))) {
    throw new Error(`--checkout is ${other}: give the folder of a checkout of this repository`);
  }
  return Array.from({ length: VALIDATORS }, (_, index) => (index < VALIDATORS - count ? ROOT : folder));
}

async function measure(phases: readonly Phase[], checkouts: readonly string[], packages?: Packages): Promise<Results> {
  await using stack = new AsyncDisposableStack();
  const stop = (running: { stop(): Promise<void> | void }) => running.stop();
  const network = stack.adopt(await startChains(DIRECTORY), stop);
  const meter = stack.adopt(new RequestMeter(await namesOf(network)), stop);
  const options = { network, directory: DIRECTORY, meter };
  const starting = packages && startHyperlane(options, packages);
  const [ours, peer] = await Promise.all([startGameNet(options, checkouts), starting]);
  const open = (contestant: Contestant): Promise<Route> => Route.open(stack.adopt(contestant, stop), network, meter);
  return await runPhases(phases, network, await open(ours), peer && (await open(peer)));
}

async function main(): Promise<void> {
  const { subjects, options } = readArguments({ "only-ours": false, checkout: "", validators: VALIDATORS }, PHASES);
  if (process.platform !== "linux") throw new Error("this benchmark reads processor times from Linux's /proc");
  const phases = PHASES.filter((phase) => subjects.length === 0 || subjects.includes(phase));
  const checkouts = checkoutsOf(options.checkout, options.validators);
  const packages = options["only-ours"] ? undefined : await loadHyperlane();
  const origin = provenance();
  await useFastKeccak();
  const results = await measure(phases, checkouts, packages);
  console.log(`\n${reportOf(results)}`);
  if (phases.length === PHASES.length && packages !== undefined && options.checkout === "") {
    record("peers", { ...origin, hyperlaneVersion: HYPERLANE_VERSION, ...results });
  }
  if (verdictsOf(results).some(({ isMet }) => !isMet)) process.exitCode = 1;
}

main().catch((error: unknown) => {
  console.error(error);
  // Servers and processes that started before the failure end with this process.
  process.exit(1);
});
