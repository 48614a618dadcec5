import { setTimeout as delay } from "node:timers/promises";
import { Command, InvalidArgumentError, Option } from "commander";
import { percentile } from "../../devnet/traffic/observer";
import { DUTY_NAMES, type Duty } from "../../relayer/layer2/sequencer/duties";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { Cluster } from "../../test/support/failover/cluster";
import { FAULTS, failOver } from "../../test/support/failover/faults";
import { judge, type Verdict } from "../../test/support/failover/judge";
import { Load } from "../../test/support/failover/load";
import { ReplicatedPostgres } from "../../test/support/failover/replicatedPostgres";
import { PLAYERS, startSeededRollup } from "../../test/support/failover/seededRollup";
import { provenance } from "../provenance";
import { measureAliveFaults } from "./failover/aliveFaults";
import { measureThroughput } from "./failover/throughput";
import { record } from "./record";

/**
 * Measures the sequencer's failover with two relayer processes, PostgreSQL with a synchronous replica, and HAProxy.
 *
 * While players send transfers, the leader is in turn killed, paused, cut off from the database and stopped. This happens
 * on a small rollup, and again on one with a million accounts. Layer 1 then decides whether every receipt was kept.
 *
 * On a third rollup, the leader stays alive but fails at each of its duties in turn. Each of these faults begins without
 * a backoff from the previous handover, so the pauses are those of isolated faults.
 */
const DEFAULTS = { faults: 16, largeFaults: 4, accounts: 1_000_000, transfers: 16_384 };
/** The most by which a fault is delayed, so that faults do not always hit the same point between two renewals. */
const JITTER_MS = 1_000;
/** The limit for the 95th percentile of the pauses after faults that leave the leader alive. */
const MAX_ALIVE_PAUSE_MS = 30_000;

type Size = typeof DEFAULTS;

async function measureFaults(database: ReplicatedPostgres, name: string, accounts: number, faults: number) {
  await database.createDatabase(name);
  const rollup = await startSeededRollup(accounts);
  const cluster = new Cluster(rollup, database, name);
  let load: Load | undefined;
  try {
    // The posting key has posted the first batch, so whichever process leads first needs the operator's confirmation.
    await Promise.all(["a", "b"].map((node) => cluster.addNode(node, { takeOver: true })));
    for (const node of cluster.nodes) cluster.configure(node);
    await cluster.startProxy();
    await cluster.roles();
    load = new Load(cluster);
    const kinds = Object.entries(FAULTS);
    const pausesMs: Record<string, number[]> = {};
    for (let at = 0; at < faults; at++) {
      const [kind, fault] = kinds[at % kinds.length]!;
      await delay(Math.random() * JITTER_MS);
      const pauseMs = await failOver(cluster, load, fault);
      pausesMs[kind] ??= [];
      pausesMs[kind].push(pauseMs);
      console.log(`${accounts} accounts, ${kind}: ${pauseMs} ms (after ${Math.round(process.uptime())} s)`);
    }
    await load.stop();
    const verdict = await judge(rollup, load.receipts, () => cluster.describe());
    const pauseP95Ms = percentile(Object.values(pausesMs).flat(), 95);
    return { accounts, faults, receipts: load.receipts.length, ...verdict, pauseP95Ms, pausesMs };
  } finally {
    await cluster.stop();
    await load?.stop();
    await rollup.stop();
  }
}

/** Throws if the results miss a target. */
function requireTargets(results: Pick<Verdict, "lostReceipts" | "doubleAcknowledged">, alivePauseP95Ms: number): void {
  if (results.lostReceipts + results.doubleAcknowledged > 0) throw new Error("the sequencer broke a promise");
  if (alivePauseP95Ms > MAX_ALIVE_PAUSE_MS) {
    throw new Error(`alivePauseP95Ms is ${alivePauseP95Ms}, above the limit of ${MAX_ALIVE_PAUSE_MS}`);
  }
}

async function main({ onlyAlive, ...size }: Size & { readonly onlyAlive?: true | readonly Duty[] }): Promise<void> {
  await useFastKeccak();
  const database = await ReplicatedPostgres.start(1);
  try {
    if (onlyAlive !== undefined) {
      const alive = await measureAliveFaults(database, onlyAlive === true ? DUTY_NAMES : onlyAlive);
      console.log(JSON.stringify(alive));
      console.log("The results were not saved, because the run was smaller than the default.");
      return requireTargets(alive, alive.pauseP95Ms);
    }
    const throughput = await measureThroughput(database, size.transfers);
    console.log(JSON.stringify(throughput));
    const small = await measureFaults(database, "small", PLAYERS, size.faults);
    const large = await measureFaults(database, "large", Math.max(PLAYERS, size.accounts), size.largeFaults);
    const alive = await measureAliveFaults(database, DUTY_NAMES);
    const total = (key: "receipts" | "lostReceipts" | "doubleAcknowledged") => small[key] + large[key] + alive[key];
    const results = {
      ...provenance(),
      faults: small.faults + large.faults,
      receipts: total("receipts"),
      lostReceipts: total("lostReceipts"),
      doubleAcknowledged: total("doubleAcknowledged"),
      // The worse of the two, so that the many faults of the small rollup cannot hide a slow takeover of the large one.
      pauseP95Ms: Math.max(small.pauseP95Ms, large.pauseP95Ms),
      aliveFaults: alive.faults,
      alivePauseP95Ms: alive.pauseP95Ms,
      ...throughput,
      small,
      large,
      alive,
    };
    console.log(JSON.stringify(results));
    if (Object.entries(DEFAULTS).every(([key, value]) => size[key as keyof Size] >= value)) record("failover", results);
    else console.log("The results were not saved, because the run was smaller than the default.");
    requireTargets(results, results.alivePauseP95Ms);
  } finally {
    await database.stop();
  }
}

function count(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError("Expected a positive whole number.");
  return Number(text);
}

new Command("failover")
  .option("--faults <number>", "faults on the small rollup", count, DEFAULTS.faults)
  .option("--large-faults <number>", "faults on the large rollup", count, DEFAULTS.largeFaults)
  .option("--accounts <number>", "accounts of the large rollup", count, DEFAULTS.accounts)
  .option("--transfers <number>", "transfers in each round that measures throughput", count, DEFAULTS.transfers)
  .addOption(
    new Option("--only-alive [duties...]", "inject only the faults that leave the leader alive").choices(DUTY_NAMES),
  )
  .action(main)
  .parseAsync()
  .catch((error: unknown) => {
    console.error(error);
    process.exit(1);
  });
