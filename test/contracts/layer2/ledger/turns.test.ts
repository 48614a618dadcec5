import { expect } from "chai";
import { getBytes } from "ethers";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { scripted } from "../../../support/contracts/gamesFixture";
import { TIME } from "../../../support/layer2/ledger";
import {
  BOB,
  DEADLINE,
  DORA,
  FUNDS,
  GAME,
  LIFE_SECONDS,
  MOVE_SECONDS,
  NEXT,
  NOTHING,
  Scene,
  depositOf,
  moveOf,
  settleOf,
  timeOutOf,
} from "../../../support/layer2/scene";

const { Applied, WrongLeaf, WrongAmount, NotAuthorized, WrongPhase, WrongTime, RulesRejected } = RESULT;
const WON = [FUNDS + 90n, FUNDS - 100n];
const BACK = [FUNDS, FUNDS];

describe("L2 ledger (Solidity and TypeScript): moves, timeouts and payouts", () => {
  it("rejects a move that the game rules revert on, or that is not signed by the player in that seat", async () => {
    const scene = await Scene.open();
    await scene.start();
    await scene.expectAll([
      [moveOf({ session: GAME }), WrongLeaf],
      [moveOf({ player: 2 }), WrongPhase],
      [moveOf(), NotAuthorized, BOB],
      [moveOf(), NotAuthorized, DORA],
      // A move of one byte selects the behaviour of `play`: 2 reverts.
      [moveOf({ move: Uint8Array.of(2) }), RulesRejected],
      [moveOf(), Applied],
    ]);
  });

  it("takes both wagers and pays out the pot minus the rake by the outcome, with the rounding remainder to the last player", async () => {
    const scene = await Scene.open();
    await scene.start(scripted("finish", "nothing", [3_333, 6_667]), { stake: 101n });
    expect(scene.amounts()).to.deep.equal([899n, 899n]);
    scene.time += 5n;
    await scene.apply(settleOf());
    // Of 202, 5 % are 10 (10.1); of 192, 33.33 % are 63 (63.99).
    expect([...scene.amounts(), scene.leaf(GAME, "Game").fees]).to.deep.equal([899n + 63n, 899n + 129n, 10n]);
    expect(scene.leaf(NEXT, "FinishedSession").endsBy).to.equal(scene.time);
  });

  it("settles only a finished game, refunds the wagers if the outcome is malformed, and collects the rake only once", async () => {
    const scene = await Scene.open();
    const running = await scene.start();
    expect(await scene.do(settleOf(running))).to.equal(RulesRejected);
    await scene.apply(settleOf(await scene.start(scripted("finish", "nothing", [10_000, 0]))));
    await scene.apply(settleOf(await scene.start(scripted("malformed", "nothing", [10_000, 0]))));
    expect(scene.amounts()).to.deep.equal([FUNDS - 10n, FUNDS - 200n]);
    await scene.expectAll([
      ...[0, running].map((leaf) => [{ kind: "CollectFees", leaf }, WrongLeaf] as const),
      [{ kind: "CollectFees", leaf: GAME }, Applied],
      [{ kind: "CollectFees", leaf: GAME }, WrongAmount],
    ]);
    expect(scene.leaf(scene.ledger.nextLeaf - 1, "FeeExit")).to.include({ gameId: 1n, asset: 0, amount: 10n });
  });

  it("applies a timeout through the game rules only once the batch has processed the L1 queue up to a time past the move deadline", async () => {
    const scene = await Scene.open();
    await scene.start(scripted("nothing", "finish", [10_000, 0]));
    scene.time = DEADLINE + 1n;
    expect(await scene.run([scene.signed(timeOutOf(GAME)), scene.signed(timeOutOf())], { lag: 1n })).to.deep.equal([
      WrongLeaf,
      WrongTime,
    ]);
    await scene.apply(timeOutOf());
    expect(scene.leaf(NEXT, "Session").deadline).to.equal(scene.time + BigInt(MOVE_SECONDS));
    await scene.apply(settleOf());
    expect(scene.amounts()).to.deep.equal(WON);
  });

  it("rejects a timeout with WrongTime while earlier L1 queue entries are not consumed yet", async () => {
    const scene = await Scene.open();
    await scene.start();
    scene.time = DEADLINE + 1n;
    const timeOut = scene.signed(timeOutOf());
    const entries = [depositOf(BOB, { balance: 4, amount: 1n })];
    expect(await scene.run([timeOut], { entries, wanted: 0 })).to.deep.equal([WrongTime]);
    expect(await scene.run([timeOut], { wanted: 1 })).to.deep.equal([Applied, Applied]);
    expect(scene.amounts()).to.deep.equal([FUNDS, FUNDS + 1n]);
  });

  it("pays out a finished but unsettled game on a timeout, however late [ROLLUP-2]", async () => {
    const scene = await Scene.open();
    for (const seconds of [MOVE_SECONDS, LIFE_SECONDS]) {
      const session = await scene.start(scripted("finish", "revert", [10_000, 0]));
      scene.time += BigInt(seconds) + 1n;
      await scene.apply(timeOutOf(session));
      expect(scene.ledger.committedLeaf(session)?.kind).to.equal("FinishedSession");
    }
    expect(scene.amounts()).to.deep.equal([FUNDS + 180n, FUNDS - 200n]);
  });

  it("refunds the wagers on a timeout if the game rules revert or leave the state unchanged", async () => {
    const scene = await Scene.open();
    for (const state of [
      scripted("revert", "change", [10_000, 0]),
      scripted("nothing", "revert", [10_000, 0]),
      NOTHING,
    ]) {
      const session = await scene.start(state);
      scene.time += BigInt(MOVE_SECONDS) + 1n;
      await scene.apply(timeOutOf(session));
      expect([scene.ledger.committedLeaf(session), ...scene.amounts()]).to.deep.equal([undefined, ...BACK]);
    }
  });

  it("starts no new turn after a game's maximum duration, and then pays out a finished game or refunds the wagers", async () => {
    const scene = await Scene.open();
    for (const [over, expected] of [
      ["nothing", BACK],
      ["finish", WON],
    ] as const) {
      const session = await scene.start();
      scene.edit(session, { endsBy: scene.time + 10n });
      scene.time += 9n;
      await scene.apply(moveOf({ session }));
      scene.time += 1n;
      await scene.expectAll([
        [timeOutOf(session), WrongTime],
        [moveOf({ session, move: getBytes(scripted(over, "finish", [10_000, 0])) }), Applied],
        [moveOf({ session }), WrongTime],
        [timeOutOf(session), Applied],
      ]);
      expect(scene.amounts()).to.deep.equal(expected);
    }
  });

  it("applies a timeout through the game rules, instead of refunding, if the missed turn began within the game's maximum duration", async () => {
    const scene = await Scene.open();
    await scene.start(scripted("nothing", "finish", [10_000, 0]));
    scene.edit(NEXT, { endsBy: TIME + 1n });
    scene.time = DEADLINE + 1n;
    await scene.apply(timeOutOf(), timeOutOf());
    expect(scene.amounts()).to.deep.equal(WON);
  });

  it("extends a game's maximum duration by the time that forced moves waited in the L1 queue, counting that time once", async () => {
    const scene = await Scene.open();
    await scene.start();
    const entry = scene.forced(moveOf(), TIME + 10n);
    scene.time += 80_010n;
    expect(await scene.consume(entry, entry)).to.deep.equal([Applied, Applied]);
    expect(scene.leaf(NEXT, "Session").endsBy).to.equal(TIME + BigInt(LIFE_SECONDS) + 80_000n);
  });
});
