import { freePort } from "../../../devnet/nodes/nodes";
import { startHaproxy, type LocalProxy } from "../../../devnet/site/haproxy";
import { LONG_WAIT, until } from "../until";
import type { LoadTarget } from "./load";
import type { ReplicatedPostgres } from "./replicatedPostgres";
import type { SeededRollup } from "./seededRollup";
import { startSequencerNode, type NodeSettings, type SequencerNode } from "./sequencerNode";
import { TcpProxy } from "./tcpProxy";

/** The network connections of one machine. The one to the database always leads to the current primary. */
export interface Links {
  readonly database: TcpProxy;
  readonly chain: TcpProxy;
}

/** Sequencer processes that share a database, behind the shipped HAProxy configuration. */
export class Cluster implements LoadTarget {
  private readonly machines = new Map<SequencerNode, Links>();
  private proxy: LocalProxy | undefined;

  /**
   * @param name The name of the sequencer's database, which must exist.
   * @param sequencer Settings under `rollup.sequencer` for all processes.
   */
  constructor(
    readonly rollup: SeededRollup,
    readonly database: ReplicatedPostgres,
    readonly name: string,
    private readonly sequencer: object = {},
  ) {}

  get nodes(): readonly SequencerNode[] {
    return [...this.machines.keys()];
  }

  get url(): string {
    return this.proxy!.origin;
  }

  /** Starts a process with an empty folder. `sequencer` overrides the cluster's settings. */
  async addNode(name: string, sequencer: object = {}): Promise<SequencerNode> {
    const links = {
      database: await TcpProxy.start(() => this.database.port),
      chain: await TcpProxy.start(() => this.rollup.node.port),
    };
    const node = await startSequencerNode(this.rollup, name, this.settingsOf(links, sequencer));
    this.machines.set(node, links);
    return node;
  }

  /** Gives a process the cluster's settings, and those in `sequencer`, for its next start. */
  configure(node: SequencerNode, sequencer: object = {}): void {
    node.configure(this.settingsOf(this.linksOf(node), sequencer));
  }

  linksOf(node: SequencerNode): Links {
    return this.machines.get(node)!;
  }

  /** Starts HAProxy in front of the processes that have been added. */
  async startProxy(): Promise<void> {
    const sequencers = this.nodes.map(({ url }) => new URL(url).host);
    const port = await freePort();
    const leader = await freePort();
    const noWebServer = await freePort();
    const unused = { webServers: [`127.0.0.1:${noWebServer}`], tokenSecret: "5".repeat(64) };
    this.proxy = await startHaproxy({ port, sequencers, leader: `127.0.0.1:${leader}`, ...unused });
  }

  /** Waits until a process serves players, and returns it. */
  async leader(among = this.nodes): Promise<SequencerNode> {
    let found: SequencerNode | undefined;
    const isFound = async (): Promise<boolean> => {
      const serving = await Promise.all(among.map((node) => node.serves("/rollup")));
      found = among[serving.indexOf(true)];
      return found !== undefined;
    };
    await until("a sequencer leads", isFound, { ...LONG_WAIT, details: () => this.describe() });
    return found!;
  }

  /** Waits until one process leads and the other one could take over. */
  async roles(): Promise<{ readonly leader: SequencerNode; readonly standby: SequencerNode }> {
    const leader = await this.leader();
    const standby = this.nodes.find((node) => node !== leader)!;
    await until(
      `${standby.name} is a ready standby`,
      async () => (await standby.metric("relayer_l2_standby_ready")) === 1,
      { ...LONG_WAIT, details: () => this.describe() },
    );
    return { leader, standby };
  }

  describe(): string {
    return this.nodes.map((node) => `\n${node.name}: ${node.output().slice(-3_000)}`).join("");
  }

  async stop(): Promise<void> {
    await this.proxy?.stop();
    for (const [node, { database, chain }] of this.machines) {
      await node.kill();
      await Promise.all([database.close(), chain.close()]);
    }
  }

  private settingsOf({ database, chain }: Links, sequencer: object): NodeSettings {
    const postgres = this.database.urlOf(this.name, database.port);
    return { rpcUrl: `http://127.0.0.1:${chain.port}`, sequencer: { postgres, ...this.sequencer, ...sequencer } };
  }
}
