import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Wallet } from "ethers";
import { buildArtifacts } from "../../deploy/contracts";
import type { DeploymentParameters } from "../../deploy/parameters";
import { until } from "../../devnet/site/passTime";
import { startPlayground, type Playground } from "../../devnet/site/playground";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { lowerPriority } from "../../runtime/priority";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { loadSiteConfig } from "../../services/supervisor/siteConfig";
import { readArguments } from "../arguments";
import { provenance } from "../provenance";
import { forkPlayers, fund } from "./playersProcess";
import { busyMillis, cpuMillisOf, isSaturated, residentMegabytes } from "./processTree";
import { record, recorded } from "./record";
import { GAME_TRANSACTIONS } from "./tables/game";
import type { Players, PlayersOptions } from "./tables/players";
import { measureYardstick, type CpuCost } from "./tables/yardstick";

// Plays many simultaneous games of tic-tac-toe at a site, and compares the site's CPU time with that of a minimal
// server. The players, the site and the chains all run on this machine. A run with the default options is saved.
// `--sdk-tables` of the tables use the whole SDK, and the others a thin client that exchanges the same messages.
// A later run with more tables sets the saved `mostTables` if its moves are fast enough, and withdraws it otherwise.
// A run that saturates the machine changes nothing.

const DEFAULTS = { tables: 1_000, "sdk-tables": 20 };
/** The 95th percentile below which a machine counts as carrying its tables. */
const CARRIED_P95_MS = 250;
/** The number of tables that fit into the share of a rollup that players without a stake can use. */
const FREE_TABLES = 1_200;
const DIRECTORY = resolve(__dirname, "../../.data/bench-tables");
/** The batch age of a public site. */
const BATCH_AGE_MS = 15_000;
/** The time from posting a batch until the site's services have executed it. */
const EXECUTED_MS = 6_000;
/** The idle CPU time is that of the quietest of several samples, so that no late work is subtracted as idle time. */
const IDLE = { samples: 3, ms: 3_000 };

/** The elapsed time of a phase and the CPU time that it used, in milliseconds. */
interface Usage {
  readonly elapsed: number;
  readonly machine: number;
  readonly players: number;
  readonly services: Readonly<Record<string, number>>;
}

type ResultOf<Phase extends keyof Players> = Awaited<ReturnType<Players[Phase]>>;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const rounded = (value: number): number => Number(value.toPrecision(3));

class Benchmark {
  constructor(
    private readonly local: Playground,
    private readonly players: ChildProcess,
    private readonly pids: Readonly<Record<string, number>>,
  ) {}

  /** Runs a phase in the players' process, and measures it. */
  run<Phase extends keyof Players>(phase: Phase): Promise<Usage & { readonly result: ResultOf<Phase> }> {
    console.log(`${phase} (after ${Math.round(process.uptime())} s)`);
    return this.measure(async () => {
      this.players.send(phase);
      const [{ result }] = await once(this.players, "message");
      return result;
    });
  }

  async measure<Result>(work: () => Promise<Result>): Promise<Usage & { readonly result: Result }> {
    const before = this.usage();
    const result = await work();
    const after = this.usage();
    const services = Object.keys(this.pids).map((name) => [name, after.services[name]! - before.services[name]!]);
    return {
      result,
      elapsed: after.elapsed - before.elapsed,
      machine: after.machine - before.machine,
      players: after.players - before.players,
      services: Object.fromEntries(services),
    };
  }

  /** Returns the resident memory of all services, in megabytes. */
  memory(): number {
    return Math.round(sum(Object.values(this.pids).map(residentMegabytes)));
  }

  async idle(): Promise<Usage> {
    const samples: Usage[] = [];
    while (samples.length < IDLE.samples) samples.push(await this.measure(() => delay(IDLE.ms)));
    const siteMillis = ({ services }: Usage): number => sum(Object.values(services));
    return samples.reduce((quietest, sample) => (siteMillis(sample) < siteMillis(quietest) ? sample : quietest));
  }

  /** Waits until all acknowledged transactions are posted. */
  async posted(): Promise<void> {
    const api = new SequencerApi(this.local.site.sequencer, fetch);
    await until("the last batch", async () => {
      const { pending, sealed, posted } = await api.info();
      return pending.transactions === 0 && posted === sealed;
    });
  }

  /** Returns the gas that posting a range of batches has used. */
  async postingGas(afterBatch: bigint): Promise<number> {
    const { rollup } = this.local.network.home.deployment.rollup!;
    const events = await rollup.queryFilter(rollup.filters.BatchPosted());
    const later = events.filter(({ args }) => args.number > afterBatch);
    const receipts = await Promise.all(later.map((event) => event.getTransactionReceipt()));
    return sum(receipts.map(({ gasUsed }) => Number(gasUsed)));
  }

  private usage(): Usage {
    const services = Object.entries(this.pids).map(([name, pid]) => [name, cpuMillisOf(pid)]);
    return {
      elapsed: performance.now(),
      machine: busyMillis(),
      players: cpuMillisOf(this.players.pid as number),
      services: Object.fromEntries(services),
    };
  }
}

/** Returns each service's CPU time for one unit of a phase's work, without the time that it also uses when idle. */
function costOf(phase: Usage, idle: Usage, units: number): Record<string, number> {
  const costs = Object.entries(phase.services).map(([name, millis]) => {
    const idleMillis = (idle.services[name]! * phase.elapsed) / idle.elapsed;
    return [name, (millis - idleMillis) / units];
  });
  return Object.fromEntries(costs);
}

async function measureSite(benchmark: Benchmark, api: SequencerApi, funded: Promise<void>) {
  const idleMemoryMegabytes = benchmark.memory();
  const signUps = await benchmark.run("signUp");
  // The speed of a shared machine drifts, so the yardstick is measured both before and after the site.
  const before = await measureYardstick(DIRECTORY);
  await funded;
  await benchmark.run("prepare");
  // The open batch has the last transactions of the setup, and is followed by the batches of the games.
  const setup = await api.info();
  await benchmark.run("warmUp");
  const games = await benchmark.run("measure");
  const memoryMegabytes = benchmark.memory();
  const { result: stopped } = await benchmark.run("stop");
  await benchmark.posted();
  await delay(EXECUTED_MS);
  const postingGas = await benchmark.postingGas(setup.sealed);
  const idle = await benchmark.idle();
  const moves = await benchmark.run("playOnlyMoves");
  const after = await measureYardstick(DIRECTORY);
  const yardstick: CpuCost = { game: (before.game + after.game) / 2, move: (before.move + after.move) / 2 };

  const perGame = costOf(games, idle, games.result.games);
  const perMove = costOf(moves, idle, moves.result);
  const cost: CpuCost = { game: sum(Object.values(perGame)), move: perMove.sequencer! + perMove.web! };
  const byService = ["sequencer", "web", "indexer", "sponsor"].map((name) => [name, rounded(perGame[name]!)]);
  const transactions = stopped.transactions + setup.pending.transactions;
  const figures = {
    ...stopped.moves,
    ...games.result.counts,
    games: games.result.games,
    machineCores: rounded(games.machine / games.elapsed),
    siteCores: rounded(sum(Object.values(games.services)) / games.elapsed),
    playerCores: rounded(games.players / games.elapsed),
    idleSiteCores: rounded(sum(Object.values(idle.services)) / idle.elapsed),
    memoryMegabytes,
    idleMemoryMegabytes,
    gameCpuMsByService: Object.fromEntries(byService),
    signUpCpuMs: rounded(sum(Object.values(costOf(signUps, idle, signUps.result)))),
    postingGasPerGame: Math.round((GAME_TRANSACTIONS * postingGas) / transactions),
  };
  return { cost, yardstick, figures };
}

/** Gives the rollup room for `tables`, so that a run is limited by the machine and not by the players' quota. */
function withRoomFor(tables: number, parameters: DeploymentParameters): DeploymentParameters {
  const { rollup } = parameters;
  if (rollup === undefined) return parameters;
  const gasPerMicro = rollup.rates.gasPerMicro * BigInt(Math.ceil(tables / FREE_TABLES));
  return { ...parameters, rollup: { ...rollup, rates: { ...rollup.rates, gasPerMicro } } };
}

async function runSite(tables: number, sdkTables: number) {
  const local = await startPlayground({
    useAnvil: true,
    directory: DIRECTORY,
    apps: [],
    adjust: (parameters) => withRoomFor(tables, parameters),
    // Validators run on other machines, and fast tables do not wait for them.
    hasRelayers: false,
    // The lobby keeps a tenth of its limit free, and a seat's WebSocket stays open until its result is posted.
    settings: {
      sequencer: { batch: { ageMs: BATCH_AGE_MS }, seatSockets: 4 * tables + 100 },
      web: { sockets: 3 * tables + 100 },
    },
    onProgress: console.log,
    artifacts: async () => buildArtifacts(),
  });
  try {
    const { url, sequencer, config } = local.site;
    const api = new SequencerApi(sequencer, fetch);
    const { tokenSecretFile } = loadSiteConfig(config);
    const { address, privateKey: funderKey } = Wallet.createRandom();
    const funded = fund(local, api, address);
    const options: PlayersOptions = { url, sequencer, tables, sdkTables, tokenSecretFile, funderKey };
    const players = forkPlayers("tables", options);
    const failed = once(players, "exit").then(() => Promise.reject(new Error("the players' process has failed")));
    // The chain runs in its node and in this process. It stands for other machines, so moves do not wait for it.
    for (const pid of [local.network.home.node.pid, process.pid]) lowerPriority(pid);
    const benchmark = new Benchmark(local, players, await local.site.pids());
    return await Promise.race([measureSite(benchmark, api, funded), failed]).finally(() => players.kill());
  } finally {
    await local.stop();
  }
}

function save(results: { readonly tables: number; readonly moveP95Ms: number; readonly lostMoves: number }): void {
  const { tables, moveP95Ms, lostMoves } = results;
  const isCarried = moveP95Ms < CARRIED_P95_MS && lostMoves === 0;
  if (tables < DEFAULTS.tables) return;
  if (tables === DEFAULTS.tables) return record("tables", { ...results, mostTables: isCarried ? tables : 0 });
  const saved = recorded("tables");
  const most = Number(saved.mostTables);
  if (isCarried) record("tables", { ...saved, mostTables: Math.max(most, tables) });
  else if (tables <= most) record("tables", { ...saved, mostTables: DEFAULTS.tables });
}

async function main(): Promise<void> {
  const { options } = readArguments(DEFAULTS);
  const { tables } = options;
  await useFastKeccak();
  const { cost, yardstick, figures } = await runSite(tables, Math.min(tables, options["sdk-tables"]));
  const results = {
    ...provenance(),
    tables,
    gameCpuRatio: rounded(cost.game / yardstick.game),
    moveCpuRatio: rounded(cost.move / yardstick.move),
    gameCpuMs: rounded(cost.game),
    moveCpuMs: rounded(cost.move),
    yardstick: { gameCpuMs: rounded(yardstick.game), moveCpuMs: rounded(yardstick.move) },
    ...figures,
  };
  console.log(results);
  if (isSaturated(figures.machineCores)) {
    console.log("The machine was saturated, so these results are not saved. Use fewer tables or a faster machine.");
    return;
  }
  if (options["sdk-tables"] === DEFAULTS["sdk-tables"]) save(results);
}

void main().then(() => process.exit(0));
