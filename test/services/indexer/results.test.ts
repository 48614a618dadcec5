import { expect } from "chai";
import { ratingsAfter } from "../../../protocol/game/rating";
import { Changes } from "../../../services/indexer/changes";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { DAY_SECONDS, recordResults, type Ending } from "../../../services/indexer/layer2/results";

describe("Ratings", () => {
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

  it("are 1,516 and 1,484 after a first game, and unchanged by a game against oneself", async () => {
    await recordResults(store, [win("a", "b"), win("c", "c")]);
    expect(await ratings("a", "b", "c")).to.deep.equal([1_516, 1_484, undefined]);
  });

  it("leave out a game whose seat was handed to a stranger", async () => {
    const ending = win("a", "stranger");
    const changes = new Changes();
    changes.set("sitters", ending.sessionId, ["a", "b"]);
    await changes.write(store);
    await recordResults(store, [ending]);
    expect(await ratings("a", "stranger")).to.deep.equal([undefined, undefined]);
  });

  it("leave out a game with a bot, which also earns no tournament points and no opponent [BOTS-6]", async () => {
    const withTwo = { ...win("a", "b"), seats: ["a", "b", "bot"], shares: [10_000, 0, 0] };
    await recordResults(store, [win("a", "bot"), win("bot", "b"), withTwo], { bot: "easy" });
    const counts = ["rating", "points", "pair", "played"] as const;
    const sizes = await Promise.all(counts.map(async (kind) => (await store.entitiesUnder(kind)).size));
    expect(sizes).to.deep.equal([0, 0, 0, 7]);
  });

  it("are pairwise by shares, divided by the number of opponents", () => {
    expect(ratingsAfter([1_500, 1_500, 1_500], [10_000, 0, 0], () => true)).to.deep.equal([1_516, 1_492, 1_492]);
    expect(ratingsAfter([1_900, 1_500], [5_000, 5_000], () => true)).to.deep.equal([1_887, 1_513]);
  });

  it("count a pair three times a day, however the games fall into batches", async () => {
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

  it("are stored with the result of each game that changes them", async () => {
    const endings = [...Array.from({ length: 4 }, () => win("a", "b")), win("c", "c")];
    await recordResults(store, endings);
    const results = await Promise.all(endings.map(({ table }) => store.entity("result", table)));
    expect(
      results.map((result) => result?.ratings?.map(({ before, after }) => [before, after]).join(" ")),
    ).to.deep.equal(["1500,1516 1500,1484", "1516,1531 1484,1469", "1531,1544 1469,1456", undefined, undefined]);
  });

  it("rank a player once, from the tenth different opponent on", async () => {
    const ranked = async () =>
      [...(await store.entitiesUnder("rank", "1:")).values()].map(({ owner, games }) => [owner, games]);
    await recordResults(
      store,
      [..."bcdefghijj"].map((loser) => win("a", loser)),
    );
    expect(await ranked()).to.deep.equal([]);
    await recordResults(store, [win("a", "k"), win("l", "a")]);
    expect(await ranked()).to.deep.equal([["a", 12]]);
  });
});
