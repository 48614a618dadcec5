import { expect } from "chai";
import hre from "hardhat";
import { TRIAL_MAX_GAS_PRICE } from "../../deploy/trial/trialParameters";
import { skipConfirmationIfCheap } from "../../tasks/apps/echo/skipConfirmation";
import { openSession, type Session } from "../../tasks/session";
import { TaskError } from "../../tasks/taskError";
import { submit } from "../../tasks/transactions/submit";
import { errorOf } from "../support/expectError";

const DECLINED = new TaskError("The user declined.");
const HIGH_PRICE = 1_000n * TRIAL_MAX_GAS_PRICE;

describe("skipConfirmationIfCheap", () => {
  /** Sends a transaction for a user who declines every prompt. The endpoint suggests `firstPrice` only once. */
  async function send(firstPrice: bigint) {
    await hre.network.provider.send("hardhat_setNextBlockBaseFeePerGas", ["0x0"]);
    const prices = [firstPrice];
    const declining: Session = {
      ...(await openSession(hre, { quiet: true })),
      fees: async () => ({ gasPrice: prices.shift() ?? HIGH_PRICE }),
      confirm: () => Promise.reject(DECLINED),
    };
    const session = await skipConfirmationIfCheap(declining);
    return submit(session, "Send", { to: (await session.signer()).address, data: "0x" });
  }

  it("sends without asking at the trial's maximum price, even if the endpoint then raises its price", async () => {
    expect((await send(TRIAL_MAX_GAS_PRICE)).gasPrice).to.equal(TRIAL_MAX_GAS_PRICE);
  });

  it("asks for confirmation at a higher price", async () => {
    expect(await errorOf(send(TRIAL_MAX_GAS_PRICE + 1n), TaskError)).to.equal(DECLINED);
  });
});
