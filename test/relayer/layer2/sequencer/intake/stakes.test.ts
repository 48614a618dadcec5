import { expect } from "chai";
import { ZeroAddress, toBeHex } from "ethers";
import { setImmediate as settle } from "node:timers/promises";
import { ChainStakes } from "../../../../../relayer/layer2/sequencer/intake/stakes";

const OWNER = new Uint8Array(20).fill(1);

function begin() {
  const chain = { now: 0, reads: 0, answer: toBeHex(7, 32) as string | Error };
  const call = async (): Promise<string> => {
    chain.reads += 1;
    if (chain.answer instanceof Error) throw chain.answer;
    return chain.answer;
  };
  const stakes = new ChainStakes(ZeroAddress, { call }, { monotonic: () => chain.now });
  /** The stake at a time, after the read that is due then. */
  const stakeAt = async (now: number): Promise<bigint> => {
    chain.now = now;
    await stakes.stakeOf(OWNER);
    await settle();
    return stakes.stakeOf(OWNER);
  };
  return { chain, stakes, stakeAt };
}

describe("the stakes that a sequencer knows", () => {
  it("are read once for all who ask at a time, and again after a minute", async () => {
    const { chain, stakes, stakeAt } = begin();
    expect(await Promise.all([stakes.stakeOf(OWNER), stakes.stakeOf(OWNER)])).to.deep.equal([7n, 7n]);
    chain.answer = toBeHex(9, 32);
    expect([await stakeAt(59_999), chain.reads]).to.deep.equal([7n, 1]);
    expect([await stakeAt(60_000), chain.reads]).to.deep.equal([9n, 2]);
  });

  for (const [name, failure] of Object.entries({ fail: new Error("refused"), "answer nonsense": "0x" })) {
    it(`stay while endpoints ${name}`, async () => {
      const { chain, stakeAt } = begin();
      await stakeAt(0);
      chain.answer = failure;
      expect([await stakeAt(60_000), await stakeAt(600_000), chain.reads]).to.deep.equal([7n, 7n, 3]);
    });
  }

  it("are none if the first read fails, which is repeated after five seconds", async () => {
    const { chain, stakeAt } = begin();
    chain.answer = new Error("refused");
    expect(await stakeAt(0)).to.equal(0n);
    chain.answer = toBeHex(7, 32);
    expect([await stakeAt(4_999), await stakeAt(5_000)]).to.deep.equal([0n, 7n]);
  });
});
