import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MAX_CALL_GAS } from "../../../../protocol/game/gameCall";
import { FORBIDDEN } from "../../../../protocol/layer2/work";
import { TREE_CAPACITY } from "../../../../protocol/layer2/ledger/ledgerView";
import { limitedTo, LIMIT_STEP, SCOPE, type Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import type { RulesCall, RulesResult } from "../../../../protocol/layer2/transition/rulesCall";
import { AMOUNT_LIMIT } from "../../../../protocol/layer2/transition/transfers";
import { NEVER, OPEN_TABLE, contextOf, player, segmentOf } from "../../../support/layer2/ledger";
import {
  ALICE,
  BOB,
  FUNDS,
  GAME,
  SESSION,
  WAGER,
  expectCaught,
  expectValid,
  openScene,
  resultOf,
  type Scene,
} from "../../../support/layer2/lies";
import { HOUR, Layer2, type Draft } from "../../../support/layer2/rollup";
import { verifierCall } from "../../../support/layer2/verifierCall";

const FORGER = 7;
const SESSION_KEY = 8;
const TRANSFER = { kind: "Transfer", from: ALICE.balance, to: BOB.balance, amount: 5_000n } as const;
const REPAYMENT = { kind: "Transfer", from: BOB.balance, to: ALICE.balance, amount: 5n } as const;
const TERMS = { stake: WAGER, players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() } as const;
const OPEN = { kind: "SessionOpen", ...OPEN_TABLE, balance: ALICE.balance, game: GAME, ...TERMS } as const;
const JOIN = { kind: "SessionJoin", item: 0, session: SESSION, balance: BOB.balance, validUntil: NEVER } as const;
const MOVE = { kind: "SessionMove", session: SESSION, player: 0, move: Uint8Array.of(4) } as const;
const SETTLE = { kind: "SessionSettle", session: SESSION } as const;
const TIMEOUT = { kind: "SessionTimeout", session: SESSION } as const;

interface Failure {
  /** The number of the signer, the transaction and its nonce. */
  readonly signed: readonly [number, Transaction, bigint];
  /** Returns a segment that an earlier batch must contain, so that the transaction fails. */
  readonly prepare?: (scene: Scene) => Promise<Uint8Array>;
}

/**
 * A transaction for each failure code. A posted transaction is never `Malformed`, because such bytes end the segment.
 * `TreeFull` is tested with the verifier alone, because the rate limit on new leaves lets no rollup fill its tree.
 */
const FAILURES: Readonly<Record<Exclude<keyof typeof RESULT, "Applied" | "Malformed" | "TreeFull">, Failure>> = {
  WrongLeaf: { signed: [ALICE.number, { ...TRANSFER, to: GAME }, 1n] },
  WrongAmount: { signed: [ALICE.number, { ...TRANSFER, amount: 2n * FUNDS }, 1n] },
  Overflow: {
    signed: [ALICE.number, TRANSFER, 1n],
    prepare: async ({ layer2 }) => {
      await layer2.deposit(BOB.number, AMOUNT_LIMIT - FUNDS, BOB.balance);
      return segmentOf(1);
    },
  },
  NotAuthorized: { signed: [FORGER, TRANSFER, 1n] },
  WrongTerms: { signed: [ALICE.number, { ...OPEN, players: 1 }, 1n] },
  WrongPhase: { signed: [BOB.number, JOIN, 1n] },
  WrongTime: { signed: [BOB.number, TIMEOUT, 0n] },
  RulesRejected: { signed: [BOB.number, SETTLE, 0n] },
  OverBudget: {
    signed: [SESSION_KEY, { ...TRANSFER, signerSlot: 1 }, 0n],
    prepare: ({ body }) => {
      const key = { key: player(SESSION_KEY).address, expiry: NEVER, scope: SCOPE.Transfers, gameId: 0n };
      const grant = { kind: "GrantKey", account: ALICE.account, slot: 1, ...key, asset: 0, budget: 1n } as const;
      return Promise.resolve(body([ALICE.number, grant, 1n]));
    },
  },
  GameRetired: {
    signed: [ALICE.number, OPEN, 1n],
    prepare: async ({ layer2 }) => {
      await layer2.enqueue({ kind: "CloseGame", queuedAt: 0n, game: GAME, gameId: 1n });
      return segmentOf(1);
    },
  },
};

/** Opens the scene in which a transaction fails, and returns it with a segment of that transaction. */
async function failing({ signed, prepare }: Failure): Promise<{ readonly scene: Scene; readonly body: Uint8Array }> {
  const scene = await openScene();
  if (prepare !== undefined) await scene.layer2.run([await prepare(scene)]);
  return { scene, body: scene.body(signed) };
}

/** Asserts that a draft of one transaction has this result and is forbidden, and that its poster is slashed. */
async function expectForbidden(scene: Scene, draft: Draft, result: number): Promise<void> {
  expect(draft.segments[0]?.results).to.deep.equal([result]);
  expect(draft.state.work).to.be.at.least(FORBIDDEN);
  await expectCaught(scene, await scene.layer2.post(Layer2.conceal(draft)), 0);
}

describe("Rollup: an L2 transaction that fails, which a batch may contain only if it was forced", () => {
  for (const [name, failure] of Object.entries(FAILURES)) {
    const result = RESULT[name as keyof typeof FAILURES];
    // For instrumented code, the gas limit of a proof that calls rules exceeds that of a block.
    const tag = result === RESULT.RulesRejected ? "[gas] " : "";

    it(`${tag}leads to a fraud proof if the sequencer includes it and it fails with ${name} [WORK-2]`, async () => {
      const { scene, body } = await failing(failure);
      await expectForbidden(scene, await scene.draft([body]), result);
    });

    it(`leaves its batch valid if it was forced through the L1 queue and fails with ${name} [WORK-2]`, async () => {
      const { scene, body } = await failing(failure);
      await scene.layer2.force(scene.fixture.stranger, body.subarray(1));
      const draft = await scene.draft([segmentOf(1)]);
      expect(draft.segments[0]?.results).to.deep.equal([result]);
      await expectValid(scene, await scene.layer2.post(draft));
    });
  }

  for (const isForced of [false, true]) {
    const outcome = isForced
      ? "leaves its batch valid if it was forced through the L1 queue"
      : "makes its batch invalid if the sequencer includes it";
    it(`${outcome} and it fails with TreeFull [WORK-2]`, async () => {
      const { fixture, layer2, body, draft } = await openScene();
      const { queue, work } = layer2.ledger;
      layer2.ledger.revert({ leaves: new Map(), nextLeaf: TREE_CAPACITY, queue, work });
      const posted = body([ALICE.number, { kind: "OpenBalance", account: ALICE.account, asset: 1 }, 1n]);
      if (isForced) await layer2.force(fixture.stranger, posted.subarray(1));
      const { segments, state } = await draft([isForced ? segmentOf(1) : posted]);
      const segment = segments[0]!;
      const { leaves, siblings } = segment.witness;
      const indices = leaves.map(({ index }) => index);
      const witness = { indices, leaves: leaves.map(({ bytes }) => bytes), siblings, entries: segment.entries };
      const call = verifierCall(segment.before, contextOf({ queueTo: state.queue }), segment.body, witness);
      const [next, results] = await fixture.verifier.execute(...call);
      expect([...results]).to.deep.equal([RESULT.TreeFull]);
      expect(next.work).to.equal(state.work);
      expect(next.work >= FORBIDDEN).to.equal(!isForced);
    });
  }

  it("leaves its batch valid if it was forced through the L1 queue and fails with Malformed [WORK-2]", async () => {
    const scene = await openScene();
    await scene.layer2.force(scene.fixture.stranger, Uint8Array.of(0xff));
    const draft = await scene.draft([segmentOf(1)]);
    expect(draft.segments[0]?.results).to.deep.equal([RESULT.Malformed]);
    await expectValid(scene, await scene.layer2.post(draft));
  });

  it("makes postBatch revert with BatchRateLimitExceeded if the sequencer includes it and reports its work counter truthfully [WORK-2]", async () => {
    const { scene, body } = await failing(FAILURES.WrongAmount);
    await time.increase(2n * HOUR);
    const draft = await scene.draft([body]);
    expect(draft.state.work).to.be.at.least(FORBIDDEN);
    await expect(scene.layer2.post(draft)).to.be.revertedWithCustomError(
      scene.fixture.rollup,
      "BatchRateLimitExceeded",
    );
  });
});

describe("Rollup: a batch with a forged signature", () => {
  /** Three segments with one transfer each. The second one spends Alice's balance, and `signer` signs it. */
  const segmentsBy = ({ body }: Scene, signer: number): readonly Uint8Array[] => [
    body([BOB.number, REPAYMENT, 1n]),
    body([signer, TRANSFER, 1n]),
    body([BOB.number, REPAYMENT, 2n]),
  ];

  /** Returns a draft with the forged signature that claims the states to which Alice's own signature would lead. */
  async function pretending(scene: Scene): Promise<Draft> {
    const forged = segmentsBy(scene, FORGER);
    const draft = await scene.draft(segmentsBy(scene, ALICE.number));
    return { ...draft, segments: draft.segments.map((segment, i) => ({ ...segment, body: forged[i]! })) };
  }

  it("is proven invalid at the forged segment if the sequencer claims the state that a valid signature would give [WORK-5]", async () => {
    const scene = await openScene();
    const posted = await scene.layer2.post(await pretending(scene));
    const rig = await expectCaught(scene, posted, 1);
    expect(rig.ofKind("batch_applied").map(({ number }) => number)).to.not.include(posted.batch.number);
  });

  it("is proven invalid at the forged segment even if a later segment also claims a wrong state root [WORK-5]", async () => {
    const scene = await openScene();
    await expectCaught(scene, await scene.layer2.post(Layer2.lie(await pretending(scene), 2)), 1);
  });

  it("is proven invalid at its last segment if earlier claimed states record the failed transaction and the last one hides it [WORK-2]", async () => {
    const scene = await openScene();
    const draft = await scene.draft(segmentsBy(scene, FORGER));
    expect(draft.segments.map(({ after }) => after.work >= FORBIDDEN)).to.deep.equal([false, true, true]);
    await expectCaught(scene, await scene.layer2.post(Layer2.conceal(draft)), 2);
  });
});

describe("Rollup: the gas limit that the sequencer sets for a transaction's call to a game's rules contract", () => {
  const ENOUGH = 1_000 * LIMIT_STEP;
  const TOO_LOW = LIMIT_STEP;

  const limited = (gasLimit: number, body: Uint8Array): Uint8Array =>
    Uint8Array.from([0, ...limitedTo(gasLimit, body.subarray(1))]);
  const callRules = (call: RulesCall): RulesResult => (call.callGas === TOO_LOW ? undefined : resultOf(call));

  it("lowers the execution work charged to the batch, without changing the state root, if the call succeeds within the limit [WORK-3]", async () => {
    const scene = await openScene();
    const body = scene.body([ALICE.number, MOVE, 0n]);
    const unlimited = await scene.draft([body]);
    scene.layer2.ledger.revert(unlimited.segments[0]!.undo);
    const posted = await scene.layer2.run([limited(ENOUGH, body)], { callRules, time: unlimited.time });
    expect(posted.state.root).to.deep.equal(unlimited.state.root);
    expect(unlimited.state.work - posted.state.work).to.equal(MAX_CALL_GAS - ENOUGH);
    await expectValid(scene, posted);
  });

  it("leads to a fraud proof if it is too low for a move that the sequencer claims was applied [WORK-3]", async () => {
    const scene = await openScene();
    const draft = await scene.draft([limited(TOO_LOW, scene.body([ALICE.number, MOVE, 0n]))]);
    expect(draft.segments[0]?.results).to.deep.equal([RESULT.Applied]);
    await expectCaught(scene, await scene.layer2.post(draft), 0);
  });

  it("leads to a fraud proof if it is too low for a move that the sequencer claims was rejected [WORK-3]", async () => {
    const scene = await openScene();
    const body = limited(TOO_LOW, scene.body([ALICE.number, MOVE, 0n]));
    await expectForbidden(scene, await scene.layer2.draft([body], { callRules }), RESULT.RulesRejected);
  });

  for (const transaction of [SETTLE, TIMEOUT]) {
    it(`leads to a fraud proof if it is so low that a ${transaction.kind} transaction refunds a running game [WORK-3]`, async () => {
      const scene = await openScene();
      await time.increase(TERMS.moveSeconds + 60);
      const draft = await scene.layer2.draft([limited(TOO_LOW, segmentOf(0, [transaction]))], { callRules });
      expect(scene.layer2.ledger.committedLeaf(SESSION)).to.equal(undefined);
      await expectForbidden(scene, draft, RESULT.Applied);
    });
  }

  it("leads to a fraud proof if it is so low that the last player's join does not start the game [WORK-3]", async () => {
    const scene = await openScene();
    await scene.layer2.run([scene.body([ALICE.number, OPEN, 1n])]);
    const body = limited(TOO_LOW, scene.body([BOB.number, { ...JOIN, session: SESSION + 1 }, 1n]));
    await expectForbidden(scene, await scene.layer2.draft([body], { callRules }), RESULT.Applied);
  });
});
