import type { LaneEnds } from "../../../../protocol/crosschain/hashChain";
import { DEFAULT_OPTIONS } from "../../../../relayer/cassini/cassiniRun";
import { Deliverer } from "../../../../relayer/cassini/deliverer/deliverer";
import { DEFAULT_LIMITS } from "../../../../relayer/cassini/deliverer/deliveryPlan";
import { opposite } from "../../../../relayer/cassini/lane";
import { SignerSets } from "../../../../relayer/cassini/signerSets";
import { SharedLogs } from "../../../../relayer/cassini/watcher/sharedLogs";
import { Watcher } from "../../../../relayer/cassini/watcher/watcher";
import { Store } from "../../../../relayer/store/store";
import type { AttestationSigner, ChainReader, TxManager } from "../../../../runtime/ports";
import { ManualClock } from "../../../support/manualClock";
import { attestationSigner, epochOf, walletOf } from "../../../support/scenes/operators";
import { FakeChain, THERE } from "./fakeChain";

export const NAMES = ["alice", "bob", "carol", "dave"];
const POLL_MS = 450;
const HINT_MS = 5_400;
/** The time that a loaded machine takes from the simulation to the broadcast. */
const SENDING_MS = 700;
/** The time between two validators' sight of a quorum. */
const SKEW_MS = 250;

interface SceneOptions {
  readonly blockMs: number;
  readonly ackDelayMs: number;
  /** The validators that sign but do not deliver. */
  readonly offline?: readonly string[];
}

/** A transaction, at the time at which it was submitted. */
interface Submitted {
  readonly chain: FakeChain;
  readonly time: number;
  readonly succeeded: boolean;
}

/** Creates a signer that signs each header once for all stores. */
function signerOf(name: string): AttestationSigner {
  const signer = attestationSigner(name);
  const signatures = new Map<string, string | Promise<string>>();
  return {
    address: signer.address,
    signRotation: (rotation, target) => signer.signRotation(rotation, target),
    signHeader: (header, target) =>
      signatures.getOrInsertComputed(`${header.source}:${header.sourceBlock}`, () => signer.signHeader(header, target)),
  };
}

/** Four validators' deliverers between two chains, on a simulated clock and with cached views that lag. */
export class DeliveryScene {
  readonly clock = new ManualClock();
  readonly here = new FakeChain(THERE, epochOf(1n, NAMES, 1n << 40n));
  readonly there = new FakeChain(opposite(THERE), epochOf(1n, NAMES, 1n << 40n));
  readonly submitted: Submitted[] = [];
  /** The number of uncached calls of all deliverers. */
  calls = 0;
  private readonly signers = NAMES.slice(1).map(signerOf);
  private readonly stop = new AbortController();
  private readonly stores: Store[] = [];
  private readonly tasks: Promise<unknown>[] = [];
  /** For each validator's lane, a function that lets it see the newest header of its source chain. */
  private readonly watchers: { readonly source: FakeChain; readonly watch: () => Promise<void> }[] = [];

  private constructor(private readonly options: SceneOptions) {}

  static async start(options: SceneOptions): Promise<DeliveryScene> {
    const scene = new DeliveryScene(options);
    for (const name of NAMES.filter((each) => options.offline?.includes(each) !== true)) {
      const store = await Store.open({ sqlite: ":memory:" });
      scene.stores.push(store);
      scene.run(name, store, scene.here, scene.there);
      scene.run(name, store, scene.there, scene.here);
    }
    await scene.clock.advance(0);
    return scene;
  }

  /** Finalizes what has happened on a chain, and has the validators sign it. */
  announce(chain: FakeChain): void {
    chain.settle();
    for (const { source, watch } of this.watchers) if (source === chain) this.spawn(watch);
  }

  async close(): Promise<void> {
    this.stop.abort(this);
    await Promise.all(this.tasks);
    for (const store of this.stores) await store.close();
  }

  private spawn(task: () => Promise<void>): void {
    const running = task().catch((error: unknown) => {
      if (error !== this) throw error;
    });
    this.tasks.push(running);
  }

  private run(name: string, store: Store, source: FakeChain, target: FakeChain): void {
    const { clock } = this;
    const { signal } = this.stop;
    const lane: LaneEnds = source.ends;
    const place = NAMES.indexOf(name);
    const { address } = walletOf(name);
    const emit = (): void => undefined;
    const views = new Map<string, Promise<string>>();
    const reader = this.readerOf(target, views);
    const deliverer = new Deliverer(lane, {
      target: reader,
      txManager: this.txManagerOf(target, address),
      store,
      sets: new SignerSets(new Map([[target.chainId, target]]), clock),
      clock,
      emit,
      operator: address,
      options: { ...DEFAULT_OPTIONS, ...this.options, limits: DEFAULT_LIMITS, payout: address, pollMs: POLL_MS },
    });
    const logs = new SharedLogs(lane.sourceGateway, source);
    const watcher = new Watcher(lane, { reader: source, logs, store, emit, startBlock: 0n, logAttempts: 1 });
    let woken = Promise.withResolvers<void>();
    let signedBlock = 0n;
    const watch = async (): Promise<void> => {
      await clock.sleep(place * SKEW_MS, signal);
      await watcher.step(signal);
      for (const { header } of await store.blocks.headers(lane, signedBlock, 100)) {
        signedBlock = header.sourceBlock;
        for (const signer of this.signers) await store.attestations.sign(lane, header, signer);
      }
      woken.resolve();
    };
    this.watchers.push({ source, watch });
    this.spawn(async () => {
      let seen = target.head;
      await clock.sleep((place * HINT_MS) / NAMES.length, signal);
      while (!signal.aborted) {
        if (seen !== target.head) {
          seen = target.head;
          views.clear();
          woken.resolve();
        }
        await clock.sleep(HINT_MS, signal);
      }
    });
    this.spawn(async () => {
      while (!signal.aborted) {
        woken = Promise.withResolvers();
        const dueMs = await deliverer.step(signal);
        await Promise.race([woken.promise, clock.sleep(dueMs ?? Infinity, signal)]);
      }
    });
  }

  private readerOf(chain: FakeChain, views: Map<string, Promise<string>>): ChainReader {
    const overrides: Partial<ChainReader> = {
      blockMs: this.options.blockMs,
      cachedCall: (to, data) => views.getOrInsertComputed(data, () => chain.call(to, data)),
      call: (...args) => {
        this.calls += 1;
        return chain.call(...args);
      },
    };
    return Object.assign(Object.create(chain) as ChainReader, overrides);
  }

  private txManagerOf(chain: FakeChain, address: string): TxManager {
    const { clock } = this;
    const { blockMs } = this.options;
    const account = chain.txManager(address);
    const submit: TxManager["submit"] = async (call, signal) => {
      const time = clock.monotonic();
      // A transaction misses the block that is being built when it is broadcast.
      const minedAt = (Math.ceil((time + SENDING_MS) / blockMs) + 1) * blockMs;
      await clock.sleep(minedAt - time, signal);
      const outcome = await account.submit(call, signal);
      this.submitted.push({ chain, time, succeeded: outcome.succeeded });
      this.announce(chain);
      await clock.sleep(POLL_MS, signal);
      return outcome;
    };
    return { ...account, submit };
  }
}
