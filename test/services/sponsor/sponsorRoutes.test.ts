import { expect } from "chai";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { systemClock } from "../../../runtime/systemClock";
import { sponsorRoutes, type Duties } from "../../../services/sponsor/sponsorRoutes";

describe("The sponsor's limits", () => {
  it("count questions about advances, each of which takes a turn of the follower", async () => {
    let turns = 0n;
    const api = createHttpApi([], { error: () => undefined });
    sponsorRoutes(api, { exits: { max: async () => turns++ } } as unknown as Duties, {
      ...systemClock,
      monotonic: () => 0,
    });
    for (let count = 0; count < 60; count++) await api.inject("/sponsor/fast-withdrawals");
    expect(turns).to.equal(50n);
  });
});
