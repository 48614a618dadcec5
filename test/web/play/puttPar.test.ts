import { expect } from "chai";
import { getBytes, toBeHex } from "ethers";
import { SAMPLE_CALL_GAS } from "../../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { NEXT_HOLE, PARS, PUTT, readPutt, strokesOfHole } from "../../../sdk/games/putt";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { earnsTrophy } from "../../../web/src/features/play/daily/par";
import {
  COLUMNS,
  allCourses,
  approach,
  cupAt,
  holeOf,
  inTiles,
  puttAt,
  roll,
  skilledShot,
  teeAt,
  vectorOf,
  type Hole,
  type Vector,
} from "../../support/games/puttModel";
import { Random } from "../../support/random";

type Strategy = typeof skilledShot;

const KINDS = ["grass", "wall", "sand", "water"];
const TEN_YEARS = 3_653;
const setupOf = (day: number): Uint8Array => getBytes(toBeHex(day, 32));
const hasTrophy = (results: readonly number[]): boolean =>
  earnsTrophy(PARS.map((par, hole) => ({ par, attempts: results[hole] ?? 0 })));

const straightAhead = (power: number): Vector => vectorOf(-Math.PI / 2, power);

/** Plays a day's holes on the deployed bytecode, checks each shot against the model, and returns each hole's result. */
async function playOnRules(day: number, strategy: Strategy): Promise<number[]> {
  const rules = await rulesOfCode(SAMPLE_RULES.Putt, SAMPLE_CALL_GAS.Putt);
  const results: number[] = [];
  let state = (await rules.start(setupOf(day), 1n)) as Uint8Array;
  for (const [number, par] of PARS.entries()) {
    if (number > 0) state = (await rules.play(state, 0n, NEXT_HOLE)) as Uint8Array;
    const hole = holeOf(setupOf(day), number);
    let view = readPutt(state);
    let ball = hole.tee;
    expect(view).to.deep.include({ tiles: [...hole.course].map((kind) => KINDS[kind]), cup: inTiles(hole.cup) });
    while (strokesOfHole(view) === undefined) {
      expect(view.ball).to.deep.equal(inTiles(ball));
      const shot = strategy(hole, ball, par - view.strokes);
      const end = roll(hole.course, ball, shot, hole.cup);
      state = (await rules.play(state, 0n, Uint8Array.from(shot))) as Uint8Array;
      view = readPutt(state);
      expect(view.phase === "sunk").to.equal(end === "sunk");
      if (typeof end !== "string") ball = end;
    }
    results.push(strokesOfHole(view) ?? 0);
  }
  return results;
}

/** Returns the result of a hole on which every stroke is the same shot. */
function repeatShot({ course, cup, tee }: Hole, shot: Vector): number {
  let ball = tee;
  for (let strokes = 1; strokes <= PUTT.maxStrokes; strokes++) {
    const end = roll(course, ball, shot, cup);
    if (end === "sunk") return strokes;
    if (end === "splashed") strokes++;
    else ball = end;
  }
  return PUTT.maxStrokes + 1;
}

describe("Putt: par and the trophy", () => {
  it("generates the same holes and rolls the ball to the same places as the model", async () => {
    const random = new Random(19);
    for (let day = 0; day < 8; day++) {
      await playOnRules(day, () => vectorOf(random.below(628) / 100, random.below(101) / 100));
    }
  });

  for (const [hole, par] of PARS.entries()) {
    it(`allows par ${par} on hole ${hole + 1} with every course, tee and cup that the rules can generate`, () => {
      for (const [at, course] of allCourses(hole).entries()) {
        for (const column of COLUMNS) {
          let ball = teeAt(column);
          // The approach ignores the cup, because a ball that drops into it early only saves strokes.
          for (const shot of approach(course, ball, par - 1) ?? []) ball = roll(course, ball, shot) as Vector;
          const missed = COLUMNS.map(cupAt).filter((cup) => roll(course, ball, puttAt(ball, cup), cup) !== "sunk");
          if (missed.length > 0) expect.fail(`Par is out of reach on course ${at} from the tee in column ${column}.`);
        }
      }
    });
  }

  it("gives the trophy to a player who aims, but not to one who shoots straight ahead", async () => {
    for (let day = 0; day < 3; day++) {
      expect(hasTrophy(await playOnRules(day, skilledShot))).to.equal(true);
      expect(hasTrophy(await playOnRules(day, () => straightAhead(0.5)))).to.equal(false);
    }
  });

  it("gives no trophy in ten years of courses for shooting straight ahead, even with the best power for each hole", () => {
    const shots = Array.from({ length: 10 }, (_, at) => straightAhead((at + 1) / 10));
    const luckyDays = Array.from({ length: TEN_YEARS }, (_, day) => day).filter((day) => {
      const holes = PARS.map((_, hole) => holeOf(setupOf(day), hole));
      return hasTrophy(holes.map((hole) => Math.min(...shots.map((shot) => repeatShot(hole, shot)))));
    });
    expect(luckyDays).to.deep.equal([]);
  });

  it("gives the trophy at par, but not one stroke over it or to a game without rounds", () => {
    expect(hasTrophy([2, 5, 4, 5, 5])).to.equal(true);
    expect(hasTrophy([3, 5, 4, 5, 5])).to.equal(false);
    expect(earnsTrophy([])).to.equal(false);
  });
});
