import { expect } from "chai";
import type { RelayerProcess } from "../../../devnet/relayerProcess";
import type { RoleReport } from "../../../relayer/layer2/sequencer/sequencerEvents";
import { auditTakeovers } from "../../../tools/chaos/audit/processes";
import { SequencerPair } from "../../../tools/chaos/failover/sequencerPair";
import { Supervisor } from "../../../tools/chaos/supervisor";

const LEADER: RoleReport = { role: "leader", holdsLease: true, term: 1, isReady: true, lagSeconds: 0 };
const STANDBY: RoleReport = { role: "standby", holdsLease: false, term: 0, isReady: true, lagSeconds: 0 };

/** Two fake sequencers, of which `b` leads. `events` lists what is done to them. */
function scene() {
  const events: string[] = [];
  const roles: Record<string, RoleReport | undefined> = { a: STANDBY, b: LEADER };
  const processOf = (name: string): RelayerProcess => {
    let isRunning = true;
    const change = (event: string) => async () => {
      events.push(`${event} ${name}`);
      isRunning = event === "start";
    };
    return {
      name,
      url: "",
      config: "",
      directory: "",
      isRunning: () => isRunning,
      start: change("start"),
      stop: change("stop"),
      kill: change("kill"),
      signal: (signal) => void events.push(`${signal} ${name}`),
    };
  };
  const processes = [processOf("a"), processOf("b")] as const;
  const supervisor = new Supervisor(processes);
  const pair = new SequencerPair(processes, async ({ name }) => roles[name]);
  /** Runs a failover. Each time that it waits, `a` gets the next role in `next`. */
  const failOver = (by: "kill" | "halt", ...next: RoleReport[]): Promise<void> =>
    pair.failOver(by, {
      supervisor,
      signal: new AbortController().signal,
      onBegin: (name) => void events.push(`begin ${name}`),
      async wait() {
        const role = next.shift();
        if (role === undefined) return;
        roles.a = role;
        events.push(`${role.role} a`);
      },
    });
  return { events, roles, processes, supervisor, pair, failOver };
}

describe("Chaos test tool: SequencerPair (failover)", () => {
  const successor = { ...LEADER, term: 2 };

  it("identifies the leader by the highest lease term, and keeps the last known leader if it stops responding", async () => {
    const { pair, roles } = scene();
    expect((await pair.leaseHolder()).name).to.equal("b");
    roles.b = undefined;
    expect((await pair.leaseHolder()).name).to.equal("b");
    roles.a = { ...successor, role: "recovering" };
    roles.b = LEADER;
    expect((await pair.leaseHolder()).name).to.equal("a");
  });

  it("kills the leader only once the standby is ready, and restarts it only after the standby has taken over", async () => {
    const { pair, roles, events, failOver } = scene();
    roles.a = { ...STANDBY, isReady: false };
    await failOver("kill", STANDBY, { ...successor, role: "recovering" }, successor);
    expect(events).to.deep.equal(["standby a", "begin b", "kill b", "recovering a", "leader a", "start b"]);
    expect(pair.takeovers).to.deep.equal({ kill: 1, halt: 0 });
  });

  it("resumes a leader that it paused with SIGSTOP after the standby has taken over", async () => {
    const { pair, events, failOver } = scene();
    await failOver("halt", successor);
    expect(events).to.deep.equal(["begin b", "SIGSTOP b", "leader a", "SIGCONT b"]);
    expect(pair.takeovers).to.deep.equal({ kill: 0, halt: 1 });
  });

  it("restarts the killed leader and counts no takeover if the standby never takes over", async () => {
    const { pair, events, failOver } = scene();
    await failOver("kill");
    expect(events).to.deep.equal(["begin b", "kill b", "start b"]);
    expect(pair.takeovers).to.deep.equal({ kill: 0, halt: 0 });
  });

  it("throws and leaves the leader running while another fault is being injected into the standby", async () => {
    const { supervisor, events, failOver } = scene();
    await supervisor.alone("a", async () => {
      expect(await failOver("kill").catch((error: unknown) => error)).to.be.instanceOf(Error);
      expect(await supervisor.alone("b", async () => undefined)).to.equal(true);
    });
    expect(events).to.deep.equal([]);
  });

  it("records an unexpected exit if a process had already stopped before it was killed", async () => {
    const { supervisor, processes } = scene();
    await processes[0].stop();
    for (const process of processes) await supervisor.kill(process);
    expect(supervisor.deaths).to.deep.equal(["a"]);
  });

  it("reports a chaos run as failed if it has a standby sequencer that never took over from a killed leader", () => {
    const runs = [undefined, { kill: 1, halt: 0 }, { kill: 0, halt: 0 }, { kill: 0, halt: 1 }];
    expect(runs.map((takeovers) => auditTakeovers(takeovers).length)).to.deep.equal([0, 0, 1, 1]);
  });
});
