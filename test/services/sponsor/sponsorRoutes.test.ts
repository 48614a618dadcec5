import { expect } from "chai";
import { parseEther } from "ethers";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { systemClock } from "../../../runtime/systemClock";
import { sponsorSettings } from "../../../services/sponsor/sponsorConfig";
import { sponsorRoutes, type Duties } from "../../../services/sponsor/sponsorRoutes";
import { launchInWords } from "../../../services/supervisor/launch";
import type { SiteConfig } from "../../../services/supervisor/siteConfig";

describe("The sponsor's limits", () => {
  it("count questions about advances, each of which takes a turn of the follower", async () => {
    let turns = 0n;
    const api = createHttpApi([], { error: () => undefined });
    sponsorRoutes(api, { exits: { most: async () => turns++ } } as unknown as Duties, {
      ...systemClock,
      monotonic: () => 0,
    });
    for (let count = 0; count < 60; count++) await api.inject("/sponsor/advances");
    expect(turns).to.equal(50n);
  });

  it("are told to the operator as the sum of all four budgets for gas", () => {
    const sponsor = { ...sponsorSettings.parse({}), dailyGas: parseEther("11") };
    expect(launchInWords({ sponsor } as SiteConfig, { bond: 0n, games: [] })).to.contain("44.0 BNB");
  });
});
