import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat, dataLength, toBeHex } from "ethers";
import hre, { ethers } from "hardhat";
import { LIVE_CALL_GAS } from "../../../protocol/game/live";
import { opcodeName } from "../../../protocol/game/opcodes";
import { isAdmitted } from "../../../protocol/game/purity";
import { likelyCause, metadataOffset } from "../../../protocol/game/purityCause";
import { errorMessageOf } from "../support";
import { deployFurnace } from "../../support/games/furnace";

const CODE_AT = "0x0000000000000000000000000000000000001003";
/** Metadata that the compiler appends: a map of its version, and two bytes of length. */
const METADATA = "0xa164736f6c634300081e000a";

const check = (rules: string): Promise<unknown> => hre.run("game:check", { rules, noCompile: true, quiet: true });

describe("game:check [gas]", () => {
  it("accepts a game's rules given by contract name or by deployed address, and returns the code size", async () => {
    const rules = await ethers.deployContract("TicTacToe");
    const size = dataLength(await ethers.provider.getCode(rules));
    expect(await check("TicTacToe")).to.equal(size);
    expect(await check(await rules.getAddress())).to.equal(size);
  });

  it("rejects a --call-gas limit below 1.5 times the gas that a trial game uses", async () => {
    const { address: rules, gas } = await deployFurnace(5);
    const withGas = (callGas: number) => hre.run("game:check", { rules, callGas: `${callGas}`, quiet: true });
    const minGas = Math.ceil(1.5 * gas);
    await withGas(minGas);
    expect(await errorMessageOf(withGas(minGas - 1))).to.contain(`${gas}`);
  });

  it("rejects a --call-gas limit below LIVE_CALL_GAS for a real-time game", async () => {
    const args = { rules: "LiveGameMock", noCompile: true, quiet: true };
    await hre.run("game:check", args);
    const tooLow = hre.run("game:check", { ...args, callGas: `${LIVE_CALL_GAS - 1}` });
    expect(await errorMessageOf(tooLow)).to.contain(`${LIVE_CALL_GAS}`);
  });

  it("rejects rules that accept a move after the game has ended, and accepts the sample games", async () => {
    expect(await errorMessageOf(check("ForgetfulGameMock"))).to.contain("move 0x01 of player 1 in the state 0x0103");
    for (const sample of ["RockPaperScissors", "LiarsDice"]) await check(sample);
  });

  it("reports a forbidden opcode with its offset and likely cause", async () => {
    await setCode(CODE_AT, "0x5b33");
    expect(await errorMessageOf(check(CODE_AT)))
      .to.contain("CALLER (0x33) at offset 1")
      .and.contain("msg.sender");
    await setCode(CODE_AT, "0x6033425b");
    expect(await errorMessageOf(check(CODE_AT)))
      .to.contain("TIMESTAMP (0x42) at offset 2")
      .and.contain("expire");
    await setCode(CODE_AT, "0x5b0c");
    expect(await errorMessageOf(check(CODE_AT))).to.contain("UNKNOWN (0x0c) at offset 1");
  });

  it("suggests disabling appendCBOR only if the forbidden opcode is in the compiler's metadata", async () => {
    const rules = await ethers.deployContract("TicTacToe");
    const code = await ethers.provider.getCode(rules);
    await setCode(CODE_AT, concat([code, METADATA]));
    expect(await errorMessageOf(check(CODE_AT)))
      .to.contain(`LOG1 (0xa1) at offset ${dataLength(code)}`)
      .and.contain("appendCBOR");
    await setCode(CODE_AT, concat(["0x33", code, METADATA]));
    expect(await errorMessageOf(check(CODE_AT)))
      .to.contain("CALLER")
      .and.not.contain("appendCBOR");
  });

  it("rejects an address without code, and a malformed address", async () => {
    await setCode(CODE_AT, "0x");
    expect(await errorMessageOf(check(CODE_AT))).to.contain("no code");
    expect(await errorMessageOf(check("0x1234"))).to.contain("not an address");
  });

  it("rejects an unknown contract name, a contract that does not implement IGame, and an interface", async () => {
    expect(await errorMessageOf(check("NoSuchGame"))).to.contain("NoSuchGame");
    expect(await errorMessageOf(check("COSToken"))).to.contain("start(bytes,uint256)");
    expect(await errorMessageOf(check("IGame"))).to.contain("no code");
  });
});

describe("likelyCause (hints for forbidden opcodes in game rules)", () => {
  it("returns a specific hint for every forbidden opcode", () => {
    for (let opcode = 0; opcode < 256; ++opcode) {
      if (isAdmitted(opcode) || opcodeName(opcode) === undefined) continue;
      expect(likelyCause(Uint8Array.of(0x5b, opcode), 1, opcode), opcodeName(opcode)).to.not.contain(
        "not allowed to use",
      );
    }
  });

  it("recognizes an EIP-7702 delegation only at the start of the code", () => {
    expect(likelyCause(Uint8Array.of(0xef, 1, 0), 0, 0xef)).to.contain("EIP-7702");
    expect(likelyCause(Uint8Array.of(0x5b, 0xef), 1, 0xef)).to.not.contain("EIP-7702");
  });

  it("finds the offset of compiler metadata, and finds none in code without valid metadata", () => {
    expect(metadataOffset(ethers.getBytes(concat(["0x5b5b", METADATA])))).to.equal(2);
    for (const code of ["0x", "0x5b", "0x5b5b", "0x5bffff", "0xa100", concat(["0xa1", toBeHex(0, 2), "0x0003"])]) {
      expect(metadataOffset(ethers.getBytes(code)), code).to.equal(undefined);
    }
  });
});

describe("game:new", () => {
  const scaffold = (name: string): Promise<unknown> => hre.run("game:new", { name, quiet: true });

  it("rejects a --name that is not a valid contract name or is already in use", async () => {
    for (const name of ["", "chess", "A", "Connect-Four", "../Chess", "1Chess", "A".repeat(65)]) {
      expect(await errorMessageOf(scaffold(name)), name).to.contain("--name");
    }
    expect(await errorMessageOf(scaffold("TicTacToe"))).to.contain("TicTacToe");
  });
});
