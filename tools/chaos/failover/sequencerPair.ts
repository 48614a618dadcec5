import type { RelayerProcess } from "../../../devnet/relayerProcess";
import { ROLE_STATUS_PATH } from "../../../relayer/layer2/probe/roleMonitor";
import type { RoleReport } from "../../../relayer/layer2/sequencer/sequencerEvents";
import type { Supervisor } from "../supervisor";

const RESPONSE_TIMEOUT_MS = 2_000;
const POLL_MS = 500;
/** How long a failover waits for a leader and a ready standby. It covers an outage and the recovery after it. */
const READY_MS = 180_000;
/** How long the leader stays down if the standby does not take over, which other faults can prevent. */
const TAKEOVER_MS = 60_000;

/** The number of times that the standby took over, by whether the leader was killed or paused. */
export type Takeovers = Readonly<Record<"kill" | "halt", number>>;

type Roles = Readonly<Record<"leader" | "standby", RelayerProcess>>;

interface FailoverDeps {
  readonly supervisor: Supervisor;
  /** Waits for a time, or until `signal` aborts. */
  readonly wait: (ms: number) => Promise<void>;
  /** Called with the leader's name when the fault is injected. */
  readonly onBegin: (name: string) => void;
  readonly signal: AbortSignal;
}

/** Returns the role that a process reports, or undefined if it is down or paused. */
function fetchRole({ url }: RelayerProcess): Promise<RoleReport | undefined> {
  return fetch(`${url}${ROLE_STATUS_PATH}`, { signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS) })
    .then(async (response) => (response.ok ? ((await response.json()) as RoleReport) : undefined))
    .catch(() => undefined);
}

/** Two sequencer processes that share a log. Either of them can be the leader. */
export class SequencerPair {
  /** Counts only the takeovers that `failOver` caused and observed. */
  readonly takeovers = { kill: 0, halt: 0 };
  private latest: { readonly holder: RelayerProcess; readonly term: number };

  constructor(
    readonly processes: readonly [RelayerProcess, RelayerProcess],
    private readonly roleOf = fetchRole,
  ) {
    this.latest = { holder: processes[0], term: 0 };
  }

  /** Returns the process that has reported the latest term. It may be recovering, paused or down. */
  async leaseHolder(): Promise<RelayerProcess> {
    await this.roles();
    return this.latest.holder;
  }

  /** Returns the processes by role, or undefined unless one leads and the other is ready to take over. */
  async roles(): Promise<Roles | undefined> {
    const reports = await Promise.all(this.processes.map((process) => this.ask(process)));
    const [leader, standby] = (["leader", "standby"] as const).map((role) =>
      this.processes.find((_, at) => reports[at]?.role === role && reports[at].isReady),
    );
    return leader && standby && { leader, standby };
  }

  /**
   * Kills or pauses the leader until the standby has taken over. Failovers are too rare to skip, so this first waits
   * until the standby is ready and no other disturbance has either process.
   * @throws If that does not happen in time.
   */
  async failOver(by: keyof Takeovers, deps: FailoverDeps): Promise<void> {
    const names = this.processes.map(({ name }) => name);
    const isDone = await poll(READY_MS, deps, async () => {
      const roles = await this.roles();
      return roles !== undefined && deps.supervisor.together(names, () => this.depose(roles, by, deps));
    });
    if (!isDone) throw new Error("cannot cause a failover, because there is no leader with a ready standby");
  }

  private async depose({ leader, standby }: Roles, by: keyof Takeovers, deps: FailoverDeps): Promise<void> {
    const { supervisor, onBegin, signal } = deps;
    onBegin(leader.name);
    if (by === "halt") leader.signal("SIGSTOP");
    else await supervisor.kill(leader);
    if (await poll(TAKEOVER_MS, deps, async () => (await this.ask(standby))?.role === "leader")) {
      this.takeovers[by] += 1;
    }
    if (by === "halt") leader.signal("SIGCONT");
    else if (!signal.aborted) await supervisor.start(leader);
  }

  private async ask(process: RelayerProcess): Promise<RoleReport | undefined> {
    const report = await this.roleOf(process);
    if (report !== undefined && report.term > this.latest.term) this.latest = { holder: process, term: report.term };
    return report;
  }
}

/** Returns true as soon as `isDone` does, or false once the pauses between its calls add up to `limitMs`. */
async function poll(limitMs: number, { wait, signal }: FailoverDeps, isDone: () => Promise<boolean>): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < limitMs && !signal.aborted; waitedMs += POLL_MS) {
    if (await isDone()) return true;
    await wait(POLL_MS);
  }
  return false;
}
