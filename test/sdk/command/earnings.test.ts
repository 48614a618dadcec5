import { expect } from "chai";
import { advanceAll } from "../../../sdk/command/earnings";
import type { Income } from "../../../sdk/command/income";

describe("cos-gamenet earnings", () => {
  it("collects only earnings that are due and worth the gas, and continues after one step fails", async () => {
    const advanced: bigint[] = [];
    const income = (stage: Income["stage"], fees: bigint): Income => ({
      stage,
      fees,
      advance: async () => void advanced.push(fees),
    });
    const failing = { ...income("available", 50n), advance: () => Promise.reject(new Error("reverted")) };
    const incomes = [
      failing,
      income("available", 9n),
      income("available", 10n),
      income("waiting", 20n),
      income("layer2", 30n),
    ];
    const failures = await advanceAll(incomes, { to: "0x", symbol: "BNB", minWei: 10n, say: () => undefined });
    expect([advanced, failures.length]).to.deep.equal([[10n, 30n], 1]);
  });
});
