import { CassiniRun, type CassiniDeps } from "./cassiniRun";
import { EpochLoops } from "./epochLoops";
import { LaneLoops } from "./laneLoops";

/** Runs all lanes until `signal` aborts; resolves when every loop has ended. */
export async function runCassini(deps: CassiniDeps, signal: AbortSignal): Promise<void> {
  const run = new CassiniRun(deps, signal);
  const { lanes, authority } = deps;
  const loops = [
    ...lanes.map((lane) => new LaneLoops(lane, run)),
    ...(authority === undefined ? [] : [new EpochLoops(authority, run)]),
  ];
  const forget = deps.store.onAttested(() => run.attested.notify());
  await Promise.all(loops.map((each) => each.ended())).finally(forget);
}
