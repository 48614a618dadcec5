import type { LocalNetwork } from "../../../devnet/network";
import { prepareBusyRollup, type Certification } from "./busyRollup";
import { burst, idle, singleMessages, stream, warmUp } from "./messagePhases";
import { breakdownOf } from "./report";
import { summaryOf, type Observations, type Phase, type Results } from "./results";
import type { Route } from "./route";

const LIGHT_INTERVAL_MS = 6_000;
const STEADY_INTERVAL_MS = 2_000;
/** The peer's burst starts this much later than ours, because its 200 transactions would slow down the chains. */
const BURST_OFFSET_MS = 10_000;

const MESSAGE_PHASES: Readonly<Record<Exclude<Phase, "rollup">, (route: Route) => Promise<void>>> = {
  idle,
  single: singleMessages,
  light: (route) => stream(route, LIGHT_INTERVAL_MS),
  steady: (route) => stream(route, STEADY_INTERVAL_MS),
  burst,
};

/** Runs each phase for both contestants at the same time, and then lists our requests. */
export async function runPhases(
  phases: readonly Phase[],
  network: LocalNetwork,
  ours: Route,
  hyperlane: Route | undefined,
): Promise<Results> {
  const [keepRollupBusy] = await Promise.all([
    phases.includes("rollup") ? prepareBusyRollup(network) : undefined,
    warmUp(ours),
    hyperlane && warmUp(hyperlane),
  ]);
  const ourObservations: Observations = {};
  const theirObservations: Observations = {};
  let certifying: Promise<Certification> | undefined;
  for (const phase of phases) {
    console.log(`The phase "${phase}" starts after ${Math.round(process.uptime())} s.`);
    if (phase === "rollup") certifying = keepRollupBusy?.();
    const observe = (route: Route) =>
      route.observe(async () => void (await (phase === "rollup" ? certifying : MESSAGE_PHASES[phase](route))));
    const [own, theirs] = await Promise.all([
      observe(ours),
      hyperlane?.pause(phase === "burst" ? BURST_OFFSET_MS : 0).then(() => observe(hyperlane)),
    ]);
    ourObservations[phase] = own;
    if (theirs !== undefined) theirObservations[phase] = theirs;
  }
  for (const [phase, observed] of Object.entries(ourObservations)) {
    console.log(`\n${breakdownOf(phase, observed, ourObservations)}`);
  }
  return {
    ours: summaryOf(ourObservations),
    hyperlane: hyperlane && summaryOf(theirObservations),
    certification: await certifying,
  };
}
