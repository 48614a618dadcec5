import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { formatEther } from "ethers";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { botLevelOf } from "../../../protocol/api/bots";
import { generatedName } from "../../../protocol/api/generatedName";
import type { HostedGame } from "../../../protocol/api/hostedGames";
import type { GameResult } from "../../../protocol/api/indexerApi";
import { INVITATION_ID } from "../../../protocol/api/invitations";
import { withPreview } from "../../../protocol/api/linkPreview";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { shownName } from "../../../protocol/api/shownName";
import { isPicture } from "../../../protocol/game/manifest";
import { tableName } from "../../../protocol/layer2/tableName";
import { clientOf, type Client } from "../../../runtime/http/client";
import { ClientRateLimit } from "../../../runtime/http/clientLimits";
import { streamingFetcherOf } from "../../../runtime/http/fetchFor";
import { notFound, rateLimited } from "../../../runtime/http/httpError";
import { siteRequest } from "../../../runtime/http/httpRequest";
import type { Clock } from "../../../runtime/ports";
import { fetchFile } from "../../../sdk/files/fetchFile";
import { nativeSymbolOf } from "../../../sdk/site/server";
import { askSelf } from "../askSelf";
import { sequencerFor } from "../lobby/upstreams";
import type { WebConfig } from "../webConfig";
import { invitationOf, type InvitationStore } from "./invitationStore";

/** The path of a listed game's picture. Unlike `/files`, it has the content type that chat apps require. */
const PICTURES_PATH = "/previews";
const RATE = { perSecond: 2, burst: 40, clientsPerAddress: 5 } as const;
/** The time after which a page is sent without its preview. */
const TIMEOUT_MS = 3_000;

const ENGLISH = {
  invites: (host: string, game: string) => `${host} invites you to play ${game}`,
  free: (seats: number) => `Free game for ${seats} players.`,
  wager: (seats: number, amount: string) => `${seats} players, ${amount} each.`,
  table: (game: string, players: readonly string[]) => `${game}: ${players.join(" vs. ")}`,
  bots: { easy: "Easy bot", medium: "Medium bot", hard: "Hard bot" },
};
const CHINESE: typeof ENGLISH = {
  invites: (host, game) => `${host} 邀请你玩${game}`,
  free: (seats) => `${seats} 人免费对局。`,
  wager: (seats, amount) => `${seats} 人对局，每人下注 ${amount}。`,
  table: (game, players) => `${game}：${players.join(" 对 ")}`,
  bots: { easy: "机器人（简单）", medium: "机器人（中等）", hard: "机器人（困难）" },
};

type Config = Pick<
  WebConfig,
  "appDirectory" | "origin" | "filesOrigin" | "files" | "network" | "sequencer" | "ownsSequencer" | "indexer"
>;

/** What a link leads to. */
interface Subject {
  /** The game's path or ID. */
  readonly game: string | number | bigint;
  /** The players to name. */
  readonly owners: readonly string[];
  /** The preview's language. Defaults to that of the request. */
  readonly language?: string;
  title(texts: typeof ENGLISH, game: string, names: readonly string[]): string;
  /** The table's size and wager, if the preview states them. */
  readonly terms?: { readonly seats: number; readonly stake: string };
}

/**
 * Adds Open Graph tags to the pages of games, tables and invitations. A page whose subject is unknown, or cannot be
 * read in time, is served unchanged.
 */
export function addLinkPreviews(
  app: FastifyInstance,
  config: Config,
  invitations: InvitationStore | undefined,
  clock: Pick<Clock, "monotonic">,
): void {
  const rate = new ClientRateLimit(RATE, clock);
  const subjects = new Map<string, (id: string, client: Client) => Promise<Subject | undefined>>([
    ["/play/:id", async (game) => ({ game, owners: [], title: (_texts, name) => name })],
    ["/table/:id", (id, client) => tableAt(app, config, client, id)],
    ["/i/:id", (id) => invitationAt(invitations, id)],
  ]);
  app.addHook<{ Params: { id?: string } }>("preHandler", (request, reply, done) => {
    const read = subjects.get(`${request.routeOptions.url}`.replace(/\/$/, ""));
    const network = config.network();
    if (!read || network.state !== "ready" || isPerson(request) || !rate.allows(clientOf(request))) return done();
    const render = async (): Promise<string | undefined> => {
      const subject = await read(request.params.id ?? "", clientOf(request));
      return subject && pageOf(request, config, network, subject);
    };
    void Promise.race([render().catch(() => undefined), delay(TIMEOUT_MS, undefined, { ref: false })]).then((page) =>
      page === undefined
        ? done()
        : void reply.type("text/html; charset=utf-8").header("cache-control", "no-store").send(page),
    );
  });
  app.get<{ Params: { id: string } }>(`${PICTURES_PATH}/:id`, async (request, reply) => {
    if (!rate.allows(clientOf(request))) throw rateLimited();
    const game = await gameAt(app, clientOf(request), request.params.id);
    const bytes = game?.isListed === true ? await pictureOf(game, config) : undefined;
    if (bytes === undefined || !isPicture(bytes)) throw notFound("UNKNOWN", "This site lists no such game.");
    const type = bytes[0] === 0x89 ? "image/png" : "image/webp";
    return reply.type(type).header("cache-control", "max-age=3600").send(Buffer.from(bytes));
  });
}

/**
 * Returns true for a browser that is opening a page, which must not wait for a preview that it never shows. Apple's
 * Messages builds its previews with a browser engine, but identifies itself as a bot.
 */
const isPerson = ({ headers }: FastifyRequest): boolean =>
  headers["sec-fetch-site"] !== undefined &&
  headers["sec-fetch-dest"] !== undefined &&
  !/bot|facebookexternalhit/i.test(headers["user-agent"] ?? "");

const gameAt = async (app: FastifyInstance, client: Client, game: Subject["game"]) =>
  /^[\w-]{1,40}$/.test(`${game}`) ? askSelf<HostedGame>(app, client, `/games/${game}?newest`) : undefined;

const pictureOf = ({ manifest: { picture } }: HostedGame, { appDirectory, files }: Config) =>
  readFile(join(appDirectory, "files", picture.cid))
    .catch(() => fetchFile({ origins: [files], fetcher: streamingFetcherOf(siteRequest) }, picture))
    .catch(() => undefined);

async function invitationAt(invitations: InvitationStore | undefined, id: string): Promise<Subject | undefined> {
  const [row] = (INVITATION_ID.test(id) && (await invitations?.find([id]))) || [];
  if (row === undefined || row.state === "cancelled") return undefined;
  const { host, settings } = invitationOf(row);
  const title: Subject["title"] = (texts, game, [name = ""]) => texts.invites(name, game);
  return { game: settings.gameId, owners: [host], language: row.language, terms: settings, title };
}

async function tableAt(
  app: FastifyInstance,
  config: Config,
  client: Client,
  name: string,
): Promise<Subject | undefined> {
  if (!/^\d{1,10}-\w{1,13}$/.test(name)) return undefined;
  const title: Subject["title"] = (texts, game, names) => texts.table(game, names);
  const result = await askSelf<GameResult>(app, client, `/api/results/${name}`);
  if (result !== undefined) return { game: result.gameId, owners: result.seats, title };
  const api = sequencerFor(config, client);
  const session = await api.session(Number.parseInt(name));
  if (session !== undefined && tableName(session) === name) {
    return { game: session.game.gameId, owners: session.players.map(({ owner }) => owner), title };
  }
  // Players share a game right after it ends, which is before the indexer has its result.
  const ended = await api.leaf(Number.parseInt(name));
  const game = ended?.kind === "FinishedSession" && tableName(ended) === name ? await api.leaf(ended.game) : undefined;
  return game?.kind === "Game" ? { game: game.gameId, owners: [], title: (_texts, title) => title } : undefined;
}

async function pageOf(request: FastifyRequest, config: Config, network: ReadyNetwork, subject: Subject) {
  const { server: app, headers } = request;
  const client = clientOf(request);
  const { owners, terms } = subject;
  const [game, names] = await Promise.all([
    gameAt(app, client, subject.game),
    owners.length === 0
      ? undefined
      : askSelf<Record<string, string>>(app, client, `/api/names?accounts=${owners.join()}`),
  ]);
  if (game === undefined) return undefined;
  const language = subject.language ?? headers["accept-language"] ?? "en";
  const isChinese = language.startsWith("zh");
  const { manifest, isListed, path } = game;
  const [texts, { name, line }] = isChinese
    ? [CHINESE, manifest.translations["zh-Hans"] ?? manifest]
    : [ENGLISH, manifest];
  const nameOf = (owner: string): string => {
    const level = botLevelOf(network, owner);
    const known = names?.[owner];
    return level ? texts.bots[level] : known ? shownName(known) : generatedName(owner, language);
  };
  const amount = `${formatEther(terms?.stake ?? 0).replace(/\.0$/, "")} ${nativeSymbolOf(network)}`;
  const table = terms && (terms.stake === "0" ? texts.free(terms.seats) : texts.wager(terms.seats, amount));
  const origin = config.origin ?? `${request.protocol}://${request.host}`;
  return withPreview(await readFile(join(config.appDirectory, "index.html"), "utf8"), {
    title: subject.title(texts, name, owners.map(nameOf)),
    description: table === undefined ? line : `${table} ${line}`,
    url: origin + request.url.replace(/\?.*/, ""),
    // Files that the operator has not reviewed are served only by the files origin.
    image: isListed ? `${origin}${PICTURES_PATH}/${path}` : `${config.filesOrigin}/files/${manifest.picture.cid}`,
  });
}
