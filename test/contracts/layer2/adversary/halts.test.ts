import { mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { DAY, HOUR, Layer2, PARAMS, commit, type Draft, type PostedBatch } from "../../../support/layer2/rollup";
import { ALICE, BOB, GAME, STAKE, resultOf, expectCaught, openScene, type Scene } from "../../../support/layer2/lies";
import { NEVER, OPEN_TABLE } from "../../../support/layer2/ledger";
import { ChallengerRig } from "../../../support/layer2/adversary";
import { NO_HALT, type Halt } from "../../../../protocol/layer2/transition/gameClock";

/** Sessions: a game that begins just before the halt, and one that waits for its second player. */
const [RUNNING, WAITING] = [7, 8];
const TERMS = { game: GAME, stake: STAKE, players: 2, moveSeconds: 77_760, lifeSeconds: 7_776_000 } as const;
const JOIN = { kind: "SessionJoin", item: 0, session: WAITING, balance: BOB.balance, validUntil: NEVER } as const;

interface Halted extends Scene {
  readonly halt: Halt;
  /** Start of the halt; the next field is its end. */
  readonly from: bigint;
  readonly to: bigint;
  /** A segment with alice's next move and a payment, which halts do not affect. */
  readonly moving: () => Uint8Array;
}

/** State an hour before a halt of two days: alice and bob play a game, and bob can join another one. */
async function beforeHalt(): Promise<Halted> {
  const scene = await openScene();
  const { fixture, layer2, body } = scene;
  const from = (await layer2.now()) + PARAMS.challengeSeconds + DAY + HOUR;
  const to = from + 2n * DAY;
  await fixture.rollup.setMovesHalt(from, to);
  // Posted regularly, so that the rollup cannot be frozen.
  await time.increaseTo(from - 5n * DAY);
  await layer2.post(await scene.draft([body()]));
  await time.increaseTo(from - HOUR);
  const open: Transaction = {
    kind: "SessionOpen",
    ...OPEN_TABLE,
    balance: ALICE.balance,
    ...TERMS,
    setup: new Uint8Array(),
  };
  const join: Transaction = { ...JOIN, session: RUNNING };
  const games = body([ALICE.number, open, 1n], [BOB.number, join, 1n], [ALICE.number, open, 2n]);
  await layer2.post(await scene.draft([games]));
  const move: Transaction = { kind: "SessionMove", session: RUNNING, player: 0, move: Uint8Array.of(4) };
  const pay: Transaction = { kind: "Transfer", from: BOB.balance, to: ALICE.balance, amount: 5n };
  return {
    ...scene,
    from,
    to,
    halt: { from, to, before: 0n },
    moving: () => body([ALICE.number, move, 1n], [BOB.number, pay, 2n]),
  };
}

/** A draft by a poster that assumes `movesHalt` as the halt of its clock. */
const draftBy = ({ layer2 }: Halted, movesHalt: Halt, ...bodies: readonly Uint8Array[]): Promise<Draft> =>
  layer2.draft(bodies, { callRules: resultOf, movesHalt });

/** Requires that a challenger finds no fault, and that the contract accepts no proof of any segment. */
async function expectTrue({ fixture, layer2 }: Halted, posted: PostedBatch): Promise<void> {
  const { rollup, prover } = fixture;
  for (const segment of posted.segments.keys()) {
    await commit(fixture, posted, segment);
    await mine(2);
    await expect(rollup.proveFraud(layer2.proofOf(posted, segment, await prover.getAddress())))
      .to.be.revertedWithCustomError(rollup, "BatchIsValid")
      .withArgs(posted.batch.number, segment);
  }
  const rig = await ChallengerRig.start(fixture);
  await rig.settle();
  expect(rig.node.replica.at.hash).to.equal(posted.hash);
  expect(rig.ofKind("batch_invalid")).to.deep.equal([]);
}

const resultsOf = ({ segments }: Draft): readonly (readonly number[])[] => segments.map(({ results }) => [...results]);

describe("a halt of moves", () => {
  it("lets nobody prove a batch false that takes no moves in it, while it lasts and after it", async () => {
    const scene = await beforeHalt();
    const { layer2, from, to, body, moving } = scene;
    await time.increaseTo(from);
    const settle: Transaction = { kind: "SessionSettle", session: RUNNING };
    const draft = await draftBy(scene, scene.halt, moving(), body([BOB.number, JOIN, 3n], [ALICE.number, settle, 3n]));
    // Transactions that call no rules continue.
    expect(resultsOf(draft)).to.deep.equal([
      [RESULT.WrongTime, RESULT.Applied],
      [RESULT.WrongTime, RESULT.WrongTime],
    ]);
    const posted = await layer2.post(draft);
    await expectTrue(scene, posted);
    await time.increaseTo(to + HOUR);
    await expectTrue(scene, posted);
  });

  it("lets nobody prove a batch false that took moves before it, once it has begun", async () => {
    const scene = await beforeHalt();
    const { layer2, from, moving } = scene;
    const draft = await draftBy(scene, NO_HALT, moving());
    expect(resultsOf(draft)).to.deep.equal([[RESULT.Applied, RESULT.Applied]]);
    const posted = await layer2.post(draft);
    await time.increaseTo(from + HOUR);
    await expectTrue(scene, posted);
  });

  it("lets moves be taken again behind it", async () => {
    const scene = await beforeHalt();
    const { layer2, to, body, moving } = scene;
    await time.increaseTo(to);
    // The halt was longer than the time for alice's move.
    const draft = await draftBy(scene, scene.halt, moving(), body([BOB.number, JOIN, 3n]));
    expect(resultsOf(draft)).to.deep.equal([[RESULT.Applied, RESULT.Applied], [RESULT.Applied]]);
    await expectTrue(scene, await layer2.post(draft));
  });

  it("has a batch proven false that takes a move in it", async () => {
    const scene = await beforeHalt();
    const { layer2, from, moving, body } = scene;
    await time.increaseTo(from);
    const posted = await layer2.post(await draftBy(scene, NO_HALT, body(), moving()));
    await expectCaught(scene, posted, 1);
  });

  it("has such a batch proven false after it too", async () => {
    const scene = await beforeHalt();
    const { layer2, to, from, moving } = scene;
    await time.increaseTo(from);
    const posted = await layer2.post(await draftBy(scene, NO_HALT, moving()));
    await time.increaseTo(to + DAY);
    await expectCaught(scene, posted, 0);
  });

  it("has a batch proven false that calls the rules for a player who joins in it", async () => {
    const scene = await beforeHalt();
    const { layer2, from, body } = scene;
    await time.increaseTo(from);
    const posted = await layer2.post(await draftBy(scene, NO_HALT, body([BOB.number, JOIN, 2n])));
    await expectCaught(scene, posted, 0);
  });

  // The challenger adds a margin to its estimate; for instrumented code that exceeds a block's gas.
  describe("[gas]", () => {
    for (const [when, halted] of [
      ["before it", (scene: Halted) => scene.from - 60n],
      ["behind it", (scene: Halted) => scene.to],
    ] as const) {
      it(`has a batch proven false that refuses to call the rules ${when}`, async () => {
        const scene = await beforeHalt();
        const { layer2, body } = scene;
        await time.increaseTo(halted(scene));
        const draft = await draftBy(
          scene,
          { ...scene.halt, from: scene.from - DAY, to: scene.to + DAY },
          body([BOB.number, JOIN, 2n]),
        );
        expect(resultsOf(draft)).to.deep.equal([[RESULT.WrongTime]]);
        await expectCaught(scene, await layer2.post(draft), 0);
      });
    }
  });

  it("has a batch proven false in it that takes no move, and lies about the state", async () => {
    const scene = await beforeHalt();
    const { layer2, from, moving } = scene;
    await time.increaseTo(from);
    const lie = Layer2.lie(await draftBy(scene, scene.halt, moving()), 0);
    await expectCaught(scene, await layer2.post(lie), 0);
  });
});
