import { expect } from "chai";
import { getBytes, keccak256 } from "ethers";
import { isAdmitted } from "../../protocol/game/purity";
import { BigIntEvm } from "../../sdk/rules/engine/bigIntEvm";
import type { RulesEvm } from "../../sdk/rules/engine/rulesEvm";
import { WasmEvm } from "../../sdk/rules/engine/wasmEvm";
import vectors from "./3.0.0/ledger/rulesEvm.json";

const FROZEN =
  "The off-chain EVM is part of the rollup's frozen state transition, and a difference of one unit of gas can make " +
  "an honest batch invalid. It must behave as in 3.0.0, even if Hardhat's EVM has changed";

const ENGINES: Readonly<Record<string, () => Promise<RulesEvm>>> = {
  WasmEvm: () => WasmEvm.create(),
  BigIntEvm: async () => new BigIntEvm(),
};

describe("The off-chain EVM of 3.0.0", () => {
  it("admits the same opcodes", () => {
    const opcodes = Array.from({ length: 256 }, (_, opcode) => opcode).filter((opcode) => isAdmitted(opcode));
    expect(opcodes, FROZEN).to.deep.equal([...getBytes(vectors.opcodes)]);
  });

  for (const [name, create] of Object.entries(ENGINES)) {
    it(`has the same results and gas in ${name}, for every opcode and at the limits of memory and jumps`, async () => {
      const evm = await create();
      for (const { code, data, gas, ...expected } of vectors.calls) {
        const { kind, gasUsed, output } = evm.run(getBytes(code), getBytes(data), gas);
        const outputHash = keccak256(output).slice(0, expected.outputHash.length);
        expect({ kind, gasUsed, outputHash }, `${FROZEN}. Code ${code}`).to.deep.equal(expected);
      }
    });
  }
});
