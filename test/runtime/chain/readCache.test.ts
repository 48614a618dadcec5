import { expect } from "chai";
import { ReadCache } from "../../../runtime/chain/readCache";
import { rateLimited } from "../../../runtime/http/httpError";

describe("ReadCache", () => {
  it("fails all concurrent reads of a key on an RPC error, but only the first caller's read on that caller's rate limit error", async () => {
    const outcomes = async (error: Error): Promise<string[]> => {
      const cache = new ReadCache<number>(1_000, { monotonic: () => 0 });
      const reads = [cache.get("key", () => Promise.reject(error)), cache.get("key", async () => 1)];
      return (await Promise.allSettled(reads)).map(({ status }) => status);
    };
    expect(await outcomes(new Error("unavailable"))).to.deep.equal(["rejected", "rejected"]);
    expect(await outcomes(rateLimited())).to.deep.equal(["rejected", "fulfilled"]);
  });
});
