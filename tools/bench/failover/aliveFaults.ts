import { percentile } from "../../../devnet/traffic/observer";
import type { Duty } from "../../../relayer/layer2/sequencer/duties";
import { AliveCluster } from "../../../test/support/failover/aliveCluster";
import { ALIVE_FAULTS, survive } from "../../../test/support/failover/aliveFaults";
import { judge } from "../../../test/support/failover/judge";
import { Load } from "../../../test/support/failover/load";
import type { ReplicatedPostgres } from "../../../test/support/failover/replicatedPostgres";
import { PLAYERS, startSeededRollup } from "../../../test/support/failover/seededRollup";

/** Makes the leader fail at each of `duties` in turn while it stays alive, and measures the pauses. */
export async function measureAliveFaults(database: ReplicatedPostgres, duties: readonly Duty[]) {
  const rollup = await startSeededRollup(PLAYERS);
  try {
    const cluster = await AliveCluster.start(rollup, database, "alive");
    const load = new Load(cluster);
    try {
      const pausesMs: Record<string, number> = {};
      for (const duty of duties) {
        for (const fault of ALIVE_FAULTS[duty]) {
          const name = `${duty}: ${fault.name}`;
          pausesMs[name] = await survive(cluster, load, duty, fault);
          console.log(`${name}: ${pausesMs[name]} ms (after ${Math.round(process.uptime())} s)`);
        }
      }
      await load.stop();
      const verdict = await judge(rollup, load.receipts, () => cluster.describe());
      const pauses = Object.values(pausesMs);
      const pauseP95Ms = percentile(pauses, 95);
      return { faults: pauses.length, receipts: load.receipts.length, ...verdict, pauseP95Ms, pausesMs };
    } finally {
      await cluster.stop();
      await load.stop();
    }
  } finally {
    await rollup.stop();
  }
}
