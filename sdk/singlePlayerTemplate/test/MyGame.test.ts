import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { testRules } from "cos-gamenet/rules";

const rules = await testRules(JSON.parse(readFileSync("build/MyGame.json", "utf8")));
const start = (seed: number) => rules.start(new Uint8Array(32).fill(seed), 1n);

describe("MyGame (single-player game template)", () => {
  it("starts with different targets for different daily seeds", async () => {
    assert.notDeepEqual(await start(1), await start(2));
  });

  it("scores 50 points for each of five moves that hit their target exactly, and then ends the game", async () => {
    let state = await start(1);
    for (const target of state.slice(2, 7)) state = await rules.play(state, 0n, Uint8Array.of(100 + (target % 100)));
    assert.equal(await rules.score(state), 250n);
    assert.deepEqual(await rules.outcome(state, 1n), { over: true, shareBps: [10_000n] });
    await assert.rejects(rules.play(state, 0n, Uint8Array.of(1)), { reason: "GameIsOver" });
  });
});
