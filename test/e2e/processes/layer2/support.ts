import { JsonRpcProvider, Wallet, hexlify, isCallException, type BaseWallet, type Signer } from "ethers";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { decodeLeaf, type Leaf, type LeafKind } from "../../../../protocol/layer2/ledger/leaves";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import type { DataRoute } from "../../../../relayer/config/config";
import type { FollowerEvent } from "../../../../relayer/layer2/follower/followerEvents";
import { KzgThreads } from "../../../../relayer/layer2/kzg/kzgThreads";
import { RollupRunner } from "../../../../relayer/layer2/runFollower";
import { logScope } from "../../../../relayer/layer2/sequencer/storage/logPort";
import { encodeState } from "../../../../relayer/layer2/sequencer/storage/stateFile";
import { WriteAheadLog } from "../../../../relayer/layer2/sequencer/storage/writeAheadLog";
import { Store } from "../../../../relayer/store/store";
import { systemClock } from "../../../../runtime/systemClock";
import { L2Account } from "../../../../sdk/layer2/l2Account";
import { SequencerApi } from "../../../../sdk/layer2/sequencerApi";
import { walletSigner } from "../../../../sdk/layer2/l2Signer";
import { freePort, startAnvil, type LocalNode } from "../../../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../../../devnet/relayerProcess";
import { KeyedTxManager } from "../../../support/layer2/adversary";
import { crypto, player } from "../../../support/layer2/ledger";
import { accountOf } from "../../../support/localAccounts";
import { Layer2, bodyOf, deployRollupFrom, type RollupFixture } from "../../../support/layer2/rollup";
import { writeRollupDeployment } from "../../../support/deploymentFile";
import { LONG_WAIT, until } from "../../../support/until";

/** Longer than any step takes on a busy machine. */
export const TIMEOUT_MS = 240_000;
const CHAIN_ID = 31_337;
const POLL_MS = 250;
/** So long that no batch ends by its age during a test. */
export const NEVER_MS = 600_000;

/** Leaves of a player whose first deposit came before others got further leaves. */
export const leafOf = { account: (number: number) => 2 * number + 1, balance: (number: number) => 2 * number + 2 };

export interface SequencerChoice {
  readonly name: string;
  /** Folder of its log; by default its name. */
  readonly folder?: string;
  readonly key: BaseWallet;
  /** Age at which its batches end. */
  readonly ageMs: number;
  readonly takeOver?: boolean;
  /** Starts it without a log. By default, the sequencer's key has a log that ends with the batches of `layer2`. */
  readonly hasNoLog?: boolean;
  /** Data route of its batches; calldata by default. */
  readonly mode?: DataRoute;
  /** Endpoint of layer 1, if not the node itself. */
  readonly endpoint?: string;
  /** Settings that replace those of its chain. */
  readonly chain?: object;
  /** Module that each of its threads loads first. */
  readonly preload?: string;
}

export interface SequencerProcess extends RelayerProcess {
  readonly api: SequencerApi;
  /** An account of a player that uses this sequencer and signs with the player's wallet. */
  player(number: number): Promise<L2Account>;
  /** Its whole log output. */
  said(): string;
}

/** Layer 1 as a process, with a rollup and players' funds in batch 2; sequencers are separate processes. */
export class Layer1Process {
  readonly sequencers: SequencerProcess[] = [];
  /** `sequencer` is admitted and bonded, `other` only bonded. */
  readonly keys = { sequencer: accountOf(1), other: accountOf(2) };
  private readonly observers: Observer[] = [];

  private constructor(
    readonly node: LocalNode,
    readonly provider: JsonRpcProvider,
    readonly fixture: RollupFixture,
    readonly layer2: Layer2,
    private readonly directory: string,
  ) {}

  /** Starts the process; afterwards it makes one block per second. Without players the rollup has no batch. */
  static async start(players: number, funds: bigint): Promise<Layer1Process> {
    const node = await startAnvil({ chainId: CHAIN_ID });
    const options = { staticNetwork: true, batchMaxCount: 1, cacheTimeout: -1, pollingInterval: 50 } as const;
    const provider = new JsonRpcProvider(node.url, CHAIN_ID, options);
    const fixture = await deployRollupFrom(Array.from({ length: 5 }, (_, index) => accountOf(index).connect(provider)));
    const layer2 = new Layer2(fixture);
    for (let number = 0; number < players; number++) await layer2.deposit(number, funds);
    if (players > 0) await layer2.post(await layer2.draft([bodyOf(layer2, players)]));
    await node.rpc("evm_setIntervalMining", [1]);
    return new Layer1Process(node, provider, fixture, layer2, mkdtempSync(join(tmpdir(), "layer2-")));
  }

  async stop(): Promise<void> {
    await Promise.all(this.sequencers.map((sequencer) => sequencer.stop()));
    for (const observer of this.observers) await observer.stop();
    this.provider.destroy();
    await this.node.stop();
    rmSync(this.directory, { recursive: true, force: true });
  }

  /** Moves layer 1's clock forward, with a block. */
  async pass(seconds: bigint): Promise<void> {
    await this.node.rpc("evm_increaseTime", [Number(seconds)]);
    await this.node.rpc("evm_mine");
  }

  async sequencer(choice: SequencerChoice): Promise<SequencerProcess> {
    const { name, key, ageMs, takeOver = false, mode = "calldata" } = choice;
    const directory = join(this.directory, name);
    mkdirSync(directory, { recursive: true });
    const logDirectory = join(this.directory, choice.folder ?? name, "log");
    if (key === this.keys.sequencer && choice.hasNoLog !== true) await this.writeLog(logDirectory);
    const port = await freePort();
    const url = `http://127.0.0.1:${port}`;
    const yaml = stringify({
      operator: name,
      roles: { sequencer: true },
      send: true,
      chains: [
        {
          name: "here",
          deployment: await writeRollupDeployment(this.fixture),
          rpcUrls: [choice.endpoint ?? this.node.url],
          finality: "latest",
          pollMs: POLL_MS,
          maxGasPriceGwei: 100,
          ...choice.chain,
        },
      ],
      rollup: {
        pollMs: POLL_MS,
        sequencer: {
          directory: logDirectory,
          origin: url,
          mode,
          batch: { ageMs },
          // The players of a test send as fast as they can, and all from one IP address.
          quotas: { signerPercent: 100, ipPercent: 100 },
          takeOver,
        },
      },
      sender: { privateKey: key.privateKey },
      store: { sqlite: "relayer.sqlite" },
      api: { host: "127.0.0.1", port },
    });
    const log = join(directory, "relayer.log");
    const process = await startRelayerProcess(yaml, { name, url, directory, preload: choice.preload });
    const api = new SequencerApi(url, fetch);
    const venue = { chainId: BigInt(CHAIN_ID), rollup: await this.fixture.rollup.getAddress() };
    const sequencer: SequencerProcess = {
      ...process,
      api,
      player: async (number) => {
        const wallet = new Wallet(player(number).key);
        return new L2Account(api, leafOf.account(number), await walletSigner(wallet, venue));
      },
      said: () => (existsSync(log) ? readFileSync(log, "utf8") : ""),
    };
    this.sequencers.push(sequencer);
    return sequencer;
  }

  /** Writes the log that a sequencer would have if it had posted the batches of `layer2`, unless there is one. */
  private async writeLog(directory: string): Promise<void> {
    const { ledger, latest, batches } = this.layer2;
    if (batches.length === 0 || existsSync(directory)) return;
    mkdirSync(directory, { recursive: true });
    const scope = logScope(BigInt(CHAIN_ID), (await this.fixture.rollup.getAddress()).toLowerCase());
    const number = BigInt(latest.batch.number);
    const time = BigInt(latest.batch.time);
    const finish = await WriteAheadLog.create(directory, scope, number, encodeState({ ledger, number, time }));
    await (await finish([])).close();
  }

  /** Waits until a sequencer accepts transactions. */
  async taking({ url, said }: SequencerProcess): Promise<void> {
    const isReady = async (): Promise<boolean> => (await fetch(`${url}/ready`)).ok;
    await until("the sequencer is ready", () => isReady().catch(() => false), { ...LONG_WAIT, details: said });
  }

  /** A node that re-executes posted batches and trusts no other node. @param challenger With it, it proves and freezes. */
  async observer(challenger?: BaseWallet): Promise<Observer> {
    const observer = await Observer.start(this.fixture, this.node.url, challenger?.connect(this.provider));
    this.observers.push(observer);
    return observer;
  }

  /** Poster of each batch from number 1 on; throws if a number was posted twice. */
  async posters(): Promise<readonly string[]> {
    const { rollup } = this.fixture;
    const posted = await rollup.queryFilter(rollup.filters.BatchPosted(), Number(this.fixture.beginning.blockNumber));
    const posters: string[] = [];
    for (const { args, transactionHash } of posted) {
      if (args.number === 0n) continue;
      if (args.number !== BigInt(posters.length + 1)) throw new Error(`batch ${args.number} follows ${posters.length}`);
      posters.push((await this.provider.getTransaction(transactionHash))!.from);
    }
    return posters;
  }
}

export class Observer {
  private readonly ending = new AbortController();
  private readonly running: Promise<void>;

  private constructor(
    readonly runner: RollupRunner,
    private readonly store: Store,
    readonly events: readonly FollowerEvent[],
  ) {
    this.running = runner.run(this.ending.signal);
  }

  static async start(fixture: RollupFixture, endpoint: string, wallet?: BaseWallet): Promise<Observer> {
    const store = await Store.open({ sqlite: ":memory:" });
    const events: FollowerEvent[] = [];
    const chainId = BigInt(CHAIN_ID);
    const runner = new RollupRunner({
      rollup: { chainId, rollup: (await fixture.rollup.getAddress()).toLowerCase() },
      gateway: await fixture.gateway.getAddress(),
      startBlock: fixture.beginning.blockNumber,
      pollMs: POLL_MS,
      reader: new EndpointQuorum({ chainId, endpoints: [endpoint], quorum: 1, finality: "latest" }),
      store,
      crypto,
      blobProver: new KzgThreads(1),
      clock: systemClock,
      emit: (event) => events.push(event),
      peers: () => [],
      ...(wallet && {
        challenger: {
          txManager: new KeyedTxManager(wallet.address, wallet, store),
          payout: wallet.address,
          freezes: true,
        },
      }),
    });
    return new Observer(runner, store, events);
  }

  async stop(): Promise<void> {
    this.ending.abort();
    await this.running;
    await this.store.close();
  }

  /** Waits until a leaf in the state of the latest batch has the expected content. */
  async sees<Kind extends LeafKind>(
    index: number,
    kind: Kind,
    isSo: (leaf: Extract<Leaf, { readonly kind: Kind }>) => boolean,
  ): Promise<void> {
    const holds = (): boolean => {
      const { node } = this.runner;
      if (node?.fraud !== undefined) throw new Error(`batch ${node.fraud.batch.batch.number} is false`);
      const leaf = node?.isCurrent === true ? this.leaf(index) : undefined;
      return leaf?.kind === kind && isSo(leaf as Extract<Leaf, { readonly kind: Kind }>);
    };
    await until(`leaf ${index} is the expected ${kind}`, holds, {
      ...LONG_WAIT,
      details: () => `${JSON.stringify(this.leaf(index), replacer)}; ${this.told}`,
    });
  }

  leaf(index: number): Leaf | undefined {
    // Reads committed leaves only: the node may be in the middle of a batch.
    const bytes = this.runner.node?.replica.ledger.bytes(index);
    return bytes && decodeLeaf(bytes);
  }

  private get told(): string {
    return this.events
      .slice(-20)
      .map((event) => `${event.kind} ${"error" in event ? String(event.error) : ""}`)
      .join();
  }
}

const replacer = (_: string, value: unknown): unknown => {
  if (value instanceof Uint8Array) return hexlify(value);
  return typeof value === "bigint" ? value.toString() : value;
};

/** Name and arguments of the error that a call of the rollup ends with. */
export async function rejectionOf(
  { rollup }: RollupFixture,
  call: Promise<unknown>,
): Promise<readonly [name: string, ...args: unknown[]] | undefined> {
  try {
    await call;
    return undefined;
  } catch (error) {
    const parsed = isCallException(error) && error.data !== null ? rollup.interface.parseError(error.data) : null;
    if (parsed === null) throw error;
    return [parsed.name, ...(parsed.args.toArray() as unknown[])];
  }
}

/** A player's account on layer 1. */
export async function onLayer1(layer1: Layer1Process, number: number): Promise<Signer> {
  const wallet = new Wallet(player(number).key, layer1.provider);
  await layer1.node.rpc("anvil_setBalance", [wallet.address, "0x8ac7230489e80000"]);
  return wallet;
}
