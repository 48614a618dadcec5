import { expect } from "chai";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";

describe("EvmRules: gas metering", () => {
  it("adds up the gas of all rules calls, even those that return invalid data", async () => {
    // PUSH0 PUSH0 KECCAK256 POP STOP: 36 gas, and no valid answer.
    const rules = new EvmRules(await createRulesEvm(), Uint8Array.of(0x5f, 0x5f, 0x20, 0x50, 0x00));
    const meter = { used: 0n };
    const state = Uint8Array.of(1);
    expect(await rules.play(state, 0n, state, meter)).to.equal(undefined);
    await rules.outcome(state, 2n, meter);
    expect(meter.used).to.equal(72n);
  });
});
