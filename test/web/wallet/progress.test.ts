import { expect } from "chai";
import { isListed } from "../../../web/src/features/wallet/bridge/progress";

describe("Web app: the list of bridge transfers", () => {
  const site = { finished: new Set(["watched", "old"]), awaited: new Set(["watched", "pending"]) };

  it("lists every transfer that is not known to have finished", () => {
    expect(isListed(site, "pending", 3)).to.equal(true);
    expect(isListed(site, "unread", 3)).to.equal(true);
  });

  it("keeps an older transfer that finished while the page was open", () => {
    expect(isListed(site, "watched", 1)).to.equal(true);
  });

  it("lists a transfer that had already finished only if it is the newest", () => {
    expect(isListed(site, "old", 0)).to.equal(true);
    expect(isListed(site, "old", 1)).to.equal(false);
  });
});
