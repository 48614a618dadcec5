import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { Wallet } from "ethers";
import { buildArtifacts } from "../../deploy/contracts";
import type { LocalSite } from "../../devnet/site/localSite";
import { startPlayground } from "../../devnet/site/playground";
import { SAMPLE_RULES } from "../../protocol/game/sampleRules";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { lowerPriority } from "../../runtime/priority";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { loadSiteConfig } from "../../services/supervisor/siteConfig";
import { readArguments } from "../arguments";
import { chargeMsPerDuel } from "./live/charge";
import { lateMsAt, latenessIn } from "./live/lateness";
import type { Players, PlayersOptions } from "./live/players";
import { measureRollback } from "./live/rollback";
import { forkPlayers, fund } from "./playersProcess";
import { cpuMillisOf } from "./processTree";
import { record } from "./record";

// `npm run bench -- live` plays many real-time duels of light cycles at a site, and measures the site's referee. It also
// measures what a duel costs the rollup, and what a rollback costs a browser. It needs Linux, anvil and Chromium. A run
// with the default options is saved.
//
// The players use the SDK with a simulated round trip of 40 to 260 ms, and each connection breaks about every 20
// seconds. There is no reverse proxy and no TLS. The players share the referee's machine, so run this as a user who may
// raise the referee's priority.

const DEFAULTS = { duels: 100 };
/** A pair needs about five seconds to start its next duel, so this many pairs keep one duel running at all times. */
const PAIRS_PER_DUEL = 1.35;
/** The highest value of each figure that meets its target. */
const TARGETS = {
  refereeCores: 0.5,
  /** How long after its due time a tick is sealed, interpolated from the referee's histogram. */
  tickLateP99Ms: 10,
  divergedMatches: 0,
  unpaidMatches: 0,
  /** The time from seeing the last tick to seeing the payout. */
  payoutP99Ms: 2_000,
  chargeMsPerDuel: 9,
  /** A rollback of ten ticks in Chromium at fourfold CPU throttling. */
  rollbackMs: 2,
} as const;
const DIRECTORY = resolve(__dirname, "../../.data/bench-live");

type ResultOf<Phase extends keyof Players> = Awaited<ReturnType<Players[Phase]>>;

/** Runs a phase in the players' process. */
async function runPhase<Phase extends keyof Players>(players: ChildProcess, phase: Phase): Promise<ResultOf<Phase>> {
  console.log(`${phase} (after ${Math.round(process.uptime())} s)`);
  players.send(phase);
  const [{ result }] = await once(players, "message");
  return result;
}

/** Runs the measured phase, and adds the CPU use of the referee and of the players, and the lateness of the referee's ticks. */
async function measurePhase(site: LocalSite, players: ChildProcess) {
  const { live: refereePid = 0 } = await site.pids();
  const read = async () => ({
    lateness: latenessIn(await (await fetch(`${site.live}/metrics`)).text()),
    at: performance.now(),
    refereeMs: cpuMillisOf(refereePid),
    playersMs: cpuMillisOf(players.pid as number),
  });
  const before = await read();
  const result = await runPhase(players, "measure");
  const after = await read();
  if ((await site.pids()).live !== refereePid) throw new Error("the referee was restarted during the measurement");
  const elapsedMs = after.at - before.at;
  return {
    ...result,
    refereeCores: (after.refereeMs - before.refereeMs) / elapsedMs,
    tickLateP50Ms: lateMsAt(50, before.lateness, after.lateness),
    tickLateP99Ms: lateMsAt(99, before.lateness, after.lateness),
    playerCores: (after.playersMs - before.playersMs) / elapsedMs,
  };
}

async function measureReferee(site: LocalSite, players: ChildProcess) {
  await runPhase(players, "prepare");
  await runPhase(players, "warmUp");
  const measured = await measurePhase(site, players);
  return { ...measured, ...(await runPhase(players, "count")) };
}

async function runSite(pairs: number) {
  const local = await startPlayground({
    useAnvil: true,
    directory: DIRECTORY,
    apps: [],
    // Validators run on other machines, and fast tables do not wait for them.
    hasRelayers: false,
    settings: { live: { maxRooms: pairs } },
    onProgress: console.log,
    artifacts: async () => buildArtifacts(),
  });
  try {
    const { url, sequencer, live, config } = local.site;
    const { tokenSecretFile } = loadSiteConfig(config);
    const { address, privateKey: funderKey } = Wallet.createRandom();
    await fund(local, new SequencerApi(sequencer, fetch), address);
    const options: PlayersOptions = { url, sequencer, live, pairs, tokenSecretFile, funderKey };
    const players = forkPlayers("live", options);
    const failed = once(players, "exit").then(() => Promise.reject(new Error("the players' process has failed")));
    // The chain stands for another machine. The players keep their priority, because matches pause if they fall behind.
    for (const pid of [local.network.home.node.pid, process.pid]) lowerPriority(pid);
    return await Promise.race([measureReferee(local.site, players), failed]).finally(() => players.kill());
  } finally {
    await local.stop();
  }
}

/** Rounds all fractions in the results to three digits. */
function rounded(results: object): object {
  const round = (_key: string, value: unknown): unknown =>
    typeof value === "number" && !Number.isInteger(value) ? Number(value.toPrecision(3)) : value;
  return JSON.parse(JSON.stringify(results, round)) as object;
}

async function main(): Promise<void> {
  const { duels } = readArguments(DEFAULTS).options;
  await useFastKeccak();
  // The browser is measured first, because a process inherits the lower priority that this one has later.
  const rollback = await measureRollback(SAMPLE_RULES.LightCycles);
  const referee = await runSite(Math.ceil(PAIRS_PER_DUEL * duels));
  const results = { ...referee, chargeMsPerDuel: await chargeMsPerDuel(SAMPLE_RULES.LightCycles), ...rollback };
  console.log(rounded(results));
  if (duels === DEFAULTS.duels) record("live", rounded(results));

  const misses = Object.entries(TARGETS)
    .filter(([name, most]) => results[name as keyof typeof TARGETS] > most)
    .map(([name, most]) => `${name} exceeds its target of ${most}`);
  if (results.duels < duels) misses.push(`at times, only ${results.duels} of ${duels} duels were running`);
  // A paused match counts as running, but costs the referee almost nothing.
  if (results.meanDuels < duels) misses.push(`the ticks amount to only ${Math.floor(results.meanDuels)} duels`);
  if (misses.length > 0) throw new Error(`The benchmark missed its targets: ${misses.join(", ")}.`);
}

main().then(
  () => process.exit(),
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
