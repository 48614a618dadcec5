import { expect } from "chai";
import { DAY_SECONDS } from "../../../protocol/durations";
import { ratingsAfter } from "../../../protocol/progress/rating";
import { Changes } from "../../../services/indexer/changes";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { recordResults, type Ending } from "../../../services/indexer/layer2/results";

describe("Indexer: player ratings", () => {
  let store: IndexerStore;
  let count = 0;

  beforeEach(async () => {
    store = await IndexerStore.open({ sqlite: ":memory:" }, "test", () => undefined);
  });
  afterEach(() => store.close());

  const win = (winner: string, loser: string, time = 1): Ending => ({
    key: `${++count}`,
    table: `1-${count}`,
    sessionId: `0x${count}`,
    gameId: 1,
    time,
    seats: [winner, loser],
    shares: [10_000, 0],
    stake: "0",
    paid: ["0", "0"],
    asset: 0,
    moveSeconds: 60,
    state: "0x",
  });
  const ratings = async (...owners: string[]) =>
    Promise.all(owners.map(async (owner) => (await store.entity("rating", `${owner}:1`))?.rating));

  it("rates players 1,516 and 1,484 after their first game, and does not rate a game against oneself", async () => {
    await recordResults(store, [win("a", "b"), win("c", "c")]);
    expect(await ratings("a", "b", "c")).to.deep.equal([1_516, 1_484, undefined]);
  });

  it("rates the player who took a seat, and not a stranger who owns its account at the end", async () => {
    const ending = win("a", "stranger");
    const changes = new Changes();
    changes.set("sitters", ending.sessionId, ["a", "b"]);
    await changes.write(store);
    await recordResults(store, [ending]);
    expect(await ratings("a", "b", "stranger")).to.deep.equal([1_516, 1_484, undefined]);
  });

  it("gives no rating, tournament points or opponent count for a game with a bot [BOTS-6]", async () => {
    const withTwo = { ...win("a", "b"), seats: ["a", "b", "bot"], shares: [10_000, 0, 0] };
    await recordResults(store, [win("a", "bot"), win("bot", "b"), withTwo], { bot: "easy" });
    const counts = ["rating", "points", "pair", "played"] as const;
    const sizes = await Promise.all(counts.map(async (kind) => (await store.entitiesUnder(kind)).size));
    expect(sizes).to.deep.equal([0, 0, 0, 7]);
  });

  it("computes Elo changes pairwise from payout shares, divided by the number of opponents", () => {
    expect(ratingsAfter([1_500, 1_500, 1_500], [10_000, 0, 0], () => true)).to.deep.equal([1_516, 1_492, 1_492]);
    expect(ratingsAfter([1_900, 1_500], [5_000, 5_000], () => true)).to.deep.equal([1_887, 1_513]);
  });

  it("rates at most three games a day between the same two players, whether the results are indexed together or one by one", async () => {
    await recordResults(
      store,
      Array.from({ length: 5 }, () => win("a", "b")),
    );
    for (let game = 0; game < 5; game++) await recordResults(store, [win("c", "d")]);
    expect([...(await store.entitiesUnder("points")).values()].filter(({ a }) => a === 2)).to.have.lengthOf(3);
    expect(await ratings("a", "c")).to.deep.equal([1_544, 1_544]);
    await recordResults(store, [win("b", "a", DAY_SECONDS)]);
    expect(await ratings("a")).to.deep.equal([1_524]);
  });

  it("stores the ratings before and after with the result of each rated game", async () => {
    const endings = [...Array.from({ length: 4 }, () => win("a", "b")), win("c", "c")];
    await recordResults(store, endings);
    const results = await Promise.all(endings.map(({ table }) => store.entity("result", table)));
    expect(
      results.map((result) => result?.ratings?.map(({ before, after }) => [before, after]).join(" ")),
    ).to.deep.equal(["1500,1516 1500,1484", "1516,1531 1484,1469", "1531,1544 1469,1456", undefined, undefined]);
  });

  const ranking = async () => [...(await store.entitiesUnder("rank", "1:")).values()];

  it("ranks both players as provisional after their first game", async () => {
    await recordResults(store, [win("a", "b")]);
    expect(await ranking()).to.deep.equal([
      { gameId: 1, owner: "a", rating: 1_516, games: 1, wins: 1, isProvisional: true },
      { gameId: 1, owner: "b", rating: 1_484, games: 1, wins: 0, isProvisional: true },
    ]);
  });

  it("ranks a player above all provisional ones after the tenth distinct opponent, even with the lowest rating", async () => {
    await recordResults(
      store,
      [..."bcdefghijj"].map((winner) => win(winner, "a")),
    );
    expect((await ranking()).at(-1)).to.include({ owner: "a", isProvisional: true });
    await recordResults(store, [win("k", "a"), win("l", "a")]);
    const [first, ...others] = await ranking();
    expect(first).to.include({ owner: "a", games: 12, isProvisional: false });
    expect(others.map(({ owner }) => owner)).to.have.members([..."bcdefghijkl"]);
    const values = others.map(({ rating }) => rating);
    expect(values).to.deep.equal([...values].sort((one, other) => other - one));
    expect(first?.rating).to.be.below(Math.min(...values));
  });
});
