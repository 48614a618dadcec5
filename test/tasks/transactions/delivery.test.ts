import { expect } from "chai";
import type { MessageStatus } from "../../../sdk/bridge/gatewayClient";
import { finalStatusOf } from "../../../tasks/transactions/delivery";

describe("finalStatusOf", () => {
  const answering = (status: MessageStatus) => ({ status: async () => status });

  it("returns the status of a message that has been acknowledged", async () => {
    for (const status of ["succeeded", "failed"] as const) {
      expect(await finalStatusOf(answering(status), "0x")).to.equal(status);
    }
  });

  it("returns false if the message is pending, a lagging node does not know it, or the request fails", async () => {
    const failing = { status: () => Promise.reject(new Error("502 Bad Gateway")) };
    for (const gateway of [answering("pending"), answering("unknown"), failing]) {
      expect(await finalStatusOf(gateway, "0x")).to.equal(false);
    }
  });
});
