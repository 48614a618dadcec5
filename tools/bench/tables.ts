import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { buildArtifacts } from "../../deploy/contracts";
import { LIVE_RATES } from "../../deploy/parameters/layer2";
import { LOCAL } from "../../devnet/differences";
import { startPlayground, type Playground } from "../../devnet/site/playground";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { serverAt } from "../../sdk/command/studio";
import { ask } from "../../sdk/site/server";
import { usageOf } from "./processTree";
import { record } from "./record";
import { GAME_SECONDS } from "./tables/game";
import type { Phase, PlayersOptions } from "./tables/players";

/**
 * Plays many simultaneous tic-tac-toe games without wagers at a site whose rollup has the rates of a public network.
 * The players, the site, four relayers and two chains all run on this machine, each in processes of their own. An
 * optional argument sets the number of tables, in which case the results are not saved.
 */
const TABLES = Number(process.argv[2] ?? 1_000);
/** The time after which an acknowledged transaction is in a posted batch. */
const POSTED_MS = 2 * LOCAL.sequencer.batch.ageMs;

type BatchPage = { readonly rows: readonly { execution?: { segments: number } }[]; readonly next?: string };

/** Lets the players' process run its next phase, and returns the measurements that it reports. */
async function runPhase(players: ChildProcess, phase: Phase): Promise<object> {
  players.send(phase);
  const exited = once(players, "exit").then(() => Promise.reject(new Error(`the players failed in phase ${phase}`)));
  const [measurements] = await Promise.race([once(players, "message"), exited]);
  return measurements;
}

/**
 * Returns the totals of all posted batches: their number, the microseconds that the batch rate limit has charged for
 * their segments and their calls to rules, and the gas that posting them has used.
 */
async function postedTotals({ network, site }: Playground) {
  await delay(POSTED_MS);
  const { rollup } = network.home.deployment.rollup!;
  const totals = { batches: 0, micros: Number((await rollup.rateLimitState()).gas / LIVE_RATES.gasPerMicro), gas: 0 };
  for (const event of await rollup.queryFilter(rollup.filters.BatchPosted())) {
    totals.batches += 1;
    totals.gas += Number((await event.getTransactionReceipt()).gasUsed);
  }
  for (let before: string | undefined = ""; before !== undefined;) {
    const page: BatchPage = await ask(serverAt(site.url), `/api/batches?limit=100${before}`);
    for (const { execution } of page.rows)
      totals.micros += (execution?.segments ?? 0) * Number(LIVE_RATES.segmentMicros);
    before = page.next && `&before=${page.next}`;
  }
  return totals;
}

async function cpuSecondsOf({ site }: Playground): Promise<number> {
  return (await site.pids()).reduce((sum, pid) => sum + usageOf(pid).cpuSeconds, 0);
}

async function measure(local: Playground, players: ChildProcess) {
  await runPhase(players, "enter");
  const entered = await postedTotals(local);
  await runPhase(players, "sit");
  const seated = await postedTotals(local);
  const before = await cpuSecondsOf(local);
  const moves = await runPhase(players, "play");
  const requests = await runPhase(players, "leave");
  const siteCores = ((await cpuSecondsOf(local)) - before) / GAME_SECONDS;
  const ended = await postedTotals(local);
  // Players who keep playing open a new table for every game, so seating counts. Its batches do not, because those
  // transactions would then share the batches of the moves.
  const micros = ended.micros - entered.micros + (ended.batches - seated.batches) * Number(LIVE_RATES.batchMicros);
  const share = micros / GAME_SECONDS / 1e6;
  return {
    ...{ tables: TABLES, ...moves, ...requests, siteCores: Number(siteCores.toFixed(2)) },
    rates: { segmentMicros: Number(LIVE_RATES.segmentMicros), gasPerMicro: Number(LIVE_RATES.gasPerMicro) },
    rateLimitShare: Number(share.toFixed(3)),
    seatedPlayers: Math.floor((2 * TABLES) / share),
    postingGasPerGame: Math.round((ended.gas - entered.gas) / TABLES),
  };
}

async function main(): Promise<void> {
  await useFastKeccak();
  const local = await startPlayground({
    ...{ useAnvil: true, directory: resolve(__dirname, "../../.data/bench-tables"), onProgress: console.log },
    artifacts: async () => buildArtifacts(),
    adjust: ({ rollup, ...others }) => ({ ...others, rollup: rollup && { ...rollup, rates: LIVE_RATES } }),
  });
  const options: PlayersOptions = { tables: TABLES, url: local.site.url, sequencer: local.site.sequencer };
  const players = fork(resolve(__dirname, "tables/players.ts"), [JSON.stringify(options)]);
  const results = await measure(local, players).finally(() => (players.kill(), local.stop()));
  console.log(results);
  if (process.argv[2] === undefined) record("tables", results);
}

void main().then(() => process.exit(0));
