import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { orAborted } from "../../../../runtime/async/abort";
import { RelayerError } from "../../../../runtime/errors";
import type { Clock } from "../../../../runtime/ports";
import { systemClock } from "../../../../runtime/systemClock";
import { describeOnBothLogs } from "../../../support/layer2/bothLogs";
import {
  MemoryChain,
  OPTIONS,
  balanceOf,
  accountOf,
  fund,
  newDirectory,
  player,
  signed,
  start,
  balance,
  type Running,
} from "../../../support/layer2/sequencer";
import { SequencerScene } from "../../../support/layer2/sequencerScene";
import { until } from "../../../support/until";

const SOURCE = "127.0.0.1";

/** A stopped clock: no time passes in which a rate limit would allow more. */
function stoppedClock(): Clock {
  const now = Date.now();
  return { ...systemClock, now: () => now, monotonic: () => now };
}

describeOnBothLogs("Sequencer", () => {
  let chain: MemoryChain;
  let running: Running;

  const funded = async (options: Parameters<typeof start>[2] = {}): Promise<Running> => {
    chain = new MemoryChain();
    fund(chain, 3);
    running = await start(chain, newDirectory(), options);
    await until("the deposits are credited", () => running.sequencer.state?.leaf(balanceOf(2)) !== undefined);
    return running;
  };

  afterEach(() => running.stop());

  it("acknowledges a transfer, seals it into a batch and posts that batch to L1", async () => {
    await funded();
    const transfer = { kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 300n } as const;
    const [result] = await running.sequencer.intake.submit(SOURCE, [signed(transfer, 0, 0n)]);
    expect(result).to.have.nested.property("receipt.kind", "Transfer");
    expect(balance(running, 0)).to.equal(999_700n);
    expect(balance(running, 1)).to.equal(1_000_300n);
    await until(
      "the first batch is posted",
      () => chain.latest.sealed !== undefined && running.sequencer.progress.posted >= 1n,
    );
    await until(
      "the transfer is posted",
      () => chain.batches.reduce((sum, { sealed }) => sum + (sealed?.transactions ?? 0), 0) === 1,
    );
    expect(chain.latest.batch.state.root).to.deep.equal(running.sequencer.state?.engine.ledger.state().root);
    expect(chain.latest.batch.state.queue).to.equal(3n);
    // Each was announced ahead of its turn, once.
    expect(chain.prepared).to.deep.equal(chain.batches.slice(1).map(({ batch }) => batch.number));
  });

  describe("with a backlog of transfers", () => {
    const transfer = { kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 1n } as const;

    const backlogOf = (count: number): readonly Uint8Array[] =>
      Array.from({ length: count }, (_, nonce) => signed(transfer, 0, BigInt(nonce)));
    /** Returns the number of receipts that each write to the log has released. */
    const groups = (): readonly number[] =>
      running.events.flatMap((event) => (event.kind === "accepted" ? [event.count] : []));

    async function acknowledgedGroups(count: number, sender: string): Promise<readonly number[]> {
      const { sequencer } = await funded({ clock: stoppedClock() });
      await sequencer.intake.submit(SOURCE, backlogOf(count), sender);
      return groups();
    }

    /** Starts a sequencer with an open batch that contains one transfer. Returns the number of that batch. */
    async function withOpenBatch(options: Parameters<typeof start>[2]): Promise<bigint> {
      const { sequencer, events } = await funded(options);
      await sequencer.intake.submit(SOURCE, [signed({ ...transfer, from: balanceOf(1), to: balanceOf(2) }, 1, 0n)]);
      await setImmediate();
      events.length = 0;
      return sequencer.state!.engine.open!.header.number;
    }

    /** Submits two chunks of transfers, and runs `action` while the sequencer yields between them. */
    async function submitAround(action: () => unknown) {
      const results = running.sequencer.intake.submit(SOURCE, backlogOf(128));
      results.catch(() => undefined);
      await setImmediate();
      expect(running.sequencer.waiting).to.equal(64);
      await action();
      return results;
    }

    it("acknowledges up to 256 of them after one write to the log", async () => {
      expect(await acknowledgedGroups(300, SOURCE)).to.deep.equal([256, 44]);
    });

    it("acknowledges every chunk of 64 at once if they come from the seat lane", async () => {
      expect(await acknowledgedGroups(80, "seat:1/a")).to.deep.equal([64, 16]);
    });

    it("acknowledges a chunk at once if it contains one of the sequencer's own timeouts", async () => {
      // Without the results of a probe, the sequencer runs no rounds of timeouts by itself.
      const scene = await SequencerScene.open(2, { isProbed: true, quotas: OPTIONS.quotas });
      running = scene.running;
      const session = await scene.created(0, scene.opening(0, { startBy: scene.chain.time + 10n }));
      await scene.pass(20);
      running.events.length = 0;

      const backlog = scene.repeat(0, scene.paying(0), 200);
      await setImmediate();
      const result = await running.sequencer.intake.submitOwn({ kind: "SessionTimeout", session });
      await backlog;
      expect(result).to.have.property("receipt");
      expect(groups()).to.have.length(2);
    });

    it("seals a batch that has become due before it executes the next chunk", async () => {
      let now = Date.now();
      const open = await withOpenBatch({ clock: { ...stoppedClock(), now: () => now } });
      const results = await submitAround(() => {
        now += OPTIONS.limits.ageMs;
      });
      const batches = results.map((result) => "receipt" in result && result.receipt.place.batch);
      expect(batches).to.deep.equal([...Array(64).fill(open), ...Array(64).fill(open + 1n)]);
    });

    it("executes no further chunk once it is stopped", async () => {
      await withOpenBatch({ clock: stoppedClock() });
      const outcome = await submitAround(() => running.stop()).catch((error: unknown) => error);
      expect(outcome).to.have.property("code", "BUSY");
      expect(groups()).to.deep.equal([64]);
    });

    it("tries again to open a batch before the next chunk if that failed in the previous one", async () => {
      const limits = { ...OPTIONS.limits, transactions: 60 };
      await withOpenBatch({ clock: stoppedClock(), limits });
      const { sequencer } = running;
      const { engine } = sequencer.state!;
      const { begin } = engine;
      engine.begin = () => {
        engine.begin = begin;
        throw new RelayerError("ENDPOINT_UNAVAILABLE", "The endpoint is down.", { retriable: true });
      };
      const other = signed({ ...transfer, from: balanceOf(2) }, 2, 0n);
      const results = await sequencer.intake.submit(SOURCE, [...backlogOf(64), other]);
      expect(results[63]).to.have.nested.property("rejected.code", "BUSY");
      expect(results[64]).to.have.property("receipt");
    });
  });

  it("launches a rollup with one empty batch, and posts no second one after a restart", async () => {
    const directory = newDirectory();
    chain = new MemoryChain();
    running = await start(chain, directory, { clock: stoppedClock() });
    await until("batch 1 is posted", () => running.sequencer.progress.posted === 1n);
    expect(chain.latest.sealed).to.nested.include({ transactions: 0, "header.entries.length": 0 });
    await running.stop();
    running = await start(chain, directory, { clock: stoppedClock() });
    fund(chain, 1);
    await until("the deposit is credited", () => running.sequencer.state?.leaf(balanceOf(0)) !== undefined);
    expect(running.sequencer.state?.engine.open?.header.number).to.equal(2n);
  });

  describe("while L1's RPC endpoints are unresponsive", () => {
    const transfer = { kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 1n } as const;
    const submit = (nonce: bigint): Promise<unknown> =>
      running.sequencer.intake.submit(SOURCE, [signed(transfer, 0, nonce)]);

    /** Lets the sequencer read the queue once more, and holds its later requests. Resolves at the first of these. */
    function holdQueue(): Promise<void> {
      const read = chain.queue.bind(chain);
      let reads = 0;
      return new Promise((resolve) => {
        chain.queue = async (from, limit, signal) => {
          if (reads++ === 0 || signal === undefined) return read(from, limit);
          resolve();
          return orAborted(new Promise<never>(() => undefined), signal);
        };
      });
    }

    it("opens a new batch with the batch header that it prefetched", async () => {
      await funded({ limits: { ...OPTIONS.limits, ageMs: 0 }, clock: stoppedClock() });
      await until("the open batch is sealed", () => running.sequencer.state?.engine.open === undefined);
      await holdQueue();
      expect(await submit(0n)).to.have.nested.property("[0].receipt.place.batch", 2n);
    });

    it("opens the next batch when the current one is full", async () => {
      await funded({ limits: { ...OPTIONS.limits, transactions: 1 }, clock: stoppedClock() });
      expect(await submit(0n)).to.have.nested.property("[0].receipt.place.batch", 2n);
      await holdQueue();
      expect(await submit(1n)).to.have.nested.property("[0].receipt.place.batch", 3n);
    });
  });

  it("collects transactions in one open batch while two batches wait to be posted, and posts it afterward", async () => {
    await funded({ limits: { ...OPTIONS.limits, ageMs: 1, ageBehindMs: 600_000 } });
    await until(
      "the three deposits are posted",
      () => chain.latest.batch.state.queue === 3n && running.sequencer.unposted === 0,
    );
    let release = (): void => undefined;
    chain.held = new Promise((resolve) => {
      release = resolve;
    });
    const before = chain.batches.length;
    for (let nonce = 0n; nonce < 5n; nonce++) {
      const transfer = { kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 1n } as const;
      await running.sequencer.intake.submit(SOURCE, [signed(transfer, 0, nonce)]);
      // The first two are sealed as soon as they have content, the third stays open.
      if (nonce < 2n) {
        await until("the transaction's batch is sealed", () => running.sequencer.unposted === Number(nonce) + 1);
      }
    }
    release();
    const sizes = (): readonly number[] => chain.batches.slice(before).map(({ sealed }) => sealed?.transactions ?? 0);
    await until("all five transactions are posted", () => sizes().reduce((sum, size) => sum + size, 0) === 5);
    expect(sizes()).to.deep.equal([1, 1, 3]);
  });

  it("fails its check for whether it accepts transactions (requireTaking) once it has stopped", async () => {
    await funded();
    expect(() => running.sequencer.health.requireTaking()).not.to.throw();
    await running.stop();
    expect(() => running.sequencer.health.requireTaking()).to.throw(Error);
  });

  it("accepts several transactions from one account in one request, in nonce order", async () => {
    await funded();
    const transfers = [1n, 2n, 3n].map((amount, nonce) =>
      signed({ kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount }, 0, BigInt(nonce)),
    );
    const results = await running.sequencer.intake.submit(SOURCE, transfers);
    expect(results.map((result) => "receipt" in result && result.receipt.nonce)).to.deep.equal([0n, 1n, 2n]);
  });

  it("rejects each kind of invalid transaction with its error code, such as MALFORMED, FORGED or UNDERFUNDED [SEQ-2]", async () => {
    await funded();
    const { intake } = running.sequencer;
    const transfer = (amount: bigint, to = balanceOf(1)) =>
      ({ kind: "Transfer", from: balanceOf(0), to, amount }) as const;
    const good = signed(transfer(1n), 0, 0n);
    const cases: readonly (readonly [string, Uint8Array])[] = [
      ["MALFORMED", good.subarray(0, 20)],
      ["MALFORMED", Uint8Array.of(77, 1, 2)],
      ["OVERSIZED", new Uint8Array(513)],
      ["FORGED", signed(transfer(1n), 1, 0n)],
      ["NONCE_AHEAD", signed(transfer(1n), 0, 3n)],
      ["UNDERFUNDED", signed(transfer(1_000_001n), 0, 0n)],
      ["WRONG_AMOUNT", signed(transfer(0n), 0, 0n)],
      ["UNKNOWN_LEAF", signed({ ...transfer(1n), from: 900 }, 0, 0n)],
      ["UNKNOWN_LEAF", signed(transfer(1n, 900), 0, 0n)],
      ["WRONG_TERMS", signed({ kind: "RevokeKey", account: accountOf(0), slot: 1 }, 0, 0n)],
    ];
    for (const [code, bytes] of cases) {
      const [result] = await intake.submit(SOURCE, [bytes]);
      expect(result, code).to.have.nested.property("rejected.code", code);
    }
    await intake.submit(SOURCE, [good]);
    const [replayed] = await intake.submit(SOURCE, [signed(transfer(2n), 0, 0n)]);
    expect(replayed).to.have.nested.property("rejected.code", "NONCE_USED");
    expect(replayed).to.have.nested.property("rejected.nonce", 1n);
  });

  it("responds with FORGED instead of NONCE_AHEAD to a client that floods it with bad signatures, but accepts its valid transactions", async () => {
    await funded({ clock: stoppedClock() });
    const { intake } = running.sequencer;
    const transfer = { kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 1n } as const;
    const ahead = signed(transfer, 0, 3n);
    const [before] = await intake.submit(SOURCE, [ahead]);
    expect(before).to.have.nested.property("rejected.code", "NONCE_AHEAD");
    await intake.submit(SOURCE, new Array<Uint8Array>(300).fill(signed(transfer, 1, 0n)));
    const [behind] = await intake.submit(SOURCE, [ahead]);
    expect(behind).to.have.nested.property("rejected.code", "FORGED");
    expect(behind).to.have.nested.property("rejected.nonce", 0n);
    const [good] = await intake.submit(SOURCE, [signed(transfer, 0, 0n)]);
    expect(good).to.have.property("receipt");
  });

  it("rate-limits signature recovery for a client that floods it with forged transactions, but not for other clients", async () => {
    await funded({ clock: stoppedClock() });
    const { intake } = running.sequencer;
    const transfer = { kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 1n } as const;
    const forged = new Array<Uint8Array>(1_000).fill(signed(transfer, 1, 0n));
    const good = [0n, 1n].map((nonce) => signed(transfer, 0, nonce));
    const [results, [first, second]] = await Promise.all([
      intake.submit(SOURCE, forged),
      intake.submit("127.0.0.2", good),
    ]);
    const codes = results.map((result) => "rejected" in result && result.rejected.code);
    expect(new Set(codes)).to.deep.equal(new Set(["FORGED", "BUSY"]));
    expect(first).to.have.property("receipt");
    expect(second).to.have.property("receipt");
  });

  it("returns the original receipt for a resubmitted transaction, without executing it again", async () => {
    await funded();
    const bytes = signed({ kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 5n }, 0, 0n);
    const [first] = await running.sequencer.intake.submit(SOURCE, [bytes]);
    const [again] = await running.sequencer.intake.submit(SOURCE, [bytes]);
    expect(again).to.deep.equal(first);
    expect(balance(running, 1)).to.equal(1_000_005n);
  });

  it("returns the receipt for a resubmitted transaction even while it rejects new ones with BUSY [SEQ-11]", async () => {
    await funded({ maxUnposted: 2, send: false });
    const { sequencer } = running;
    const transfer = { kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 5n } as const;
    await until("one batch waits to be posted", () => sequencer.unposted === 1);
    const [first] = await sequencer.intake.submit(SOURCE, [signed(transfer, 0, 0n)]);
    await until("two batches wait to be posted", () => sequencer.unposted === 2);
    const [again, next] = await sequencer.intake.submit(SOURCE, [signed(transfer, 0, 0n), signed(transfer, 0, 1n)]);
    expect(again).to.deep.equal(first).and.to.have.property("receipt");
    expect(next).to.have.nested.property("rejected.code", "BUSY");
  });

  it("accepts a session key's transactions only within its budget and scope, and until it expires", async () => {
    await funded();
    const { intake } = running.sequencer;
    const key = player(7).address;
    const grant = {
      kind: "GrantKey",
      account: accountOf(0),
      slot: 1,
      key,
      expiry: 10_000_000_000n,
      scope: 1,
      gameId: 0n,
      asset: 0,
      budget: 9n,
    } as const;
    await intake.submit(SOURCE, [signed(grant, 0, 0n)]);
    const transfer = { kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 5n, signerSlot: 1 } as const;
    const [moved] = await intake.submit(SOURCE, [signed(transfer, 7, 0n)]);
    expect(moved).to.have.nested.property("receipt.nonce", 0n);
    const [again] = await intake.submit(SOURCE, [signed(transfer, 7, 1n)]);
    expect(again).to.have.nested.property("rejected.code", "OVER_BUDGET");
    const withdrawal = {
      kind: "Withdraw",
      from: balanceOf(0),
      amount: 1n,
      receiver: key,
      fee: 0n,
      fillDeadline: 0n,
      signerSlot: 1,
    } as const;
    const [withdrawn] = await intake.submit(SOURCE, [signed(withdrawal, 7, 1n)]);
    expect(withdrawn).to.have.nested.property("rejected.code", "WRONG_SCOPE");
    const [granted] = await intake.submit(SOURCE, [signed({ ...grant, expiry: chain.time + 500n }, 0, 1n)]);
    expect(granted).to.have.nested.property("receipt.nonce", 1n);
    // Transactions that are not posted yet would be executed again with the later clock.
    await until(
      "all three transactions are posted",
      () => chain.batches.reduce((sum, { sealed }) => sum + (sealed?.transactions ?? 0), 0) === 3,
    );
    chain.ahead = 1_000n;
    await until("the key is rejected with KEY_EXPIRED", async () => {
      const [late] = await intake.submit(SOURCE, [signed({ ...transfer, amount: 10n }, 7, 1n)]);
      return late !== undefined && "rejected" in late && late.rejected.code === "KEY_EXPIRED";
    });
  });
});
