import { expect } from "chai";
import { toBeHex } from "ethers";
import { MAX_STANDINGS } from "../../../protocol/api/indexerApi";
import { PLAY_ROUTES } from "../../../services/indexer/api/routes/playRoutes";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { recordResults, type Ending } from "../../../services/indexer/layer2/results";
import type { Indexer } from "../../../services/indexer/route";
import { expectedRatings, indexedRatings, type ReadApi } from "../../../web/src/features/play/progress/expectedRatings";
import { Random } from "../../support/random";

const WIN = [10_000, 0];

describe("Web app: expected ratings on the result card", () => {
  let store: IndexerStore;
  let count = 0;

  beforeEach(async () => {
    store = await IndexerStore.open({ sqlite: ":memory:" }, "test", () => undefined);
  });
  afterEach(() => store.close());

  /** Calls the indexer's own route for a path, which also validates its parameters. */
  const read: ReadApi = async <Value>(path: string) => {
    const { pathname, searchParams } = new URL(path, "http://localhost");
    for (const route of PLAY_ROUTES) {
      const match = new RegExp(`^${route.path.replace(/:(\w+)/g, "(?<$1>[^/]+)")}$`).exec(pathname);
      if (match === null) continue;
      const input = { ...match.groups, ...Object.fromEntries(searchParams) };
      return route.output.parse(
        await route.handler({ store } as Indexer, input, new AbortController().signal),
      ) as Value;
    }
    throw new Error(`The indexer has no route for ${path}.`);
  };

  const gameOf = (players: readonly number[], shares = WIN, gameId = 1): Ending => ({
    key: `${++count}`,
    table: `1-${count}`,
    sessionId: toBeHex(count, 32),
    gameId,
    time: 1,
    seats: players.map((player) => toBeHex(player, 20)),
    shares,
    stake: "0",
    paid: players.map(() => "0"),
    asset: 0,
    moveSeconds: 60,
    state: "0x",
  });

  it("expects 1,516 and 1,484 after a first game, and adds nothing once that game is indexed", async () => {
    const game = gameOf([1, 2]);
    const ratings = [
      { before: 1_500, after: 1_516, isProvisional: true },
      { before: 1_500, after: 1_484, isProvisional: true },
    ];
    expect(await expectedRatings(read, game, [game])).to.deep.equal({ ratings, isPending: true });
    await recordResults(store, [game]);
    expect(await expectedRatings(read, game, [game])).to.deep.equal({ ratings, isPending: false });
  });

  it("expects no rating for a pair's fourth game of the day, even if only the first one is indexed", async () => {
    const games = Array.from({ length: 4 }, () => gameOf([1, 2]));
    await recordResults(store, games.slice(0, 1));
    const expected = await Promise.all(games.map((game) => expectedRatings(read, game, games)));
    expect(expected.map(({ ratings }) => ratings?.[0]?.after)).to.deep.equal([1_516, 1_531, 1_544, undefined]);
  });

  it("expects the ratings that the indexer stores later, for random tables, games and batch boundaries", async () => {
    const random = new Random(3);
    const ended: Ending[] = [];
    const expected = [];
    let indexed = 0;
    for (let round = 0; round < 120; round++) {
      const opponents = new Set(Array.from({ length: 1 + random.below(3) }, () => 2 + random.below(12)));
      const players = [1, ...opponents];
      const shares = players.map(() => 1_000 * random.below(3));
      const game = gameOf(players, shares, 1 + random.below(2));
      ended.push(game);
      expected.push((await expectedRatings(read, game, ended)).ratings);
      if (random.below(3) > 0 && ended.length - indexed < MAX_STANDINGS.tables) continue;
      const until = indexed + 1 + random.below(ended.length - indexed);
      await recordResults(store, ended.slice(indexed, until));
      indexed = until;
    }
    await recordResults(store, ended.slice(indexed));
    const stored = await Promise.all(ended.map(async ({ table }) => (await indexedRatings(read, table)).ratings));
    expect(expected).to.deep.equal(stored);
    expect(stored.map((ratings) => ratings?.[0]?.isProvisional)).to.include.members([true, false, undefined]);
  });

  it("leaves out the oldest games if their players do not fit in one request", async () => {
    const shares = [10_000, 0, 0, 0];
    const games = Array.from({ length: 8 }, (_, at) => gameOf([1, 10 + at, 20 + at, 30 + at], shares));
    await recordResults(store, games.slice(0, -2));
    const last = games.at(-1) as Ending;
    const { ratings } = await expectedRatings(read, last, games);
    await recordResults(store, games.slice(-2));
    expect(ratings).to.deep.equal((await indexedRatings(read, last.table)).ratings);
  });
});
