import { expect } from "chai";
import { SourceLimit } from "../../../../../relayer/layer2/sequencer/quotas/source";

describe("SourceLimit: the sequencer's rate limit per client", () => {
  it("limits each client, each IP address and the total, but gives seated players independent limits [SEAT-2]", () => {
    const rates = { perSecond: 1, burst: 4, clientsPerAddress: 2 };
    const limit = new SourceLimit(rates, { monotonic: () => 0 }, { perSecond: 1, burst: 10 });
    const allowed = (id: string, address: string): number =>
      Array.from({ length: 20 }, () => limit.allows({ id, address })).filter(Boolean).length;
    expect(["school", "client:a", "client:b"].map((id) => allowed(id, "school"))).to.deep.equal([4, 4, 0]);
    expect(allowed("client:c", "elsewhere")).to.equal(2);
    expect(["seat:1/a", "seat:1/b"].map((id) => allowed(id, "school"))).to.deep.equal([4, 4]);
  });
});
