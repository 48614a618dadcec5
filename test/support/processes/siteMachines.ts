import { randomBytes, randomInt } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Wallet } from "ethers";
import { stringify } from "yaml";
import { LOCAL } from "../../../devnet/differences";
import type { ChainNode } from "../../../devnet/localChains";
import { ACCOUNTS } from "../../../devnet/network";
import { freePort } from "../../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../../devnet/relayerProcess";
import { selfSignedCertificate } from "../../../devnet/site/haproxy";
import { ask, type SiteReport } from "../../../services/supervisor/supervise";
import { startPostgres } from "../store/postgres";
import { temporaryFolder } from "../temporaryFolder";
import { LONG_WAIT, until } from "../until";

/** Each machine has a loopback address of its own, so all can use the default ports. */
export const NETWORK = `127.${randomInt(2, 255)}`;
export const BALANCER = `${NETWORK}.0.1`;
export const FIRST = `${NETWORK}.0.2`;
export const SECOND = `${NETWORK}.0.3`;
export const PORTS = { monitor: 7_481, sequencer: 7_482, proxy: 7_489 } as const;
const POLL_MS = 900;

/** A site on two machines behind a load balancer, with one `site.yaml`, PostgreSQL and a standby sequencer. */
export class SiteMachines {
  readonly folder = temporaryFolder("machines-");
  readonly supervisors = new Map<string, RelayerProcess>();
  readonly proxies = new Map<string, RelayerProcess>();
  /** The load balancer's HTTPS port. */
  port = 0;
  private variables: NodeJS.ProcessEnv = {};
  private stopDatabase: (() => Promise<void>) | undefined;

  /** @param firstRelease The release that every process runs until it is restarted. Default: this checkout. */
  constructor(private readonly firstRelease?: string) {}

  get origin(): string {
    return `https://localhost:${this.port}`;
  }

  /** Returns the variables that a machine's programs need, including the trust in the site's certificate. */
  environmentOf(machine: string): NodeJS.ProcessEnv {
    return { ...this.variables, SITE_MACHINE: machine };
  }

  /**
   * Starts all machines, and waits until they are ready. The first machine's sequencer then leads.
   * @param deployment The path of the home chain's deployment file.
   */
  async start(home: ChainNode, deployment: string): Promise<void> {
    const postgres = await startPostgres();
    this.stopDatabase = () => postgres.stop();
    const { certificate, ca } = selfSignedCertificate(this.folder);
    this.variables = {
      NODE_EXTRA_CA_CERTS: ca,
      DATABASE_URL: await postgres.createDatabase("site"),
      SEQUENCER_DATABASE_URL: await postgres.createDatabase("sequencer"),
    };
    this.port = await freePort();
    const keyOf = (index: number) => ({ privateKey: (home.account(index).signer as Wallet).privateKey });
    const chain = { name: "home", deployment, rpcUrls: [home.node.url], walletRpc: home.node.url, pollMs: POLL_MS };
    const roles = ["web", "sequencer"];
    const yaml = stringify({
      origin: this.origin,
      filesOrigin: `https://127.0.0.1:${this.port}`,
      machines: [
        { address: BALANCER, roles: ["proxy"] },
        { address: FIRST, roles },
        { address: SECOND, roles },
      ],
      chains: [{ ...chain, ...LOCAL.chains.names.home, votes: home.votes, maxGasPriceGwei: 100 }],
      tokenSecretFile: "token-secret",
      nostr: { keyFile: "key-server.key" },
      peers: { fromRegistry: false },
      web: { tokenDifficulty: 1, totalCallsPerSecond: 200 },
      proxy: { host: "127.0.0.1", httpPort: await freePort(), certificate },
      sequencer: { ...LOCAL.sequencer, sender: keyOf(ACCOUNTS.sequencer), threads: 1 },
      sponsor: { ...LOCAL.sponsor, sender: keyOf(ACCOUNTS.sponsor) },
      stake: LOCAL.stake,
    });
    const secrets = ["token-secret", "key-server.key"].map((name) => [name, randomBytes(32).toString("hex")] as const);
    for (const machine of [BALANCER, FIRST, SECOND]) {
      mkdirSync(join(this.folder, machine));
      for (const [name, secret] of secrets) writeFileSync(join(this.folder, machine, name), secret);
      await this.startProgram(machine, "proxy", yaml);
    }
    // The first machine registers the games. Its sequencer then leads, and its sponsor is the one that sends.
    await this.startProgram(FIRST, "monitor", yaml);
    const isSending = async () => this.logOf(FIRST).includes('"kind":"sending"') && this.leads(FIRST);
    await until("the first machine sends transactions", isSending, LONG_WAIT);
    await this.startProgram(SECOND, "monitor", yaml);
    await Promise.all([FIRST, SECOND].map((machine) => this.ready(machine)));
  }

  /** Starts a machine's reverse proxy or its services. */
  private async startProgram(machine: string, program: "proxy" | "monitor", yaml: string): Promise<void> {
    const place = {
      name: machine,
      url: `http://${machine}:${PORTS[program]}`,
      directory: join(this.folder, machine),
      env: this.environmentOf(machine),
      firstRelease: this.firstRelease,
    };
    const started = await startRelayerProcess(yaml, place, "site", program === "proxy" ? ["proxy"] : undefined);
    (program === "proxy" ? this.proxies : this.supervisors).set(machine, started);
  }

  logOf(machine: string): string {
    return readFileSync(join(this.folder, machine, "relayer.log"), "utf8");
  }

  async report(machine: string): Promise<Partial<SiteReport>> {
    const response = await ask(`http://${machine}:${PORTS.monitor}/ready`);
    return JSON.parse(response?.text ?? "{}") as Partial<SiteReport>;
  }

  async leads(machine: string): Promise<boolean> {
    const response = await ask(`http://${machine}:${PORTS.sequencer}/rollup`);
    return response?.ok === true;
  }

  async ready(machine: string): Promise<void> {
    let last: Partial<SiteReport> = {};
    const isReady = async () => {
      last = await this.report(machine);
      return last.ready === true;
    };
    await until(`${machine} is ready`, isReady, { ...LONG_WAIT, details: () => last.reasons?.join("; ") ?? "" });
  }

  /** Prints the latest warnings and errors of each machine. */
  printProblems(): void {
    for (const machine of this.supervisors.keys()) {
      const problems = this.logOf(machine).replace(/^\{"level":"info".*\n/gm, "");
      console.log(problems.slice(-6_000));
    }
  }

  async stop(): Promise<void> {
    await Promise.all([...this.supervisors.values(), ...this.proxies.values()].map((each) => each.stop()));
    await this.stopDatabase?.();
  }
}
