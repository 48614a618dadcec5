import { expect } from "chai";
import { walletFailure } from "../../../web/src/chain/walletFailure";

describe("Web app: walletFailure", () => {
  const SHAPES: Readonly<Record<string, readonly unknown[]>> = {
    DECLINED: [
      { code: 4001 },
      { code: "4001" },
      { code: 5000, message: "User rejected." },
      "User canceled",
      { code: -32_603, message: "Ledger device: Condition of use not satisfied (0x6985)" },
      { code: -32_603, data: { originalError: { message: "Action cancelled by user" } } },
      { message: "用户取消了操作" },
    ],
    WALLET_BUSY: [{ code: -32_002, message: "Request already pending for origin. Please wait." }],
    // After each of these the transaction may be in a pool.
    WALLET_FAILED: [
      undefined,
      7,
      { code: "constructor" },
      new Error("canceled"),
      { code: -32_002, message: "resource unavailable" },
      "transaction rejected: already known",
      { message: "request cancelled: timeout" },
    ],
  };
  for (const [code, errors] of Object.entries(SHAPES)) {
    it(`returns ${code} for the matching wallet errors, whatever their format`, () => {
      expect(errors.filter((error) => walletFailure(error).code !== code)).to.deep.equal([]);
    });
  }

  it("shows the wallet's innermost error message, even if the error has a circular reference", () => {
    const error = { message: "Internal error", data: { message: "Enable blind signing" }, cause: {} };
    error.cause = error;
    expect(walletFailure(error).message).to.contain("“Enable blind signing”");
  });
});
