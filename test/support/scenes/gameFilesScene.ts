import { readFileSync } from "node:fs";
import { join } from "node:path";
import fastify from "fastify";
import { freePort } from "../../../devnet/nodes/nodes";
import { fileIdOf } from "../../../protocol/files/blocks";
import { gameUri } from "../../../protocol/game/versions";
import { registerErrorHandlers } from "../../../runtime/http/httpError";
import { systemClock } from "../../../runtime/systemClock";
import { filesSettings, type FilesConfig } from "../../../services/files/filesConfig";
import { buildFiles } from "../../../services/files/filesApi";
import { FileServer } from "../../../services/files/fileServer";
import { diskBucket } from "../../../services/files/store/diskBucket";
import { addGameRoutes } from "../../../services/web/gameRoutes";

const PICTURE = readFileSync(join(__dirname, "../../../sdk/template/picture.png"));
export const SITE = "https://play.example";
export const UNREADABLE = "no UTF-8";
const ignore = async () => undefined;
const LOG = { error: ignore, warn: ignore, info: ignore };

/** A game whose board has so many bytes of one pattern. */
export function gameOf(size: number, fill: number | string = 60, picture: Uint8Array = PICTURE) {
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

interface Sources {
  readonly directory: string;
  /** The URI that the registry returns for each game. */
  readonly uris: Map<number, string>;
  /** Returns the indexer's response to every request for versions. */
  readonly versions?: () => object;
}

export type GameFilesSite = Awaited<ReturnType<typeof startGameFilesSite>>;

/** Starts a file server, and a web server with the games' routes in front of it. */
export async function startGameFilesSite(
  { directory, uris, versions = () => [] }: Sources,
  config: Partial<FilesConfig> = {},
) {
  const registry = {
    uriOf: async (id: number) =>
      uris.get(id) === UNREADABLE ? Promise.reject(new Error(UNREADABLE)) : (uris.get(id) ?? ""),
    rulesOf: async () => ({ code: "0x00", callGas: 10_000 }),
  };
  const world = { sceneAt: ignore, holds: async () => false, creationOf: ignore, listingOf: ignore };
  const chain = { ...registry, ...world, stakeOf: async () => 0n };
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
  const versionServer = fastify({ forceCloseConnections: true }).get("/api/versions", async () => versions());
  await addGameRoutes(web, {
    indexer: await versionServer.listen({ host: "127.0.0.1", port: 0 }),
    origin: SITE,
    filesOrigin: `http://127.0.0.1:${port}`,
    appDirectory: directory,
    files: await files.listen({ host: "127.0.0.1", port: 0 }),
    network,
  });
  const origin = await web.listen({ host: "127.0.0.1", port });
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
  async function stop(): Promise<void> {
    for (const server of [web, files, versionServer]) await server.close();
  }
  return { origin, put, publish, stop };
}
