import { expect } from "chai";
import * as fc from "fast-check";
import { RatingLadder } from "../../../services/web/lobby/ratingLadder";
import { expectDeepEqual } from "../../support/expectDeepEqual";

interface Player {
  readonly id: number;
  readonly rating: number;
}

function matchAll(players: readonly Player[], opponents: number, range: number): number[][] {
  const ladder = new RatingLadder(players);
  return players.flatMap((first) => {
    const others = ladder.has(first) ? ladder.takeWithNearest(first, opponents, range) : [];
    return others.length === 0 ? [] : [[first, ...others].map(({ id }) => id)];
  });
}

/** The model compares every player with every other one. */
function matchByModel(players: readonly Player[], opponents: number, range: number): number[][] {
  const pool = new Set(players);
  const matches: number[][] = [];
  for (const first of pool) {
    pool.delete(first);
    const gap = ({ rating }: Player): number => Math.abs(rating - first.rating);
    const others = [...pool].filter((each) => gap(each) <= range).sort((one, other) => gap(one) - gap(other));
    if (others.length < opponents) continue;
    const match = [first, ...others.slice(0, opponents)];
    for (const player of match) pool.delete(player);
    matches.push(match.map(({ id }) => id));
  }
  return matches;
}

describe("RatingLadder", () => {
  it("produces the same matches as a brute-force comparison of all players", async () => {
    const pools = fc.array(fc.nat(30), { maxLength: 60, size: "max" });
    const property = fc.property(pools, fc.integer({ min: 1, max: 7 }), fc.nat(35), (ratings, opponents, range) => {
      const players = ratings.map((rating, id) => ({ id, rating }));
      expectDeepEqual(matchAll(players, opponents, range), matchByModel(players, opponents, range));
    });
    await fc.assert(property, { numRuns: 500 });
  });

  for (const [kind, ratingOf] of Object.entries({
    equal: () => 1_500,
    close: (id: number) => 1_400 + ((id * 7_919) % 200),
    "too far apart": (id: number) => id * 1_000,
  })) {
    it(`reads fewer than 20 ratings per player when it matches 5,000 players whose ratings are ${kind}`, () => {
      let reads = 0;
      const players = Array.from({ length: 5_000 }, (_, id) => ({
        id,
        get rating() {
          reads++;
          return ratingOf(id);
        },
      }));
      matchAll(players, 1, 100);
      expect(reads / players.length).to.be.below(20);
    });
  }
});
