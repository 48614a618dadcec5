import { expect } from "chai";
import { AbiCoder, concat, dataLength, id, toBeHex } from "ethers";
import { artifacts } from "hardhat";
import { equipmentId } from "../../../protocol/game/assetId";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { RulesFailure, TEST_GAME_ID, testRules, type TestRules } from "../../../sdk/rules/testRules";

const NONE = new Uint8Array();
const STATE = Uint8Array.of(1);
const RETURN = "f3";
const REVERT = "fd";
const encode = (types: string[], ...values: unknown[]): string => AbiCoder.defaultAbiCoder().encode(types, values);

/** Returns rules that end every call with the given opcode and data. */
function endingWith(opcode: string, data: string): Promise<TestRules> {
  const push2 = (value: number): string => `61${toBeHex(value, 2).slice(2)}`;
  const words = data.slice(2).match(/.{1,64}/g) ?? [];
  const stores = words.map((word, at) => `7f${word.padEnd(64, "0")}${push2(32 * at)}52`);
  return testRules({ deployedBytecode: `0x${stores.join("")}${push2(dataLength(data))}5f${opcode}` });
}

async function expectFailure(call: Promise<unknown>, reason: string, value = ""): Promise<void> {
  const failure = await call.catch((error: unknown) => error);
  expect(failure).to.be.instanceOf(RulesFailure).and.include({ reason });
  expect(`${failure}`).to.contain(value);
}

describe("testRules", () => {
  it("returns the same results as the production rules runner, rulesOfCode", async () => {
    const artifact = await artifacts.readArtifact("TicTacToe");
    const rules = await testRules(artifact);
    const real = await rulesOfCode(artifact.deployedBytecode);
    const state = await rules.start(NONE, 2n);
    expect(state).to.deep.equal(await real.start(NONE, 2n));
    expect(await rules.play(state, 0n, STATE)).to.deep.equal(await real.play(state, 0n, STATE));
    expect(await rules.turn(state)).to.equal(0n);
  });

  it("reports each custom error with its arguments, even for concurrent calls", async () => {
    const rules = await testRules(await artifacts.readArtifact("TicTacToe"));
    const state = await rules.start(NONE, 2n);
    await Promise.all([
      expectFailure(rules.play(state, 1n, STATE), "NotYourTurn", "(1, 0)"),
      expectFailure(rules.play(state, 0n, Uint8Array.of(9)), "IllegalMove", "(0x09)"),
      expectFailure(rules.startWithItems(NONE, [0n, 0n]), "REVERTED"),
    ]);
  });

  it("decodes revert strings and panics, and shows any other revert data", async () => {
    const selector = (signature: string): string => id(signature).slice(0, 10);
    for (const [data, reason, value] of [
      [concat([selector("Error(string)"), encode(["string"], "no stones")]), "Error", "no stones"],
      [concat([selector("Panic(uint256)"), encode(["uint256"], 0x11)]), "Panic", "OVERFLOW"],
      [selector("Error(string)"), "REVERTED", selector("Error(string)")],
      ["0x12345678", "REVERTED", "0x12345678"],
      ["0x12", "REVERTED", "0x12"],
    ] as const) {
      await expectFailure((await endingWith(REVERT, data)).expire(STATE), reason, value);
    }
  });

  it("throws OUT_OF_GAS with the gas needed if the limit is too low, and stops an endless loop", async () => {
    const artifact = await artifacts.readArtifact("TicTacToe");
    const meter = { used: 0n };
    await (await testRules(artifact)).start(NONE, 2n, meter);
    const starved = await testRules({ ...artifact, callGas: Number(meter.used) - 1 });
    await expectFailure(starved.start(NONE, 2n), "OUT_OF_GAS", `${meter.used}`);
    await expectFailure((await testRules({ deployedBytecode: "0x5b5f56" })).turn(STATE), "OUT_OF_GAS");
  });

  it("reports which limit an input or result violates, such as INPUT_OUT_OF_RANGE or STATE_TOO_LARGE", async () => {
    const returning = (length: number) => endingWith(RETURN, encode(["bytes"], new Uint8Array(length)));
    const rules = await returning(1_024);
    expect(await rules.play(STATE, 0n, new Uint8Array(255))).to.have.lengthOf(1_024);
    await expectFailure(rules.play(STATE, 0n, new Uint8Array(256)), "INPUT_OUT_OF_RANGE");
    await expectFailure(rules.start(NONE, 17n), "INPUT_OUT_OF_RANGE");
    await expectFailure(rules.turn(STATE), "MALFORMED_RESULT");
    await expectFailure((await returning(1_025)).expire(STATE), "STATE_TOO_LARGE", "1025");
    await expectFailure((await returning(0)).expire(STATE), "MALFORMED_RESULT");
    const unfair = await endingWith(RETURN, encode(["bool", "uint256[]"], true, [5_000, 4_999]));
    await expectFailure(unfair.outcome(STATE, 2n), "MALFORMED_RESULT");
  });

  it("runs the rules under TEST_GAME_ID, so that they treat items of that game ID differently from another game's items", async () => {
    const rules = await testRules(await artifacts.readArtifact("Heist"));
    const startWith = (game: number) => rules.startWithItems(NONE, [equipmentId(game, 1), 0n]);
    expect(await startWith(TEST_GAME_ID)).not.to.deep.equal(await startWith(TEST_GAME_ID + 1));
  });
});
