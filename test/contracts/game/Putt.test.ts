import { deepStrictEqual } from "node:assert";
import { expect } from "chai";
import { getBytes } from "ethers";
import { artifacts, ethers } from "hardhat";
import { RUN_LIMITS } from "../../../protocol/game/runs";
import { SAMPLE_CALL_GAS } from "../../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { NEXT_HOLE, PARS, PUTT, readPutt, shotOf, type Point, type PuttView } from "../../../sdk/games/putt";
import { testRules, type TestRules } from "../../../sdk/rules/testRules";
import type { Putt } from "../../../typechain-types";
import { collects, holeOf, inTiles, roll, skilledShot, vectorOf, type Vector } from "../../support/games/puttModel";
import { bestShot } from "../../support/games/puttPlayer";
import { Random } from "../../support/random";
import { scaled } from "../../support/operationCount";

const UP = -Math.PI / 2;
const MAX_MOVES = PUTT.holes * (PUTT.maxStrokes + 1);
const KINDS = ["grass", "wall", "sand", "water"];
const PHASE_OFFSET = 65;
const SUNK = 2;
const COINS_OFFSET = 75;
const kindAt = ({ tiles }: PuttView, [x, y]: Point) =>
  x < PUTT.columns ? tiles[Math.floor(y) * PUTT.columns + Math.floor(x)] : undefined;

interface Layout {
  /** The kind of tile that fills row 6, as the contract numbers it. */
  readonly barrier?: number;
  readonly cupRow?: number;
  readonly coinRow?: number;
  readonly hole?: number;
  readonly strokes?: number;
}

/** Returns a state with the ball in the middle of row 8, and the cup and a coin straight above it if they have a row. */
function stateOf({ barrier = 0, cupRow, coinRow, hole = 0, strokes = 0 }: Layout): string {
  const course = Array.from({ length: 9 }, (_, x) => BigInt(barrier) << BigInt(2 * (54 + x))).reduce((a, b) => a | b);
  const [cup, coin] = [cupRow, coinRow].map((row) => (row === undefined ? 0 : 9 * row + 4));
  const types = "uint256 uint256 uint8 uint8 uint8 uint8 uint16 uint16 uint16 uint8 uint8 uint16".split(" ");
  return ethers.solidityPacked(types, [0, course, hole, 0, strokes, 0, 0, 4.5 * 4_096, 8.5 * 4_096, cup, coin, 0xffff]);
}

describe("Putt (mini golf game rules)", () => {
  let putt: Putt;
  let rules: TestRules;

  before(async () => {
    putt = await ethers.deployContract("Putt");
    const { abi } = await artifacts.readArtifact("Putt");
    rules = await testRules({ abi, deployedBytecode: SAMPLE_RULES.Putt, callGas: SAMPLE_CALL_GAS.Putt });
  });

  const shoot = async (layout: Layout, power: number, angle = UP): Promise<PuttView> =>
    readPutt(getBytes(await putt.play(stateOf(layout), 0, shotOf(angle, power))));

  it("sinks a slow ball but lets a fast one roll over the cup, and scores 100 points fewer for each extra stroke", async () => {
    expect(await shoot({ cupRow: 6 }, 0.3)).to.include({ phase: "sunk", points: 800 });
    expect(await shoot({ cupRow: 6, strokes: 7 }, 0.3)).to.include({ phase: "sunk", points: 100 });
    expect(await shoot({ cupRow: 7 }, 0.7)).to.include({ phase: "aiming", points: 0 });
  });

  it("bounces the ball off walls and edges, slows it in sand, and scores a collected coin once", async () => {
    const bounced = await shoot({ barrier: 1, coinRow: 7 }, 0.3);
    expect(bounced.ball[1]).to.be.above(8.5);
    expect(bounced).to.deep.include({ points: 75, coins: [] });
    expect((await shoot({}, 0.7, Math.PI)).ball[0]).to.be.above(4.5);
    expect((await shoot({ barrier: 2 }, 0.4)).ball[1]).to.be.above(3 + (await shoot({}, 0.4)).ball[1]);
  });

  it("scores no points if the ball crosses only a corner of a coin's tile", async () => {
    const { path, points, coins } = await shoot({ coinRow: 7 }, 0.3, UP + 0.6);
    expect(path.map((point) => point.map(Math.floor))).to.deep.include([4, 7]);
    expect([points, coins.length]).to.deep.equal([0, 1]);
  });

  it("collects each of the three coins, and keeps the other two", async () => {
    const rows = [7, 1, 2];
    for (let first = 0; first < rows.length; first++) {
      const order = [...rows.slice(first), ...rows.slice(0, first)];
      const state = getBytes(stateOf({}));
      state.set(
        order.map((row) => PUTT.columns * row + 4),
        COINS_OFFSET,
      );
      const view = readPutt(getBytes(await putt.play(state, 0, shotOf(UP, 0.2))));
      const kept = order.filter((row) => row !== 7).map((row) => [4.5, row + 0.5]);
      expect(view).to.deep.include({ points: PUTT.coinPoints, coins: kept });
    }
  });

  it("accepts a shot with exactly the max power in each direction, and rolls it as the model does", async () => {
    const grass = new Uint8Array(PUTT.columns * PUTT.rows);
    for (const quarterTurns of [0, 1, 2, 3]) {
      const shot = vectorOf((quarterTurns * Math.PI) / 2, 1);
      expect(Math.hypot(...shot)).to.equal(PUTT.maxPower);
      const path: Vector[] = [];
      roll(grass, [4.5 * 4_096, 8.5 * 4_096], shot, undefined, path);
      const next = await putt.play(stateOf({}), 0, Uint8Array.from(shot));
      deepStrictEqual(readPutt(getBytes(next)).path, path.map(inTiles));
    }
  });

  it("plays the shot after a penalty like any other", async () => {
    const splashed = await putt.play(stateOf({ barrier: 3 }), 0, shotOf(UP, 0.3));
    const view = readPutt(getBytes(await putt.play(splashed, 0, shotOf(-UP, 0.1))));
    expect(view).to.include({ phase: "aiming", strokes: 3 });
    expect(view.ball[1]).to.be.above(9);
  });

  it("puts the ball back with a penalty stroke if it lands in water, and ends a hole after eight strokes", async () => {
    expect(await shoot({ barrier: 3 }, 0.3)).to.deep.include({ phase: "splashed", strokes: 2, ball: [4.5, 8.5] });
    expect(await shoot({ barrier: 3, strokes: 6 }, 0.3)).to.include({ phase: "missed", points: 0 });
    expect(await shoot({ strokes: 7 }, 0.1)).to.include({ phase: "missed" });
  });

  it("has only walls on the first hole, adds sand and water on later holes, and ends the game after the fifth hole", async () => {
    const kindsIn = (state: string): string => [...new Set(readPutt(getBytes(state)).tiles)].sort().join();
    const kinds = [kindsIn(await putt.start("0x01", 1))];
    for (let hole = 0; hole < PUTT.holes; hole++) {
      const sunk = await putt.play(stateOf({ hole, cupRow: 7 }), 0, shotOf(UP, 0.2));
      expect([await putt.score(sunk), await putt.turn(sunk)]).to.deep.equal([800n, 0n]);
      expect(await putt.outcome(sunk)).to.deep.equal([hole === 4, [10_000n]]);
      for (const move of ["0x01", "0x0001"]) {
        await expect(putt.play(sunk, 0, move)).to.be.revertedWithCustomError(
          putt,
          hole === 4 ? "GameIsOver" : "IllegalMove",
        );
      }
      if (hole < 4) kinds.push(kindsIn(await putt.play(sunk, 0, NEXT_HOLE)));
    }
    const dry = "grass,sand,wall";
    const wet = "grass,sand,wall,water";
    expect(kinds).to.deep.equal(["grass,wall", dry, wet, dry, wet]);
  });

  it("generates the same course, coins, cup and tee as the model on every hole", async () => {
    for (let seed = 0; seed < scaled(6, 40); seed++) {
      const setup = Uint8Array.of(seed);
      let state = getBytes(await putt.start(setup, 1));
      for (let hole = 0; hole < PUTT.holes; hole++) {
        if (hole > 0) {
          state[PHASE_OFFSET] = SUNK;
          state = getBytes(await putt.play(state, 0, NEXT_HOLE));
        }
        const { course, coins, cup, tee } = holeOf(setup, hole);
        deepStrictEqual(readPutt(state), {
          tiles: [...course].map((kind) => KINDS[kind]),
          hole,
          phase: "aiming",
          strokes: 0,
          moves: hole,
          points: 0,
          ball: inTiles(tee),
          cup: inTiles(cup),
          coins: coins.map(inTiles),
          path: [],
        });
      }
    }
  });

  it("agrees with the model on every path, coin and point if a player mixes random and aimed shots", async () => {
    for (let seed = 0; seed < scaled(1, 10); seed++) {
      const random = new Random(seed);
      const setup = Uint8Array.of(seed);
      let state = await putt.start(setup, 1);
      let points = 0;
      for (const [number, par] of PARS.entries()) {
        if (number > 0) state = await putt.play(state, 0, NEXT_HOLE);
        const hole = holeOf(setup, number);
        let { coins, tee: ball } = hole;
        let isSunk = false;
        for (let strokes = 0; strokes < PUTT.maxStrokes && !isSunk;) {
          const shot = strokes < 2 ? vectorOf(random.below(628) / 100, 0.8) : skilledShot(hole, ball, par);
          const path: Vector[] = [];
          const end = roll(hole.course, ball, shot, hole.cup, path);
          const kept = coins.filter((coin) => !collects(path, coin));
          isSunk = end === "sunk";
          strokes += end === "splashed" ? 2 : 1;
          points += PUTT.coinPoints * (coins.length - kept.length);
          if (isSunk) points += 800 - 100 * (strokes - 1);
          if (end !== "splashed") ball = path.at(-1)!;
          coins = kept;

          state = await putt.play(state, 0, Uint8Array.from(shot));
          const view = readPutt(getBytes(state));
          // Chai is too slow to compare this many paths.
          deepStrictEqual(view.path, path.map(inTiles));
          expect(view).to.deep.include({ strokes, points, ball: inTiles(ball), coins: coins.map(inTiles) });
          expect(view.phase === "sunk").to.equal(isSunk);
        }
      }
      expect(await putt.score(state)).to.equal(points);
    }
  });

  it("reverts for a second player, malformed input or too much shot power, and ends the game on resignation or timeout", async () => {
    const state = stateOf({});
    await expect(putt.start("0x", 2)).to.be.revertedWithCustomError(putt, "PlayersOutOfRange").withArgs(2, 1, 1);
    await expect(putt.play(state, 1, "0x0001"))
      .to.be.revertedWithCustomError(putt, "NotYourTurn")
      .withArgs(1, 0);
    await expect(putt.score(state.slice(0, -2))).to.be.revertedWithCustomError(putt, "IllegalState");
    for (const move of ["0x00", "0x000000", "0x7f01", "0x8000"]) {
      await expect(putt.play(state, 0, move)).to.be.revertedWithCustomError(putt, "IllegalMove");
    }
    for (const ended of [await putt.play(state, 0, "0x"), await putt.expire(state)]) {
      await expect(putt.expire(ended)).to.be.revertedWithCustomError(putt, "GameIsOver");
    }
  });

  it("keeps the ball on the course and out of walls in random games, and stays within the game's gas limit [gas]", async () => {
    const random = new Random(64);
    const heaviest = { used: 0n };
    await rules.play(getBytes(stateOf({})), 0n, shotOf(-2.1, 1), heaviest);
    for (let seed = 0; seed < scaled(3, 10); seed++) {
      let state = await rules.start(Uint8Array.of(seed), 1n);
      for (let moves = 1; !(await rules.outcome(state, 1n)).over; moves++) {
        const { phase } = readPutt(state);
        const meter = { used: 0n };
        const move = phase === "sunk" || phase === "missed" ? NEXT_HOLE : shotOf(random.below(628) / 100, 1);
        state = await rules.play(state, 0n, move, meter);
        const view = readPutt(state);
        expect(view.path.filter((point) => (kindAt(view, point) ?? "wall") === "wall")).to.deep.equal([]);
        expect(moves).to.be.below(MAX_MOVES);
        if (meter.used > heaviest.used) heaviest.used = meter.used;
      }
    }
    expect(1.5 * Number(heaviest.used)).to.be.at.most(SAMPLE_CALL_GAS.Putt);
    expect(MAX_MOVES * SAMPLE_CALL_GAS.Putt).to.be.below(RUN_LIMITS.gas);
  });

  it("generates holes that a bot can finish within the stroke limit [gas]", async () => {
    let state = await rules.start(Uint8Array.of(7), 1n);
    while (!(await rules.outcome(state, 1n)).over) {
      state = await rules.play(
        state,
        0n,
        readPutt(state).phase === "sunk" ? NEXT_HOLE : shotOf(...(await bestShot(rules, state))),
      );
      expect(readPutt(state).phase).not.to.equal("missed");
    }
  });
});
