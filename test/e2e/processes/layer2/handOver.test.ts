import { expect } from "chai";
import { AliveCluster } from "../../../support/failover/aliveCluster";
import { ALIVE_FAULTS, survive } from "../../../support/failover/aliveFaults";
import { judge } from "../../../support/failover/judge";
import { Load } from "../../../support/failover/load";
import { ReplicatedPostgres } from "../../../support/failover/replicatedPostgres";
import { PLAYERS, startSeededRollup, type SeededRollup } from "../../../support/failover/seededRollup";

const ALL_KEPT = { lostReceipts: 0, doubleAcknowledged: 0, wastedPostings: 0 };

// `npm run bench -- failover` injects the faults of all duties.
describe("Sequencer handover behind HAProxy", () => {
  let database: ReplicatedPostgres;
  let rollup: SeededRollup;
  let cluster: AliveCluster;
  let load: Load;

  before(async () => {
    [database, rollup] = await Promise.all([ReplicatedPostgres.start(1), startSeededRollup(PLAYERS)]);
    cluster = await AliveCluster.start(rollup, database, "sequencer");
    load = new Load(cluster);
  });

  after(async () => {
    await cluster?.stop();
    await load?.stop();
    await Promise.all([rollup?.stop(), database?.stop()]);
  });

  for (const duty of ["reach", "sign"] as const) {
    const [fault] = ALIVE_FAULTS[duty];
    it(`lets the standby serve players and post every receipt once if, for the leader alone, ${fault.name}`, async () => {
      const { standby } = await cluster.roles();
      await survive(cluster, load, duty, fault);
      expect((await cluster.roles()).leader.name).to.equal(standby.name);
      expect(await judge(rollup, [...load.receipts], () => cluster.describe())).to.deep.equal(ALL_KEPT);
    });
  }
});
