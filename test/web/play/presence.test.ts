import { expect } from "chai";
import { isPresent } from "../../../web/src/features/invitations/presence";

describe("Web app: isPresent (auto-joining an invitation's table)", () => {
  const settings = { gameId: 1, seats: 2, moveSeconds: 60, lifeSeconds: 600, allowsItems: false };
  /** The times are in seconds since the confirmation. */
  const isSeated = (stake: string, active: number, now: number): boolean =>
    isPresent({ settings: { ...settings, stake }, confirmedAt: 0 }, 1_000 * active, 1_000 * now);

  it("allows joining a game with a wager only within a minute of the player's confirmation or latest input [INVITE-2]", () => {
    expect([isSeated("1", -100, 59), isSeated("1", -100, 60)]).to.deep.equal([true, false]);
    expect([isSeated("1", 200, 259), isSeated("1", 200, 260)]).to.deep.equal([true, false]);
  });

  it("keeps a player ready for a free game until ten minutes after their last input", () => {
    expect([isSeated("0", 0, 599), isSeated("0", 0, 600)]).to.deep.equal([true, false]);
    expect([isSeated("0", 599, 1_198), isSeated("0", 599, 1_199)]).to.deep.equal([true, false]);
  });

  it("ends a player's readiness for a wager after ten minutes, even if there is input", () => {
    expect([isSeated("1", 599, 599), isSeated("1", 599, 600)]).to.deep.equal([true, false]);
  });
});
