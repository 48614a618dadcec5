import { join } from "node:path";
import { Wallet } from "ethers";
import { NodeClient } from "../../../devnet/bsc/nodeClient";
import { freePort } from "../../../devnet/nodes/nodes";
import { listenForRpc, type Listening, type RpcCall } from "../endpoints/loopback";
import { accountOf } from "../localAccounts";
import { startRemoteSigner, type RemoteSigner } from "../scenes/signerStub";
import { Cluster } from "./cluster";
import type { ReplicatedPostgres } from "./replicatedPostgres";
import type { SeededRollup } from "./seededRollup";
import type { SequencerNode } from "./sequencerNode";

/** The servers that only one machine uses. */
export interface OwnServers {
  readonly signer: RemoteSigner;
  readonly rpc: Listening;
  /** Sees each call to the RPC endpoint first. It can throw, return a result, or return undefined to pass the call on. */
  intercept: ((call: RpcCall) => unknown) | undefined;
}

/** Passes a call to a node. Unlike `NodeClient.ask`, it keeps the code and the data of an error. */
async function forward(node: NodeClient, call: RpcCall): Promise<unknown> {
  const response = await node.post(JSON.stringify({ jsonrpc: "2.0", id: 0, ...call }));
  const { result, error } = JSON.parse(response) as { readonly result?: unknown; readonly error?: object };
  if (error !== undefined) throw Object.assign(new Error(), error);
  return result;
}

/** A cluster that probes its public origin, and in which each machine has its own RPC endpoint and remote signer. */
export class AliveCluster extends Cluster {
  private readonly servers = new Map<string, OwnServers>();

  /** Starts two sequencers and HAProxy. `name` is the name of a new database. */
  static async start(rollup: SeededRollup, database: ReplicatedPostgres, name: string): Promise<AliveCluster> {
    await database.createDatabase(name);
    const port = await freePort();
    const cluster = new AliveCluster(rollup, database, name, { origin: `http://127.0.0.1:${port}` });
    try {
      await Promise.all(["a", "b"].map((node) => cluster.addMachine(node)));
      for (const node of cluster.nodes) cluster.configure(node);
      await cluster.startProxy(port);
      await cluster.roles();
      return cluster;
    } catch (error) {
      await cluster.stop();
      throw error;
    }
  }

  serversOf({ name }: SequencerNode): OwnServers {
    return this.servers.get(name)!;
  }

  /** Moves the latest handover a day into the past, which has the same effect as waiting for its backoff to end. */
  async skipBackoff(): Promise<void> {
    await this.database.query(
      "update sequencer_leases set handed_over_at = handed_over_at - interval '1 day'",
      this.name,
    );
  }

  override async stop(): Promise<void> {
    await super.stop();
    for (const { signer, rpc } of this.servers.values()) await Promise.all([signer.stop(), rpc.stop()]);
  }

  private async addMachine(name: string): Promise<void> {
    const chain = new NodeClient(this.rollup.node.url);
    const own: OwnServers = {
      signer: await startRemoteSigner(new Wallet(accountOf(1).privateKey)),
      rpc: await listenForRpc(async (call) => own.intercept?.(call) ?? forward(chain, call)),
      intercept: undefined,
    };
    this.servers.set(name, own);
    const machine = {
      rpcPort: Number(new URL(own.rpc.url).port),
      sender: own.signer.source,
      preload: join(__dirname, "frozenThreads.ts"),
    };
    // The posting key has posted the first batch, so whichever process leads first needs the operator's confirmation.
    await this.addNode(name, { takeOver: true }, machine);
  }
}
