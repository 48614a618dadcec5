import { expect } from "chai";
import type { HostedGame } from "../../../protocol/api/hostedGames";
import { LIVE_TABLE } from "../../../protocol/game/live";
import { needsInvitation, tablesOffered } from "../../../sdk/site/tableSettings";

const gameOf = (live: boolean, isListed = true) =>
  ({ id: 7, isListed, manifest: { live, items: [], tables: [{ seats: 2, moves: 1 }] } }) as unknown as HostedGame;
const liveTable = (stake: string) => ({ gameId: 7, stake, seats: 2, ...LIVE_TABLE });

describe("tablesOffered: real-time games", () => {
  it("offers a free table and one wager, which is the lower of the two limits, and no protected table", () => {
    expect(tablesOffered(gameOf(true), 2, { max: 90n, fast: 10n })).to.deep.equal(["0", "10"].map(liveTable));
    expect(tablesOffered(gameOf(true), 2, { max: 5n, fast: 10n })).to.deep.equal(["0", "5"].map(liveTable));
  });

  it("offers only the free table if either limit is 0", () => {
    expect(tablesOffered(gameOf(true), 2, { max: 90n, fast: 0n })).to.deep.equal([liveTable("0")]);
    expect(tablesOffered(gameOf(true), 2, { max: 0n, fast: 10n })).to.deep.equal([liveTable("0")]);
  });

  it("offers no table if the game is unlisted or has no table of that size", () => {
    expect(tablesOffered(gameOf(true, false), 2, { max: 90n, fast: 10n })).to.deep.equal([]);
    expect(tablesOffered(gameOf(true), 3, { max: 90n, fast: 10n })).to.deep.equal([]);
  });

  it("needs an invitation for the wager of a real-time game, and for no other table", () => {
    const limits = { max: 90n, fast: 10n };
    expect(tablesOffered(gameOf(true), 2, limits).map(needsInvitation)).to.deep.equal([false, true]);
    expect(tablesOffered(gameOf(false), 2, limits).map(needsInvitation)).to.deep.equal([false, false, false]);
  });
});
