import { execFile } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";
import { expect } from "chai";
import { Wallet } from "ethers";
import { WebSocket } from "ws";
import { LOAN_TYPES } from "../../../../protocol/layer2/loan";
import { toJson } from "../../../../runtime/json";
import { logDatabaseWarnings } from "../../../../relayer/app/doctor/logDatabaseWarnings";
import { builtProgram } from "../../../../tools/build/targets.cjs";
import { Cluster } from "../../../support/failover/cluster";
import { FAULTS, failOver } from "../../../support/failover/faults";
import { judge } from "../../../support/failover/judge";
import { LOAD_PLAYERS, Load } from "../../../support/failover/load";
import { ReplicatedPostgres } from "../../../support/failover/replicatedPostgres";
import { PLAYERS, startSeededRollup, type SeededRollup } from "../../../support/failover/seededRollup";
import type { SequencerNode } from "../../../support/failover/sequencerNode";
import { LONG_WAIT, until } from "../../../support/until";

const DATABASE = "sequencer";
/** So small that the log gets a checkpoint every few batches, and is pruned while the standby follows it. */
const CHECKPOINT_BYTES = 100_000;
const ALL_KEPT = { lostReceipts: 0, doubleAcknowledged: 0, wastedPostings: 0 };
const SERVICE_RESTART = 1012;

// The tests share one cluster and one load, which runs without a break from the start to the last test.
describe("Sequencer failover", () => {
  const lenders = { onFiles: Wallet.createRandom(), onPostgres: Wallet.createRandom() };
  let database: ReplicatedPostgres;
  let rollup: SeededRollup;
  let cluster: Cluster;
  let load: Load;
  let moveOutput: { whileRunning: string; first: string; second: string };

  const explain = (): string => cluster.describe();
  const verdict = () => judge(rollup, [...load.receipts], explain);
  const term = async (): Promise<string | undefined> =>
    (await database.query<{ term: string }>("select term from sequencer_leases", DATABASE))[0]?.term;

  /** Runs a command of the relayer with a node's configuration, and returns its output whether or not it fails. */
  async function command({ config }: SequencerNode, name: string): Promise<string> {
    const running = promisify(execFile)(process.execPath, [await builtProgram("relayer"), name, "--config", config]);
    const { stdout, stderr } = await running.catch((error: { stdout: string; stderr: string }) => error);
    return stdout + stderr;
  }

  /** Delegates a staker's whole quota to a new address. That succeeds only if no earlier delegation is known. */
  async function lendAll(lender: (typeof lenders)["onFiles"], { url }: SequencerNode): Promise<string> {
    const until = BigInt(Math.floor(Date.now() / 1_000) + 86_400);
    const loan = { borrower: Wallet.createRandom().address, gameId: 0n, shareBps: 10_000, until };
    await rollup.giveStake(lender.address);
    const signature = await lender.signTypedData(rollup.fixture.domain, LOAN_TYPES, loan);
    const headers = { "content-type": "application/json" };
    const body = JSON.stringify(toJson({ ...loan, signature }));
    const response = await fetch(`${url}/rollup/loans`, { method: "POST", headers, body });
    return ((await response.json()) as { readonly error?: string }).error ?? "OK";
  }

  // The cluster begins as one sequencer on files, which is killed under load and then moved to PostgreSQL.
  before(async () => {
    [database, rollup] = await Promise.all([ReplicatedPostgres.start(2), startSeededRollup(PLAYERS)]);
    await database.createDatabase(DATABASE);
    cluster = new Cluster(rollup, database, DATABASE, { checkpointBytes: CHECKPOINT_BYTES });
    const first = await cluster.addNode("a", { postgres: undefined, takeOver: true });
    load = new Load({ rollup, url: first.url, nodes: [first], describe: explain });
    await load.untilServed();
    expect(await lendAll(lenders.onFiles, first)).to.equal("OK");
    await until("the first sequencer writes a checkpoint", () => first.output().includes("checkpoint written"), {
      ...LONG_WAIT,
      details: explain,
    });
    cluster.configure(first);
    const whileRunning = await command(first, "move-to-postgres");
    await load.untilServed();
    await first.kill();
    expect(await command(first, "run")).to.contain("DATA_NOT_MOVED");
    moveOutput = { whileRunning, first: await command(first, "move-to-postgres"), second: "" };
    moveOutput.second = await command(first, "move-to-postgres");
    await Promise.all([first.start(), cluster.addNode("b")]);
    await cluster.startProxy();
    load.target = cluster;
  });

  after(async () => {
    await cluster?.stop();
    await load?.stop();
    await Promise.all([rollup?.stop(), database?.stop()]);
  });

  it("keeps receipts and delegated transaction quotas after migrating from files to PostgreSQL, and refuses to start from the old files", async () => {
    expect(moveOutput.whileRunning).to.contain("MOVE_FAILED");
    expect([moveOutput.first, moveOutput.second].join()).not.to.contain("FAILED");
    const { leader } = await cluster.roles();
    expect(await lendAll(lenders.onFiles, leader)).to.equal("LOAN_REJECTED");
    const [moved] = cluster.nodes as [SequencerNode];
    cluster.configure(moved, { postgres: undefined });
    const output = await command(moved, "run");
    cluster.configure(moved);
    expect(output).to.contain("DATA_MOVED");
    expect(await verdict()).to.deep.equal(ALL_KEPT);
  });

  it("loses no transaction receipt and no delegated transaction quota when the leading sequencer is killed", async () => {
    expect(await lendAll(lenders.onPostgres, await cluster.leader())).to.equal("OK");
    await failOver(cluster, load, FAULTS.kill);
    expect(await lendAll(lenders.onPostgres, await cluster.leader())).to.equal("LOAN_REJECTED");
    expect(await verdict()).to.deep.equal(ALL_KEPT);
  });

  it("makes a suspended former leader issue no receipts, respond with 503 and close its WebSockets when it resumes", async () => {
    const { leader } = await cluster.roles();
    const socket = new WebSocket(`${leader.url.replace("http", "ws")}/rollup/ws`);
    await once(socket, "open");
    const closed = once(socket, "close");
    let read: Promise<Response> | undefined;
    await failOver(cluster, load, {
      begin: FAULTS.pause.begin,
      async end(paused) {
        read = fetch(`${paused.url}/rollup/accounts/1`);
        // The read and the double spenders' next requests now wait in the paused process's sockets.
        await load.untilServed();
        FAULTS.pause.end(paused);
      },
    });
    expect([(await read)?.status, (await closed)[0]]).to.deep.equal([503, SERVICE_RESTART]);
    expect(await verdict()).to.deep.equal(ALL_KEPT);
  });

  it("stops a leader from serving when it loses its database connection, and loses no receipt when its delayed writes arrive", async () => {
    let isServing: boolean | undefined;
    await failOver(cluster, load, {
      begin: FAULTS.partition.begin,
      async end(partitioned) {
        isServing = await partitioned.serves("/rollup");
        FAULTS.partition.end(partitioned, cluster);
      },
    });
    expect(isServing).to.equal(false);
    expect(await verdict()).to.deep.equal(ALL_KEPT);
  });

  it("releases the leader's lease on a graceful stop, and loses no receipt during a rolling restart", async () => {
    const { standby } = await cluster.roles();
    await standby.stop();
    await standby.start();
    await cluster.roles();
    // The standby cannot take the lease meanwhile, so the test sees it as the leader left it.
    const link = cluster.linksOf(standby).database;
    let leases: readonly object[] = [];
    await failOver(cluster, load, {
      async begin(leader) {
        link.partition();
        await leader.stop();
        leases = await database.query("select holder from sequencer_leases", DATABASE);
        link.heal();
      },
      end: FAULTS.handover.end,
    });
    expect(leases).to.deep.equal([{ holder: null }]);
    expect(await verdict()).to.deep.equal(ALL_KEPT);
  });

  it("keeps the same leader when all database connections are cut", async () => {
    await cluster.roles();
    const before = await term();
    await database.query(`select pg_terminate_backend(pid) from pg_stat_activity where datname = '${DATABASE}'`);
    await load.untilServed();
    expect(await verdict()).to.deep.equal(ALL_KEPT);
    expect([await term(), ...cluster.nodes.map((node) => node.isRunning())]).to.deep.equal([before, true, true]);
  });

  it("promotes the standby when the leader cannot reach L1, even after old entries of their shared transaction log were pruned", async () => {
    const oldest = async () =>
      (await database.query<{ first: string }>("select min(position) as first from sequencer_frames", DATABASE))[0];
    await cluster.roles();
    const before = await oldest();
    await until("the oldest frames are pruned", async () => (await oldest())?.first !== before?.first, {
      ...LONG_WAIT,
      details: explain,
    });
    await failOver(cluster, load, {
      begin: (leader) => cluster.linksOf(leader).chain.partition(),
      end: (leader) => cluster.linksOf(leader).chain.heal(),
    });
    expect(await verdict()).to.deep.equal(ALL_KEPT);
  });

  it("loses no receipt when the PostgreSQL primary crashes and its synchronous replica is promoted", async () => {
    await cluster.roles();
    expect(await logDatabaseWarnings(database.urlOf(DATABASE))).to.deep.equal([]);
    const waiting = "select from pg_stat_activity where wait_event = 'SyncRep'";
    await database.failOver(() =>
      until("two writes wait for the replica", async () => (await database.query(waiting)).length > 1, {
        ...LONG_WAIT,
        details: explain,
      }),
    );
    await load.untilServed();
    expect(await verdict()).to.deep.equal(ALL_KEPT);
    for (const node of cluster.nodes) expect(await node.metric("relayer_l2_log_frames_lost_total")).to.equal(0);
  });

  // This control shows that the judge notices a loss. It ends the load, so it comes last.
  it("loses receipts and reports the loss in a metric when an asynchronous PostgreSQL replica is promoted", async () => {
    const { leader } = await cluster.roles();
    await database.makeAsynchronous();
    expect(await logDatabaseWarnings(database.urlOf(DATABASE))).to.have.lengthOf(1);
    // The last receipts exist only on the primary, because the leader cannot post them.
    cluster.linksOf(leader).chain.partition();
    await database.failOver(async () => {
      const count = load.receipts.length;
      await until("the players get 100 more receipts", () => load.receipts.length > count + 100, {
        ...LONG_WAIT,
        details: explain,
      });
    });
    const reports = () => Promise.all(cluster.nodes.map((node) => node.metric("relayer_l2_log_frames_lost_total")));
    await until("a sequencer reports lost frames", async () => (await reports()).some((count) => count > 0), {
      ...LONG_WAIT,
      details: explain,
    });

    // The operator follows the runbook, and other players fill the batches that the lost receipts refer to.
    await Promise.all(cluster.nodes.map((node) => node.kill()));
    await load.stop();
    cluster.linksOf(leader).chain.disconnect();
    cluster.linksOf(leader).chain.heal();
    cluster.configure(leader, { takeOver: true });
    await leader.start();
    const others = new Load(cluster, LOAD_PLAYERS);
    const { lostReceipts } = await verdict().finally(() => others.stop());
    expect(lostReceipts).to.be.greaterThan(0);
  });
});
