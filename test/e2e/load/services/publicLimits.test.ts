import { expect } from "chai";
import { RPC_BURST_SECONDS, RPC_PERCENT } from "../../../../runtime/chain/endpoints/visitorRpc";
import type { Closable } from "../../../../runtime/lifecycle";
import { sharedEndpointWarnings } from "../../../../services/supervisor/config/visitorProviders";
import { FLOODS, startSite, times } from "../../../support/scenes/publicSite";

describe("Site: RPC limits under load", () => {
  const closables: Closable[] = [];
  afterEach(async () => {
    for (const { close } of closables.splice(0)) await close();
  });

  it("sends RPC calls caused by visitors only to a separate RPC URL, and keeps each service within its share of the rate limit [WEB-4]", async () => {
    const totalCallsPerSecond = 20;
    const began = performance.now();
    const started = await startSite(closables, { web: { totalCallsPerSecond } });
    const { calls, from, site } = started;
    for (const [service, floodOf] of Object.entries(FLOODS)) {
      const perSecond = (totalCallsPerSecond * RPC_PERCENT[service as keyof typeof RPC_PERCENT]) / 100;
      const ask = floodOf(started);
      const before = calls.visitors;
      await Promise.all(times(160, (n) => ask(from(n % 20, n), n)));
      const share = perSecond * (RPC_BURST_SECONDS + (performance.now() - began) / 1_000);
      expect(calls.visitors - before, service).to.be.within(perSecond * (RPC_BURST_SECONDS / 2), share);
      expect(calls.own, service).to.equal(0);
    }
    expect(sharedEndpointWarnings(site)).to.deep.equal([]);
  });

  it("limits visitors to the small rate if the site has a single RPC provider, and the doctor command warns about that setup [WEB-4]", async () => {
    const began = performance.now();
    const started = await startSite(closables, { hasVisitorUrl: false });
    await Promise.all(times(200, (n) => FLOODS.indexer?.(started)(started.from(n % 40), n)));
    const seconds = RPC_BURST_SECONDS + (performance.now() - began) / 1_000;
    expect(started.calls.own).to.be.within(1, (20 * RPC_PERCENT.indexer * seconds) / 100);
    expect(sharedEndpointWarnings(started.site)).to.have.length(1);
  });
});
