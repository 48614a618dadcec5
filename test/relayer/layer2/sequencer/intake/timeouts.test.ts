import { expect } from "chai";
import type { SessionLeaf } from "../../../../../protocol/layer2/ledger/leaves";
import { encodeTransaction, type Transaction } from "../../../../../protocol/layer2/transactions/transactions";
import { NO_HALT } from "../../../../../protocol/layer2/transition/gameClock";
import { Timeouts } from "../../../../../relayer/layer2/sequencer/intake/timeouts";
import { rejected, type RejectionCode } from "../../../../../relayer/layer2/sequencer/rejections";
import { describeOnBothLogs } from "../../../../support/layer2/bothLogs";
import { OPTIONS, balanceOf, player } from "../../../../support/layer2/sequencer";
import { SequencerScene, gameLeaf, runningSession } from "../../../../support/layer2/sequencerScene";

const NOTHING = new Uint8Array();
const DEADLINE = 1_000n;
const headerAt = (time: bigint) => ({ time, queueTime: time, movesHalt: NO_HALT });

let clock: { now: number; monotonic: number };

/** Sessions from leaf 1 on, with turns of a minute, of games with these `callGas`; the sequencer has served since 0. */
async function overdue(...gases: readonly number[]): Promise<Timeouts> {
  clock = { now: 0, monotonic: 0 };
  // A game's leaf is its gas.
  const sessions = gases.map((gas): SessionLeaf => ({ ...runningSession(gas), deadline: DEADLINE }));
  const hands = { now: () => clock.now, monotonic: () => clock.monotonic };
  const timeouts = new Timeouts((index) => sessions[index - 1] ?? gameLeaf(index), hands, 1);
  timeouts.update(sessions.map((after, i) => ({ index: i + 1, after })));
  await round(timeouts, 0n);
  return timeouts;
}

/** Transactions of a round, in which time-outs are applied and settlements refused. */
async function round(
  timeouts: Timeouts,
  now: bigint,
  rejection: RejectionCode = "RULES_REJECTED",
  meanwhile = (): unknown => undefined,
): Promise<readonly string[]> {
  const sent: string[] = [];
  await timeouts.round(headerAt(now), async (transaction) => {
    const { kind } = transaction;
    const hash = NOTHING;
    sent.push(Object.values(transaction).join(" "));
    meanwhile();
    if (kind === "SessionSettle") return { hash, rejected: rejected(rejection) };
    return {
      hash,
      receipt: { hash, kind, place: { batch: 1n, segment: 0, position: 0 }, nonce: undefined, leaves: [] },
    };
  });
  return sent;
}

const ending = (session: number): readonly string[] => [`SessionTimeout ${session}`, `SessionSettle ${session}`];

describe("Sequencer Timeouts: automatically timing out idle players", () => {
  it("submits no timeout before the deadline, and only a limited number of them for a game that never ends", async () => {
    const timeouts = await overdue(10_000);
    expect(await round(timeouts, DEADLINE)).to.deep.equal([]);
    for (const expected of [ending(1), ending(1), []]) {
      expect(await round(timeouts, DEADLINE + 1n)).to.deep.equal(expected);
    }
  });

  it("times out games with low gas costs first, and only one game with the max gas cost in each pass over the tables", async () => {
    expect(await round(await overdue(1_000_000, 1_000_000, 10_000), DEADLINE + 1n)).to.deep.equal([
      ...ending(3),
      ...ending(1),
    ]);
  });

  it("retries a settlement that was rejected with BUSY", async () => {
    const timeouts = await overdue(10_000);
    await round(timeouts, DEADLINE + 1n, "BUSY");
    expect(await round(timeouts, DEADLINE)).to.deep.equal(["SessionSettle 1"]);
    expect(await round(timeouts, DEADLINE)).to.deep.equal([]);
  });

  /** True if session 1 may be timed out a minute after `time`, and not before. */
  const isHeldFrom = (timeouts: Timeouts, time: bigint): boolean =>
    !timeouts.allows(1, headerAt(time + 60n)) && timeouts.allows(1, headerAt(time + 61n));

  it("delays timeouts by one turn after an outage that began during a pass over the overdue tables [SEQ-8]", async () => {
    const timeouts = await overdue(10_000);
    await round(timeouts, DEADLINE + 1n, "RULES_REJECTED", () => {
      clock = { now: 2_000_000, monotonic: 11_000 };
    });
    expect(isHeldFrom(timeouts, 2_000n)).to.equal(true);
  });

  it("waits an extra turn after the machine was suspended", async () => {
    const timeouts = await overdue(10_000);
    clock.now = 2_000_000;
    expect(await round(timeouts, 2_000n)).to.deep.equal([]);
    expect(isHeldFrom(timeouts, 2_000n)).to.equal(true);
  });

  it("delays the timeout by one turn only at the table where the sequencer was too busy to accept a player's move [SEQ-8]", async () => {
    const timeouts = await overdue(10_000, 10_000);
    await round(timeouts, DEADLINE);
    timeouts.rejected(1);
    expect(await round(timeouts, DEADLINE + 1n)).to.deep.equal(ending(2));
    expect(isHeldFrom(timeouts, DEADLINE)).to.equal(true);
  });
});

describeOnBothLogs("Sequencer: game table deadlines and outages", () => {
  let scene: SequencerScene;

  afterEach(() => scene.stop());

  const timeOut = (session: number): Transaction => ({ kind: "SessionTimeout", session });

  it("does not time out a table until the open batch's timestamp is past the deadline, even if L1's time is far ahead", async () => {
    scene = await SequencerScene.open(2, { send: false });
    const session = await scene.table(0, 1);
    scene.chain.ahead = 10_000n;
    await scene.polled();
    expect(scene.running.events.filter(({ kind }) => kind === "transaction_rejected")).to.deep.equal([]);
    expect(scene.leaf(session)).to.include({ extensions: 0 });
    await scene.pass(2);
    expect(scene.leaf(session)).to.include({ extensions: 1 });
  });

  for (const [name, seconds] of Object.entries({ "76 minutes": 76 * 60, "two days": 2 * 86_400 })) {
    it(`keeps an acknowledged move through an outage of ${name} in which the opponent forced timeouts through L1`, async () => {
      scene = await SequencerScene.open(2);
      const session = await scene.table(0, 1, { stake: 500n });
      await scene.posted();
      expect(await scene.move(0, session)).to.equal("taken");
      await scene.stop();
      scene.jump(seconds - 60);
      const body = encodeTransaction(timeOut(session));
      for (let i = 0; i < 5; i++) scene.chain.enqueue({ kind: "Forced", sender: player(1).address, body });
      scene.jump(60);
      await scene.start();
      const deadline = scene.chain.time + 3_600n;
      await scene.pass(30);
      await scene.posted();
      expect(scene.running.events.find(({ kind }) => kind === "rebased")).to.include({ again: 1, dropped: 0 });
      expect(scene.leaf(session)).to.deep.include({ kind: "Session", state: Uint8Array.of(1), deadline });
      expect(scene.chain.latest.sealed).to.nested.include({ transactions: 1, "header.entries.length": 5 });
    });
  }

  it("keeps an acknowledged table and its move through an outage in which more transactions were forced than fit in one batch", async () => {
    scene = await SequencerScene.open(2);
    await scene.posted();
    const session = await scene.table(0, 1, { stake: 500n });
    expect([await scene.move(0, session), await scene.pay(1)]).to.deep.equal(["taken", "taken"]);
    await scene.stop();
    const body = encodeTransaction(timeOut(scene.game));
    for (let i = 0; i <= 2 * OPTIONS.limits.entries; i++) {
      scene.chain.enqueue({ kind: "Forced", sender: player(1).address, body });
    }
    scene.jump(900);
    await scene.start();
    await scene.pass(30);
    await scene.posted();
    expect(scene.running.events.find(({ kind }) => kind === "rebased")).to.include({ again: 4, dropped: 0 });
    expect(scene.leaf(session)).to.deep.include({ kind: "Session", state: Uint8Array.of(1) });
  });

  for (const { name, moveSeconds, grace, then, isRestarted } of [
    { name: "fast", moveSeconds: 60, grace: 60, then: { kind: "FinishedSession" }, isRestarted: true },
    { name: "fast", moveSeconds: 60, grace: 60, then: { kind: "FinishedSession" }, isRestarted: false },
    { name: "protected", moveSeconds: 3_600, grace: 960, then: { extensions: 1 }, isRestarted: true },
  ]) {
    const outage = isRestarted ? "shutdown" : "pause of the process";
    it(`rejects timeouts at a ${name} table for ${grace} seconds after a two-minute ${outage}`, async () => {
      scene = await SequencerScene.open(2, { limits: { ...OPTIONS.limits, ageMs: 20, emptyAgeMs: 1 } });
      const session = await scene.table(0, 1, { moveSeconds });
      await scene.posted();
      scene.jump(moveSeconds - 30);
      await scene.polled();
      // A batch is open, with a clock from before the outage.
      await scene.pay(0);
      if (isRestarted) await scene.stop();
      scene.jump(120);
      if (isRestarted) await scene.start();
      await scene.polled();
      expect(await scene.submit(encodeTransaction(timeOut(session)))).to.equal("WRONG_TIME");
      await scene.pass(grace);
      expect(await scene.submit(encodeTransaction(timeOut(session)))).to.equal("WRONG_TIME");
      expect(scene.leaf(session)).to.deep.include({ kind: "Session", state: Uint8Array.of(0), extensions: 0 });
      await scene.pass(5);
      await scene.reaches(session, then);
    });
  }

  it("refunds the wager if a table does not start before its deadline", async () => {
    scene = await SequencerScene.open(1);
    const session = await scene.created(0, scene.opening(0, { stake: 500n, startBy: scene.chain.time + 10n }));
    await scene.pass(10);
    expect(scene.leaf(balanceOf(0))).to.include({ amount: 999_500n });
    await scene.pass(1);
    await scene.reaches(balanceOf(0), { amount: 1_000_000n });
    expect(scene.leaf(session)).to.equal(undefined);
  });
});
