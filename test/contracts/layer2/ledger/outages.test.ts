import { expect } from "chai";
import { hexlify } from "ethers";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { scripted } from "../../../support/contracts/gamesFixture";
import { TIME } from "../../../support/layer2/ledger";
import {
  ALICE,
  DEADLINE,
  FUNDS,
  LIFE_SECONDS,
  MOVE_SECONDS,
  NEXT,
  Scene,
  joinOf,
  moveOf,
  openOf,
  settleOf,
  timeOutOf,
} from "../../../support/layer2/scene";

const { Applied, WrongTime, Malformed } = RESULT;
const TURN = BigInt(MOVE_SECONDS);
const LIFE = BigInt(LIFE_SECONDS);
const DAY = 86_400n;
/** A state in which the rules give a missed turn to bob. */
const ALICES_TURN = scripted("nothing", "finish", [0, 10_000]);
const FAST = { moveSeconds: 60, lifeSeconds: 6_000 };

const isJudged = (scene: Scene, session = NEXT): boolean =>
  hexlify(scene.leaf(session, "Session").state) !== ALICES_TURN;

describe("L2 ledger (Solidity and TypeScript): sequencer outages and halts of moves", () => {
  it("applies a signed move that is posted 30 days late, and counts only one turn against the game's maximum duration", async () => {
    const scene = await Scene.open();
    await scene.start(ALICES_TURN);
    const move = scene.signed(moveOf());
    scene.time += 30n * DAY;
    expect(await scene.run([move, scene.signed(timeOutOf())])).to.deep.equal([Applied, WrongTime]);
    expect(scene.leaf(NEXT, "Session")).to.include({ deadline: scene.time + TURN, endsBy: scene.time + LIFE - TURN });
  });

  it("enforces a timeout posted within 15 minutes of the move deadline, while a later one restarts the turn and extends the game", async () => {
    const scene = await Scene.open();
    const prompt = await scene.start(ALICES_TURN);
    const late = await scene.start(ALICES_TURN);
    scene.time = DEADLINE + 900n;
    await scene.apply(timeOutOf(prompt));
    scene.time += 1n;
    await scene.apply(timeOutOf(late));
    expect([isJudged(scene, prompt), isJudged(scene, late)]).to.deep.equal([true, false]);
    expect(scene.leaf(late, "Session")).to.include({
      deadline: scene.time + TURN,
      endsBy: scene.time + LIFE,
      extensions: 1,
    });
  });

  it("gives a player a new move deadline after an outage of 16 minutes, two days or a month, even if timeouts were forced meanwhile", async () => {
    const scene = await Scene.open();
    for (const [delay, left] of [
      [960n, TURN],
      [2n * DAY, 4n * DAY],
      [30n * DAY, 7n * DAY],
    ] as const) {
      const session = await scene.start(ALICES_TURN);
      const deadline = scene.time + TURN;
      scene.time = deadline + delay;
      const entries = [900n, 901n, delay].map((after) => scene.forced(timeOutOf(session), deadline + after));
      expect(await scene.consume(...entries)).to.deep.equal([WrongTime, Applied, WrongTime]);
      expect(scene.leaf(session, "Session").deadline).to.equal(scene.time + left);
      await scene.apply(moveOf({ session }));
      expect(scene.leaf(session, "Session")).to.include({
        deadline: scene.time + TURN,
        endsBy: scene.time + LIFE,
        extensions: 0,
      });
    }
  });

  it("restarts a turn at most three times because its timeout was posted late, so that a poster cannot postpone the timeout forever", async () => {
    const scene = await Scene.open();
    for (const isForced of [true, false]) {
      const session = await scene.start(ALICES_TURN);
      for (const extensions of [1, 2, 3, 0]) {
        scene.time = scene.leaf(session, "Session").deadline + (isForced ? 901n : DAY);
        const timeOut = timeOutOf(session);
        expect(isForced ? (await scene.consume(scene.forced(timeOut)))[0] : await scene.do(timeOut)).to.equal(Applied);
        expect([scene.leaf(session, "Session").extensions, isJudged(scene, session)]).to.deep.equal([
          extensions,
          extensions === 0,
        ]);
      }
      await scene.apply(settleOf(session));
    }
    expect(scene.amounts()).to.deep.equal([FUNDS - 200n, FUNDS + 180n]);
  });

  it("evaluates a forced timeout at the time when it was queued, regardless of later L1 queue entries", async () => {
    const scene = await Scene.open();
    await scene.start(ALICES_TURN, { moveSeconds: 2 * MOVE_SECONDS, lifeSeconds: 2 * LIFE_SECONDS });
    scene.time += LIFE;
    const entries = [900n, 901n].map((after) => scene.forced(timeOutOf(), DEADLINE + TURN + after));
    expect(await scene.consume(...entries, scene.queued(new Uint8Array(), ALICE))).to.deep.equal([
      WrongTime,
      Applied,
      Malformed,
    ]);
  });

  it("applies a move that was forced before its deadline, and rejects a timeout that was queued after it", async () => {
    const scene = await Scene.open();
    await scene.start();
    scene.time = DEADLINE + TURN;
    expect(await scene.consume(scene.forced(moveOf(), DEADLINE), scene.forced(timeOutOf()))).to.deep.equal([
      Applied,
      WrongTime,
    ]);
  });

  it("accepts the sequencer's timeout after a minute at a table with one-minute turns, but a forced timeout only after an hour", async () => {
    const scene = await Scene.open();
    const posted = await scene.start(ALICES_TURN, FAST);
    const forced = await scene.start(ALICES_TURN, FAST);
    scene.time += 60n;
    expect(await scene.do(timeOutOf(posted))).to.equal(WrongTime);
    scene.time += 1n;
    await scene.apply(timeOutOf(posted));
    scene.time = TIME + 3_601n;
    const entries = [3_600n, 3_601n].map((after) => scene.forced(timeOutOf(forced), TIME + after));
    expect(await scene.consume(...entries)).to.deep.equal([WrongTime, Applied]);
    expect([isJudged(scene, posted), isJudged(scene, forced)]).to.deep.equal([true, false]);
  });

  it("excludes the duration of a halt from a turn's deadline and from the game's maximum duration", async () => {
    const scene = await Scene.open();
    scene.halt = { from: TIME + 10n, to: TIME + 10n + 30n * DAY, before: 500n };
    const responded = await scene.start();
    const missed = await scene.start(ALICES_TURN);
    scene.time = scene.halt.to + TURN - 10n;
    expect(await scene.do(timeOutOf(missed))).to.equal(WrongTime);
    await scene.apply(moveOf({ session: responded }));
    expect(scene.leaf(responded, "Session").endsBy).to.equal(TIME - 500n + LIFE);
    scene.time += 1n;
    await scene.apply(timeOutOf(missed));
    expect(isJudged(scene, missed)).to.equal(true);
  });

  it("rejects moves, settlements, timeouts and game starts with WrongTime during a halt, even if a deadline passed earlier", async () => {
    const scene = await Scene.open();
    await scene.start();
    await scene.apply(openOf());
    const join = joinOf({ session: NEXT + 1 });
    scene.halt = { from: DEADLINE + 1n, to: DEADLINE + 3n * DAY, before: 0n };
    for (const time of [scene.halt.from, scene.halt.to - 1n]) {
      scene.time = time;
      await scene.expectAll([moveOf(), settleOf(), timeOutOf(), join].map((transaction) => [transaction, WrongTime]));
    }
    scene.time += 1n;
    await scene.apply(timeOutOf(), join);
  });

  it("applies a move that was forced before a halt began, and starts the next turn when the halt ends", async () => {
    const scene = await Scene.open();
    await scene.start();
    scene.halt = { from: TIME + 10n, to: TIME + 10n + 3n * DAY, before: 0n };
    scene.time += 3_000n;
    const entries = [scene.forced(moveOf(), TIME + 9n), scene.forced(moveOf({ player: 1 }), TIME + 10n)];
    expect(await scene.consume(...entries)).to.deep.equal([Applied, WrongTime]);
    expect(scene.leaf(NEXT, "Session").deadline).to.equal(DEADLINE + 10n);
  });
});
