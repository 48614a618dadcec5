import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { ABSENT, liveRulesOfCode } from "cos-gamenet/live";
import { botInput } from "../board/bot";
import { DOWN, LEFT, MATCH_TICKS, RIGHT, UP, readWorld, scoresOf } from "../board/world";

const rules = await liveRulesOfCode(JSON.parse(readFileSync("build/MyGame.json", "utf8")).deployedBytecode);
const SEED = new Uint8Array(32).fill(1);

function begin(seats: number): Uint8Array {
  return rules.begin(seats, SEED) ?? assert.fail("begin failed. Run npm run check to see why.");
}

/** Returns the world after each seat has held its input for this many ticks. */
function hold(start: Uint8Array, inputs: readonly number[], ticks: number): Uint8Array {
  let world = start;
  for (let tick = 0; tick < ticks; tick++) {
    world = rules.tick(world, inputs) ?? assert.fail("tick failed. Run npm run check to see why.");
  }
  return world;
}

describe("MyGame (real-time game template)", () => {
  it("paints the tiles that a player runs across, and stops the player at the wall", () => {
    const world = readWorld(hold(begin(2), [RIGHT, 0], 100));
    assert.deepEqual(world.players[0], { x: 210, y: 10 });
    assert.deepEqual(scoresOf(world), [11, 1]);
  });

  it("keeps a player in place who is absent or sets only unused bits", () => {
    assert.deepEqual(hold(begin(2), [ABSENT, 0xfff0], 10), hold(begin(2), [0, 0], 10));
  });

  it("paints a row and a column and moves the bucket when a player reaches it", () => {
    const world = readWorld(hold(begin(2), [RIGHT | DOWN, 0], 45));
    assert.equal(world.splashTick, 45);
    assert.deepEqual(scoresOf(world), [5 + 21, 1]);
    assert.notDeepEqual(world.bucket, readWorld(begin(2)).bucket);
  });

  it("gives the bucket to nobody if two players reach it in the same tick", () => {
    const world = hold(hold(begin(2), [0, LEFT | UP], 1), [RIGHT | DOWN, LEFT | UP], 45);
    assert.deepEqual(scoresOf(readWorld(world)), [5, 5]);
  });

  it("gives the pot to the player with the most tiles when the time is up, and then keeps the world unchanged", () => {
    const almostOver = hold(begin(2), [0, UP], MATCH_TICKS - 1);
    assert.equal(rules.standing(almostOver, 2)?.over, false);
    const over = hold(almostOver, [0, 0], 1);
    assert.deepEqual(rules.standing(over, 2), { over: true, shareBps: [0n, 10_000n] });
    assert.deepEqual(hold(over, [RIGHT, LEFT], 1), over);
  });

  it("divides the whole pot if three players tie", () => {
    const over = hold(begin(3), [ABSENT, ABSENT, ABSENT], MATCH_TICKS);
    assert.deepEqual(rules.standing(over, 3)?.shareBps, [3_333n, 3_333n, 3_334n]);
  });

  it("lets the practice opponent beat a player who paints only one column", () => {
    let world = begin(2);
    for (let tick = 0; tick < MATCH_TICKS; tick++) world = hold(world, [DOWN, botInput(readWorld(world), 1)], 1);
    assert.deepEqual(rules.standing(world, 2)?.shareBps, [0n, 10_000n]);
  });
});
