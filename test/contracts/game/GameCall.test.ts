import { loadFixture, setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat, dataSlice, hexlify, toBeHex, type Result } from "ethers";
import { ethers } from "hardhat";
import { OUTCOMES, STATES, TURNS, bytes, encodeOutcome, encodeState, word } from "../../support/games/returnDataCases";
import { scripted } from "../../support/contracts/gamesFixture";
import { MANY_SWORDS, NEXT, Scene, joinOf, openOf } from "../../support/layer2/scene";
import type { GameCallMock, HostileGameMock } from "../../../typechain-types";
import { IGame__factory } from "../../../typechain-types";

const IGAME = IGame__factory.createInterface();
const STATE = "0x0102";
/** Address at which tests place raw bytecode. */
const CODE_AT = "0x00000000000000000000000000000000000c0de0";
const BEHAVIOUR = { Revert: 1, BurnGas: 2, ReturnBomb: 3, RevertBomb: 4, Recurse: 5, Write: 6, Echo: 7 } as const;

interface Fixture {
  readonly call: GameCallMock;
  readonly rules: HostileGameMock;
}

async function deployed(): Promise<Fixture> {
  return { call: await ethers.deployContract("GameCallMock"), rules: await ethers.deployContract("HostileGameMock") };
}

async function responding(returnData: string): Promise<Fixture> {
  const fixture = await loadFixture(deployed);
  await fixture.rules.setReturnData(returnData);
  return fixture;
}

/** Converts nested results to arrays. */
const plain = (result: unknown): unknown => (result as Result).toArray(true);

/** Answers of all five functions, as values. */
async function all({ call }: Fixture, rules: string): Promise<unknown[]> {
  return [
    await call.start(rules, "0x", 2),
    await call.play(rules, STATE, 0, "0x"),
    await call.turn(rules, STATE),
    await call.expire(rules, STATE),
    await call.outcome(rules, STATE, 2),
  ].map(plain);
}

const FAILURES = [
  [false, "0x"],
  [false, "0x"],
  [false, 0n],
  [false, "0x"],
  [false, false, []],
];

describe("GameCall (calls to untrusted game rules)", () => {
  for (const { title, returnData, state } of STATES) {
    it(`${state === undefined ? "rejects" : "accepts"} this return data from the state-returning functions (start, play, expire): ${title}`, async () => {
      const { call, rules } = await responding(returnData);
      const expected = state === undefined ? [false, "0x"] : [true, state];
      expect(await call.start(rules, "0x", 2)).to.deep.equal(expected);
      expect(await call.play(rules, STATE, 0, "0x")).to.deep.equal(expected);
      expect(await call.expire(rules, STATE)).to.deep.equal(expected);
    });
  }

  for (const { title, returnData, player } of TURNS) {
    it(`${player === undefined ? "rejects" : "accepts"} this return data from turn(), which names the next player: ${title}`, async () => {
      const { call, rules } = await responding(returnData);
      expect(await call.turn(rules, STATE)).to.deep.equal(player === undefined ? [false, 0n] : [true, player]);
    });
  }

  for (const { title, returnData, players, outcome } of OUTCOMES) {
    it(`${outcome === undefined ? "rejects" : "accepts"} this return data from outcome(), which divides the pot: ${title}`, async () => {
      const { call, rules } = await responding(returnData);
      const expected = outcome === undefined ? [false, false, []] : [true, outcome.over, outcome.shareBps];
      expect(plain(await call.outcome(rules, STATE, players))).to.deep.equal(expected);
    });
  }

  for (const [behaviour, title] of [
    ["Revert", "reverts"],
    ["BurnGas", "burns all gas"],
    ["ReturnBomb", "returns oversized data"],
    ["RevertBomb", "reverts with oversized data"],
    ["Write", "writes to storage"],
  ] as const) {
    it(`reports a failed call for all five game functions if the rules contract ${title}`, async () => {
      const fixture = await responding(encodeState(bytes(5)));
      await fixture.rules.setBehaviour(BEHAVIOUR[behaviour]);
      expect(await all(fixture, await fixture.rules.getAddress())).to.deep.equal(FAILURES);
    });
  }

  it("reports a failed call if the rules address has no code", async () => {
    const fixture = await loadFixture(deployed);
    expect(await all(fixture, "0x00000000000000000000000000000000000e0a00")).to.deep.equal(FAILURES);
  });

  it("returns the result of a rules contract that calls itself recursively as deep as its gas allows", async () => {
    const { call, rules } = await responding(encodeState(bytes(5)));
    await rules.setBehaviour(BEHAVIOUR.Recurse);
    expect(await call.expire(rules, STATE)).to.deep.equal([true, bytes(5)]);
  });

  it("sends the rules contract the same calldata as standard ABI encoding", async () => {
    const { call, rules } = await responding("0x");
    await rules.setBehaviour(BEHAVIOUR.Echo);
    const setup = bytes(33);
    const state = bytes(256);
    const move = bytes(7);
    expect(await call.start(rules, setup, 3)).to.deep.equal([true, IGAME.encodeFunctionData("start", [setup, 3])]);
    const play = IGAME.encodeFunctionData("play", [state, 2, move]);
    expect(await call.play(rules, state, 2, move)).to.deep.equal([true, play]);
    expect(await call.expire(rules, state)).to.deep.equal([true, IGAME.encodeFunctionData("expire", [state])]);
  });

  it("passes each player's item to the rules when a table that allows items starts", async () => {
    const scene = await Scene.open();
    await scene.apply(openOf({ allowsItems: 1, setup: Uint8Array.of(0, 0) }), joinOf({ item: MANY_SWORDS }));
    expect(hexlify(scene.leaf(NEXT, "Session").state)).to.equal(scripted("nothing", "nothing", [0, 7]));
  });

  it("passes the given game state to the rules' turn and outcome functions", async () => {
    const { call } = await loadFixture(deployed);
    // The state's first word, at offset 68 of the calldata: CALLDATALOAD(68), as one word or as the second share.
    await setCode(CODE_AT, "0x6044355f5260205ff3");
    expect(await call.turn(CODE_AT, word(77))).to.deep.equal([true, 77n]);
    await setCode(CODE_AT, "0x60406020526002604052604435608052" + "60a05ff3");
    const outcome = await call.outcome(CODE_AT, word(78), 2);
    expect(plain(outcome)).to.deep.equal([true, false, [0n, 78n]]);
  });

  it("keeps a returned state intact when memory is allocated after it", async () => {
    for (const length of [1, 32, 33]) {
      const { call, rules } = await responding(encodeState(bytes(length)));
      expect(await call.twice(rules, STATE)).to.deep.equal([bytes(length), bytes(length)]);
    }
  });

  it("reverts with NotEnoughGas, which reports the remaining gas, unless the gas limit plus 30,000 gas is left", async () => {
    const { call, rules } = await responding(encodeState(bytes(5)));
    const required = 1_030_000n;
    const expire = (gasLimit: bigint) => call.expire(rules, STATE, { gasLimit });
    let gasBeforeCheck = 0n;
    await expect(expire(required))
      .to.be.revertedWithCustomError(call, "NotEnoughGas")
      .withArgs((left: bigint) => {
        gasBeforeCheck = required - left;
        return gasBeforeCheck > 0n;
      }, required);
    await expect(expire(gasBeforeCheck + required - 1n))
      .to.be.revertedWithCustomError(call, "NotEnoughGas")
      .withArgs(required - 1n, required);
    expect(await expire(gasBeforeCheck + required)).to.deep.equal([true, bytes(5)]);
  });

  describe("input limits", () => {
    /** Rules that accept everything. */
    const willing = (): Promise<Fixture> => responding(encodeState(bytes(5)));

    it("accepts a setup of 256 bytes, and rejects a longer one", async () => {
      const { call, rules } = await willing();
      expect(await call.start(rules, bytes(256), 2)).to.deep.equal([true, bytes(5)]);
      expect(await call.start(rules, bytes(257), 2)).to.deep.equal([false, "0x"]);
    });

    it("rejects a start with zero or more than 16 players", async () => {
      const { call, rules } = await willing();
      for (const players of [1, 16]) {
        expect(await call.start(rules, "0x", players)).to.deep.equal([true, bytes(5)]);
      }
      for (const players of [0n, 17n, (1n << 256n) - 1n]) {
        expect(await call.start(rules, "0x", players)).to.deep.equal([false, "0x"]);
      }
    });

    it("accepts a move of 256 bytes, and rejects a longer one", async () => {
      const { call, rules } = await willing();
      expect(await call.play(rules, STATE, 0, bytes(256))).to.deep.equal([true, bytes(5)]);
      expect(await call.play(rules, STATE, 0, bytes(257))).to.deep.equal([false, "0x"]);
    });

    for (const length of [0, 1_025]) {
      it(`rejects a game state of ${length} bytes`, async () => {
        const { call, rules } = await willing();
        const state = bytes(length);
        expect(await call.play(rules, state, 0, "0x")).to.deep.equal([false, "0x"]);
        expect(await call.expire(rules, state)).to.deep.equal([false, "0x"]);
        await rules.setReturnData(word(1));
        expect(await call.turn(rules, state)).to.deep.equal([false, 0n]);
        await rules.setReturnData(encodeOutcome(1, [4_000, 6_000]));
        expect(plain(await call.outcome(rules, state, 2))).to.deep.equal([false, false, []]);
      });
    }

    it("accepts a game state of 1,024 bytes", async () => {
      const { call, rules } = await willing();
      const state = bytes(1_024);
      expect(await call.play(rules, state, 0, "0x")).to.deep.equal([true, bytes(5)]);
      expect(await call.expire(rules, state)).to.deep.equal([true, bytes(5)]);
      await rules.setReturnData(word(1));
      expect(await call.turn(rules, state)).to.deep.equal([true, 1n]);
      await rules.setReturnData(encodeOutcome(1, [4_000, 6_000]));
      expect(plain(await call.outcome(rules, state, 2))).to.deep.equal([true, true, [4_000n, 6_000n]]);
    });
  });

  describe("gas forwarding [gas]", () => {
    /** Code that answers with one word after it touched the last of `words` words of memory. */
    const touch = (words: number): string => concat(["0x62", toBeHex((words - 1) * 32, 3), "0x515f5260205ff3"]);
    /** Gas of `touch`: 16 for its opcodes, plus memory. */
    const gasOfTouch = (words: number): number => 16 + 3 * words + Math.floor((words * words) / 512);
    const maxWords = ((): number => {
      let words = 1;
      while (gasOfTouch(words + 1) <= 1_000_000) ++words;
      return words;
    })();

    it("gives the rules contract exactly 1,000,000 gas, however much the transaction has", async () => {
      const { call } = await loadFixture(deployed);
      // GAS PUSH0 MSTORE PUSH1 32 PUSH0 RETURN: the opcode itself costs 2.
      await setCode(CODE_AT, "0x5a5f5260205ff3");
      expect(await call.turn(CODE_AT, STATE)).to.deep.equal([true, 999_998n]);
      expect(await call.turn(CODE_AT, STATE, { gasLimit: 10_000_000 })).to.deep.equal([true, 999_998n]);
    });

    it("does not spend gas on copying oversized return data from the rules contract", async () => {
      const { call } = await loadFixture(deployed);
      // Returns as much memory as its gas can buy: a copy would cost the caller the same again.
      await setCode(CODE_AT, concat(["0x62", toBeHex((maxWords - 1) * 32, 3), "0x5ff3"]));
      expect(await call.expire(CODE_AT, STATE, { gasLimit: 1_100_000 })).to.deep.equal([false, "0x"]);
    });

    it("reverts with NotEnoughGas, instead of reporting a failed call, if it cannot give the rules contract its full gas limit", async () => {
      const { call } = await loadFixture(deployed);
      await setCode(CODE_AT, touch(maxWords + 1));
      expect(await call.turn(CODE_AT, STATE)).to.deep.equal([false, 0n]);
      await setCode(CODE_AT, touch(maxWords));
      expect(await call.turn(CODE_AT, STATE)).to.deep.equal([true, 0n]);

      const input = call.interface.encodeFunctionData("turn", [CODE_AT, STATE]);
      const to = await call.getAddress();
      const seen = { reverted: 0, taken: 0 };
      for (let gas = 1_020_000; gas < 1_070_000; gas += 250) {
        try {
          const returnData = await ethers.provider.call({ to, data: input, gasLimit: gas });
          expect(dataSlice(returnData, 0, 32), `with ${gas} gas`).to.equal(word(1));
          ++seen.taken;
        } catch (error) {
          const { data } = error as { data?: string };
          expect(data, `with ${gas} gas: ${String(error)}`).to.be.a("string");
          const parsed = call.interface.parseError(data ?? "0x");
          expect(parsed?.name).to.equal("NotEnoughGas");
          expect(parsed?.args[1]).to.equal(1_030_000n);
          ++seen.reverted;
        }
      }
      expect(seen.reverted).to.be.greaterThan(10);
      expect(seen.taken).to.be.greaterThan(10);
    });
  });
});
