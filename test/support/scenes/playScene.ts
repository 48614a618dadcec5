import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { WebSocket } from "ws";
import type { Sample } from "../../../protocol/api/hostedGames";
import type { TableSettings } from "../../../protocol/api/lobby";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { fileIdOf } from "../../../protocol/files/blocks";
import { manifestSchema } from "../../../protocol/game/manifest";
import { createLog } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { systemClock } from "../../../runtime/systemClock";
import { enterAsGuest } from "../../../sdk/site/guest";
import { enter, keyOwner, memoryKeyStore, type PlayerAccount } from "../../../sdk/site/playerAccount";
import type { Server } from "../../../sdk/site/server";
import { webSettings, type WebConfig } from "../../../services/web/webConfig";
import { buildWeb } from "../../../services/web/webServer";
import { balanceOf, now } from "../layer2/sequencer";
import { temporaryFolder } from "../temporaryFolder";
import { VENUE, walletOf, type Scene } from "./layer2Scene";

export const SILENT = createLog({ operator: "test", level: "silent" }, process.stdout);
export const PAGE = '<head><title>COS</title>\n<meta property="og:title" content="COS" /></head><body></body>';
export const PICTURE = Buffer.from("\x89PNG\r\n\x1a\npicture", "latin1");
/** The settings of the sample game's free table. */
export const FREE: TableSettings = {
  gameId: 1,
  stake: "0",
  seats: 2,
  moveSeconds: 60,
  lifeSeconds: 6_000,
  allowsItems: false,
};
export const NETWORK: ReadyNetwork = {
  state: "ready",
  name: "test",
  id: "0x01",
  chainId: Number(VENUE.chainId),
  rollup: VENUE.rollup,
  challengeSeconds: 60,
  isTestnet: false,
  stake: "100",
  exitFee: "0",
  games: { TicTacToe: 1 },
};

/** Writes a web app whose samples are Putt and tic-tac-toe. The latter has the given name. */
function appOf(name: string): string {
  const folder = temporaryFolder("play-");
  const picture = fileIdOf(PICTURE);
  const tables = [2, 3].map((seats) => ({ seats, moves: 9 }));
  const manifest = manifestSchema.parse({ name, line: "Three in a row.", picture, board: picture, tables });
  const sample: Sample = { contract: "TicTacToe", path: "tic-tac-toe", cid: picture.cid, manifest };
  const putt: Sample = {
    ...sample,
    contract: "Putt",
    path: "putt",
    manifest: { ...manifest, tables: [{ seats: 1, moves: 44 }] },
  };
  for (const each of ["assets", "files"]) mkdirSync(join(folder, each));
  const files = {
    "index.html": PAGE,
    "samples.json": JSON.stringify([sample, putt]),
    [`files/${picture.cid}`]: PICTURE,
    "paths.json": '["/", "/play/:id", "/table/:id", "/i/:id"]',
  };
  for (const [file, content] of Object.entries(files)) writeFileSync(join(folder, file), content);
  return folder;
}

/** Creates a guest. The scene's third player opens its account in the sponsor's place. */
export function newGuest(scene: Scene, keys = memoryKeyStore()): Promise<PlayerAccount> {
  const fetcher: Server["fetcher"] = async (url, init) => {
    if (url.endsWith("/rpc")) return Response.json({ result: { timestamp: `${now()}` } });
    if (!url.endsWith("/sponsor/accounts")) return fetch(url, init);
    const { address } = JSON.parse(`${init.body}`) as { readonly address: string };
    await (await scene.account(2)).transferToNew(balanceOf(2), address, 1n, 0);
    return Response.json({});
  };
  return enterAsGuest({ origin: scene.baseUrl, fetcher }, NETWORK, keys);
}

export interface PlaySite {
  readonly server: Server;
  /** Signs in one of the scene's funded players, with a session key that can pay `wager`, by default 100 wei. */
  player(number: number, wager?: bigint): Promise<PlayerAccount>;
  close(): Promise<void>;
}

/** Starts a real web server in front of a scene's sequencer. Its clients read layer 1's time from this machine. */
export async function startPlaySite(
  { baseUrl }: Scene,
  {
    name = "Tic-tac-toe",
    clock = systemClock,
    ...settings
  }: Partial<WebConfig> & { name?: string; clock?: Clock } = {},
): Promise<PlaySite> {
  const nowhere = "http://127.0.0.1:9";
  const config = {
    ...webSettings.parse({}),
    host: "127.0.0.1",
    port: 0,
    appDirectory: appOf(name),
    network: () => NETWORK,
    sequencer: baseUrl,
    sponsor: nowhere,
    indexer: nowhere,
    files: nowhere,
    rpcUrl: nowhere,
    otherChains: {},
  };
  const app = await buildWeb({ ...config, ...settings }, clock, SILENT);
  const server: Server = {
    origin: await app.listen({ host: "127.0.0.1", port: 0 }),
    connect: (url) => new WebSocket(url),
    fetcher: async (url, init) =>
      url.endsWith("/rpc") ? Response.json({ result: { timestamp: `${now()}` } }) : fetch(url, init),
  };
  const player = (number: number, wager = 100n): Promise<PlayerAccount> => {
    const { address, privateKey } = walletOf(number);
    const owner = keyOwner(address.toLowerCase(), async () => privateKey);
    return enter({ ...server, origin: baseUrl }, NETWORK, owner, memoryKeyStore(), wager);
  };
  return { server, player, close: () => app.close() };
}
