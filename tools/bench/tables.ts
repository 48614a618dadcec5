import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { buildArtifacts } from "../../deploy/contracts";
import { LOCAL } from "../../devnet/differences";
import { startPlayground, type Playground } from "../../devnet/site/playground";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { usageOf } from "./processTree";
import { record } from "./record";
import { GAME_SECONDS } from "./tables/game";
import type { Phase, PlayersOptions } from "./tables/players";

/**
 * Plays many simultaneous tic-tac-toe games without wagers at a site.
 * The players, the site, four relayers and two chains all run on this machine, each in processes of their own. An
 * optional argument sets the number of tables, in which case the results are not saved.
 */
const TABLES = Number(process.argv[2] ?? 1_000);
/** The time after which an acknowledged transaction is in a posted batch. */
const POSTED_MS = 2 * LOCAL.sequencer.batch.ageMs;

/** Lets the players' process run its next phase, and returns the measurements that it reports. */
async function runPhase(players: ChildProcess, phase: Phase): Promise<object> {
  players.send(phase);
  const exited = once(players, "exit").then(() => Promise.reject(new Error(`the players failed in phase ${phase}`)));
  const [measurements] = await Promise.race([once(players, "message"), exited]);
  return measurements;
}

/** Returns the gas that posting all batches has used. */
async function postingGas({ network }: Playground): Promise<number> {
  await delay(POSTED_MS);
  const { rollup } = network.home.deployment.rollup!;
  let gas = 0;
  for (const event of await rollup.queryFilter(rollup.filters.BatchPosted())) {
    gas += Number((await event.getTransactionReceipt()).gasUsed);
  }
  return gas;
}

async function cpuSecondsOf({ site }: Playground): Promise<number> {
  return (await site.pids()).reduce((sum, pid) => sum + usageOf(pid).cpuSeconds, 0);
}

async function measure(local: Playground, players: ChildProcess) {
  await runPhase(players, "enter");
  const entered = await postingGas(local);
  await runPhase(players, "sit");
  const before = await cpuSecondsOf(local);
  const moves = await runPhase(players, "play");
  const requests = await runPhase(players, "leave");
  const siteCores = ((await cpuSecondsOf(local)) - before) / GAME_SECONDS;
  const ended = await postingGas(local);
  return {
    ...{ tables: TABLES, ...moves, ...requests, siteCores: Number(siteCores.toFixed(2)) },
    postingGasPerGame: Math.round((ended - entered) / TABLES),
  };
}

async function main(): Promise<void> {
  await useFastKeccak();
  const local = await startPlayground({
    ...{ useAnvil: true, directory: resolve(__dirname, "../../.data/bench-tables"), onProgress: console.log },
    artifacts: async () => buildArtifacts(),
  });
  const options: PlayersOptions = { tables: TABLES, url: local.site.url, sequencer: local.site.sequencer };
  const players = fork(resolve(__dirname, "tables/players.ts"), [JSON.stringify(options)]);
  const results = await measure(local, players).finally(() => (players.kill(), local.stop()));
  console.log(results);
  if (process.argv[2] === undefined) record("tables", results);
}

void main().then(() => process.exit(0));
