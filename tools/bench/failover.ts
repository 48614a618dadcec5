import { setTimeout as delay } from "node:timers/promises";
import { Command, InvalidArgumentError } from "commander";
import { percentile } from "../../devnet/traffic/observer";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { Cluster } from "../../test/support/failover/cluster";
import { FAULTS, failOver } from "../../test/support/failover/faults";
import { judge } from "../../test/support/failover/judge";
import { Load } from "../../test/support/failover/load";
import { ReplicatedPostgres } from "../../test/support/failover/replicatedPostgres";
import { PLAYERS, startSeededRollup } from "../../test/support/failover/seededRollup";
import { provenance } from "../provenance";
import { measureThroughput } from "./failover/throughput";
import { record } from "./record";

/**
 * Measures the sequencer's failover with two relayer processes, PostgreSQL with a synchronous replica, and HAProxy.
 *
 * While players send transfers, the leader is in turn killed, paused, cut off from the database and stopped. This happens
 * on a small rollup, and again on one with a million accounts. Layer 1 then decides whether every receipt was kept.
 */
const DEFAULTS = { faults: 16, largeFaults: 4, accounts: 1_000_000, transfers: 16_384 };
/** The most by which a fault is delayed, so that faults do not always hit the same point between two renewals. */
const JITTER_MS = 1_000;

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

async function main(size: Size): Promise<void> {
  await useFastKeccak();
  const database = await ReplicatedPostgres.start(1);
  try {
    const throughput = await measureThroughput(database, size.transfers);
    console.log(JSON.stringify(throughput));
    const small = await measureFaults(database, "small", PLAYERS, size.faults);
    const large = await measureFaults(database, "large", Math.max(PLAYERS, size.accounts), size.largeFaults);
    const total = (key: "faults" | "receipts" | "lostReceipts" | "doubleAcknowledged") => small[key] + large[key];
    const results = {
      ...provenance(),
      faults: total("faults"),
      receipts: total("receipts"),
      lostReceipts: total("lostReceipts"),
      doubleAcknowledged: total("doubleAcknowledged"),
      // The worse of the two, so that the many faults of the small rollup cannot hide a slow takeover of the large one.
      pauseP95Ms: Math.max(small.pauseP95Ms, large.pauseP95Ms),
      ...throughput,
      small,
      large,
    };
    console.log(JSON.stringify(results));
    if (Object.entries(DEFAULTS).every(([key, value]) => size[key as keyof Size] >= value)) record("failover", results);
    else console.log("The results were not saved, because the run was smaller than the default.");
    if (results.lostReceipts + results.doubleAcknowledged > 0) throw new Error("the sequencer broke a promise");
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
  .action(main)
  .parseAsync()
  .catch((error: unknown) => {
    console.error(error);
    process.exit(1);
  });
