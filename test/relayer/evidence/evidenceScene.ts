import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { id, type Wallet } from "ethers";
import { stringify } from "yaml";
import { GATEWAY } from "../../../protocol/abi/gateway";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { parseConfig } from "../../../relayer/app/loadConfig";
import { Collector } from "../../../relayer/cassini/attestor/collector";
import { HttpPeer } from "../../../relayer/cassini/attestor/httpPeer";
import { opposite } from "../../../relayer/cassini/lane";
import { SignerSets } from "../../../relayer/cassini/signerSets";
import { SharedLogs } from "../../../relayer/cassini/watcher/sharedLogs";
import { Watcher } from "../../../relayer/cassini/watcher/watcher";
import type { ChainConfig, RelayerConfig } from "../../../relayer/config/config";
import { RECHECK_SECONDS } from "../../../relayer/evidence/examiner";
import { evidenceLoops, type EvidenceContext, type EvidenceLoop } from "../../../relayer/evidence/startEvidence";
import { formatEvidence } from "../../../relayer/evidence/statements";
import { PeerList } from "../../../relayer/role/peerList";
import type { Reader } from "../../../relayer/role/role";
import { digestOf, kindOf, type Content, type Statement } from "../../../relayer/store/statement";
import { Store } from "../../../relayer/store/store";
import { EndpointQuorum } from "../../../runtime/chain/endpointQuorum";
import { KeySigner } from "../../../runtime/config/keystore";
import { createLog } from "../../../runtime/log/log";
import { Metrics } from "../../../runtime/metrics/metrics";
import type { BlockBody, Clock } from "../../../runtime/ports";
import type { LeasedTxManager } from "../../../runtime/txManager/leasedTxManager";
import { SimpleTxManager } from "../../../runtime/txManager/simpleTxManager";
import { signDigest } from "../../support/contracts/crosschain";
import { startInProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { listen, type Listening } from "../../support/endpoints/loopback";
import { accountOf } from "../../support/localAccounts";
import { REMOTE_CHAIN, REMOTE_GATEWAY } from "../../support/scenes/deployment";
import { epochOf, realClock } from "../../support/scenes/operators";
import { temporaryFolder } from "../../support/temporaryFolder";
import { FakeChain } from "../cassini/support/fakeChain";

export const HOME = 31_337n;
export const REMOTE = { chainId: REMOTE_CHAIN, gateway: REMOTE_GATEWAY };
/** A configured gateway to which the home chain has no lane. */
export const UNLINKED = { chainId: 97n, gateway: REMOTE_GATEWAY };

const { signal } = new AbortController();

export function signed(key: Wallet, content: Content): Statement {
  return { ...content, signer: key.address, signature: signDigest(key, digestOf(content)) };
}

/** A chain that exists only as a list of deliveries, one per block. */
class DeliveryList {
  readonly calls: string[] = [];

  finalized = async () => ({ number: BigInt(this.calls.length) });

  logs = async ({ from, to }: { readonly from: bigint; readonly to: bigint }) => {
    const topics = [GATEWAY.getEvent("BatchDelivered").topicHash];
    const logs = this.calls.map((call, at) => ({ topics, blockNumber: BigInt(at + 1), transactionHash: id(call) }));
    return { logs: logs.filter(({ blockNumber }) => blockNumber >= from && blockNumber <= to), to };
  };

  fromBody = async (number: bigint, accept: (body: BlockBody) => unknown) => {
    const input = this.calls[Number(number) - 1]!;
    const call = { hash: id(input), from: REMOTE_GATEWAY, to: REMOTE_GATEWAY, input, blobHashes: [] };
    return accept({ number, timestamp: 0n, calls: [call] });
  };
}

export interface RelayerOptions {
  /** `default` leaves the setting out, and configures a validator that signs with `key`. */
  readonly submitEvidence?: boolean | "default";
  /** The relayer's own signing key. */
  readonly key?: Wallet;
  /** The index of the development account that pays for transactions. */
  readonly sender?: number;
  readonly rpcUrls?: readonly string[];
  readonly hasHome?: boolean;
}

/** Hardhat's in-process chain as the home chain, with a peer that serves whatever the test gives it. */
export class EvidenceScene implements Clock {
  /** The statements that the peer serves. */
  readonly served: Statement[] = [];
  readonly remote = new DeliveryList();
  readonly lanes: readonly [outbound: LaneEnds, inbound: LaneEnds];
  private readonly closers: (() => Promise<void>)[] = [];
  private nowMs = 0;
  endpoint!: Listening;
  peer!: Listening;

  constructor(
    readonly deploymentFile: string,
    gateway: string,
  ) {
    const source = { sourceChainId: HOME, sourceGateway: gateway.toLowerCase() };
    const lane = { ...source, targetChainId: REMOTE_CHAIN, targetGateway: REMOTE_GATEWAY };
    this.lanes = [lane, opposite(lane)];
  }

  now = (): number => this.nowMs;
  monotonic = this.now;
  sleep = async (): Promise<void> => undefined;

  async open(): Promise<this> {
    this.nowMs = 1_000 * (await time.latest());
    this.endpoint = await this.startEndpoint();
    this.peer = await listen(({ url = "" }, response) => response.end(this.respond(new URL(url, "http://peer"))));
    this.closers.push(() => this.peer.stop());
    return this;
  }

  async startEndpoint(...change: Parameters<typeof startInProcessEndpoint>): Promise<Listening> {
    const endpoint = await startInProcessEndpoint(...change);
    this.closers.push(() => endpoint.stop());
    return endpoint;
  }

  async startRelayer(options: RelayerOptions = {}): Promise<TestRelayer> {
    const relayer = new TestRelayer(this);
    this.closers.push(() => relayer.store.close());
    await relayer.start(options);
    await relayer.run("evidence scanner");
    return relayer;
  }

  /** Moves the relayers' clock and the chain's clock forward. */
  async pass(seconds: bigint | number): Promise<void> {
    this.nowMs += 1_000 * Number(seconds);
    await time.increase(seconds);
  }

  async close(): Promise<void> {
    for (const close of this.closers) await close();
  }

  private respond({ pathname, searchParams }: URL): string {
    const name = pathname.split("/").at(-1) ?? "";
    const kind = { attestations: "header", rotations: "rotation", certificates: "certificate" }[name];
    const target = BigInt(searchParams.get("target") ?? HOME);
    const page = this.served.filter((each) => kindOf(each) === kind && each.target.chainId === target);
    return page.length === 0 ? JSON.stringify({ [name]: [] }) : formatEvidence(page);
  }
}

/** The production components of a relayer, with a database on disk. The test runs their steps one at a time. */
export class TestRelayer {
  store!: Store;
  metrics!: Metrics;
  config!: RelayerConfig;
  private reader!: EndpointQuorum;
  private loops: readonly EvidenceLoop[] = [];
  private readonly sqlite = join(temporaryFolder("evidence-"), "relayer.sqlite");

  constructor(private readonly scene: EvidenceScene) {}

  /** Starts the relayer. Nothing from an earlier start survives except the database. */
  async start(options: RelayerOptions): Promise<void> {
    const { scene } = this;
    const { key, rpcUrls: endpoints = [scene.endpoint.url], sender = 9 } = options;
    await (this.store as Store | undefined)?.close();
    const store = await Store.open({ sqlite: this.sqlite });
    const metrics = new Metrics();
    const config = this.configOf(options);
    const access = { chainId: HOME, endpoints, timeoutMs: 60_000 };
    const reader = new EndpointQuorum({ ...access, quorum: Math.floor(endpoints.length / 2) + 1, finality: "latest" });
    const txManager = new SimpleTxManager({
      ...access,
      signer: accountOf(sender),
      store: store.transactions,
      clock: realClock,
      fees: { maxGasPrice: 100_000_000_000n },
      pollMs: 5,
    });
    const context: EvidenceContext = {
      config,
      store,
      metrics,
      clock: scene,
      peers: new PeerList(config),
      log: createLog({ operator: "one", level: "silent" }, { write: () => undefined }),
      signers: key === undefined ? [] : [new KeySigner(key.privateKey)],
      readers: new Map([
        [HOME, reader as Reader],
        [REMOTE.chainId, scene.remote as unknown as Reader],
        [UNLINKED.chainId, new DeliveryList() as unknown as Reader],
      ]),
      txManagers: new Map([[HOME, txManager as unknown as LeasedTxManager]]),
    };
    Object.assign(this, { store, metrics, config, reader, loops: evidenceLoops(context) });
  }

  async run(part: EvidenceLoop["part"]): Promise<void> {
    for (const loop of this.loops) if (loop.part === part) await loop.step(signal);
  }

  /** Reads the home chain's lane into the store. */
  async watch(): Promise<void> {
    const { store, reader, config } = this;
    const [lane] = this.scene.lanes;
    const logs = new SharedLogs(lane.sourceGateway, reader);
    const { startBlock } = config.chains[0]!;
    const watcher = new Watcher(lane, { reader, startBlock, store, logs, logAttempts: 1, emit: () => undefined });
    while (await watcher.step(signal));
  }

  /** Collects the lane headers that the peer serves, and searches all sources for candidates. */
  async scan(): Promise<void> {
    const { scene, store, reader } = this;
    const sets = new SignerSets(new Map([[HOME, reader]]), scene);
    for (const lane of scene.lanes) {
      if (!scene.served.some((each) => "header" in each && each.header.source === lane.sourceChainId)) continue;
      const target = lane.targetChainId === HOME ? reader : new FakeChain(opposite(lane), epochOf(1n, ["one"]));
      const deps = { store, sets, target, clock: scene, emit: () => undefined, onCollected: () => undefined };
      await new Collector(lane, new HttpPeer(scene.peer.url), deps).step(signal);
    }
    await this.run("evidence scanner");
  }

  /** Lets enough time pass for all candidates and evidence to be checked, and checks them. */
  async examine(): Promise<void> {
    await this.run("evidence examiner");
    await this.scene.pass(RECHECK_SECONDS);
    await this.run("evidence examiner");
  }

  /** Scans and examines. Returns the offenses of all open evidence. */
  async detect(): Promise<readonly string[]> {
    await this.scan();
    await this.examine();
    return (await this.store.evidence.all()).flatMap(({ offense, status }) => (status === "open" ? [offense] : []));
  }

  private configOf({ submitEvidence = false, hasHome = true, key }: RelayerOptions): RelayerConfig {
    const { deploymentFile, endpoint, peer, lanes } = this.scene;
    const reporting =
      submitEvidence === "default"
        ? { roles: { attestor: true, deliverer: true }, signer: { privateKey: key?.privateKey } }
        : { roles: { deliverer: true }, submitEvidence };
    const file = {
      operator: "one",
      ...reporting,
      peers: { static: [peer.url] },
      send: true,
      sender: { privateKey: accountOf(9).privateKey },
      chains: [{ name: "home", deployment: deploymentFile, rpcUrls: [endpoint.url], finality: "latest" }],
    };
    const config = parseConfig(stringify(file), "/");
    const [home] = config.chains as [ChainConfig];
    if (!hasHome) return { ...config, lanes, rollup: undefined, chains: [{ ...home, registry: undefined }] };
    const others = [REMOTE, UNLINKED].map((target) => ({ ...home, ...target, registry: undefined }));
    return { ...config, lanes, chains: [home, ...others] };
  }
}
