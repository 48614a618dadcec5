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
  /** The connection from the load balancer. */
  readonly proxy: TcpProxy;
}

/** What a machine has of its own. */
export interface MachineOptions extends Pick<NodeSettings, "sender" | "preload"> {
  /** The port of its RPC endpoint. Default: that of the chain itself. */
  readonly rpcPort?: number;
}

type Machine = Links & MachineOptions;

/** Sequencer processes that share a database, behind the shipped HAProxy configuration. */
export class Cluster implements LoadTarget {
  private readonly machines = new Map<SequencerNode, Machine>();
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
  async addNode(name: string, sequencer: object = {}, options: MachineOptions = {}): Promise<SequencerNode> {
    const links = {
      ...options,
      database: await TcpProxy.start(() => this.database.port),
      chain: await TcpProxy.start(() => options.rpcPort ?? this.rollup.node.port),
    };
    const node = await startSequencerNode(this.rollup, name, this.settingsOf(links, sequencer));
    const proxy = await TcpProxy.start(() => Number(new URL(node.url).port));
    this.machines.set(node, { ...links, proxy });
    return node;
  }

  /** Gives a process the cluster's settings, and those in `sequencer`, for its next start. */
  configure(node: SequencerNode, sequencer: object = {}): void {
    node.configure(this.settingsOf(this.machines.get(node)!, sequencer));
  }

  linksOf(node: SequencerNode): Links {
    return this.machines.get(node)!;
  }

  /** Starts HAProxy in front of the processes that have been added, at `publicPort` or at a free port. */
  async startProxy(publicPort?: number): Promise<void> {
    const sequencers = this.nodes.map((node) => `127.0.0.1:${this.linksOf(node).proxy.port}`);
    const port = publicPort ?? (await freePort());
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
    for (const [node, { database, chain, proxy }] of this.machines) {
      await node.kill();
      await Promise.all([database.close(), chain.close(), proxy.close()]);
    }
  }

  private settingsOf({ database, chain, sender, preload }: Omit<Machine, "proxy">, sequencer: object): NodeSettings {
    const postgres = this.database.urlOf(this.name, database.port);
    const rpcUrl = `http://127.0.0.1:${chain.port}`;
    return { rpcUrl, sender, preload, sequencer: { postgres, ...this.sequencer, ...sequencer } };
  }
}
