import { createContext, runInContext } from "node:vm";
import { expect } from "chai";
import { concat, getBytes, hexlify, toBeHex, zeroPadValue } from "ethers";
import { isAdmitted } from "../../../protocol/game/purity";
import { BigIntEvm } from "../../../sdk/rules/engine/bigIntEvm";
import { WasmEvm, type AnalyzedCode, type WebAssemblyApi } from "../../../sdk/rules/engine/wasmEvm";
import { createRulesEvm } from "../../../sdk/rules/evmRules";
import { HOSTILE_CODES } from "../../support/games/gameRules";
import { operationCount, scaled } from "../../support/operationCount";
import { Random } from "../../support/random";
import { assemble } from "../../support/assemble";
import { EvmComparison } from "../../support/rulesEvm/comparison";
import { EDGE_PROGRAMS } from "../../support/rulesEvm/edgePrograms";

const CALL_GAS = 1_000_000;
const SEED = 1;
const CALCULATIONS = (
  "ADD MUL SUB DIV SDIV MOD SMOD ADDMOD MULMOD EXP SIGNEXTEND " +
  "LT GT SLT SGT EQ ISZERO AND OR XOR NOT BYTE SHL SHR SAR"
).split(" ");
/** Stores the result of each calculation with the three words of the calldata. */
const ALL_CALCULATIONS = CALCULATIONS.map(
  (name, index) => `0x40 CALLDATALOAD 0x20 CALLDATALOAD PUSH0 CALLDATALOAD ${name} ${toBeHex(32 * index, 2)} MSTORE`,
).join(" ");
/** Digits of 32 bits at which a guess of long division, a carry or a sign may be wrong. */
const HARD_DIGITS = [0, 0, 0, 1, 2, 0x7fffffff, 0x80000000, 0x80000001, 0xfffffffe, 0xffffffff, 0xffffffff];
const DATA = Uint8Array.from({ length: 33 }, (_, at) => at + 1);

/** Returns a word of up to 8 digits, or a small number. */
function hardWord(random: Random): string {
  if (random.below(9) === 0) return toBeHex(random.below(256), 32);
  const digits = Array.from({ length: random.below(9) }, () =>
    toBeHex(random.below(6) === 0 ? random.below(2 ** 32) : random.pick(HARD_DIGITS), 4),
  );
  return zeroPadValue(concat(digits), 32);
}

describe("WasmEvm and BigIntEvm: off-chain EVMs for game rules", () => {
  describe("compared with on-chain execution", () => {
    let comparison: EvmComparison;

    before(async () => {
      comparison = await EvmComparison.create();
    });

    it("matches the result, output and gas at the limits of the stack, memory, jumps and code length", async () => {
      const hostile = HOSTILE_CODES.map(({ code }) => getBytes(code));
      for (const code of [...hostile, ...EDGE_PROGRAMS]) {
        await comparison.compare({ code, data: DATA, gas: CALL_GAS });
      }
    });

    it("matches the result, output and gas for random programs and mutated game bytecode [CLIENT-6, SDK-1]", async () => {
      const random = new Random(SEED);
      const first = comparison.runs;
      while (comparison.runs < first + operationCount(6_000)) await comparison.compareRandom(random);
      expect(Math.min(...Object.values(comparison.counts))).to.be.greaterThan(100);
    });
  });

  it("computes the same arithmetic results in both EVMs for operands that stress long division and carries", async () => {
    const wasm = await WasmEvm.create();
    const twin = new BigIntEvm();
    const random = new Random(SEED);
    const code = assemble(`${ALL_CALCULATIONS} ${toBeHex(32 * CALCULATIONS.length, 2)} PUSH0 RETURN`);
    for (let count = scaled(250, 3_000); count > 0; count--) {
      const data = concat([hardWord(random), hardWord(random), hardWord(random)]);
      const [result, expected] = [wasm, twin].map((evm) => evm.run(code, getBytes(data), CALL_GAS).output);
      expect(hexlify(result as Uint8Array), data).to.equal(hexlify(expected as Uint8Array));
    }
  });

  it("runs the right code when alternating among 40 contracts, even after rejecting an invalid one", async () => {
    const evm = await WasmEvm.create();
    const codes = Array.from({ length: 40 }, (_, index) =>
      assemble(`${toBeHex(index, 1)} PUSH0 MSTORE8 0x01 PUSH0 RETURN`),
    );
    for (const round of [codes, codes.slice(20), codes]) {
      for (const code of round) {
        expect(evm.run(code, DATA, CALL_GAS).output).to.deep.equal(Uint8Array.of(codes.indexOf(code)));
        expect(() => evm.run(assemble("0x01 TIMESTAMP"), DATA, CALL_GAS)).to.throw();
      }
    }
  });

  describe("with cached images, which hold bytecode together with its precomputed analysis", () => {
    const SLOTS = 32;
    const twin = new BigIntEvm();
    let analyzer: WasmEvm;
    let evm: WasmEvm;

    beforeEach(async () => {
      analyzer = await WasmEvm.create();
      evm = await WasmEvm.create();
    });

    function stored(code: Uint8Array): AnalyzedCode {
      const image = analyzer.imageOf(code).slice();
      return { length: code.length, readInto: (target) => target.set(image) };
    }

    /** Jumps to the offset in its calldata. What follows repeats `pattern` up to the given length of the code. */
    function jumping(pattern: string, length: number): Uint8Array {
      const head = assemble("PUSH0 CALLDATALOAD JUMP");
      const tail = assemble(pattern);
      return Uint8Array.from({ length }, (_, at) => head[at] ?? tail[(at - head.length) % tail.length]!);
    }

    const offset = (to: number): Uint8Array => getBytes(toBeHex(to, 32));

    it("fails a jump into the data of a PUSH, and allows a jump to a JUMPDEST", () => {
      const code = stored(assemble("PUSH0 CALLDATALOAD JUMP 0x5b5b JUMPDEST STOP"));
      const kinds = [4, 5, 6, 7, 8].map((to) => evm.run(code, offset(to), CALL_GAS).kind);
      expect(kinds).to.deep.equal(["failed", "failed", "returned", "failed", "failed"]);
    });

    it("matches BigIntEvm's results and gas when code of a different length reuses a cache slot", () => {
      // Each pattern has jump targets where the others have PUSH data, and its blocks cost another amount of gas.
      const patterns = ["JUMPDEST STOP", "0x5b5b JUMPDEST PUSH0 STOP", "JUMPDEST 0x5b POP PUSH0 PUSH0 REVERT"];
      const lengths = [24_576, 9, 300, 24_575, 4, 257, 8_000];
      for (const [round, length] of lengths.entries()) {
        const code = jumping(patterns[round % patterns.length]!, length);
        const targets = [0, ...lengths].flatMap((near) => [-4, -3, -2, -1, 0, 3, 4, 5, 6].map((step) => near + step));
        // Odd rounds analyze the code in place, so that both ways of loading follow each other.
        const copies = Array.from({ length: SLOTS }, () => (round % 2 === 0 ? stored(code) : code.slice()));
        for (const copy of copies) evm.run(copy, offset(0), CALL_GAS);
        for (const to of targets.filter((each) => each >= 0)) {
          const expected = twin.run(code, offset(to), CALL_GAS);
          expect(evm.run(copies[0]!, offset(to), CALL_GAS), `round ${round}, offset ${to}`).to.deep.equal(expected);
        }
      }
    });

    it("still runs every cached contract correctly after loading another image into the cache fails partway", () => {
      const codes = Array.from({ length: SLOTS }, () => stored(assemble("0x01 PUSH0 RETURN")));
      for (const code of codes) evm.run(code, DATA, CALL_GAS);
      const readInto = (image: Uint8Array): void => {
        image.fill(0xfe);
        throw new RangeError("truncated");
      };
      expect(() => evm.run({ length: 100, readInto }, DATA, CALL_GAS)).to.throw(RangeError);
      for (const code of codes) expect(evm.run(code, DATA, CALL_GAS).kind).to.equal("returned");
    });

    it("throws when creating an image of code with a forbidden opcode", () => {
      expect(() => analyzer.imageOf(assemble("0x01 TIMESTAMP"))).to.throw();
    });
  });

  it("charges the correct gas on later calls if the first call of a contract ran out of gas in the middle of a basic block", async () => {
    const evm = await WasmEvm.create();
    const code = assemble(`0x03 JUMP JUMPDEST ${"PUSH0 POP ".repeat(50)}`);
    const used = [30, 212, 211, 1_000].map((gas) => evm.run(code, new Uint8Array(), gas));
    expect(used.map(({ kind, gasUsed }) => `${kind} ${gasUsed}`)).to.deep.equal([
      "failed 30",
      "returned 212",
      "failed 211",
      "returned 212",
    ]);
  });

  it("starts each call with empty memory and no calldata left over from the previous call", async () => {
    const code = assemble("PUSH0 MLOAD 0x01 CALLDATALOAD PUSH0 MSTORE 0x20 MSTORE 0x40 PUSH0 RETURN");
    for (const evm of [await WasmEvm.create(), new BigIntEvm()]) {
      expect(evm.run(code, DATA, CALL_GAS).output).to.deep.equal(getBytes(concat([DATA.slice(1), new Uint8Array(32)])));
      expect(evm.run(code, new Uint8Array(2), CALL_GAS).output).to.deep.equal(new Uint8Array(64));
    }
  });

  it("rejects exactly the opcodes that the purity check forbids", async () => {
    for (const evm of [await WasmEvm.create(), new BigIntEvm()]) {
      for (let opcode = 0; opcode < 256; opcode++) {
        const run = (): unknown => evm.run(Uint8Array.of(0, opcode), DATA, CALL_GAS);
        if (isAdmitted(opcode)) expect(run, `${opcode}`).not.to.throw();
        else expect(run, `${opcode}`).to.throw();
      }
    }
  });

  it("throws RangeError for code above the 24,576-byte contract size limit", async () => {
    for (const evm of [await WasmEvm.create(), new BigIntEvm()]) {
      expect(() => evm.run(new Uint8Array(24_577), DATA, CALL_GAS)).to.throw(RangeError);
    }
  });

  it("falls back to BigIntEvm if the environment forbids WebAssembly", async () => {
    const forbidding = createContext({}, { codeGeneration: { wasm: false, strings: true } });
    const evm = await createRulesEvm(runInContext("WebAssembly", forbidding) as WebAssemblyApi);
    expect(evm).to.be.instanceOf(BigIntEvm);
    expect(await createRulesEvm()).to.be.instanceOf(WasmEvm);
  });
});
