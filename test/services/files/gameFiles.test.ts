import { AsyncLocalStorage } from "node:async_hooks";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { gameUri } from "../../../protocol/game/versions";
import { rateLimited } from "../../../runtime/http/httpError";
import { GameFiles } from "../../../services/files/gameFiles";
import { diskBucket } from "../../../services/files/store/diskBucket";
import { FileStore } from "../../../services/files/store/fileStore";
import { temporaryFolder } from "../../support/temporaryFolder";

const BOARD = Buffer.from("board");
const FILE = fileIdOf(BOARD);
const MANIFEST = Buffer.from(
  JSON.stringify({ name: "Game", line: "A line.", picture: FILE, board: FILE, tables: [{ seats: 2, moves: 9 }] }),
);

describe("GameFiles", () => {
  const isLimited = new AsyncLocalStorage<boolean>();
  const overLimit = (request: () => Promise<unknown>) => isLimited.run(true, request).catch(() => undefined);
  let games: GameFiles;

  beforeEach(() => {
    const { cid } = fileIdOf(MANIFEST);
    const read = async <Value>(value: Value): Promise<Value> => {
      await nextTurn();
      if (isLimited.getStore() === true) throw rateLimited();
      return value;
    };
    // The bucket is read without I/O, so concurrent requests always meet at the registry.
    const get = async (name: string) => (name === `blocks/${cid}` ? MANIFEST : undefined);
    const store = new FileStore({ ...diskBucket(temporaryFolder("games-")), get });
    const registry = { uriOf: () => read(gameUri(cid)), rulesOf: () => read({ code: "0x00", callGas: 1 }) };
    games = new GameFiles(store, { listed: { 1: cid }, listsAll: false }, registry, () => undefined);
    return store.put([...blocksOf(BOARD), ...blocksOf(MANIFEST)]);
  });
  after(() => isLimited.disable());

  for (const [title, request] of Object.entries({ upload: () => games.admit(1, FILE), read: () => games.game(1) })) {
    it(`serves a listed game while another client's ${title} exceeds its rate limit`, async () => {
      const [, game] = await Promise.all([overLimit(request), games.game(1)]);
      expect(game).to.include({ isListed: true, code: "0x00" });
    });
  }

  it("serves a game's rules code while another client's read of it exceeds that client's rate limit", async () => {
    await games.listed();
    const [, game] = await Promise.all([overLimit(() => games.game(1)), games.game(1)]);
    expect(game.code).to.equal("0x00");
  });

  it("still lists a game from its cache, without reading the chain, after a rate-limited upload for that game", async () => {
    await games.listed();
    await overLimit(() => games.admit(1, FILE));
    expect(await overLimit(() => games.listed())).to.have.lengthOf(1);
  });

  it("throws RATE_LIMITED instead of reporting a game as unlisted to a client that exceeds its rate limit", async () => {
    const outcome = await isLimited.run(true, () => games.listed()).catch((error: unknown) => error);
    expect(outcome).to.have.property("code", "RATE_LIMITED");
  });

  it("returns a listed game to a reader while another client's upload for that game is being authorized", async () => {
    const [, game] = await Promise.all([games.admit(1, FILE), games.game(1)]);
    expect(game.isListed).to.equal(true);
  });
});
