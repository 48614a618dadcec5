import { expect } from "chai";
import { Challenges } from "../../../services/web/lobby/challenges";

describe("Lobby: Challenges (one-time values that players sign to prevent replay)", () => {
  it("returns a connection's challenge only once, and never for another connection", () => {
    const challenges = new Challenges();
    const offered = challenges.offer(1);
    expect(challenges.take(2)).to.equal(undefined);
    expect(challenges.take(1)).to.equal(offered);
    expect(challenges.take(1)).to.equal(undefined);
  });

  it("replaces a connection's initial challenge when the client requests a new one, and refuses a second request", () => {
    const challenges = new Challenges();
    const offered = challenges.offer(1);
    const requested = challenges.request(1);
    expect(requested).to.be.a("string").and.not.equal(offered);
    expect(challenges.request(1)).to.equal(undefined);
    expect(challenges.take(1)).to.equal(requested);
  });
});
