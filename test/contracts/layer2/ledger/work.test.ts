import { expect } from "chai";
import { getBytes } from "ethers";
import { BatchReplay } from "../../../../protocol/layer2/batches/batchReplay";
import { ENTRY_WORK, workOfChanges, workOfTransaction } from "../../../../protocol/layer2/work";
import { encodeLeaf } from "../../../../protocol/layer2/ledger/leaves";
import {
  LIMIT_STEP,
  limitedTo,
  placedAt,
  type Transaction,
} from "../../../../protocol/layer2/transactions/transactions";
import { RESULT, type Result } from "../../../../protocol/layer2/transition/result";
import { deed, scripted } from "../../../support/contracts/gamesFixture";
import { TIME, contextOf, crypto } from "../../../support/layer2/ledger";
import {
  ALICE,
  BOB,
  DEADLINE,
  FUNDS,
  GAME,
  NEXT,
  SWORDS,
  Scene,
  depositOf,
  joinOf,
  leaveOf,
  moveOf,
  openOf,
  settleOf,
  timeOutOf,
  transferOf,
} from "../../../support/layer2/scene";
import { bodyOf } from "../../../support/layer2/segmentBody";
import { lowestLimit, type TracedCall } from "../../../support/layer2/tracedSegment";

const { Applied, Malformed, RulesRejected, WrongAmount, WrongLeaf } = RESULT;

const FINISHED = scripted("finish", "nothing", [10_000, 0]);
const OVERDRAFT = transferOf({ amount: FUNDS + 1n });
const SIGNED_WORK = workOfTransaction("Transfer");
const NO_BYTES = new Uint8Array();

/** The encodings of all leaves that have been used, by index. */
function leavesOf({ ledger }: Scene): readonly Uint8Array[] {
  return Array.from({ length: ledger.nextLeaf }, (_, index) => {
    const leaf = ledger.committedLeaf(index);
    return leaf === undefined ? NO_BYTES : encodeLeaf(leaf);
  });
}

/**
 * Executes a segment in both implementations. `changed` has the indices of the leaves that differ afterwards, and
 * `stepWork` is the work that was counted besides that of those leaves.
 */
async function measure(scene: Scene, ...segment: Parameters<Scene["compare"]>) {
  const before = leavesOf(scene);
  const compared = await scene.compare(...segment);
  const changes = leavesOf(scene)
    .map((after, index) => ({ index, before: before[index] ?? NO_BYTES, after }))
    .filter((leaf) => Buffer.compare(leaf.before, leaf.after) !== 0);
  return { ...compared, changed: changes.map(({ index }) => index), stepWork: compared.work - workOfChanges(changes) };
}

/** Like `measure`, but reverts the segment, and also returns the root that it reached. */
async function attempt(scene: Scene, ...segment: Parameters<Scene["compare"]>) {
  const measured = await measure(scene, ...segment);
  const { root } = scene.ledger.state();
  scene.ledger.revert(measured.undo);
  return { ...measured, root };
}

const callGasOf = (scene: Scene): number => scene.leaf(GAME, "Game").callGas;

describe("workOfChanges: the estimated cost of rehashing the state tree's changed leaves", () => {
  const workAt = (...indices: readonly number[]): number =>
    workOfChanges(indices.map((index) => ({ index, before: undefined, after: Uint8Array.of(1) })));

  it("charges each leaf only for the part of its Merkle path that it does not share with the next lower leaf, in any input order", () => {
    const leaf = workAt(1);
    const level = workAt(2) - leaf;
    expect(level).to.be.above(0);
    expect(workAt(3)).to.equal(leaf + level);
    expect(workAt(2 ** 32 - 2)).to.equal(leaf + 31 * level);
    expect(workAt(8, 9)).to.equal(2 * leaf + 3 * level);
    expect(workAt(8, 7)).to.equal(2 * leaf + (2 + 3) * level);
    expect(workAt(2 ** 31 + 2, 2 ** 31)).to.equal(2 * leaf + (31 + 1) * level);
  });
});

describe("L2 ledger (Solidity and TypeScript): the counter of execution work (estimated re-execution cost)", () => {
  it("counts nothing for a segment that executes nothing [WORK-1]", async () => {
    const scene = await Scene.open();
    const truncated = scene.signed(transferOf()).subarray(0, -1);
    expect(await scene.compare([truncated])).to.include({ work: 0, isForbidden: false });
  });

  it("counts the fixed work of a transaction's type, even if the transaction is rejected [WORK-1]", async () => {
    const scene = await Scene.open();
    const fees: Transaction = { kind: "CollectFees", leaf: NEXT };
    for (const transaction of [OVERDRAFT, moveOf(), settleOf(), timeOutOf(), fees]) {
      const { work } = await scene.compare([scene.signed(transaction)]);
      expect(work, transaction.kind).to.equal(workOfTransaction(transaction.kind));
    }
  });

  it("counts work for each consumed L1 queue entry, plus the work of the transaction's type if it is a forced one [WORK-1]", async () => {
    const scene = await Scene.open();
    const deposit = await measure(scene, [], { entries: [depositOf(BOB)] });
    expect(deposit).to.deep.include({ changed: [NEXT, NEXT + 1], stepWork: ENTRY_WORK });
    const malformed = await scene.compare([], { entries: [scene.queued(NO_BYTES, ALICE)] });
    expect(malformed).to.deep.include({ results: [Malformed], work: ENTRY_WORK });
    // The meter admits only three of these, so the fourth is read but not consumed.
    const timeOuts = await scene.compare([], { entries: Array(4).fill(scene.forced(timeOutOf())) });
    expect(timeOuts.work).to.equal(3 * (ENTRY_WORK + workOfTransaction("SessionTimeout")));
  });

  it("counts the same work if the witness has surplus leaves [WORK-1]", async () => {
    const scene = await Scene.open();
    const parts = [scene.signed(openOf())];
    const plain = await attempt(scene, parts);
    expect(plain).to.deep.include({ changed: [1, 2, NEXT], stepWork: SIGNED_WORK });
    const padded = await attempt(scene, parts, { surplus: [3, 8, 12, NEXT + 1, 2 ** 31] });
    expect(padded.work).to.equal(plain.work);
  });

  it("counts nothing for leaves that are written back unchanged, or are added and removed again [WORK-1]", async () => {
    const scene = await Scene.open();
    const back = transferOf({ from: 4, to: 2 });
    const transfers = await measure(scene, [scene.signed(transferOf()), scene.signed(back)]);
    expect(transfers).to.deep.include({ results: [Applied, Applied], changed: [1, 3], stepWork: 2 * SIGNED_WORK });

    const open = scene.signed(openOf());
    const { undo } = await scene.compare([open]);
    const leave = scene.signed(leaveOf());
    scene.ledger.revert(undo);
    const visit = await measure(scene, [open, leave]);
    expect(visit).to.deep.include({ results: [Applied, Applied], changed: [1], stepWork: 2 * SIGNED_WORK });
  });

  it("charges a leaf that grows, shrinks or is removed by the larger of its old and new sizes [WORK-1]", async () => {
    const scene = await Scene.open();
    await scene.start();
    const workOfMove = async (bytes: number): Promise<number> => {
      const move = await measure(scene, [scene.signed(moveOf({ move: new Uint8Array(bytes).fill(2) }))]);
      expect(move).to.deep.include({ changed: [NEXT], stepWork: SIGNED_WORK + callGasOf(scene) });
      return move.work;
    };
    const workOfLeaf = (bytes: number) =>
      workOfChanges([{ index: NEXT, before: undefined, after: new Uint8Array(bytes) }]);
    const growth = workOfLeaf(200) - workOfLeaf(10);
    expect(growth).to.be.at.least(190);
    const short = await workOfMove(10);
    expect(await workOfMove(200)).to.equal(short + growth);
    expect(await workOfMove(10)).to.equal(short + growth);
    expect(await workOfMove(10)).to.equal(short);
    // In this state `outcome` reverts, so the settlement refunds the wagers and removes the session.
    const refund = await measure(scene, [scene.signed(settleOf())]);
    const stepWork = workOfTransaction("SessionSettle") + callGasOf(scene);
    expect(refund).to.deep.include({ changed: [2, 4, NEXT], stepWork });
    expect(scene.ledger.committedLeaf(NEXT)).to.equal(undefined);
  });

  it("matches the states that BatchReplay computes when it re-executes several segments that rewrite the same leaf [WORK-1]", async () => {
    const scene = await Scene.open();
    await scene.start();
    const { ledger, twins } = scene;
    const parent = ledger.state();
    const leaves = leavesOf(scene);
    for (let index = 1; index < ledger.nextLeaf; index++) ledger.leaf(index);
    const witness = ledger.witness();
    const replay = new BatchReplay(parent, (index) => leaves[index]);
    const context = contextOf({ queueTime: TIME, queueTo: parent.queue });
    const execute = async (result: Result, ...parts: readonly Uint8Array[]): Promise<void> => {
      expect(await scene.run(parts)).to.deep.equal(parts.map(() => result));
      const segment = { body: bodyOf({ wanted: 0, parts }), claimed: ledger.state().hash };
      const steps = replay.execute(segment, [], context, () => undefined);
      let step = steps.next();
      while (step.done !== true) step = steps.next(await twins.rules.execute(step.value));
    };

    // Both balances return to their values in the parent state, and are then written back unchanged.
    const back = transferOf({ from: 4, to: 2 });
    await execute(Applied, scene.signed(transferOf()));
    await execute(Applied, scene.signed(back));
    await execute(Applied, scene.signed(transferOf()), scene.signed(back));
    // The session grows, shrinks and is removed, and a shorter one takes its leaf.
    for (const bytes of [200, 10, 10]) {
      await execute(Applied, limitedTo(4_096, scene.signed(moveOf({ move: new Uint8Array(bytes).fill(2) }))));
    }
    await execute(Applied, scene.signed(settleOf()));
    await execute(Applied, placedAt(NEXT, scene.signed(openOf({ setup: NO_BYTES }))));
    await execute(WrongAmount, scene.signed(OVERDRAFT));
    expect(replay.firstInvalidSegment(crypto, witness)).to.equal(undefined);
  });
});

describe("L2 ledger (Solidity and TypeScript): the state's forbidden flag, which marks its batch as invalid", () => {
  it("is set if any transaction that the sequencer posted is rejected, while the segment keeps executing [WORK-2]", async () => {
    const scene = await Scene.open();
    const good = scene.signed(transferOf());
    const bad = scene.signed(OVERDRAFT);
    expect(await attempt(scene, [good])).to.include({ isForbidden: false });
    expect(await attempt(scene, [bad, good])).to.deep.include({ results: [WrongAmount, Applied], isForbidden: true });
    expect(await attempt(scene, [good, bad])).to.include({ isForbidden: true, stepWork: 2 * SIGNED_WORK });
    expect(await attempt(scene, [bad, bad])).to.include({ isForbidden: true, work: 2 * SIGNED_WORK });
  });

  it("is not set by a forced transaction that is rejected or malformed [WORK-2]", async () => {
    const scene = await Scene.open();
    const signed = scene.queued(scene.signed(settleOf()), BOB);
    const entries = [scene.forced(OVERDRAFT), signed, scene.queued(NO_BYTES, ALICE)];
    const results = [WrongAmount, WrongLeaf, Malformed, Applied];
    expect(await scene.compare([scene.signed(transferOf())], { entries })).to.deep.include({
      results,
      isForbidden: false,
    });
  });

  it("stays set in later segments, without changing their results or their counted work [WORK-2]", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf());
    const starved = limitedTo(LIMIT_STEP, scene.signed(joinOf()));
    for (const parts of [[], [scene.signed(joinOf())], [scene.signed(OVERDRAFT)], [starved]]) {
      const { results, work } = await attempt(scene, parts);
      const later = await attempt(scene, parts, { startsForbidden: true });
      expect(later).to.deep.include({ results, work, isForbidden: true });
    }
  });
});

/** A transaction whose last call to the rules is `call`, and needs the most gas. */
interface Caller {
  readonly title: string;
  readonly call: string;
  /** The transaction's result if that call has none. */
  readonly starved: Result;
  readonly prepare: (scene: Scene) => Promise<Transaction>;
}

const CALLERS: readonly Caller[] = [
  {
    title: "a join",
    call: "start",
    starved: Applied,
    prepare: async (scene) => {
      await scene.apply(openOf());
      return joinOf();
    },
  },
  {
    title: "a join",
    call: "startWithItems",
    starved: Applied,
    prepare: async (scene) => {
      await scene.apply(openOf({ item: SWORDS, allowsItems: 1 }));
      return joinOf();
    },
  },
  {
    title: "a move",
    call: "play",
    starved: RulesRejected,
    prepare: async (scene) => moveOf({ session: await scene.start() }),
  },
  {
    title: "a settlement",
    call: "outcome",
    starved: Applied,
    prepare: async (scene) => settleOf(await scene.start(FINISHED)),
  },
  {
    title: "a timeout",
    call: "outcome",
    starved: Applied,
    prepare: async (scene) => {
      const session = await scene.start(FINISHED);
      scene.time = DEADLINE + 1n;
      return timeOutOf(session);
    },
  },
  {
    title: "a timeout",
    call: "expire",
    starved: Applied,
    prepare: async (scene) => {
      // Both calls share one limit. Unlike the scripted rules, these need more gas for `expire` than for `outcome`.
      const { rules } = scene.twins.games[1]!;
      const callGas = callGasOf(scene);
      await scene.consume({ kind: "ListGame", queuedAt: TIME, gameId: 2n, rules, asset: 0, rakeBps: 0, callGas });
      const session = await scene.start("0x", { game: NEXT });
      scene.time = DEADLINE + 1n;
      return timeOutOf(session);
    },
  },
];

const nameOf = (call: TracedCall): string =>
  call.call === "start" && call.items.length > 0 ? "startWithItems" : call.call;
const unanswered = (calls: readonly TracedCall[]): readonly string[] =>
  calls.filter(({ answer }) => answer === undefined).map(nameOf);

describe("L2 ledger (Solidity and TypeScript): the optional gas limit that the sequencer sets for a transaction's game rules calls", () => {
  for (const { title, call, starved, prepare } of CALLERS) {
    it(`lets ${title} succeed if it just covers the rules' ${call} call, and makes the batch invalid if it is any lower [WORK-3]`, async () => {
      const scene = await Scene.open();
      const transaction = await prepare(scene);
      const signed = scene.signed(transaction);
      const ownWork = workOfTransaction(transaction.kind);
      const { calls, root, ...plain } = await attempt(scene, [signed]);
      expect(calls.map(nameOf).at(-1)).to.equal(call);
      expect(unanswered(calls)).to.deep.equal([]);
      expect(plain).to.include({ isForbidden: false, stepWork: ownWork + calls.length * callGasOf(scene) });

      const limit = lowestLimit(calls);
      const enough = await attempt(scene, [limitedTo(limit, signed)]);
      const stepWork = ownWork + calls.length * limit;
      expect(enough).to.deep.include({ results: [Applied], root, isForbidden: false, stepWork });

      const tooLow = await attempt(scene, [limitedTo(limit - LIMIT_STEP, signed)]);
      expect(unanswered(tooLow.calls)).to.deep.equal([call]);
      expect(tooLow).to.deep.include({
        results: [starved],
        isForbidden: true,
        stepWork: stepWork - calls.length * LIMIT_STEP,
      });
    });
  }

  it("is capped at the gas limit that the game is listed with (callGas) [WORK-3]", async () => {
    const scene = await Scene.open();
    await scene.start();
    const callGas = callGasOf(scene);
    for (const limit of [callGas - LIMIT_STEP, callGas, callGas + LIMIT_STEP, 0xffff * LIMIT_STEP]) {
      const move = await attempt(scene, [limitedTo(limit, scene.signed(moveOf()))]);
      expect(move).to.include({ isForbidden: false, stepWork: SIGNED_WORK + Math.min(limit, callGas) });
    }
  });

  it("makes the batch invalid if the rules call fails, whereas the same failure without an explicit limit does not [WORK-3]", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ setup: getBytes(deed("revert")) }));
    const join = scene.signed(joinOf());
    const { root, ...plain } = await attempt(scene, [join]);
    expect(unanswered(plain.calls)).to.deep.equal(["start"]);
    expect(plain).to.deep.include({ results: [Applied], isForbidden: false });
    const forced = await attempt(scene, [], { entries: [scene.forced(joinOf())] });
    expect(forced).to.deep.include({ results: [Applied], root, isForbidden: false });
    const limited = await attempt(scene, [limitedTo(callGasOf(scene), join)]);
    expect(limited).to.deep.include({ results: [Applied], root, isForbidden: true });
  });

  it("leaves the batch valid if a timeout refunds the wagers because the rules' expire function left the game state unchanged [WORK-3]", async () => {
    const scene = await Scene.open();
    await scene.start();
    scene.time = DEADLINE + 1n;
    const timeOut = await scene.compare([limitedTo(callGasOf(scene), scene.signed(timeOutOf()))]);
    expect(timeOut).to.deep.include({ results: [Applied], isForbidden: false });
    expect(scene.amounts()).to.deep.equal([FUNDS, FUNDS]);
  });

  it("adds no work to a transaction that makes no rules call, and does not carry over to the next transaction [WORK-3]", async () => {
    const scene = await Scene.open();
    await scene.start();
    const both = await measure(scene, [limitedTo(LIMIT_STEP, scene.signed(transferOf())), scene.signed(moveOf())]);
    const stepWork = 2 * SIGNED_WORK + callGasOf(scene);
    expect(both).to.deep.include({ results: [Applied, Applied], isForbidden: false, stepWork });
  });

  it("stops the segment's execution if the limit is zero, truncated or given twice, or if no transaction follows it", async () => {
    const scene = await Scene.open();
    const first = scene.signed(transferOf());
    const second = scene.signed(transferOf(), ALICE, 1n);
    const limited = limitedTo(LIMIT_STEP, second);
    expect((await attempt(scene, [first, limited])).results).to.deep.equal([Applied, Applied]);
    const truncated = [1, 2, 3, 4, -1].map((end) => limited.subarray(0, end));
    for (const part of [limitedTo(0, second), limitedTo(LIMIT_STEP, limited), ...truncated]) {
      expect(await attempt(scene, [first, part])).to.deep.include({ results: [Applied], isForbidden: false });
    }
  });

  it("must be encoded before the prefix that picks a SessionOpen's state tree leaf, or the segment's execution stops", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf(), leaveOf());
    const open = scene.signed(openOf());
    expect(await scene.run([placedAt(NEXT, limitedTo(LIMIT_STEP, open))])).to.deep.equal([]);
    expect(await scene.run([limitedTo(LIMIT_STEP, placedAt(NEXT, open))])).to.deep.equal([Applied]);
    expect(scene.leaf(NEXT, "Session").joined).to.equal(1);
  });

  it("makes a forced transaction Malformed, because only posted transactions may have one [WORK-3]", async () => {
    const scene = await Scene.open();
    await scene.start(FINISHED);
    const entries = [moveOf(), settleOf()].map((transaction) =>
      scene.queued(limitedTo(LIMIT_STEP, scene.signed(transaction)), ALICE),
    );
    const results = [Malformed, Malformed];
    expect(await scene.compare([], { entries })).to.deep.include({ results, work: 2 * ENTRY_WORK, isForbidden: false });
  });
});
