import { randomUUID } from "node:crypto";
import { expect } from "chai";
import { hexlify } from "ethers";
import { Ledger } from "../../../../../protocol/layer2/ledger/ledger";
import { encodeTransaction } from "../../../../../protocol/layer2/transactions/transactions";
import { addRollupRoutes } from "../../../../../relayer/layer2/sequencer/api/layer2Routes";
import { Layer2Socket } from "../../../../../relayer/layer2/sequencer/api/layer2Socket";
import { SubmissionRate } from "../../../../../relayer/layer2/sequencer/api/submissionRate";
import type { Receipt } from "../../../../../relayer/layer2/sequencer/execution/receipts";
import type { Duty, SenderState } from "../../../../../relayer/layer2/sequencer/duties";
import { STALL_MS } from "../../../../../relayer/layer2/sequencer/intake/outages";
import type { RoleReport } from "../../../../../relayer/layer2/sequencer/sequencerEvents";
import { encodeRecord } from "../../../../../relayer/layer2/sequencer/storage/logRecord";
import { PostgresLogStore } from "../../../../../relayer/layer2/sequencer/storage/postgres/postgresLogStore";
import { failLog } from "../../../../support/layer2/logFaults";
import { Store } from "../../../../../relayer/store/store";
import { lastAttempt } from "../../../../../relayer/store/submitAttempt";
import { RelayerError, failureCode, retriableError } from "../../../../../runtime/errors";
import { frontOf } from "../../../../support/layer2/frontOf";
import { HttpError } from "../../../../../runtime/http/httpError";
import { systemClock } from "../../../../../runtime/systemClock";
import { codeOf, errorOf } from "../../../../support/expectError";
import { withLogDatabase } from "../../../../support/layer2/bothLogs";
import { DOMAIN } from "../../../../support/layer2/ledger";
import {
  PausableClock,
  asAdmin,
  beginSession,
  expire,
  openLog,
  sql,
  textsOf,
} from "../../../../support/layer2/logSessions";
import {
  MemoryChain,
  OPTIONS,
  accountOf,
  balance,
  balanceOf,
  fund,
  launch,
  newDirectory,
  player,
  signed,
  stakesOf,
  type Running,
  type StartOptions,
} from "../../../../support/layer2/sequencer";
import { SequencerScene } from "../../../../support/layer2/sequencerScene";
import { until } from "../../../../support/until";

const SOURCE = "127.0.0.1";
const NEVER = new AbortController().signal;
/** Limits under which a batch with a transaction stays open. */
const SLOW = { limits: { ...OPTIONS.limits, ageMs: 600_000, ageBehindMs: 600_000 } };

const HEALTHY_SENDER: SenderState = { canSign: true, isWaiting: false, isBehind: false, isStuck: false };

const payment = (nonce: bigint, amount = 1n): Uint8Array =>
  signed({ kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount }, 0, nonce);

async function receiptOf({ sequencer }: Running, bytes: Uint8Array): Promise<Receipt> {
  const [result] = await sequencer.intake.submit(SOURCE, [bytes]);
  if (result === undefined || "rejected" in result) throw new Error(`rejected: ${result?.rejected.code}`);
  return result.receipt;
}

const statusOf = async (failing: Promise<unknown>): Promise<number> => (await errorOf(failing, HttpError)).status;
const reportsOf = ({ events }: Running): RoleReport[] =>
  events.flatMap((event) => (event.kind === "role" ? [event.report] : []));
const reasonsOf = ({ events }: Pick<Running, "events">): string[] =>
  events.flatMap((event) => (event.kind === "session_ended" ? [event.reason] : []));
const handOversOf = ({ events }: Running) => events.flatMap((event) => (event.kind === "handed_over" ? [event] : []));
const hasFailed = ({ events }: Running, part: string): boolean =>
  events.some((event) => event.kind === "failed" && event.part === part);

/** Waits until a sequencer is a leader that serves clients, or a standby that is ready. */
async function becomes(running: Running, role: RoleReport["role"]): Promise<void> {
  const report = (): RoleReport | undefined => reportsOf(running).at(-1);
  await Promise.race([
    until(`the sequencer is ready as ${role}`, () => report()?.role === role && report()?.isReady === true),
    running.ended,
  ]);
}

describe("Sequencer: leader failover with a shared log", () => {
  const database = withLogDatabase();
  let chain: MemoryChain;
  let scope: string;
  let started: Pick<Running, "stop">[];

  beforeEach(() => {
    chain = new MemoryChain();
    scope = randomUUID();
    started = [];
    fund(chain, 50);
  });
  afterEach(() => Promise.allSettled(started.map((each) => each.stop())));

  /** Starts a sequencer with its own clock for the lease, and its own view of layer 1, whose methods can fail. */
  async function node(options: StartOptions = {}) {
    const leaseClock = new PausableClock();
    const clock = new PausableClock();
    const outage = { isOn: false };
    const failing = new Set<string | symbol>();
    const unavailable = () => Promise.reject(retriableError("no endpoint responds"));
    const view = new Proxy(chain, {
      get(target, name) {
        const value: unknown = Reflect.get(target, name);
        if (typeof value !== "function") return value;
        return failing.has(name) || (outage.isOn && name !== "prepare") ? unavailable : value.bind(target);
      },
    });
    const logs = new PostgresLogStore(database.url, scope, leaseClock);
    const running = await launch(view, "", { logs, clock, stakes: stakesOf({ 0: 0.5 }), ...options });
    started.push(running);
    return { ...running, leaseClock, clock, outage, failing };
  }

  /** Makes the standbys count as having been ready for a minute longer. */
  const ageStandbys = () =>
    sql(
      database.url,
      "update sequencer_standbys set ready_since = ready_since - interval '1 minute' where scope = $1",
      scope,
    );

  async function nodeAs(role: RoleReport["role"], options?: StartOptions) {
    const running = await node(options);
    await becomes(running, role);
    const { sequencer } = running;
    // A test may block the log next, which would stop a leader that is still sealing its first batch.
    const hasDeposits = () => sequencer.progress.sealed > 0n && sequencer.state?.leaf(balanceOf(49)) !== undefined;
    const isAnnounced = async () =>
      (await sql(database.url, "select from sequencer_standbys where scope = $1", scope)).length > 0;
    if (role === "leader") await until("the leader has credited the deposits", hasDeposits);
    else await until("the standby has announced itself", isAnnounced);
    await ageStandbys();
    return running;
  }

  /** Pauses the leader of the first term, and waits until the standby has taken over. */
  async function depose(leader: Awaited<ReturnType<typeof node>>, standby: Running): Promise<void> {
    leader.leaseClock.pause();
    await until("the standby takes over", async () => {
      await expire(database.url, scope);
      return standby.sequencer.state !== undefined;
    });
  }

  /** Moves a process's clock ahead until `isDone`, in steps between which it reads layer 1's latest batch. */
  async function passWithLayer1(
    { clock }: Awaited<ReturnType<typeof node>>,
    condition: string,
    isDone: () => boolean,
  ): Promise<void> {
    await until(condition, async () => {
      if (isDone()) return true;
      clock.aheadMs += 2_000;
      const time = clock.monotonic() + 3 * OPTIONS.pollMs;
      await until("three polling intervals have passed", () => isDone() || clock.monotonic() >= time);
      return isDone();
    });
  }

  /** Runs `meanwhile` while no frame can be written. */
  const whileStalled = <Result>(meanwhile: () => Promise<Result>): Promise<Result> =>
    asAdmin(database.url, async (client) => {
      await client.query("begin; lock table sequencer_frames in exclusive mode");
      return meanwhile();
    });

  it("lets a standby take over with all receipts, account indexes and quota delegations, and post the open batch [SEQ-9]", async () => {
    const leader = await nodeAs("leader", SLOW);
    const standby = await nodeAs("standby");
    const toNew = { kind: "TransferToNew", from: balanceOf(0), to: player(77).address, amount: 10n } as const;
    const receipts = [await receiptOf(leader, signed(toNew, 0, 0n)), await receiptOf(leader, payment(1n))];
    const lender = hexlify(player(0).address);
    const borrower = hexlify(player(1).address);
    await leader.sequencer.shares.lend(lender, { borrower, gameId: 0n, shareBps: 100, until: chain.time + 999n });
    await depose(leader, standby);
    expect(receipts.map(({ hash }) => standby.sequencer.receipts.get(hash))).to.deep.equal(receipts);
    expect(standby.sequencer.state?.index.accountsOf(toNew.to, { after: 0, limit: 9 })).to.deep.equal([accountOf(50)]);
    expect(standby.sequencer.shares.ofOwner(borrower)).to.have.lengthOf(1);
    expect(reportsOf(standby).at(-1)).to.include({ role: "leader", term: 2 });
    await until("both payments are posted", () => chain.batches.some(({ sealed }) => sealed?.transactions === 2));
  });

  it("takes over without rereading any account from the L2 state [SEQ-10]", async () => {
    const leader = await nodeAs("leader");
    const standby = await nodeAs("standby");
    const { hash } = await receiptOf(leader, payment(0n));
    await until("the standby has the receipt", () => standby.sequencer.receipts.get(hash) !== undefined);
    const { bytes, leaf } = Ledger.prototype;
    // The deposed leader replays the log into a ledger of its own, so reads are recorded for each ledger separately.
    const visited = new Set<Ledger>();
    const noting = <Value>(read: (index: number) => Value) =>
      function (this: Ledger, index: number): Value {
        visited.add(this);
        return read.call(this, index);
      };
    Object.assign(Ledger.prototype, { bytes: noting(bytes), leaf: noting(leaf) });
    await depose(leader, standby).finally(() => Object.assign(Ledger.prototype, { bytes, leaf }));
    expect(visited.has(standby.sequencer.state!.engine.ledger)).to.equal(false);
  });

  it("responds with 503 to a double spend sent to a deposed leader, which then becomes a standby [SEQ-3]", async () => {
    const leader = await nodeAs("leader", SLOW);
    const standby = await nodeAs("standby");
    await depose(leader, standby);
    await receiptOf(standby, payment(0n, 600_000n));
    expect(await statusOf(leader.sequencer.intake.submit(SOURCE, [payment(0n, 700_000n)]))).to.equal(503);
    leader.leaseClock.resume();
    await becomes(leader, "standby");
    expect([reasonsOf(leader), leader.sequencer.health.probed(true)]).to.deep.equal([["deposed"], "standby"]);
    await standby.sequencer.drain(NEVER);
    await becomes(leader, "leader");
    expect(balance(leader, 0)).to.equal(400_000n);
  });

  it("responds with 503 on a standby, and on a leader whose lease has expired [SEQ-11]", async () => {
    const leader = await nodeAs("leader");
    const standby = await nodeAs("standby");
    const { hash } = await receiptOf(leader, payment(0n));
    const statuses = async ({ sequencer }: Running): Promise<readonly unknown[]> => {
      const rate = new SubmissionRate(99, 99, systemClock);
      const venue = { chainId: BigInt(DOMAIN.chainId), rollup: DOMAIN.verifyingContract };
      const api = frontOf((router) =>
        addRollupRoutes(router, { ...venue, mode: "calldata", fastStakes: new Map(), sequencer }, rate),
      );
      const responses = await Promise.all([
        ...["", "/leaves/1", `/transactions/${hexlify(hash)}`, "/batches/1"].map((path) =>
          api.inject(`/rollup${path}`),
        ),
        api.inject({ method: "POST", url: "/rollup/transactions", payload: { transactions: [hexlify(payment(0n))] } }),
      ]);
      const socket = new Layer2Socket({ sequencer, rate, send: () => undefined });
      const subscribing = socket.received(0, { id: SOURCE, address: SOURCE }, '{"id":1,"subscribe":{"batches":true}}');
      return [
        ...new Set(responses.map(({ statusCode }) => statusCode)),
        await subscribing.then(
          () => "open",
          () => "closed",
        ),
      ];
    };
    await until("the leader seals a batch", () => leader.sequencer.progress.sealed > 0n);
    expect([await statuses(leader), await statuses(standby)]).to.deep.equal([
      [200, "open"],
      [503, "closed"],
    ]);
    standby.sequencer.health.requireReady();
    await standby.stop();
    // The second step follows any renewal that was already under way.
    leader.leaseClock.pause().aheadMs += 5_000;
    await sql(database.url, "select from sequencer_leases for update");
    leader.leaseClock.aheadMs += 5_000;
    expect([await statuses(leader), leader.sequencer.health.probed(true)]).to.deep.equal([[503, "closed"], "lease"]);
  });

  it("responds with 503 to an in-flight request when the lease expires, and resumes if no standby took over [SEQ-11]", async () => {
    const leader = await nodeAs("leader", SLOW);
    await whileStalled(async () => {
      const submitting = statusOf(leader.sequencer.intake.submit(SOURCE, [payment(0n)]));
      await until("the payment is executed", () => balance(leader, 1) > 1_000_000n);
      leader.leaseClock.aheadMs += 5_000;
      expect(await submitting).to.equal(503);
    });
    await becomes(leader, "leader");
    await receiptOf(leader, payment(0n));
    expect([balance(leader, 1), reasonsOf(leader), reportsOf(leader).at(-1)?.term]).to.deep.equal([1_000_001n, [], 1]);
  });

  it("rebuilds unposted batches that are too old when it takes over, and another standby follows the rewritten log", async () => {
    const leader = await nodeAs("leader", { send: false });
    const next = await nodeAs("standby");
    const last = await nodeAs("standby");
    for (const nonce of [0n, 1n]) {
      const { place } = await receiptOf(leader, payment(nonce));
      await until("the payment's batch is sealed", () => leader.sequencer.progress.sealed >= place.batch);
    }
    const { hash } = await receiptOf(leader, payment(2n));
    await until("the last standby has the receipt", () => last.sequencer.receipts.get(hash) !== undefined);
    last.outage.isOn = true;
    await until("the last standby notices the outage", () => hasFailed(last, "failover"));
    chain.ahead = 2_000n;
    await leader.stop();
    await becomes(next, "leader");
    expect(next.events.find(({ kind }) => kind === "rebased")).to.include({ from: 0n, again: 3, dropped: 0 });
    expect(next.sequencer.state?.index.balancesOf(accountOf(1), { after: 0, limit: 9 })).to.deep.equal([balanceOf(1)]);
    await until("all three payments are posted", () => chain.latest.sealed?.transactions === 3);
    last.outage.isOn = false;
    await until("the last standby reports that its state was replaced", () => reasonsOf(last).includes("replaced"));
    await next.stop();
    await becomes(last, "leader");
    expect(last.sequencer.state?.engine.ledger.state().root).to.deep.equal(chain.latest.batch.state.root);
    expect(last.events.map(({ kind }) => kind)).not.to.include("frames_lost");
  });

  it("hands over leadership after 15 seconds without L1 access, but only to a standby that can read L1", async () => {
    const leader = await nodeAs("leader");
    const standby = await nodeAs("standby");
    for (const each of [leader, standby]) each.outage.isOn = true;
    await until("both sequencers notice the outage", () =>
      [leader, standby].every((each) => hasFailed(each, "failover")),
    );
    await sql(database.url, "delete from sequencer_standbys");
    leader.clock.aheadMs += 15_000;
    const reports = reportsOf(leader).length;
    await until("the leader has reported its role twice more", () => reportsOf(leader).length > reports + 1);
    expect([reasonsOf(leader), leader.sequencer.state !== undefined]).to.deep.equal([[], true]);
    standby.outage.isOn = false;
    await becomes(standby, "leader");
    expect(reasonsOf(leader)).to.deep.equal(["handed_over"]);
  });

  for (const method of ["queue", "movesHaltAt"]) {
    it(`hands over leadership after 15 seconds in which only its ${method}() query to L1 fails`, async () => {
      const leader = await nodeAs("leader");
      const standby = await nodeAs("standby");
      leader.failing.add(method);
      await until("the leader fails to read the queue", () => hasFailed(leader, "queue"));
      await passWithLayer1(leader, "the leader hands over", () => reasonsOf(leader).length > 0);
      await becomes(standby, "leader");
      expect(reasonsOf(leader)).to.deep.equal(["handed_over"]);
    });
  }

  it("hands over leadership if its recovery keeps failing, but not if the recovery is merely slow", async () => {
    const leader = await nodeAs("leader");
    const stuck = await nodeAs("standby");
    const work = chain.work.bind(chain);
    let fail: ((error: Error) => void) | undefined;
    await until("the first batch is posted", () => chain.latest.batch.number > 0n);
    stuck.outage.isOn = true;
    await until("the standby notices the outage", () => hasFailed(stuck, "failover"));
    await leader.stop();
    chain.work = () =>
      new Promise((_, reject) => {
        fail = reject;
      });
    stuck.outage.isOn = false;
    await until("the standby's recovery reads layer 1", () => fail !== undefined);
    chain.work = work;
    const standby = await nodeAs("standby");
    await passWithLayer1(stuck, "20 seconds have passed", () => stuck.clock.aheadMs > 20_000);
    expect(reasonsOf(stuck)).to.deep.equal([]);
    stuck.failing.add("work");
    fail?.(retriableError("no endpoint has the block"));
    await passWithLayer1(stuck, "the stuck sequencer hands over", () => reasonsOf(stuck).length > 0);
    await becomes(standby, "leader");
  });

  describe("when the leader stays alive but fails at a duty", () => {
    type Node = Awaited<ReturnType<typeof node>>;
    const PROBED = { isProbed: true };

    /** Moves a process's clock ahead second by second, until `seconds` have passed or it has handed over. */
    async function pass(running: Node, seconds: number, eachSecond: (second: number) => unknown = () => undefined) {
      const before = handOversOf(running).length;
      for (let second = 0; second < seconds && handOversOf(running).length === before; second++) {
        eachSecond(second);
        const time = running.clock.monotonic() + 3 * OPTIONS.pollMs;
        await until("the duties have been checked", () => running.clock.monotonic() >= time);
        running.clock.aheadMs += 1_000;
      }
    }
    const unreachable = (running: Node, seconds: number) =>
      pass(running, seconds, () => running.sequencer.health.probed(false));

    async function expectHandOver(leader: Node, standby: Node, duty: Duty): Promise<void> {
      expect(handOversOf(leader).at(-1)?.duties).to.include(duty);
      expect(leader.sequencer.state).to.equal(undefined);
      await becomes(standby, "leader");
    }

    /** Seals a payment into a batch, and returns its receipt. */
    async function sealPayment(leader: Node): Promise<Receipt> {
      const receipt = await receiptOf(leader, payment(0n));
      await until("the payment's batch is sealed", () => leader.sequencer.progress.sealed >= receipt.place.batch);
      return receipt;
    }

    it("hands over with every receipt after 15 seconds in which it cannot be reached, and stays a standby [SEQ-9]", async () => {
      const leader = await nodeAs("leader", PROBED);
      const standby = await nodeAs("standby", PROBED);
      const receipt = await receiptOf(leader, payment(0n));
      await unreachable(leader, 5);
      expect(handOversOf(leader)).to.deep.equal([]);
      // The former leader asks for the lease before the standby does.
      standby.clock.pause();
      await unreachable(leader, 15);
      await becomes(leader, "standby");
      standby.clock.resume();
      await expectHandOver(leader, standby, "reach");
      expect(standby.sequencer.receipts.get(receipt.hash)).to.deep.equal(receipt);
      expect(reportsOf(standby).at(-1)?.term).to.equal(2);
    });

    it("hands over if nine of ten probes fail", async () => {
      const leader = await nodeAs("leader", PROBED);
      const standby = await nodeAs("standby", PROBED);
      await pass(leader, 20, (second) => leader.sequencer.health.probed(second % 10 === 5));
      await expectHandOver(leader, standby, "reach");
    });

    it("hands over without a probe only if the standby receives requests and the leader does not", async () => {
      const leader = await nodeAs("leader");
      const standby = await nodeAs("standby");
      await pass(leader, 18);
      expect(handOversOf(leader)).to.deep.equal([]);
      for (let second = 0; second < 3; second++) {
        standby.sequencer.health.contacted();
        standby.clock.aheadMs += 1_000;
      }
      await until("the leader notices that it is bypassed", () => {
        standby.sequencer.health.contacted();
        return leader.sequencer.health.failing.includes("reach");
      });
      await pass(leader, 20, () => standby.sequencer.health.contacted());
      await expectHandOver(leader, standby, "reach");
    });

    it("hands over if posting hangs, and the standby posts the batch once", async () => {
      const leader = await nodeAs("leader");
      const standby = await nodeAs("standby");
      let resume = (): void => undefined;
      await until("the first batches are posted", () => leader.sequencer.unposted === 0);
      chain.held = new Promise((resolve) => {
        resume = resolve;
      });
      const { place } = await sealPayment(leader);
      await pass(leader, 20);
      await expectHandOver(leader, standby, "post").finally(resume);
      await until("the payment's batch is posted", () => chain.latest.batch.number >= place.batch);
      expect(chain.batches.filter(({ sealed }) => sealed?.transactions === 1)).to.have.lengthOf(1);
    });

    it("keeps the lease while a batch waits for the rate limit or for the gas price", async () => {
      const leader = await nodeAs("leader");
      await nodeAs("standby");
      chain.post = async () => ({ kind: "rejected", error: "BatchRateLimitExceeded", message: "too early" });
      await sealPayment(leader);
      await pass(leader, 18);
      let resume = (): void => undefined;
      leader.sequencer.health.senderChecked({ ...HEALTHY_SENDER, isWaiting: true });
      chain.post = () =>
        new Promise((_, reject) => {
          resume = () => reject(retriableError("the test is over"));
        });
      await pass(leader, 18).finally(() => resume());
      chain.post = () => Promise.reject(retriableError("the test is over"));
      expect(handOversOf(leader)).to.deep.equal([]);
    });

    it("hands over if verifying signatures hangs, and responds with 503 to the waiting request", async () => {
      const { promise: hung, resolve: resume } = Promise.withResolvers<void>();
      const leader = await nodeAs("leader", { stallMs: STALL_MS, verifying: () => hung });
      const standby = await nodeAs("standby");
      const status = statusOf(leader.sequencer.intake.submit(SOURCE, [payment(0n)]));
      await pass(leader, 20);
      await expectHandOver(leader, standby, "execute").finally(resume);
      expect(await status).to.equal(503);
    });

    for (const [condition, state, duty] of [
      ["its RPC endpoints are stuck at an old block", { isBehind: true }, "read"],
      ["another role cannot send from the posting account", { isStuck: true }, "post"],
    ] as const) {
      it(`hands over although no batch is due if ${condition}`, async () => {
        const leader = await nodeAs("leader");
        const standby = await nodeAs("standby");
        leader.sequencer.health.senderChecked({ ...HEALTHY_SENDER, ...state });
        await until("the leader hands over", () => handOversOf(leader).length > 0);
        await expectHandOver(leader, standby, duty);
      });
    }

    it("hands over for a failing follower only once the standby's signer works", async () => {
      const follower = { isFailing: false };
      const leader = await nodeAs("leader", { follower });
      const standby = await nodeAs("standby");
      standby.sequencer.health.senderChecked({ ...HEALTHY_SENDER, canSign: false });
      expect(() => standby.sequencer.health.requireReady()).to.throw(Error);
      await until("the standby reports that it is not ready", () => reportsOf(standby).at(-1)?.isReady === false);
      await sql(database.url, "delete from sequencer_standbys");
      follower.isFailing = true;
      await pass(leader, 18, ageStandbys);
      expect(handOversOf(leader)).to.deep.equal([]);
      standby.sequencer.health.senderChecked(HEALTHY_SENDER);
      await until("the leader hands over", async () => (await ageStandbys()) && handOversOf(leader).length > 0);
      await expectHandOver(leader, standby, "follow");
    });

    it("backs off for longer after each handover, also in a new process, but replaces a dead leader at once", async () => {
      const first = await nodeAs("leader", PROBED);
      const second = await nodeAs("standby", PROBED);
      await unreachable(first, 20);
      await becomes(second, "leader");
      await first.stop();
      const third = await nodeAs("standby", PROBED);
      await unreachable(second, 18);
      expect(handOversOf(second)).to.deep.equal([]);
      const age =
        "update sequencer_leases set handed_over_at = handed_over_at - interval '30 seconds' where scope = $1";
      await sql(database.url, age, scope);
      await becomes(third, "leader");
      const backoffs = [first, second].flatMap(handOversOf).map(({ backoffMs }) => backoffMs);
      expect(backoffs).to.deep.equal([30_000, 60_000]);
      await third.stop();
      await becomes(second, "leader");
    });

    it("lets a standby that cannot sign replace a dead leader only if no other standby is ready", async () => {
      const leader = await nodeAs("leader");
      const ready = await nodeAs("standby");
      const unready = await node();
      unready.sequencer.health.senderChecked({ ...HEALTHY_SENDER, canSign: false });
      await until("the new standby has replayed the log", () => reportsOf(unready).length > 1);
      ready.clock.pause();
      await sql(
        database.url,
        "update sequencer_standbys set expires_at = now() + interval '1 hour' where scope = $1",
        scope,
      );
      await leader.stop();
      const reports = reportsOf(unready).length;
      await until("the standby has reported its role again", () => reportsOf(unready).length > reports);
      ready.clock.resume();
      await becomes(ready, "leader");
      await ready.stop();
      await becomes(unready, "leader");
    });
  });

  it("retries a standby's takeover and posts the batches again if L1 has rolled back batches that the standby no longer has in memory", async () => {
    const leader = await nodeAs("leader");
    const standby = await nodeAs("standby");
    chain.unsettled = 0;
    for (const nonce of [0n, 1n, 2n, 3n]) {
      const { place } = await receiptOf(leader, payment(nonce));
      await until("the payment's batch is posted", () => chain.latest.batch.number >= place.batch);
    }
    const { hash, place } = await receiptOf(leader, payment(4n));
    await until("the standby has the receipt", () => standby.sequencer.receipts.get(hash) !== undefined);
    standby.outage.isOn = true;
    await until("the standby notices the outage", () => hasFailed(standby, "failover"));
    await leader.stop();
    // The finalized block still has the batches that the latest block has lost.
    const settled = await chain.settled();
    chain.settled = async () => settled;
    chain.batches.length = 2;
    standby.outage.isOn = false;
    await becomes(standby, "leader");
    expect(hasFailed(standby, "sequencer")).to.equal(true);
    await until("the payment's batch is posted", () => chain.latest.batch.number >= place.batch);
  });

  it("does not acquire a free lease while the standby cannot read L1", async () => {
    const leader = await nodeAs("leader");
    const standby = await nodeAs("standby");
    standby.outage.isOn = true;
    await until("the standby reports that it is not ready", () => reportsOf(standby).at(-1)?.isReady === false);
    expect(() => standby.sequencer.health.requireReady()).to.throw(Error);
    await leader.stop();
    const reports = reportsOf(standby).length;
    await until("the standby has reported its role twice more", () => reportsOf(standby).length > reports + 1);
    expect(await sql(database.url, "select term from sequencer_leases where scope = $1", scope)).to.deep.equal([
      { term: 1 },
    ]);
    standby.outage.isOn = false;
    await becomes(standby, "leader");
  });

  it("stops with LOG_DIVERGED if replaying the log gives a different state hash, unless the operator confirms a takeover [SEQ-10]", async () => {
    const leader = await nodeAs("leader", SLOW);
    const { place } = await receiptOf(leader, payment(0n));
    await leader.stop();
    // Another version seals the open batch with a result that this one does not get.
    const store = new PostgresLogStore(database.url, scope, systemClock);
    const { session } = await beginSession(store);
    await session.acquire();
    const log = await openLog(session);
    await textsOf(log);
    log.append(encodeRecord({ kind: "seal", number: place.batch, stateHash: new Uint8Array(32) }));
    await log.close();
    // A confirmation does not count beside a lease holder, and the standby never offers to take over.
    const confirmed = await node({ takeOver: true });
    expect(await codeOf(confirmed.ended)).to.equal("LOG_DIVERGED");
    expect(reportsOf(confirmed).filter(({ isReady }) => isReady)).to.deep.equal([]);
    for (const each of [session, store]) await each.close();

    expect(await codeOf((await node()).ended)).to.equal("LOG_DIVERGED");
    expect(await sql(database.url, "select term from sequencer_leases where scope = $1", scope)).to.deep.equal([
      { term: 2 },
    ]);
    expect(balance(await nodeAs("leader", { takeOver: true }), 1)).to.equal(1_000_001n);
  });

  it("stays the leader and keeps posting if the database restarts while a batch is being posted", async () => {
    const leader = await nodeAs("leader");
    const store = await Store.open({ postgres: database.url });
    const post = chain.post.bind(chain);
    started.push({ stop: () => store.close() });
    const { promise: stopped, resolve: resume } = Promise.withResolvers<void>();
    chain.post = async (sealed, parent) => {
      await stopped;
      await lastAttempt(store, { chainId: 1n, sender: hexlify(chain.poster), key: "batch" });
      return post(sealed, parent);
    };
    const { place } = await receiptOf(leader, payment(0n));
    await until("the payment's batch is sealed", () => leader.sequencer.progress.sealed >= place.batch);
    await database.server.restart(async () => {
      resume();
      await Promise.race([
        until("the former leader's batcher fails", () => hasFailed(leader, "batcher")),
        leader.ended,
      ]);
    });
    await until("the payment's batch is posted", () => chain.latest.batch.number >= place.batch);
    const codes = leader.events.flatMap((event) => (event.kind === "failed" ? [failureCode(event.error)] : []));
    expect([new Set(codes), reasonsOf(leader)]).to.deep.equal([new Set(["STORE_UNAVAILABLE"]), []]);
  });

  it("hands its open batch to a ready standby on graceful shutdown", async () => {
    const leader = await nodeAs("leader", SLOW);
    const standby = await nodeAs("standby", SLOW);
    const { place } = await receiptOf(leader, payment(0n));
    await leader.sequencer.drain(NEVER);
    await leader.ended;
    const held = "select from sequencer_leases where scope = $1 and term = 1 and holder is not null";
    expect(await sql(database.url, held, scope)).to.deep.equal([]);
    await becomes(standby, "leader");
    expect(standby.sequencer.state?.engine.open).to.nested.include({ "header.number": place.batch, transactions: 1 });
  });

  it("posts its open batch on graceful shutdown if the standby shuts down right afterward", async () => {
    const leader = await nodeAs("leader", SLOW);
    const standby = await nodeAs("standby", SLOW);
    await receiptOf(leader, payment(0n));
    leader.clock.pause();
    const draining = leader.sequencer.drain(NEVER);
    await sql(database.url, "select from sequencer_standbys");
    await standby.sequencer.drain(NEVER);
    leader.clock.resume();
    await draining;
    expect(chain.latest.sealed?.transactions).to.equal(1);
  });

  it("reports that it holds the leader lease until the lease expires, even while an invalid batch keeps it from rebuilding its state", async () => {
    let now = 0;
    const leaseClock = new PausableClock().pause();
    leaseClock.monotonic = () => now;
    leaseClock.now = leaseClock.monotonic;
    const states = { latest: () => Promise.reject(retriableError("the batch is invalid")) };
    const running = await node({ states, logs: new PostgresLogStore(database.url, scope, leaseClock) });
    await until("the sequencer reports a failure", () => hasFailed(running, "sequencer"));
    for (const holdsLease of [true, false]) {
      const seen = reportsOf(running).length;
      await until("the sequencer reports its role again", () => reportsOf(running).length > seen);
      expect(reportsOf(running).at(-1)).to.include({ role: "recovering", term: 1, holdsLease });
      now += 5_000;
    }
  });

  it("posts the previous leader's open batch if it is shut down during a takeover", async () => {
    const leader = await nodeAs("leader", SLOW);
    const standby = await nodeAs("standby", SLOW);
    await receiptOf(leader, payment(0n));
    standby.failing.add("work");
    await leader.stop();
    await until("the standby fails to take over", () => hasFailed(standby, "sequencer"));
    const draining = standby.sequencer.drain(NEVER);
    standby.failing.clear();
    await draining;
    expect(chain.latest.sealed?.transactions).to.equal(1);
  });

  for (const log of ["files", "PostgreSQL"]) {
    const alone = async (): Promise<Running> => {
      const running = log === "files" ? await launch(chain, newDirectory(), SLOW) : await node(SLOW);
      started.push(running);
      await until(
        "the sequencer has posted a batch and serves clients",
        () => running.sequencer.progress.posted > 0n && running.sequencer.state !== undefined,
      );
      return running;
    };

    it(`seals and posts its open batch on graceful shutdown without a standby (log in ${log})`, async () => {
      const running = await alone();
      await receiptOf(running, payment(0n));
      await running.sequencer.drain(NEVER);
      await running.ended;
      expect(chain.latest.sealed?.transactions).to.equal(1);
    });

    it(`stops serving during a graceful shutdown, and exits if posting takes too long (log in ${log})`, async () => {
      const running = await alone();
      const late = new AbortController();
      const { place } = await receiptOf(running, payment(0n));
      chain.post = () => Promise.reject(retriableError("no endpoint responds"));
      const draining = running.sequencer.drain(late.signal);
      await until("the payment's batch is sealed", () => running.sequencer.progress.sealed >= place.batch);
      expect(running.sequencer.state).to.equal(undefined);
      late.abort();
      await draining;
      expect(running.events).to.deep.include({ kind: "left_unposted", unposted: 1 });
    });
  }

  it("responds with 503 to a transaction and to its resubmission if a write to the file log fails [SEQ-11]", async () => {
    const running = await launch(chain, newDirectory(), SLOW);
    started.push(running);
    await until("the first batch is posted", () => running.sequencer.progress.posted > 0n);
    failLog(running.sequencer, new RelayerError("LOG_FAILED", "The disk is full."));
    const submit = () => running.sequencer.intake.submit(SOURCE, [payment(0n)]);
    const status = await statusOf(submit());
    expect([status, running.sequencer.state]).to.deep.equal([503, undefined]);
    expect(await statusOf(submit())).to.equal(503);
  });

  it("responds with 503 if a graceful shutdown begins while the transaction's signature is being verified [SEQ-11]", async () => {
    let verifying = Promise.resolve();
    let verified = (): void => undefined;
    const leader = await nodeAs("leader", { ...SLOW, verifying: () => verifying });
    await receiptOf(leader, payment(0n));
    verifying = new Promise((resolve) => {
      verified = resolve;
    });
    const status = statusOf(leader.sequencer.intake.submit(SOURCE, [payment(1n)]));
    chain.held = status.then(() => undefined);
    const draining = leader.sequencer.drain(NEVER);
    await until("the leader stops serving clients", () => leader.sequencer.state === undefined);
    verified();
    expect(await status).to.equal(503);
    await draining;
  });

  describe("at a table with one-minute turns", () => {
    let scene: SequencerScene;
    let session: number;
    let leaseClock: PausableClock;

    const timeOut = (): Promise<string> => scene.submit(encodeTransaction({ kind: "SessionTimeout", session }));

    /** Starts the table after the grace period of the sequencer's own start. */
    async function begin(options: StartOptions = {}): Promise<void> {
      leaseClock = new PausableClock();
      scene = await SequencerScene.open(2, { logs: new PostgresLogStore(database.url, scope, leaseClock), ...options });
      started.push(scene);
      await scene.pass(70);
      session = await scene.table(0, 1, { moveSeconds: 60, lifeSeconds: 6_000 });
    }

    it("gives the player another turn before a timeout after the leader's lease has expired, however briefly [SEQ-8]", async () => {
      await begin();
      await scene.pass(58);
      const reports = reportsOf(scene.running).length;
      leaseClock.aheadMs += 5_000;
      await until("the sequencer reports that it is recovering", () =>
        reportsOf(scene.running)
          .slice(reports)
          .some(({ role }) => role === "recovering"),
      );
      await becomes(scene.running, "leader");
      await scene.pass(50);
      expect(await timeOut()).to.equal("WRONG_TIME");
      await scene.pass(30);
      await scene.reaches(session, { kind: "FinishedSession" });
    });

    it("keeps the extra time after a late move when a standby takes over [SEQ-12]", async () => {
      await begin();
      const logs = new PostgresLogStore(database.url, scope, leaseClock);
      const standby = await launch(scene.chain, newDirectory(), { ...scene.startOptions, logs });
      started.push(standby);
      await becomes(standby, "standby");
      await scene.posted();
      scene.jump(120);
      await scene.polled();
      expect(await scene.move(0, session)).to.equal("taken");
      await scene.stop();
      await becomes(standby, "leader");
      scene.running = standby;
      await scene.pass(140);
      expect(await timeOut()).to.equal("WRONG_TIME");
      expect(scene.leaf(session)).to.include({ kind: "Session" });
    });

    it("rejects a timeout after a database commit has stalled for 64 seconds [SEQ-8]", async () => {
      await begin({ stallMs: STALL_MS });
      const { moved } = await whileStalled(async () => {
        const moving = scene.move(0, session);
        await until(
          "the move waits for the database lock",
          async () => (await sql(database.url, "select from pg_locks where not granted")).length > 0,
        );
        await scene.pass(64);
        expect(scene.running.sequencer.health.probed(true)).to.equal("stalled");
        return { moved: moving };
      });
      expect(await moved).to.equal("taken");
      await scene.posted();
      await scene.pass(10);
      expect(await timeOut()).to.equal("WRONG_TIME");
    });
  });
});
