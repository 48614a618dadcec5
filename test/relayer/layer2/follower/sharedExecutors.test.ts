import { expect } from "chai";
import type { RulesCall } from "../../../../protocol/layer2/transition/rulesCall";
import { sharedExecutors, type SharedExecutors } from "../../../../relayer/layer2/follower/sharedExecutors";

const GAME = { rules: new Uint8Array(20).fill(1), callGas: 1_000_000 };
const MOVE = { ...GAME, call: "play", state: Uint8Array.of(1, 2), player: 0, move: Uint8Array.of(3) } as const;
const START = { ...GAME, call: "start", setup: new Uint8Array(), players: 2, items: [1n, 23n] } as const;
const REJECTED = Uint8Array.of(0);
const GAS_USED = 200_000;

/** Rules that answer with the number of their run, and use `GAS_USED` gas, or all that a call has. */
function countingRules(): SharedExecutors {
  let runs = 0;
  return sharedExecutors({
    execute: async (call, meter) => {
      runs += 1;
      if (meter !== undefined) meter.used += BigInt(Math.min(GAS_USED, call.callGas));
      return call.call === "play" && call.move === REJECTED ? undefined : { state: Uint8Array.of(runs) };
    },
  });
}

const ofRun = (run: number): unknown => ({ state: Uint8Array.of(run) });

describe("sharedExecutors: game rules results cached between the sequencer and its follower", () => {
  it("serves the follower an expensive call's result from the cache, comparing the input bytes by value", async () => {
    const { ofSequencer, ofFollower } = countingRules();
    await ofSequencer.execute(MOVE);
    expect(await ofFollower.execute({ ...MOVE, state: Buffer.from(MOVE.state) })).to.deep.equal(ofRun(1));
  });

  it("reuses a result for a call with a lower gas limit only if that limit covers the gas used [WORK-3]", async () => {
    const { ofSequencer, ofFollower } = countingRules();
    await ofSequencer.execute(MOVE);
    expect(await ofFollower.execute({ ...MOVE, callGas: GAS_USED })).to.deep.equal(ofRun(1));
    expect(await ofFollower.execute({ ...MOVE, callGas: GAS_USED - 1 })).to.deep.equal(ofRun(2));
  });

  it("does not reuse a result for a call that differs in any field other than the gas limit", async () => {
    const { ofSequencer, ofFollower } = countingRules();
    await ofSequencer.execute(MOVE);
    await ofSequencer.execute(START);
    const others: RulesCall[] = [
      { ...MOVE, rules: new Uint8Array(20).fill(2) },
      { ...MOVE, player: 1 },
      { ...MOVE, move: Uint8Array.of(4) },
      { ...MOVE, state: Uint8Array.of(1), move: Uint8Array.of(2, 3) },
      { ...GAME, call: "expire", state: MOVE.state },
      { ...START, items: [12n, 3n] },
    ];
    for (const [i, call] of others.entries()) expect(await ofFollower.execute(call)).to.deep.equal(ofRun(3 + i));
  });

  it("charges the gas meter for a cached result, so that a repeated move costs its sender as much as the first", async () => {
    const { ofSequencer, ofFollower } = countingRules();
    const meter = { used: 0n };
    for (const rules of [ofSequencer, ofSequencer, ofFollower]) await rules.execute(MOVE, meter);
    expect(meter.used).to.equal(3 * GAS_USED);
  });

  it("evicts a cached result after 2,048 other expensive calls, not counting calls that are rejected or use little gas", async () => {
    const { ofSequencer, ofFollower } = countingRules();
    const submit = async (changed: Partial<RulesCall>): Promise<void> => {
      for (let player = 1; player <= 2_048; player++) {
        await ofSequencer.execute({ ...MOVE, player, ...changed } as RulesCall);
      }
    };
    await ofSequencer.execute(MOVE);
    await submit({ move: REJECTED });
    await submit({ callGas: 99_999 });
    expect(await ofFollower.execute(MOVE)).to.deep.equal(ofRun(1));
    await submit({});
    expect(await ofFollower.execute(MOVE)).to.deep.equal(ofRun(2 + 3 * 2_048));
  });
});
