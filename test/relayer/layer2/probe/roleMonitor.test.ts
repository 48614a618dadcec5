import { expect } from "chai";
import { RoleMonitor } from "../../../../relayer/layer2/probe/roleMonitor";
import { createLog } from "../../../../runtime/log/log";
import { Metrics } from "../../../../runtime/metrics/metrics";

const LEADER = { role: "leader", term: 3, holdsLease: true, isReady: true, lagSeconds: 0 } as const;

describe("RoleMonitor: sequencer leadership", () => {
  const log = createLog({ operator: "test", level: "silent" }, process.stdout);

  it("exports the leader or standby role as metrics, and reports each loss of leadership once", async () => {
    const metrics = new Metrics();
    const stepDowns = new Array<boolean>();
    const clock = { now: () => 0, monotonic: () => 0, sleep: async () => undefined };
    const monitor: RoleMonitor = new RoleMonitor({ log, metrics, clock }, () => stepDowns.push(monitor.maySend));
    const { l2Leader, l2Term, l2StandbyReady, l2StandbyLag } = metrics;
    const gauges = () =>
      Promise.all(
        [l2Leader, l2Term, l2StandbyReady, l2StandbyLag].map(async (each) => (await each.get()).values[0]?.value),
      );
    monitor.observe({ kind: "role", report: LEADER });
    expect(await gauges()).to.deep.equal([1, 3, 0, 0]);
    monitor.observe({ kind: "frames_lost", position: 7n, term: 3 });
    for (const lagSeconds of [9, 2]) {
      monitor.observe({
        kind: "role",
        report: { role: "standby", term: 0, holdsLease: false, isReady: true, lagSeconds },
      });
    }
    expect([await gauges(), stepDowns, monitor.status.lostFrames]).to.deep.equal([[0, 0, 1, 2], [false], 1]);
  });

  it("lets a sequencer that is still recovering its state send fraud proofs only while it holds the leader lease", () => {
    const clock = { now: () => 0, monotonic: () => 0, sleep: async () => undefined };
    const monitor = new RoleMonitor({ log, metrics: new Metrics(), clock }, () => undefined);
    for (const holdsLease of [true, false]) {
      monitor.observe({ kind: "role", report: { ...LEADER, role: "recovering", isReady: false, holdsLease } });
      expect(monitor.maySend).to.equal(holdsLease);
    }
  });

  it("gives up leadership if the L2 worker thread has not reported for longer than the lease duration", async () => {
    let now = 0;
    const end = new AbortController();
    const clock = {
      now: () => now,
      monotonic: () => now,
      sleep: async (milliseconds: number) => {
        now += milliseconds;
      },
    };
    const monitor = new RoleMonitor({ log, metrics: new Metrics(), clock }, () => end.abort(now));
    monitor.observe({ kind: "role", report: LEADER });
    await monitor.run(end.signal);
    expect([end.signal.reason, monitor.status.role, monitor.maySend]).to.deep.equal([5_500, "recovering", false]);
  });
});
