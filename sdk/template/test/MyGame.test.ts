import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { before, describe, it } from "node:test";
import { testRules, type TestRules } from "cos-gamenet/rules";

const ALICE = 0;
const BOB = 1;
const NO_SETUP = new Uint8Array();

/** The state with so many stones on the table, when it is this player's turn. */
const table = (turn: number, stones: number): Uint8Array => Uint8Array.of(turn, stones, 0);
/** The same after the player has missed the deadline. */
const late = (turn: number, stones: number): Uint8Array => Uint8Array.of(turn, stones, 1);

/** The compiled rules run as they do on chain. A call that fails throws an error that names the reason. */
describe("MyGame (two-player game template)", () => {
  let rules: TestRules;
  const take = (state: Uint8Array, player: number, stones: number): Promise<Uint8Array> =>
    rules.play(state, BigInt(player), Uint8Array.of(stones));

  before(async () => {
    const compiled = JSON.parse(readFileSync("build/MyGame.json", "utf8"));
    rules = await testRules(compiled);
  });

  it("starts with 21 stones and the first player to move", async () => {
    assert.deepEqual(await rules.start(NO_SETUP, 2n), table(ALICE, 21));
  });

  it("rejects a start with three players or with any setup options", async () => {
    await assert.rejects(rules.start(NO_SETUP, 3n), { reason: "PlayersOutOfRange" });
    await assert.rejects(rules.start(Uint8Array.of(1), 2n), { reason: "IllegalSetup" });
  });

  it("lets a player take one, two or three stones, and then passes the turn to the opponent", async () => {
    for (const taken of [1, 2, 3]) {
      assert.deepEqual(await take(table(ALICE, 10), ALICE, taken), table(BOB, 10 - taken));
      assert.deepEqual(await take(table(BOB, 10), BOB, taken), table(ALICE, 10 - taken));
    }
    assert.equal(await rules.turn(table(BOB, 10)), 1n);
  });

  it("rejects taking 0 or 4 stones, taking more stones than are left, and a move out of turn", async () => {
    await assert.rejects(take(table(ALICE, 10), ALICE, 0), { reason: "IllegalMove" });
    await assert.rejects(take(table(ALICE, 10), ALICE, 4), { reason: "IllegalMove" });
    await assert.rejects(take(table(ALICE, 2), ALICE, 3), { reason: "IllegalMove" });
    await assert.rejects(take(table(ALICE, 10), BOB, 1), { reason: "NotYourTurn" });
  });

  it("gives the pot to the player who takes the last stone", async () => {
    const over = await take(table(BOB, 2), BOB, 2);
    assert.deepEqual(over, table(ALICE, 0));
    assert.deepEqual(await rules.outcome(table(ALICE, 0), 2n), { over: true, shareBps: [0n, 10_000n] });
    await assert.rejects(take(table(ALICE, 0), ALICE, 1), { reason: "GameIsOver" });
  });

  it("gives the pot to the opponent if a player misses the move deadline", async () => {
    assert.deepEqual(await rules.expire(table(BOB, 5)), late(BOB, 5));
    assert.deepEqual(await rules.outcome(late(BOB, 5), 2n), { over: true, shareBps: [10_000n, 0n] });
    await assert.rejects(rules.expire(late(BOB, 5)), { reason: "GameIsOver" });
  });

  it("lets a player resign by sending an empty move, even out of turn", async () => {
    assert.deepEqual(await rules.play(table(ALICE, 21), BigInt(BOB), new Uint8Array()), late(BOB, 21));
    assert.deepEqual(await rules.outcome(late(BOB, 21), 2n), { over: true, shareBps: [10_000n, 0n] });
  });

  it("rejects malformed or unreachable game states with IllegalState", async () => {
    for (const state of [table(2, 5), table(ALICE, 22), table(BOB, 21), late(ALICE, 0), Uint8Array.of(0, 5)]) {
      await assert.rejects(rules.turn(state), { reason: "IllegalState" });
    }
  });
});
