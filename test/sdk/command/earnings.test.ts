import { expect } from "chai";
import { parseEther } from "ethers";
import { CommandError } from "../../../sdk/command/commandError";
import { payOut } from "../../../sdk/command/earnings";
import type { Income } from "../../../sdk/command/income";
import { SdkError } from "../../../sdk/errors";
import { errorOf } from "../../support/expectError";

const RUN = { to: "0x01", symbol: "BNB", minWei: 10n, say: () => undefined };
const FAILING: Income = {
  stage: "available",
  fees: 50n,
  advance: () => Promise.reject(new SdkError("CHAIN_REVERTED")),
};

describe("cos-gamenet earnings", () => {
  it("collects only earnings that are due and worth the gas, and continues after one step fails", async () => {
    const advanced: bigint[] = [];
    const income = (stage: Income["stage"], fees: bigint): Income => ({
      stage,
      fees,
      advance: async () => void advanced.push(fees),
    });
    const incomes = [
      FAILING,
      income("available", 9n),
      income("available", 10n),
      income("waiting", 20n),
      income("layer2", 30n),
    ];
    const readCredits = async () => [income("available", 40n)];
    await errorOf(payOut(incomes, readCredits, RUN), CommandError);
    expect(advanced).to.deep.equal([10n, 30n, 40n]);
  });

  it("takes no further step after one whose outcome is unknown", async () => {
    const lost: Income = { ...FAILING, advance: () => Promise.reject(new SdkError("SEQUENCER_UNAVAILABLE")) };
    const readCredits = () => Promise.reject(new Error("The run went on."));
    expect((await errorOf(payOut([lost], readCredits, RUN), SdkError)).code).to.equal("SEQUENCER_UNAVAILABLE");
  });

  it("ends with a total that includes royalties, counts claimed fees once and leaves out failed steps", async () => {
    const sales = parseEther("4");
    const fees = parseEther("2");
    const royalties = parseEther("1");
    let owed = 0n;
    const sale: Income = { stage: "available", sales, advance: async (to) => ({ to, wei: sales }) };
    // Claiming a market's withdrawal pays the royalties, but only credits the fees.
    const market: Income = {
      stage: "available",
      fees,
      royalties,
      async advance(to) {
        owed += fees;
        return { to, wei: royalties };
      },
    };
    const readCredits = async (): Promise<Income[]> => [
      { stage: "available", fees: owed, advance: async (to) => ({ to, wei: owed }) },
    ];
    const lines: string[] = [];
    const say = (line: string): void => void lines.push(line);
    await errorOf(payOut([sale, FAILING, market], readCredits, { ...RUN, say }), CommandError);
    expect(lines.map((line) => /\S+ BNB/.exec(line)?.[0])).to.deep.equal(["4.0 BNB", "1.0 BNB", "2.0 BNB", "7.0 BNB"]);
  });
});
