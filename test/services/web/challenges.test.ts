import { expect } from "chai";
import { Challenges } from "../../../services/web/lobby/challenges";

describe("Challenges", () => {
  it("accepts an offered challenge for one ticket, and only on its own connection", () => {
    const challenges = new Challenges();
    const offered = challenges.offer(1);
    expect(challenges.take(2)).to.equal(undefined);
    expect(challenges.take(1)).to.equal(offered);
    expect(challenges.take(1)).to.equal(undefined);
  });

  it("replaces an offered challenge if the client requests one, and rejects a second request", () => {
    const challenges = new Challenges();
    const offered = challenges.offer(1);
    const requested = challenges.request(1);
    expect(requested).to.be.a("string").and.not.equal(offered);
    expect(challenges.request(1)).to.equal(undefined);
    expect(challenges.take(1)).to.equal(requested);
  });
});
