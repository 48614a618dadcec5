import { expect } from "chai";
import { auditIndexer } from "../../../tools/chaos/audit/indexed";
import { Promises } from "../../../tools/chaos/site/promises";

describe("Chaos test checks: site services", () => {
  it("reports a request that a service confirmed for as long as reading its result back fails or gives the wrong value", async () => {
    const promises = new Promises();
    let coins = 0n;
    promises.add("gift", "for Ada", 5n, async () => coins);
    promises.add("upload", "of a board", "cid", () => Promise.reject(new Error("cut")));
    const unread = "upload of a board: found [Error: cut], expected [cid]";
    for (coins of [0n, 10n]) {
      expect(await promises.broken()).to.deep.equal([`gift for Ada: found [${coins}], expected [5]`, unread]);
    }
    coins = 5n;
    expect(await promises.broken()).to.deep.equal([unread]);
  });

  it("reports a kind of request that never succeeded during the run", () => {
    const promises = new Promises();
    promises.add("gift", "for Ada", 5n, async () => 5n);
    expect(promises.missing(["gift", "login"])).to.deep.equal(["no login was acknowledged"]);
  });

  it("reports indexer events that are missing, duplicated, not on chain or out of order", () => {
    const found = (indexed: string) => auditIndexer({ name: "home", actual: [..."abc"], indexed: [...indexed] }).length;
    expect(["abc", "", "ab", "ac", "abbc", "abcd", "acb"].map(found)).to.deep.equal([0, 1, 1, 1, 1, 1, 1]);
  });
});
