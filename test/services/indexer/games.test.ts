import { expect } from "chai";
import { equipmentId } from "../../../protocol/game/assetId";
import { MAX_VERSIONS, gameUri } from "../../../protocol/game/versions";
import { questsOf } from "../../../services/indexer/api/queries/quests";
import { Changes } from "../../../services/indexer/changes";
import { describeVersions, knowsGames, versionsOf } from "../../../services/indexer/gameVersions";
import { GAME_HANDLERS } from "../../../services/indexer/handlers/gameHandlers";
import { dispatch } from "../../../services/indexer/handlers/handler";
import { QUEST_HANDLERS } from "../../../services/indexer/handlers/questHandlers";
import { ROLLUP_HANDLERS } from "../../../services/indexer/handlers/rollupHandlers";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { countSale, recordCollection } from "../../../services/indexer/layer2/gameStats";
import { recordResults, type Ending } from "../../../services/indexer/layer2/results";

type Step = (changes: Changes) => void;

const PLACE = { chainId: 56, block: 1, time: 1, transaction: "0x" };

const event =
  (name: string, args: Record<string, unknown>): Step =>
  (changes) =>
    dispatch(
      { ...GAME_HANDLERS, ...QUEST_HANDLERS, ...ROLLUP_HANDLERS },
      {
        ...PLACE,
        place: PLACE,
        key: "",
        contract: "",
        emitter: "",
        name,
        args,
        data: "0x",
        changes,
        now: 1,
        subjects: [],
        transfers: new Map(),
        gateways: new Map(),
        text: (field) => `${args[field]}`,
        number: (field) => Number(args[field]),
      },
    );
const setUri = (gameId: number, firstId?: number): Step =>
  event("MetadataSet", { gameId, uri: gameUri("cid", firstId) });
const transfer = (gameId: number, developer: string): Step => event("DeveloperChanged", { gameId, developer });
const register =
  (gameId: number, developer: string, firstId?: number): Step =>
  (changes) =>
    [event("GameRegistered", { gameId, developer }), setUri(gameId, firstId)].forEach((step) => step(changes));

describe("Indexer: games", () => {
  let store: IndexerStore;
  let count = 0;

  beforeEach(async () => {
    store = await IndexerStore.open({ sqlite: ":memory:" }, "test", () => undefined);
  });
  afterEach(() => store.close());

  async function together(...steps: Step[]): Promise<void> {
    const changes = new Changes();
    for (const step of steps) step(changes);
    await changes.write(store);
  }
  async function separately(...steps: Step[]): Promise<void> {
    for (const step of steps) await together(step);
  }
  const win = (gameId: number, ...seats: string[]): Ending => ({
    key: `${++count}`,
    table: `1-${count}`,
    sessionId: `0x${count}`,
    gameId,
    time: 1,
    seats,
    shares: [10_000, 0],
    stake: "0",
    paid: ["0", "0"],
    asset: 0,
    moveSeconds: 60,
    state: "0x",
  });

  for (const index of [together, separately]) {
    it(`links a new game as a version of an older one only if its developer owns both (events indexed ${index.name}) [INDEXER-9]`, async () => {
      await index(
        register(1, "ada"),
        register(2, "ada", 1),
        setUri(2),
        register(3, "thief", 1),
        transfer(3, "ada"),
        setUri(3, 1),
        register(4, "ada", 2),
        register(5, "ada", 5),
        register(6, "ada", 7),
        transfer(1, "bob"),
        register(7, "ada", 1),
        register(8, "bob", 1),
      );
      const lists = await versionsOf(store, [1, 2, 3, 4, 5, 6, 7, 8]);
      expect(lists.join(" ")).to.equal("1,2,8 1,2,8 3 4 5 6 7 1,2,8");
    });
  }

  it("marks a game version inactive while it is retired, or if it was left out when the game moved to a new developer", async () => {
    const activeAfter = async (...steps: Step[]) => {
      await together(...steps);
      return (await describeVersions(store, [1]))[0]?.active;
    };
    expect(await describeVersions(store, [1])).to.deep.equal([{ all: [], active: [] }]);
    await together(...[1, 2, 3].map((id) => register(id, "ada", 1)));
    expect(await activeAfter(event("GameRetired", { gameId: 3 }))).to.deep.equal([1, 2]);
    expect(await activeAfter(event("GameReinstated", { gameId: 3, retired: true }))).to.deep.equal([1, 2]);
    expect(await activeAfter(event("GameReinstated", { gameId: 3, retired: false }))).to.deep.equal([1, 2, 3]);
    expect(await activeAfter(transfer(1, "bob"), transfer(2, "bob"))).to.deep.equal([1, 2]);
  });

  /** Registers two versions, and defines two quests of the second that reward an item of the first. */
  function withQuests(): Step[] {
    const item = `${equipmentId(1, 1)}`;
    const terms = { until: "9", played: "1", won: "0", claims: "5", achievements: "0", item, amount: "1" };
    return [
      register(1, "ada"),
      register(2, "ada", 1),
      event("QuestDefined", { questId: 7, gameId: 2, terms }),
      event("QuestDefined", { questId: 8, gameId: 2, terms }),
      event("QuestClaimed", { questId: 7, account: "bob", item }),
    ];
  }

  for (const index of [together, separately]) {
    it(`shows a quest as claimed even if its reward item belongs to another version of the game (events indexed ${index.name})`, async () => {
      await index(...withQuests());
      const { quests, claimed } = await questsOf(store, 2, "bob");
      expect(quests.map(({ id, left }) => [id, left])).to.have.deep.members([
        [7, 4],
        [8, 5],
      ]);
      expect(claimed).to.deep.equal([7]);
    });
  }

  it("hides the quests of a retired game version, except those that the player has already claimed", async () => {
    const listed = async () => (await questsOf(store, 2, "bob")).quests.map(({ id }) => id);
    await together(...withQuests(), event("GameRetired", { gameId: 1 }));
    expect(await listed()).to.have.members([7, 8]);
    await together(event("GameRetired", { gameId: 2 }));
    expect(await listed()).to.deep.equal([7]);
  });

  it("links at most MAX_VERSIONS versions of a game", async () => {
    await together(...Array.from({ length: MAX_VERSIONS + 1 }, (_, at) => register(at + 1, "ada", 1)));
    expect((await versionsOf(store, [1, MAX_VERSIONS + 1])).map(({ length }) => length)).to.deep.equal([
      MAX_VERSIONS,
      1,
    ]);
  });

  it("shares player ratings and the daily limit on rated games among a game's versions, but not with another developer's game [INDEXER-9]", async () => {
    await together(register(1, "ada"), register(2, "ada", 1), register(3, "thief", 1));
    const last = win(2, "a", "b");
    await recordResults(store, [win(1, "a", "b"), win(2, "a", "b"), win(3, "b", "a")]);
    await recordResults(store, [win(2, "a", "b"), last]);
    expect(await store.entity("rating", "a:1")).to.include({ rating: 1_544, games: 4 });
    expect(await store.entity("rating", "a:2")).to.equal(undefined);
    expect(await store.entity("result", last.table)).to.include({ gameId: 2 });
  });

  it("holds back a game's results until its registration has been indexed", async () => {
    const cursorAt = (block: number) => together((changes) => changes.set("cursor", 56, { block, time: 1, at: 1 }));
    await together(register(1, "ada"));
    await cursorAt(9);
    expect([await knowsGames(store, [1, 1], 56, 10), await knowsGames(store, [1, 2], 56, 10)]).to.deep.equal([
      true,
      false,
    ]);
    await cursorAt(10);
    expect(await knowsGames(store, [1, 2], 56, 10)).to.equal(true);
  });

  it("counts each player once and no bots in a game's stats, and counts only native token sales as sales volume", async () => {
    await together(register(1, "ada"), register(2, "ada", 1));
    await recordResults(store, [win(1, "a", "b"), win(2, "c", "c")]);
    await recordResults(store, [win(2, "a", "bot")], { bot: "easy" });
    for (const asset of [0, 1]) {
      await together((changes) => countSale(changes, { id: equipmentId(1, 1), amount: 2n, price: 5n, asset }));
    }
    expect(await store.entity("gameStats", 1)).to.deep.equal({ players: 3, tables: 3, itemsSold: "4", salesWei: "10" });
  });

  it("lists a game's fee withdrawal until it is paid, whether L1 or L2 is indexed first", async () => {
    const collect =
      (leaf: number): Step =>
      (changes) =>
        recordCollection(changes, leaf, { kind: "FeeExit", gameId: 1n, asset: 0, amount: 5n });
    const pay = (leaf: number): Step => event("FeesClaimed", { leaf, gameId: 1 });
    await separately(collect(7), pay(7), pay(8), collect(8), collect(9));
    expect([...(await store.entitiesUnder("collection", "1:")).values()]).to.deep.equal([
      { index: 9, asset: 0, fees: "5", royalties: "0" },
    ]);
  });
});
