import { expect } from "chai";
import type { Session } from "../../tasks/session";
import { submitUnlessReverting } from "../../tasks/transactions/submit";
import { errorMessageOf } from "./support";

/** Submits a call through an endpoint whose simulation fails with `error`. */
function submitFailingWith(error: Error): Promise<unknown> {
  const session = {
    hre: {},
    network: "bsc",
    signer: async () => ({ address: "0x" }),
    sender: async () => ({}),
    fees: async () => ({ gasPrice: 0n }),
    provider: { getBalance: async () => 0n, call: () => Promise.reject(error) },
  };
  return submitUnlessReverting(session as unknown as Session, "Pay", { to: "0x", data: "0x" });
}

describe("submitUnlessReverting", () => {
  it("returns the reason if the call reverts or runs out of gas", async () => {
    for (const reason of ["execution reverted", "out of gas"]) {
      expect(await submitFailingWith(new Error(reason))).to.deep.equal({ revert: reason });
    }
  });

  it("throws if the connection is lost", async () => {
    const error = Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" });
    expect(await errorMessageOf(submitFailingWith(error))).to.contain("Lost the connection");
  });

  it("throws if the sender has insufficient funds", async () => {
    const error = new Error("insufficient funds for gas * price + value");
    expect(await errorMessageOf(submitFailingWith(error))).to.contain("insufficient funds");
  });

  it("throws if the endpoint limits the request rate", async () => {
    const error = new Error("limit exceeded");
    expect(await submitFailingWith(error).catch((thrown: unknown) => thrown)).to.equal(error);
  });
});
