import { expect } from "chai";
import { id } from "ethers";
import { getEventListeners, once } from "node:events";
import { join } from "node:path";
import { MessageChannel } from "node:worker_threads";
import { LeasedTxManager, type LeaseEvent, type TermTxManager } from "../../../runtime/txManager/leasedTxManager";
import type { SenderLease, SenderLeases } from "../../../runtime/txManager/senderLease";
import type { TransactionStore } from "../../../runtime/txManager/transactionStore";
import { whileSending } from "../../../runtime/txManager/whileSending";
import { RelayerError } from "../../../runtime/errors";
import type { Clock, TransactionCall } from "../../../runtime/ports";
import { ThreadLink } from "../../../runtime/threads/threadLink";
import { RemoteTxManager, txManagerCalls, type TxManagerCalls } from "../../../relayer/layer2/thread/remoteTxManager";
import { Store } from "../../../relayer/store/store";
import { collectGarbage } from "../../support/collectGarbage";
import { ManualClock } from "../../support/manualClock";
import { realClock } from "../../support/scenes/operators";
import { changedRows } from "../../support/store/changedRows";
import { testSigner } from "../../support/store/storeSamples";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";

const ACCOUNT = { chainId: 31338n, sender: testSigner("sender").address };
const CALL: TransactionCall = { key: "a", to: ACCOUNT.sender, data: "0x", gasLimit: 21_000n };

/** The leases of a process that can be paused: its requests have no answer until it continues. */
class PausedLeases implements SenderLeases {
  isLost = false;

  constructor(private readonly leases: SenderLeases) {}

  take(...given: Parameters<SenderLeases["take"]>): ReturnType<SenderLeases["take"]> {
    return this.leases.take(...given);
  }

  async renew(lease: SenderLease, milliseconds: number): Promise<boolean> {
    if (this.isLost) throw new Error("no answer");
    return this.leases.renew(lease, milliseconds);
  }

  release(lease: SenderLease): Promise<void> {
    return this.leases.release(lease);
  }

  announce(...given: Parameters<SenderLeases["announce"]>): ReturnType<SenderLeases["announce"]> {
    return this.leases.announce(...given);
  }

  handOver(...given: Parameters<SenderLeases["handOver"]>): ReturnType<SenderLeases["handOver"]> {
    return this.leases.handOver(...given);
  }

  transactions(lease: SenderLease): TransactionStore {
    return this.leases.transactions(lease);
  }
}

/** A second of a process is ten milliseconds on this clock, but not for the database. */
const FAST_CLOCK: Clock = { ...realClock, sleep: (ms, signal) => realClock.sleep(ms / 100, signal) };

/** One of two processes. */
class Process {
  readonly events: LeaseEvent[] = [];
  /** Keys that it finished when it began to send, and those it sent later. */
  readonly finished: string[] = [];
  readonly sent: string[] = [];
  /** The signal of each transaction. Its listener is never removed. */
  readonly signals: WeakRef<AbortSignal>[] = [];
  readonly txManager: LeasedTxManager;
  readonly leases: PausedLeases;
  private readonly stopping = new AbortController();
  private readonly running: Promise<void>;

  constructor(name: string, store: Store, roles = "deliverer", isAlone = false, clock = FAST_CLOCK) {
    this.leases = new PausedLeases(store.leases);
    this.txManager = new LeasedTxManager({
      account: ACCOUNT,
      claimant: { holder: name, roles },
      leases: this.leases,
      isAlone,
      clock,
      makeTxManager: (transactions) => this.makeTxManager(transactions),
      market: { prices: () => Promise.reject(new Error("nobody asks")) },
      observe: (event) => this.events.push(event),
      observeDuties: () => undefined,
    });
    this.running = this.txManager.run(this.stopping.signal);
  }

  get signal(): AbortSignal {
    return this.stopping.signal;
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.running;
  }

  kinds(): readonly string[] {
    return this.events.map(({ kind }) => kind);
  }

  async sends(): Promise<void> {
    await until("the process holds the lease", async () => (await this.txManager.recover(this.signal)) !== undefined);
  }

  /** A sender that reserves a nonce and stops there. */
  private makeTxManager(transactions: TransactionStore): TermTxManager {
    return {
      address: ACCOUNT.sender,
      obstacle: async () => undefined,
      recover: async (signal) => {
        this.finished.push(...(await transactions.open(ACCOUNT)).map(({ key }) => key));
        return signal;
      },
      submit: async (call, signal) => {
        signal.throwIfAborted();
        signal.addEventListener("abort", () => undefined);
        this.signals.push(new WeakRef(signal));
        const { nonce } = await transactions.reserve({ ...ACCOUNT, ...call, createdAt: 1 }, 0n);
        this.sent.push(call.key);
        return { hash: id(call.key), succeeded: true, blockNumber: nonce, gasUsed: 1n };
      },
    };
  }
}

describe("LeasedTxManager: processes that share an account, of which only the lease holder sends", () => {
  let folder: string;
  let stores: Store[];
  let processes: Process[];

  beforeEach(async () => {
    folder = temporaryFolder("leases-");
    stores = [];
    processes = [];
    for (let count = 0; count < 2; count++) stores.push(await Store.open({ sqlite: join(folder, "relayer.sqlite") }));
  });

  afterEach(async () => {
    for (const each of processes) await each.stop();
    for (const store of stores) await store.close();
  });

  function start(name: string, roles?: string, isAlone?: boolean, clock?: Clock): Process {
    const process = new Process(name, stores[processes.length % 2] as Store, roles, isAlone, clock);
    processes.push(process);
    return process;
  }

  const codeOf = (promise: Promise<unknown>): Promise<unknown> =>
    promise.then(
      () => "no error",
      (error: unknown) => (error instanceof RelayerError ? error.code : error),
    );

  it("gives a caller one signal for the whole term, and retains nothing for each of its polls or transactions", async () => {
    const first = start("first");
    await first.sends();
    const { signal } = new AbortController();
    const term = await first.txManager.recover(signal);
    for (const key of ["a", "b", "c"]) {
      expect(await first.txManager.recover(signal)).to.equal(term);
      await first.txManager.submit({ ...CALL, key }, signal);
    }
    await collectGarbage();
    expect(first.signals.map((each) => each.deref())).to.deep.equal([undefined, undefined, undefined]);
    expect(getEventListeners(signal, "abort")).to.deep.equal([]);
  });

  it("holds the lease only while the callback passed to holdOnlyWhile returns true", async () => {
    let leader = "first";
    const first = start("first");
    const second = start("second");
    first.txManager.holdOnlyWhile(() => leader === "first");
    second.txManager.holdOnlyWhile(() => leader === "second");
    for (const [name, process, other] of [
      ["second", second, first],
      ["first", first, second],
    ] as const) {
      leader = name;
      await process.sends();
      expect(await other.txManager.recover(other.signal)).to.equal(undefined);
    }
    leader = "nobody";
    await until(
      "the lease is released",
      async () => !(await stores[0]!.leases.isHeld(ACCOUNT.chainId, "deliverer", 60_000)),
    );
    expect([first.txManager.sending, second.txManager.sending]).to.deep.equal([undefined, undefined]);
  });

  it("lets only one of two processes send, and hands its open transactions to the other when it stops", async () => {
    const first = start("first");
    await first.sends();
    const second = start("second");
    await until("the second process stands by", () => second.kinds().includes("standby"));
    expect(await second.txManager.recover(second.signal)).to.equal(undefined);
    expect(await codeOf(second.txManager.submit(CALL, second.signal))).to.equal("SENDING_ELSEWHERE");
    expect(await whileSending(second.txManager, "test", async () => "a step", second.signal)).to.equal(undefined);
    expect((await first.txManager.submit(CALL, first.signal)).blockNumber).to.equal(0n);
    await first.stop();
    await second.sends();
    // The second one begins with the transactions that the first one left.
    expect(second.finished).to.deep.equal(["a"]);
    expect(first.kinds()).to.deep.equal(["sending", "replaced"]);
  });

  it("throws SENDING_ELSEWHERE in a process that lost its lease unnoticed, and aborts its work once it notices [CHAIN-6]", async () => {
    const first = start("first");
    await first.sends();
    const term = (await first.txManager.recover(first.signal)) as AbortSignal;
    first.leases.isLost = true;
    const overruling = start("second", "deliverer", true);
    await overruling.sends();
    expect(term.aborted).to.equal(false);
    expect(await codeOf(first.txManager.submit(CALL, term))).to.equal("SENDING_ELSEWHERE");
    expect(first.sent).to.deep.equal([]);

    let ended = false;
    const step = whileSending(
      first.txManager,
      "test",
      (signal) =>
        new Promise((_, reject) =>
          signal.addEventListener("abort", () => {
            ended = true;
            reject(signal.reason);
          }),
        ),
      first.signal,
    );
    first.leases.isLost = false;
    expect(await step).to.equal(undefined);
    expect(ended).to.equal(true);

    // A step that began in an earlier term sends nothing in a later one.
    await overruling.stop();
    await first.sends();
    expect(await codeOf(first.txManager.submit(CALL, term))).to.equal(term.reason);
    expect(first.sent).to.deep.equal([]);
    await first.txManager.submit(CALL, first.signal);
    expect(first.sent).to.deep.equal(["a"]);
  });

  it("aborts a worker thread's work when the lease is lost, and sends none of it after the lease is regained [THREAD-3]", async () => {
    const first = start("first");
    await first.sends();
    const { port1, port2 } = new MessageChannel();
    const calls = txManagerCalls(first.txManager);
    // The other thread is busy: it learns of the term's end only when it is told.
    const { promise: told, resolve: tell } = Promise.withResolvers<void>();
    const termEnded: TxManagerCalls["termEnded"] = (term, signal) => calls.termEnded(term, signal).then(() => told);
    const main = new ThreadLink(port1, { ...calls, termEnded });
    const remote = new RemoteTxManager(ACCOUNT.sender, new ThreadLink<TxManagerCalls>(port2, {}));
    try {
      const term = (await remote.recover(first.signal)) as AbortSignal;
      expect(await remote.recover(first.signal)).to.equal(term);
      const overruling = start("second", "deliverer", true);
      await overruling.sends();
      await until("the first process reports that it was replaced", () => first.kinds().includes("replaced"));
      await overruling.stop();
      await first.sends();
      expect(await codeOf(remote.submit(CALL, term))).to.equal("SENDING_ELSEWHERE");
      tell();
      await once(term, "abort");
      expect(first.sent).to.deep.equal([]);
      await whileSending(remote, "test", (signal) => remote.submit(CALL, signal), first.signal);
      expect(first.sent).to.deep.equal(["a"]);
    } finally {
      tell();
      await main.end("done");
      port1.close();
    }
  });

  it("resumes its unfinished transactions after a database outage interrupts lease renewal", async () => {
    const first = start("first");
    await first.sends();
    first.leases.isLost = true;
    await until("the first process fails to renew its lease", () => first.kinds().includes("lease_failed"));
    // Reserved, but the answer was lost.
    await first.txManager.submit(CALL, first.signal);
    first.leases.isLost = false;
    await until("the first process finishes the transaction", () => first.finished.includes("a"));
    expect(first.kinds().filter((kind) => kind === "sending")).to.have.length(2);
  });

  it("writes nothing in an idle hour if it is alone, and can still send afterwards", async () => {
    const clock = new ManualClock();
    const alone = start("alone", "deliverer", true, clock);
    await clock.advance(2_000);
    const before = await changedRows(stores[0]!);
    await clock.advance(3_600_000);
    expect(await changedRows(stores[0]!)).to.equal(before);
    await alone.txManager.submit(CALL, alone.signal);
    expect(alone.sent).to.deep.equal(["a"]);
    expect(alone.kinds()).to.deep.equal(["sending"]);
  });

  it("resumes a transaction that an outage has interrupted, even if it is alone and was idle", async () => {
    const clock = new ManualClock();
    const alone = start("alone", "deliverer", true, clock);
    await clock.advance(60_000);
    alone.leases.isLost = true;
    await alone.txManager.submit(CALL, alone.signal);
    await clock.advance(10_000);
    alone.leases.isLost = false;
    await clock.advance(2_000);
    expect(alone.finished).to.deep.equal(["a"]);
  });

  it("raises an alert if the lease holder runs other relayer roles than this process does", async () => {
    const first = start("first", "deliverer");
    await first.sends();
    const second = start("second", "challenger");
    await until("the second process reports an event", () => second.events.length > 0);
    expect(second.events).to.deep.equal([{ kind: "other_roles", alert: true, roles: "deliverer", own: "challenger" }]);
  });
});
