import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { expect } from "chai";
import fastify, { type FastifyInstance } from "fastify";
import { freePort } from "../../../devnet/nodes/nodes";
import type { HostedGame } from "../../../protocol/api/hostedGames";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { boardHeaders } from "../../../protocol/game/tableProtocol";
import { gameUri } from "../../../protocol/game/versions";
import { registerErrorHandlers } from "../../../runtime/http/httpError";
import { systemClock } from "../../../runtime/systemClock";
import { LARGE_DOWNLOADS } from "../../../services/files/allowance";
import { filesSettings, type FilesConfig } from "../../../services/files/filesConfig";
import { buildFiles } from "../../../services/files/filesApi";
import { FileServer } from "../../../services/files/fileServer";
import { diskBucket } from "../../../services/files/store/diskBucket";
import { addGameRoutes } from "../../../services/web/gameRoutes";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";

const PICTURE = readFileSync(join(__dirname, "../../../sdk/template/picture.png"));
const SITE = "https://play.example";
const UNREADABLE = "no UTF-8";
const ignore = async () => undefined;
const LOG = { error: ignore, warn: ignore, info: ignore };

/** A game whose board has so many bytes of one pattern. */
function gameOf(size: number, fill: number | string = 60, picture: Uint8Array = PICTURE) {
  const board = Buffer.alloc(size, fill);
  const content = {
    name: "Game",
    line: "A line.",
    picture: fileIdOf(picture),
    board: fileIdOf(board),
    tables: [{ seats: 2, moves: 9 }],
  };
  const manifest = Buffer.from(JSON.stringify(content));
  return { manifest, board, picture, cid: fileIdOf(manifest).cid };
}

describe("The files of games, through a site", () => {
  let [uris, directory, origin] = [new Map<number, string>(), "", ""];
  /** The indexer's response to every request for versions. */
  let versions: object = [];
  const servers: FastifyInstance[] = [];

  async function start(config: Partial<FilesConfig> = {}): Promise<void> {
    await stop();
    const registry = {
      uriOf: async (id: number) =>
        uris.get(id) === UNREADABLE ? Promise.reject(new Error(UNREADABLE)) : (uris.get(id) ?? ""),
      rulesOf: async () => ({ code: "0x00", callGas: 10_000 }),
    };
    const world = { sceneAt: ignore, holds: async () => false, creationOf: ignore, listingOf: ignore };
    const chain = { ...registry, ...world, pledgeOf: async () => 0n };
    const indexer = {
      lists: async () => ({ parcels: [], creations: [], listings: [] }),
      blocked: async () => [],
      grid: async () => [],
    };
    const ports = { bucket: diskBucket(directory), indexer, chain, clock: systemClock, log: LOG };
    const files = buildFiles(await FileServer.open({ ...filesSettings.parse({}), proxies: [], ...config }, ports));
    const web = fastify({ forceCloseConnections: true });
    registerErrorHandlers(web, LOG);
    const network = () => ({ state: "starting", name: "", stake: "1", steps: [] }) as const;
    const port = await freePort();
    const versionServer = fastify({ forceCloseConnections: true }).get("/api/versions", async () => versions);
    await addGameRoutes(web, {
      indexer: await versionServer.listen({ host: "127.0.0.1", port: 0 }),
      ...{ origin: SITE, filesOrigin: `http://127.0.0.1:${port}` },
      appDirectory: directory,
      files: await files.listen({ host: "127.0.0.1", port: 0 }),
      network,
    });
    origin = await web.listen({ host: "127.0.0.1", port });
    servers.push(web, files, versionServer);
  }
  async function stop(): Promise<void> {
    for (const server of servers.splice(0)) await server.close();
  }
  const put = async (id: number, body: Uint8Array, cid = fileIdOf(body).cid): Promise<number> =>
    (
      await fetch(`${origin}/files/${cid}?game=${id}`, {
        method: "PUT",
        body,
        headers: { "content-type": "application/octet-stream" },
      })
    ).status;
  async function publish(
    id: number,
    { cid, manifest, picture, board }: ReturnType<typeof gameOf>,
    firstId?: number,
  ): Promise<number[]> {
    uris.set(id, gameUri(cid, firstId));
    return [await put(id, manifest), await put(id, picture), await put(id, board)];
  }
  const read = async <Value>(path: string) => (await (await fetch(origin + path)).json()) as Value;
  const has = async (file: Uint8Array): Promise<boolean> =>
    (await fetch(`${origin}/files/${fileIdOf(file).cid}`, { method: "HEAD" })).ok;

  beforeEach(() => {
    [uris, directory, versions] = [new Map(), temporaryFolder("files-"), []];
    return start();
  });
  afterEach(stop);

  it("stores only what a registered game names, with its hash and size [FILES-1]", async () => {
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

  it("leads a game's link to its newest listed version, and serves each version under its own ID", async () => {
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

  it("serves a large board in its sandbox, as a download, by range and by block [FILES-2, WEB-1]", async () => {
    const game = gameOf(2_500_000, "abcdefg");
    expect(await publish(1, game)).to.deep.equal([200, 200, 200]);
    const { cid } = fileIdOf(game.board);
    const [board, file] = [
      await fetch(`${origin}/boards/${cid}`, { headers: { "sec-fetch-dest": "iframe" } }),
      await fetch(`${origin}/files/${cid}`, { headers: { range: "bytes=1048573-1048578" } }),
    ];
    expect(Object.fromEntries(board.headers)).to.include(boardHeaders(SITE));
    expect(game.board.equals(Buffer.from(await board.arrayBuffer()))).to.equal(true);
    expect([file.status, await file.text()]).to.deep.equal([206, `${game.board.subarray(1_048_573, 1_048_579)}`]);
    expect(Object.fromEntries(file.headers)).to.include({
      "content-type": "application/octet-stream",
      "content-disposition": "attachment",
    });
    for (const block of [...blocksOf(game.board), { cid: "bafkqaaa", bytes: new Uint8Array() }])
      expect(
        Buffer.from(await (await fetch(`${origin}/ipfs/${block.cid}?format=raw`)).arrayBuffer()).equals(block.bytes),
      ).to.equal(true);
    expect((await fetch(`${origin}/files/..%2Fgames.json`)).status).to.equal(400);
  });

  it("serves a board of 64 MB by block while its unread downloads are at their limit, and rejects a larger one", async () => {
    await start({ requestsPerSecond: 100_000 });
    const game = gameOf(64_000_000, "abcdefg");
    expect(await publish(1, game)).to.deep.equal([200, 200, 200]);
    const larger = Buffer.from(`${game.manifest}`.replace("64000000", "64000001"));
    uris.set(2, gameUri(fileIdOf(larger).cid));
    expect(await put(2, larger)).to.equal(422);

    const url = `${origin}/files/${fileIdOf(game.board).cid}`;
    const open = async () => ((await once(get(url, { agent: false }), "response")) as [IncomingMessage])[0];
    const unread = await Promise.all(Array.from({ length: LARGE_DOWNLOADS.perClient + 1 }, open));
    expect(unread.map(({ statusCode }) => statusCode).filter((status) => status !== 200)).to.deep.equal([503]);
    const leaf = game.board.subarray(0, 2 ** 20);
    const block = await fetch(`${origin}/ipfs/${fileIdOf(leaf).cid}?gzip`);
    expect(block.headers.get("content-encoding")).to.equal("gzip");
    expect(leaf.equals(Buffer.from(await block.arrayBuffer()))).to.equal(true);
    for (const response of unread) response.destroy();
    await until("the board is downloaded completely", async () =>
      game.board.equals(Buffer.from(await (await fetch(url)).arrayBuffer())),
    );
  });

  it("lists a game only with the manifest that the operator has named, and keeps the board of running tables [FILES-4, FILES-5]", async () => {
    const [first, second] = [gameOf(100, 1), gameOf(100, 2)];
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
      ...{ cid: second.cid, isListed: false },
      listedBoard: fileIdOf(first.board).cid,
    });
  });

  it("keeps the listed board of a game that came from a peer, when its developer uploads a manifest alone", async () => {
    const [first, second] = [gameOf(100, 1), gameOf(100, 2)];
    await start({ listed: { 1: first.cid } });
    await publish(1, first);
    rmSync(join(directory, "games/1"));
    uris.set(1, `ipfs://${second.cid}`);
    await put(1, second.manifest);
    expect(await read("/games/1")).to.include({ cid: first.cid, listedBoard: fileIdOf(first.board).cid });
  });

  it("serves a game whose uri cannot be read, and lists the others", async () => {
    for (const id of [1, 2]) await publish(id, gameOf(100));
    uris.set(1, UNREADABLE);
    await start({ listsAll: true });
    expect((await read<HostedGame[]>("/games")).map(({ id }) => id)).to.deep.equal([2]);
    expect(await read("/games/1")).to.include({ isListed: false });
  });

  it("makes room from earlier manifests alone, and takes a listed game also when it is full [FILES-3]", async () => {
    const [old, older, next, stranger, listed] = [1, 2, 3, 4, 5].map((fill) => gameOf(100_000, fill)) as ReturnType<
      typeof gameOf
    >[];
    await start({ maxBytes: 250_000, listed: { 4: listed!.cid } });
    for (const game of [older!, old!]) await publish(1, game);
    await publish(2, next!);
    expect([await has(older!.board), await has(old!.board), await has(next!.board)]).to.deep.equal([false, true, true]);
    expect([(await publish(3, stranger!)).at(-1), (await publish(4, listed!)).at(-1)]).to.deep.equal([507, 200]);
  });

  it("gives the last room to one of two uploads that come at once", async () => {
    const games = [gameOf(100_000, 1), gameOf(100_000, 2)];
    await start({ maxBytes: 150_000 });
    for (const [at, { cid, manifest }] of games.entries()) {
      uris.set(at + 1, `ipfs://${cid}`);
      await put(at + 1, manifest);
    }
    expect(await Promise.all(games.map(({ board }, at) => put(at + 1, board)))).to.have.members([200, 507]);
  });

  it("has its games after a restart", async () => {
    await publish(1, gameOf(100));
    await start({ listsAll: true });
    expect(await read<HostedGame[]>("/games")).to.have.lengthOf(1);
  });
});
