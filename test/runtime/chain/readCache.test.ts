import { expect } from "chai";
import { ReadCache } from "../../../runtime/chain/readCache";
import { rateLimited } from "../../../runtime/http/httpError";

describe("ReadCache", () => {
  it("shares an RPC failure among concurrent reads of a key, but not one client's rate limit error", async () => {
    const outcomes = async (error: Error): Promise<string[]> => {
      const cache = new ReadCache<number>(1_000, { monotonic: () => 0 });
      const reads = [cache.get("key", () => Promise.reject(error)), cache.get("key", async () => 1)];
      return (await Promise.allSettled(reads)).map(({ status }) => status);
    };
    expect(await outcomes(new Error("unavailable"))).to.deep.equal(["rejected", "rejected"]);
    expect(await outcomes(rateLimited())).to.deep.equal(["rejected", "fulfilled"]);
  });
});
