import { createInterface } from "node:readline";
import type { LaneEnds } from "../../../../protocol/crosschain/hashChain";
import { Attestor } from "../../../../relayer/cassini/attestor/attestor";
import { Collector } from "../../../../relayer/cassini/attestor/collector";
import { Deliverer } from "../../../../relayer/cassini/deliverer/deliverer";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { opposite, targetOf } from "../../../../relayer/cassini/lane";
import { DEFAULT_LIMITS } from "../../../../relayer/cassini/deliverer/deliveryPlan";
import { SignerSets } from "../../../../relayer/cassini/signerSets";
import { SharedLogs } from "../../../../relayer/cassini/watcher/sharedLogs";
import { Watcher } from "../../../../relayer/cassini/watcher/watcher";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import { SimpleTxManager } from "../../../../runtime/txManager/simpleTxManager";
import type { AttestationPeer, Clock, TxManager } from "../../../../runtime/ports";
import { Store, type Repositories } from "../../../../relayer/store/store";
import { attestationSigner, realClock } from "../../../support/scenes/operators";
import { accountOf } from "../../../support/localAccounts";

/** The first line of the input: the process finishes the work of the previous one, and reports that. */
export interface CrashOrder {
  readonly database: string;
  readonly lane: { readonly [Key in keyof LaneEnds]: string };
  readonly urls: { readonly [chainId: string]: string };
  /**
   * Number of the await before which the process kills itself, counted from 1 after the second input line, along the
   * delivery path and its end. A kill after an await leaves the same state as one before the next await.
   */
  readonly crashAt: number;
}

/** The report of a run that was not killed. */
export interface CrashReport {
  readonly points: number;
}

const ROUNDS = 30;

class Fuse {
  count = 0;

  constructor(private readonly crashAt: number) {}

  async point(): Promise<void> {
    this.count += 1;
    if (this.count !== this.crashAt) return;
    process.kill(process.pid, "SIGKILL");
    await new Promise(() => undefined);
  }

  /** Wraps an object: each of its methods passes a crash point first. */
  around<Port extends object>(port: Port): Port {
    return new Proxy(port, {
      get: (target, name) => {
        const member: unknown = Reflect.get(target, name);
        if (typeof member !== "function") return member;
        return async (...args: readonly unknown[]) => {
          await this.point();
          return (await Reflect.apply(member, target, args)) as unknown;
        };
      },
    });
  }

  repositories(all: Repositories): Repositories {
    return {
      lanes: this.around(all.lanes),
      blocks: this.around(all.blocks),
      unprovenLogs: this.around(all.unprovenLogs),
      attestations: this.around(all.attestations),
      deliveries: this.around(all.deliveries),
      transactions: this.around(all.transactions),
      costs: all.costs,
      balances: all.balances,
      schedules: all.schedules,
      leases: all.leases,
      channels: this.around(all.channels),
      rollup: this.around(all.rollup),
      retention: all.retention,
      followedEpochs: this.around(all.followedEpochs),
      unverifiedHeaders: this.around(all.unverifiedHeaders),
      evidence: this.around(all.evidence),
    };
  }

  store(store: Store): Store {
    const transaction: Store["transaction"] = async (step) => {
      await this.point();
      return store.transaction(async (inside) => {
        const result = await step(this.repositories(inside));
        // Everything is written and nothing committed.
        await this.point();
        return result;
      });
    };
    return Object.assign(Object.create(store) as Store, this.repositories(store), { transaction });
  }
}

const account = accountOf(5);

/** A clock without waiting: only the sender waits in this process, for receipts. */
const noSleepClock: Clock = { ...realClock, sleep: async () => undefined };

/** Runs from the opening of the store until everything is acknowledged. */
async function run(order: CrashOrder, crashAt: number): Promise<CrashReport> {
  const fuse = new Fuse(crashAt);
  const { signal } = new AbortController();
  const there: LaneEnds = {
    sourceChainId: BigInt(order.lane.sourceChainId),
    sourceGateway: order.lane.sourceGateway,
    targetChainId: BigInt(order.lane.targetChainId),
    targetGateway: order.lane.targetGateway,
  };
  const lanes = [there, opposite(there)];
  const opened = await Store.open({ sqlite: order.database });
  const store = fuse.store(opened);
  const signer = attestationSigner("alice");
  const other = attestationSigner("bob");

  const chains = new Map(
    Object.entries(order.urls).map(([id, url]) => {
      const common = { chainId: BigInt(id), endpoints: [url], timeoutMs: 10_000 };
      const reader = new EndpointQuorum({ ...common, quorum: 1, finality: "latest" });
      const txManager = new SimpleTxManager({
        ...common,
        signer: account,
        store: store.transactions,
        clock: realClock,
        fees: { maxGasPrice: 100_000_000_000n },
        pollMs: 10,
      });
      return [
        common.chainId,
        { direct: reader, reader: fuse.around(reader), txManager: fuseTxManager(fuse, txManager) },
      ];
    }),
  );
  const chain = (id: bigint) => chains.get(id) as NonNullable<ReturnType<typeof chains.get>>;
  const readers = new Map([...chains].map(([id, { reader }]) => [id, reader]));
  const sets = new SignerSets(readers, noSleepClock);

  /** The second operator: signs every header that the first one recomputed. */
  const peerOf = (lane: LaneEnds): AttestationPeer =>
    fuse.around({
      publicUrl: "bob",
      attestations: async ({ after, signer: asked }) => {
        if (asked !== undefined) return [];
        const target = targetOf(lane);
        const headers = await opened.blocks.headers(lane, after, 100);
        return headers.map(({ header }) => ({
          header,
          target,
          signer: other.address,
          signature: other.signHeader(header, target),
        }));
      },
      rotations: async () => [],
    });

  const emit = (): void => undefined;
  const parts = lanes.map((lane) => {
    const source = chain(lane.sourceChainId);
    const target = chain(lane.targetChainId);
    const peer = peerOf(lane);
    const deliverer = new Deliverer(lane, {
      target: target.reader,
      txManager: target.txManager,
      store,
      sets,
      clock: noSleepClock,
      emit,
      operator: signer.address,
      options: {
        limits: DEFAULT_LIMITS,
        payout: account.address,
        staggerMs: 0,
        pollMs: 0,
        ackDelayMs: 0,
        resubmissionTimeoutMs: 0,
      },
    });
    return {
      watcher: new Watcher(lane, {
        reader: source.reader,
        logs: new SharedLogs(lane.sourceGateway, source.reader),
        store,
        emit,
        startBlock: 0n,
        logAttempts: 3,
      }),
      attestor: new Attestor(lane, {
        signer,
        source: source.reader,
        target: target.reader,
        store,
        sets,
        peers: () => [peer],
        clock: noSleepClock,
        emit,
      }),
      collector: new Collector(lane, peer, {
        store,
        sets,
        emit,
        clock: noSleepClock,
        target: target.reader,
        onCollected: () => undefined,
      }),
      deliverer,
    };
  });

  const acknowledged = async (lane: LaneEnds): Promise<boolean> => {
    const call = GATEWAY.encodeFunctionData("laneState", [lane.targetChainId]);
    const data = await chain(lane.sourceChainId).direct.call(lane.sourceGateway, call, signal);
    const state = GATEWAY.decodeFunctionResult("laneState", data)[0] as { outSeq: bigint; ackSeq: bigint };
    return state.outSeq === state.ackSeq;
  };

  for (const { txManager } of chains.values()) await txManager.recover(signal);
  for (let round = 0; round < ROUNDS; round++) {
    for (const { watcher, attestor, collector, deliverer } of parts) {
      await watcher.step(signal);
      await attestor.step(signal);
      await collector.step(signal);
      await deliverer.step(signal);
    }
    if ((await acknowledged(there)) && (await acknowledged(opposite(there)))) {
      await fuse.point();
      await opened.close();
      return { points: fuse.count };
    }
  }
  throw new Error(`not everything was acknowledged after ${ROUNDS} rounds`);
}

const fuseTxManager = (fuse: Fuse, txManager: SimpleTxManager): TxManager => ({
  address: txManager.address,
  ...fuse.around({
    submit: (...args: Parameters<TxManager["submit"]>) => txManager.submit(...args),
    recover: (...args: Parameters<TxManager["recover"]>) => txManager.recover(...args),
  }),
});

async function main(): Promise<void> {
  const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  const first = await lines.next();
  if (first.done) return;
  const order = JSON.parse(first.value) as CrashOrder;
  await run(order, Infinity);
  process.stdout.write("ready\n");
  await lines.next();
  process.stdout.write(`${JSON.stringify(await run(order, order.crashAt))}\n`);
}

if (require.main === module) {
  main().then(
    () => process.exit(0),
    (error: unknown) => {
      process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
      process.exit(1);
    },
  );
}
