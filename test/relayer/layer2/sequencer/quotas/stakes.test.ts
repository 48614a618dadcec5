import { expect } from "chai";
import { AbiCoder, ZeroAddress, toBeHex } from "ethers";
import { setImmediate as settle } from "node:timers/promises";
import { COS_STAKING } from "../../../../../protocol/abi/cosStaking";
import { GAME_REGISTRY } from "../../../../../protocol/abi/gameRegistry";
import { ChainStakes } from "../../../../../relayer/layer2/sequencer/quotas/stakes";

const [OWNER, ROLLUP] = [toBeHex(1, 20), toBeHex(2, 20)];

function begin() {
  const chain = { now: 0, reads: 0, response: toBeHex(7, 32) as string | Error };
  const call = async (_to: string, data: string): Promise<string> => {
    if (data === COS_STAKING.encodeFunctionData("totalStaked")) return toBeHex(100, 32);
    chain.reads += 1;
    if (chain.response instanceof Error) throw chain.response;
    return chain.response;
  };
  const stakes = new ChainStakes({ staking: ZeroAddress, rollup: ROLLUP }, { call }, { monotonic: () => chain.now });
  /** The share at a time, after the read that is due then. */
  const shareAt = (now: number): Promise<number> => {
    chain.now = now;
    return stakes.readShare(OWNER);
  };
  return { chain, stakes, shareAt };
}

describe("the stakes that a sequencer knows", () => {
  it("are read once for all who ask at a time, and again after a minute", async () => {
    const { chain, stakes, shareAt } = begin();
    expect([stakes.shareOf(OWNER), await stakes.readShare(OWNER), stakes.shareOf(OWNER)]).to.deep.equal([
      0, 0.07, 0.07,
    ]);
    chain.response = toBeHex(9, 32);
    expect([await shareAt(59_999), chain.reads]).to.deep.equal([0.07, 1]);
    expect([await shareAt(60_000), chain.reads]).to.deep.equal([0.09, 2]);
  });

  for (const [name, failure] of Object.entries({ fail: new Error("refused"), "answer nonsense": "0x" })) {
    it(`stay while endpoints ${name}`, async () => {
      const { chain, shareAt } = begin();
      await shareAt(0);
      chain.response = failure;
      expect([await shareAt(60_000), await shareAt(600_000), chain.reads]).to.deep.equal([0.07, 0.07, 3]);
    });
  }

  it("are none if the first read fails, which is repeated after five seconds", async () => {
    const { chain, shareAt } = begin();
    chain.response = new Error("refused");
    expect(await shareAt(0)).to.equal(0);
    chain.response = toBeHex(7, 32);
    expect([await shareAt(4_999), await shareAt(5_000)]).to.deep.equal([0, 0.07]);
  });

  it("include a game as soon as it is registered, and need no further read for it", async () => {
    const { chain, stakes } = begin();
    expect(await stakes.hasGame(8n)).to.equal(false);
    chain.response = toBeHex(8, 32);
    expect(await stakes.hasGame(8n)).to.equal(true);
    chain.response = new Error("refused");
    expect(await stakes.hasGame(8n)).to.equal(true);
  });

  it("include a game's developer, from the registry behind the rollup's vault", async () => {
    const developer = `0x${"ab".repeat(20)}`;
    const [coder, { outputs }] = [AbiCoder.defaultAbiCoder(), GAME_REGISTRY.getFunction("gameOf")!];
    const fields = outputs[0]?.components ?? [];
    const game = fields.map((field): unknown =>
      field.name === "developer" ? developer : coder.getDefaultValue([field])[0],
    );
    // Each contract names the one at the next address.
    const call = async (to: string): Promise<string> =>
      BigInt(to) === BigInt(ROLLUP) + 3n ? coder.encode(outputs, [game]) : toBeHex(BigInt(to) + 1n, 32);
    const stakes = new ChainStakes({ staking: ZeroAddress, rollup: ROLLUP }, { call }, { monotonic: () => 0 });
    expect(stakes.developerOf(1n)).to.equal(undefined);
    await settle();
    expect(stakes.developerOf(1n)).to.equal(developer);
  });
});
