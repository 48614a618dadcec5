import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { rateLimited } from "../../../runtime/http/httpError";
import { systemClock } from "../../../runtime/systemClock";
import type { Holdings } from "../../../services/nostr/holdings";
import { addWearables } from "../../../services/nostr/wearables";

describe("The lookup of wearables", () => {
  it("does not fail because of another client's rate limit", async () => {
    const app = createHttpApi([], { error: () => undefined });
    const holdings: Holdings = {
      holds: async (_account, _item, caller) => caller?.id !== "192.0.2.1" || Promise.reject(rateLimited()),
      uriOf: async () => "ipfs://7",
    };
    addWearables(app, holdings, systemClock);
    const statusFor = async (remoteAddress: string): Promise<number> =>
      (await app.inject({ url: `/nostr/wearables/${ZeroAddress}/7`, remoteAddress })).statusCode;
    expect([await statusFor("192.0.2.1"), await statusFor("192.0.2.2")]).to.deep.equal([503, 200]);
  });
});
