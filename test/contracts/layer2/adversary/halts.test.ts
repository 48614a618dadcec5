import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { DAY, HOUR, Layer2, PARAMS, type Draft } from "../../../support/layer2/rollup";
import {
  ALICE,
  BOB,
  GAME,
  WAGER,
  resultOf,
  expectCaught,
  expectValid,
  openScene,
  type Scene,
} from "../../../support/layer2/lies";
import { NEVER, OPEN_TABLE, segmentOf } from "../../../support/layer2/ledger";
import { NO_HALT, type Halt } from "../../../../protocol/layer2/transition/gameClock";

/** The session of a game that begins just before the halt. */
const RUNNING = 7;
/** The session of a game that waits for its second player. */
const WAITING = 8;
const TERMS = { game: GAME, stake: WAGER, players: 2, moveSeconds: 77_760, lifeSeconds: 7_776_000 } as const;
const JOIN = { kind: "SessionJoin", item: 0, session: WAITING, balance: BOB.balance, validUntil: NEVER } as const;
const MOVE = { kind: "SessionMove", session: RUNNING, player: 0, move: Uint8Array.of(4) } as const;

interface Halted extends Scene {
  readonly halt: Halt;
  /** Start of the halt; the next field is its end. */
  readonly from: bigint;
  readonly to: bigint;
  /** A segment with alice's next move and a payment, which halts do not affect. */
  readonly moving: () => Uint8Array;
  /** A segment with only that payment. */
  readonly paying: () => Uint8Array;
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
  const pay: Transaction = { kind: "Transfer", from: BOB.balance, to: ALICE.balance, amount: 5n };
  return {
    ...scene,
    from,
    to,
    halt: { from, to, before: 0n },
    moving: () => body([ALICE.number, MOVE, 1n], [BOB.number, pay, 2n]),
    paying: () => body([BOB.number, pay, 2n]),
  };
}

/** A draft by a poster that assumes `movesHalt` as the halt of its clock. */
const draftBy = ({ layer2 }: Halted, movesHalt: Halt, ...bodies: readonly Uint8Array[]): Promise<Draft> =>
  layer2.draft(bodies, { callRules: resultOf, movesHalt });

const resultsOf = ({ segments }: Draft): readonly (readonly number[])[] => segments.map(({ results }) => [...results]);

describe("Rollup: scheduled halt of game moves", () => {
  it("rejects fraud proofs, during and after the halt, against a batch that correctly refused moves during the halt", async () => {
    const scene = await beforeHalt();
    const { fixture, layer2, from, to, body, paying } = scene;
    await time.increaseTo(from);
    const settle: Transaction = { kind: "SessionSettle", session: RUNNING };
    for (const refused of [
      [ALICE.number, MOVE, 1n],
      [BOB.number, JOIN, 2n],
      [ALICE.number, settle, 3n],
    ] as const) {
      await layer2.force(fixture.stranger, body(refused).subarray(1));
    }
    const draft = await draftBy(scene, scene.halt, segmentOf(3), paying());
    // Transactions that call no rules continue.
    expect(resultsOf(draft)).to.deep.equal([[RESULT.WrongTime, RESULT.WrongTime, RESULT.WrongTime], [RESULT.Applied]]);
    const posted = await layer2.post(draft);
    await expectValid(scene, posted);
    await time.increaseTo(to + HOUR);
    await expectValid(scene, posted);
  });

  it("rejects a fraud proof, submitted during the halt, against a batch that applied moves before the halt", async () => {
    const scene = await beforeHalt();
    const { layer2, from, moving } = scene;
    const draft = await draftBy(scene, NO_HALT, moving());
    expect(resultsOf(draft)).to.deep.equal([[RESULT.Applied, RESULT.Applied]]);
    const posted = await layer2.post(draft);
    await time.increaseTo(from + HOUR);
    await expectValid(scene, posted);
  });

  it("treats a batch as valid if it applies a move and a player's join after the halt has ended", async () => {
    const scene = await beforeHalt();
    const { layer2, to, body, moving } = scene;
    await time.increaseTo(to);
    // The halt was longer than the time for alice's move.
    const draft = await draftBy(scene, scene.halt, moving(), body([BOB.number, JOIN, 3n]));
    expect(resultsOf(draft)).to.deep.equal([[RESULT.Applied, RESULT.Applied], [RESULT.Applied]]);
    await expectValid(scene, await layer2.post(draft));
  });

  it("accepts a fraud proof against a batch that applies a move during the halt", async () => {
    const scene = await beforeHalt();
    const { layer2, from, moving, body } = scene;
    await time.increaseTo(from);
    const posted = await layer2.post(await draftBy(scene, NO_HALT, body(), moving()));
    await expectCaught(scene, posted, 1);
  });

  it("accepts a fraud proof, submitted after the halt, against a batch that applied a move during the halt", async () => {
    const scene = await beforeHalt();
    const { layer2, to, from, moving } = scene;
    await time.increaseTo(from);
    const posted = await layer2.post(await draftBy(scene, NO_HALT, moving()));
    await time.increaseTo(to + DAY);
    await expectCaught(scene, posted, 0);
  });

  it("accepts a fraud proof against a batch that starts a game for a joining player during the halt", async () => {
    const scene = await beforeHalt();
    const { layer2, from, body } = scene;
    await time.increaseTo(from);
    const posted = await layer2.post(await draftBy(scene, NO_HALT, body([BOB.number, JOIN, 2n])));
    await expectCaught(scene, posted, 0);
  });

  // The challenger adds a margin to its estimate; for instrumented code that exceeds a block's gas.
  describe("outside the halt [gas]", () => {
    for (const [when, halted] of [
      ["before the halt starts", (scene: Halted) => scene.from - 60n],
      ["after the halt ends", (scene: Halted) => scene.to],
    ] as const) {
      it(`accepts a fraud proof against a batch that rejects a player's join as if moves were halted, ${when}`, async () => {
        const scene = await beforeHalt();
        const { layer2, body } = scene;
        await time.increaseTo(halted(scene));
        const draft = await draftBy(
          scene,
          { ...scene.halt, from: scene.from - DAY, to: scene.to + DAY },
          body([BOB.number, JOIN, 2n]),
        );
        expect(resultsOf(draft)).to.deep.equal([[RESULT.WrongTime]]);
        await expectCaught(scene, await layer2.post(Layer2.conceal(draft)), 0);
      });
    }
  });

  it("accepts a fraud proof during the halt against a batch that has no moves but claims a wrong state", async () => {
    const scene = await beforeHalt();
    const { layer2, from, paying } = scene;
    await time.increaseTo(from);
    const lie = Layer2.lie(await draftBy(scene, scene.halt, paying()), 0);
    await expectCaught(scene, await layer2.post(lie), 0);
  });
});
