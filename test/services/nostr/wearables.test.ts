import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { rateLimited } from "../../../runtime/http/httpError";
import { systemClock } from "../../../runtime/systemClock";
import type { Holdings } from "../../../services/nostr/holdings";
import { addWearables } from "../../../services/nostr/wearables";
import { until } from "../../support/until";

describe("Nostr relay: wearable item lookup route", () => {
  it("responds with 200 to one client after another client's lookup of the same item was rate-limited", async () => {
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

  it("makes at most 50 lookups for one client's 100 concurrent requests if every lookup fails with a rate limit error", async () => {
    const app = createHttpApi([], { error: () => undefined });
    const requests = 100;
    let arrived = 0;
    let lookups = 0;
    app.addHook("preHandler", (_request, _reply, done) => {
      arrived++;
      done();
    });
    const holds = async (): Promise<boolean> => {
      lookups++;
      await until("all requests have arrived", () => arrived >= requests);
      throw rateLimited();
    };
    addWearables(app, { holds, uriOf: async () => "" }, { ...systemClock, now: () => 0, monotonic: () => 0 });
    await Promise.all(Array.from({ length: requests }, () => app.inject(`/nostr/wearables/${ZeroAddress}/7`)));
    expect(lookups).to.be.within(2, requests / 2);
  });
});
