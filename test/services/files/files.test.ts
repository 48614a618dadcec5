import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { HostedGame } from "../../../protocol/api/hostedGames";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { BLOCK_BYTES, type FileId } from "../../../protocol/files/cid";
import { boardHeaders } from "../../../protocol/game/tableProtocol";
import { gameUri } from "../../../protocol/game/versions";
import type { FilesConfig } from "../../../services/files/filesConfig";
import { SITE, UNREADABLE, gameOf, startGameFilesSite, type GameFilesSite } from "../../support/scenes/gameFilesScene";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("File server: game files", () => {
  let uris = new Map<number, string>();
  let directory = "";
  let origin = "";
  /** The indexer's response to every request for versions. */
  let versions: object = [];
  let site: GameFilesSite | undefined;

  async function start(config: Partial<FilesConfig> = {}): Promise<void> {
    await stop();
    site = await startGameFilesSite({ directory, uris, versions: () => versions }, config);
    origin = site.origin;
  }
  async function stop(): Promise<void> {
    await site?.stop();
    site = undefined;
  }
  const put: GameFilesSite["put"] = (...args) => site!.put(...args);
  const publish: GameFilesSite["publish"] = (...args) => site!.publish(...args);
  const read = async <Value>(path: string) => (await (await fetch(origin + path)).json()) as Value;
  const has = async (file: Uint8Array): Promise<boolean> =>
    (await fetch(`${origin}/files/${fileIdOf(file).cid}`, { method: "HEAD" })).ok;

  beforeEach(() => {
    uris = new Map();
    directory = temporaryFolder("files-");
    versions = [];
    return start();
  });
  afterEach(stop);

  it("stores only files that a registered game's manifest refers to, with matching hash and size [FILES-1]", async () => {
    const game = gameOf(100);
    expect(await put(1, game.manifest)).to.equal(403);
    uris.set(1, `ipfs://${game.cid}`);
    expect([await put(1, game.board), await put(2, game.manifest), await put(1, game.board, game.cid)]).to.deep.equal([
      403, 403, 422,
    ]);
    await put(1, game.manifest);
    const { cid } = fileIdOf(game.board);
    expect([await put(1, game.board.subarray(1), cid), await put(1, Buffer.alloc(100), cid)]).to.deep.equal([422, 422]);
    expect(await read("/games/1")).to.include({ error: "UNKNOWN" });
    expect(await publish(2, gameOf(1, 1, Buffer.from("<svg onload=alert(1)>")))).to.deep.equal([200, 422, 200]);
    uris.set(3, `ipfs://${cid}`);
    expect(await put(3, game.board)).to.equal(422);
  });

  it("resolves a game's link to its newest listed version, and serves each version under its own ID", async () => {
    const game = gameOf(100);
    await publish(1, game);
    // Game 4 only claims to be a version, and the files of version 5 are not on this site.
    for (const id of [2, 3, 4]) await publish(id, game, 1);
    versions = [{ all: [1, 2, 3, 5], active: [1, 2, 3, 5] }];
    const idAt = async (path: string): Promise<number> => (await read<{ id: number }>(`/games/${path}`)).id;
    const offered = async () => ({
      links: [await idAt("1?newest"), await idAt("3?newest"), await idAt("1")],
      home: (await read<{ id: number }[]>("/games")).map(({ id }) => id),
    });
    expect(await offered()).to.deep.equal({ links: [3, 3, 1], home: [] });
    await start({ listed: { 1: game.cid } });
    expect(await offered()).to.deep.equal({ links: [1, 3, 1], home: [1] });
    await start({ listed: { 1: game.cid, 2: game.cid, 4: game.cid } });
    expect(await offered()).to.deep.equal({ links: [2, 3, 1], home: [2, 4] });
    versions = { error: "the indexer has failed" };
    expect(await read("/games/1?newest")).to.deep.include({ id: 2, versions: [1, 2, 3, 5] });
    versions = [{ all: [1, 2, 3, 5], active: [1] }];
    expect(await offered()).to.deep.equal({ links: [1, 3, 1], home: [1, 4] });
  });

  it("serves a large game UI with sandbox headers, as a download, by byte range and by IPFS block [FILES-2, WEB-1]", async () => {
    const game = gameOf(2_500_000, "abcdefg");
    expect(await publish(1, game)).to.deep.equal([200, 200, 200]);
    const { cid } = fileIdOf(game.board);
    const board = await fetch(`${origin}/boards/${cid}`, { headers: { "sec-fetch-dest": "iframe" } });
    const file = await fetch(`${origin}/files/${cid}`, { headers: { range: "bytes=1048573-1048578" } });
    expect(Object.fromEntries(board.headers)).to.include(boardHeaders(SITE));
    expect(game.board.equals(Buffer.from(await board.arrayBuffer()))).to.equal(true);
    expect([file.status, await file.text()]).to.deep.equal([206, `${game.board.subarray(1_048_573, 1_048_579)}`]);
    expect(Object.fromEntries(file.headers)).to.include({
      "content-type": "application/octet-stream",
      "content-disposition": "attachment",
    });
    for (const block of [...blocksOf(game.board), { cid: "bafkqaaa", bytes: new Uint8Array() }]) {
      expect(
        Buffer.from(await (await fetch(`${origin}/ipfs/${block.cid}?format=raw`)).arrayBuffer()).equals(block.bytes),
      ).to.equal(true);
    }
    expect((await fetch(`${origin}/files/..%2Fgames.json`)).status).to.equal(400);
  });

  it("accepts a manifest with a 64 MB game UI, and responds with 422 to a larger one", async () => {
    const manifest = JSON.parse(`${gameOf(BLOCK_BYTES + 1).manifest}`) as { readonly board: FileId };
    const putWithBoardOf = (id: number, size: number): Promise<number> => {
      const changed = Buffer.from(JSON.stringify({ ...manifest, board: { ...manifest.board, size } }));
      uris.set(id, gameUri(fileIdOf(changed).cid));
      return put(id, changed);
    };
    expect(await putWithBoardOf(1, 64_000_000)).to.equal(200);
    expect(await putWithBoardOf(2, 64_000_001)).to.equal(422);
  });

  it("lists a game only while its manifest is the one that the site operator approved, and keeps the approved UI stored [FILES-4, FILES-5]", async () => {
    const first = gameOf(100, 1);
    const second = gameOf(100, 2);
    await start({ listed: { 1: first.cid } });
    for (const id of [1, 2]) await publish(id, first);
    expect((await read<HostedGame[]>("/games")).map(({ id }) => id)).to.deep.equal([1]);
    expect(await read("/games/2")).to.include({ isListed: false, code: "0x00" });
    uris.set(1, `ipfs://${second.cid}`);
    await put(1, second.manifest);
    expect(await read("/games/1")).to.include({ cid: first.cid, isListed: false });
    await publish(1, second);
    expect([await read("/games"), await has(first.board)]).to.deep.equal([[], true]);
    expect(await read("/games/1")).to.include({
      cid: second.cid,
      isListed: false,
      listedBoard: fileIdOf(first.board).cid,
    });
  });

  for (const live of [true, false]) {
    it(`keeps the approved manifest of a ${live ? "real-time" : "turn-based"} game if its developer publishes one with the opposite value of live [FILES-4]`, async () => {
      const gameWith = (fields: object) => {
        const game = gameOf(100);
        const manifest = Buffer.from(JSON.stringify({ ...(JSON.parse(`${game.manifest}`) as object), ...fields }));
        return { ...game, manifest, cid: fileIdOf(manifest).cid };
      };
      const approved = gameWith({ live });
      await start({ listed: { 1: approved.cid } });
      await publish(1, approved);
      await publish(1, gameWith({ live: !live }));
      expect(await read("/games/1")).to.include({ cid: approved.cid, isListed: false });

      const renamed = gameWith({ name: "Renamed", live: live || undefined });
      await publish(1, renamed);
      expect(await read("/games/1")).to.include({ cid: renamed.cid, isListed: false });
    });
  }

  it("keeps a mirrored game's approved manifest and UI if its developer uploads a new manifest without the files it refers to", async () => {
    const first = gameOf(100, 1);
    const second = gameOf(100, 2);
    await start({ listed: { 1: first.cid } });
    await publish(1, first);
    rmSync(join(directory, "games/1"));
    uris.set(1, `ipfs://${second.cid}`);
    await put(1, second.manifest);
    expect(await read("/games/1")).to.include({ cid: first.cid, listedBoard: fileIdOf(first.board).cid });
  });

  it("still serves a game whose metadata URI cannot be read, and lists the other games", async () => {
    for (const id of [1, 2]) await publish(id, gameOf(100));
    uris.set(1, UNREADABLE);
    await start({ listsAll: true });
    expect((await read<HostedGame[]>("/games")).map(({ id }) => id)).to.deep.equal([2]);
    expect(await read("/games/1")).to.include({ isListed: false });
  });

  it("frees space only by deleting files of replaced game manifests, and when full accepts only games that the operator lists [FILES-3]", async () => {
    const [old, older, next, stranger, listed] = [1, 2, 3, 4, 5].map((fill) => gameOf(100_000, fill)) as ReturnType<
      typeof gameOf
    >[];
    await start({ maxBytes: 250_000, listed: { 4: listed!.cid } });
    for (const game of [older!, old!]) await publish(1, game);
    await publish(2, next!);
    expect([await has(older!.board), await has(old!.board), await has(next!.board)]).to.deep.equal([false, true, true]);
    expect([(await publish(3, stranger!)).at(-1), (await publish(4, listed!)).at(-1)]).to.deep.equal([507, 200]);
  });

  it("accepts one of two concurrent uploads that compete for the last space, and responds with 507 to the other", async () => {
    const games = [gameOf(100_000, 1), gameOf(100_000, 2)];
    await start({ maxBytes: 150_000 });
    for (const [at, { cid, manifest }] of games.entries()) {
      uris.set(at + 1, `ipfs://${cid}`);
      await put(at + 1, manifest);
    }
    expect(await Promise.all(games.map(({ board }, at) => put(at + 1, board)))).to.have.members([200, 507]);
  });

  it("still lists its games after a restart", async () => {
    await publish(1, gameOf(100));
    await start({ listsAll: true });
    expect(await read<HostedGame[]>("/games")).to.have.lengthOf(1);
  });
});
