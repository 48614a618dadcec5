import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, rmSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { WebSocket } from "ws";
import { LIVE_PATH } from "../../protocol/api/live";
import { ask, type Server } from "../../sdk/site/server";
import { holdLesson } from "../../test/support/scenes/classroom";
import { siteClient } from "../../test/support/siteClient";
import { readArguments } from "../arguments";
import { ATTACKS, SHARED_ADDRESS, type Orders, type Responses } from "./attack/attacker";
import { memoryExcesses, peakMegabytesOf } from "./attack/memoryBounds";
import { startPublicSite, type PublicSite } from "./attack/publicSite";
import { signIn, sitDown, type Player } from "./attack/wageredGames";
import { sitDownToMatch, tokensOfMatch, type MatchRoutes } from "./attack/wageredMatch";
import { loadDuelGame, type DuelGame } from "./live/duelSeat";
import { residentMegabytes } from "./processTree";
import { record } from "./record";

// `npm run bench -- attack` attacks a site that runs behind the shipped proxy with its default limits. During each
// attack, an honest player at the attacker's own IP address plays three games and one real-time match, each for a
// wager. It needs Linux and HAProxy. Name attacks as arguments to run only those, without saving the results.

const FOLDER = resolve(__dirname, "../../.data/attack");
const ADDRESS_COUNTS = [1, 200];
/**
 * The attacks that hold all 1,000 connections that the proxy allows one IP address. Before the TLS handshake, the proxy
 * cannot tell a player at that address from the attacker, so the player must keep an existing connection.
 */
const ADDRESS_FILLERS: readonly Orders["attack"][] = [
  "unreadDownloads",
  "unreadBoards",
  "halfSentRequests",
  "idleSockets",
  "seatFlood",
];
const OPPONENT_ADDRESS = "127.0.3.1";
const TABLES = 3;
const PUPILS = 30;
const LATE_MS = 10_000;
const VISIT_MS = 2_000;
/** The time that the players have to get their seat tokens before an attack begins. */
const SIT_MS = 2_000;
/** The proxy counts requests over ten seconds. Until those have passed, the player could not open the next tables. */
const RECOVERY_MS = 11_000;
const SAMPLE_MS = 500;
/** The length of the outage, which exceeds the 60 seconds that a player has for a move. */
const OUTAGE_MS = 70_000;
const LESSON_MS = 600_000;

/** Starts a disturbance, and resolves to a function that ends it. */
type Disturbance = () => Promise<() => Promise<Responses | undefined>>;

interface Scene {
  readonly site: PublicSite;
  readonly honest: Player;
  readonly opponent: Player;
  readonly duelGame: DuelGame;
}

/** Returns a client that bypasses the proxy, as an attacker who knows when to pause the attack effectively does. */
function bypassing({ direct }: PublicSite): Server {
  const routed = (url: string): string => {
    const { host, pathname } = new URL(url);
    if (pathname === LIVE_PATH) return url.replace(host, new URL(direct.live).host);
    return pathname.startsWith("/rollup") ? url.replace(host, new URL(direct.sequencer).host) : url;
  };
  return {
    origin: direct.url,
    fetcher: (url, init) => fetch(routed(url), init),
    connect: (url) => new WebSocket(routed(url)),
  };
}

async function attacking(scene: Scene, attack: Orders["attack"], addresses: number): Promise<Disturbance> {
  const { site, honest, duelGame } = scene;
  const newAccount = () => signIn(bypassing(site));
  const matchTokens =
    attack === "ownMatchFlood" ? await tokensOfMatch(duelGame, [await newAccount(), await newAccount()]) : [];
  const files = join(site.config.web.appDirectory, "files");
  const [file = ""] = readdirSync(files).sort((a, b) => statSync(join(files, b)).size - statSync(join(files, a)).size);
  const { origin, filesOrigin, tokenSecret, board } = site;
  const { chainId } = honest.network;
  const orders: Orders = { attack, addresses, origin, filesOrigin, tokenSecret, file, board, chainId, matchTokens };
  return async () => {
    const child = fork(join(__dirname, "attack/attacker.ts"));
    const send = async (message: object): Promise<unknown> => {
      child.send(message);
      return (await once(child, "message"))[0];
    };
    await send(orders);
    return async () => {
      const responses = (await send({})) as Responses;
      child.disconnect();
      await once(child, "exit");
      return responses;
    };
  };
}

/** Samples the processes' memory, and whether a visitor at another address is served, until `signal` aborts. */
async function observe(site: PublicSite, pids: Readonly<Record<string, number | undefined>>, signal: AbortSignal) {
  const megabytes = new Map<string, number>();
  const visits = [] as Promise<boolean>[];
  const visitor = siteClient({ ...site, address: "127.0.2.1" });
  const visit = () => Promise.all([ask(visitor, "/network"), ask(visitor, "/rollup/games")]).then(Boolean, () => false);
  for (; !signal.aborted; await delay(SAMPLE_MS)) {
    for (const [name, pid = 0] of Object.entries(pids)) {
      megabytes.set(name, Math.max(megabytes.get(name) ?? 0, Math.round(residentMegabytes(pid))));
    }
    visits.push(Promise.race([visit(), delay(VISIT_MS, false)]));
  }
  const served = (await Promise.all(visits)).filter(Boolean).length;
  return { visitsServedPercent: Math.round((100 * served) / visits.length), megabytes: Object.fromEntries(megabytes) };
}

/** Plays the games and the real-time match during one disturbance. */
async function measure({ site, honest, opponent, duelGame }: Scene, disturb: Disturbance, routes: MatchRoutes) {
  const games = [];
  while (games.length < TABLES) games.push(await sitDown(opponent, honest));
  const playMatch = await sitDownToMatch(duelGame, opponent, honest, routes);
  await delay(SIT_MS);
  const before = await site.processes();
  const ended = new AbortController();
  const stop = await disturb();
  const observing = observe(site, before, ended.signal);
  const playing = Promise.all([playMatch(), Promise.all(games.map((play) => play()))]);
  const [match, outcomes] = await playing.finally(() => ended.abort());
  const observed = await observing;
  const responses = await stop();
  const replyMs = outcomes.flatMap((outcome) => outcome.replyMs);
  await delay(RECOVERY_MS);
  const after = await site.processes();
  return {
    wagersLost: [...outcomes, match].filter(({ isLost }) => isLost).length,
    absentTicks: match.absentTicks,
    reconnects: routes.reconnects,
    lateMoves: replyMs.filter((ms) => ms > LATE_MS).length,
    moves: replyMs.length,
    slowestMoveMs: Math.round(Math.max(...replyMs)),
    processesEnded: Object.entries(before).filter(
      ([name, pid]) => after[name] !== pid || residentMegabytes(pid ?? 0) === 0,
    ).length,
    ...observed,
    responses,
  };
}

type Measured = Awaited<ReturnType<typeof measure>>;

function summaryOf(normal: Measured, runs: readonly Measured[]) {
  const sum = (key: "wagersLost" | "absentTicks" | "lateMoves" | "moves" | "processesEnded"): number =>
    runs.reduce((total, run) => total + run[key], 0);
  return {
    wagersLost: sum("wagersLost"),
    absentTicks: sum("absentTicks"),
    lateMoves: sum("lateMoves"),
    moves: sum("moves"),
    slowestMoveMs: Math.max(...runs.map(({ slowestMoveMs }) => slowestMoveMs)),
    processesEnded: sum("processesEnded"),
    peakMegabytes: peakMegabytesOf([normal, ...runs].map(({ megabytes }) => megabytes)),
  };
}

async function run(site: PublicSite, chosen: readonly string[]): Promise<void> {
  const shared = { ...site, address: SHARED_ADDRESS };
  const honest = await signIn(siteClient(shared));
  const opponent = await signIn(bypassing(site));
  const duelGame = await loadDuelGame(opponent.server);
  const scene = { site, honest, opponent, duelGame };
  const report = async (name: string, disturb: Disturbance, routes?: Partial<MatchRoutes>): Promise<Measured> => {
    const measured = await measure(scene, disturb, { opponentRoute: opponent.server, reconnects: true, ...routes });
    console.log(`${name} (after ${Math.round(process.uptime())} s): ${JSON.stringify(measured)}`);
    return measured;
  };
  const isChosen = (name: string): boolean => chosen.length === 0 || chosen.includes(name);
  // A class plays first, so that normal memory use is that of a site which has had visitors.
  const lesson = await holdLesson(shared, PUPILS, AbortSignal.timeout(LESSON_MS));
  console.log(`players at one address (after ${Math.round(process.uptime())} s): ${JSON.stringify(lesson)}`);
  const normal = await report("no attack", async () => async () => undefined);
  const attacks: Record<string, Measured> = {};
  for (const attack of (Object.keys(ATTACKS) as Orders["attack"][]).filter(isChosen)) {
    for (const addresses of ADDRESS_COUNTS) {
      const name = `${attack} from ${addresses}`;
      const reconnects = addresses > 1 || !ADDRESS_FILLERS.includes(attack);
      attacks[name] = await report(name, await attacking(scene, attack, addresses), { reconnects });
    }
  }
  const summary = summaryOf(normal, Object.values(attacks));
  console.log(summary);
  if (chosen.length === 0) {
    // Moves are necessarily late while the proxy is down, so this is reported apart from the attacks.
    const outage: Disturbance = async () => {
      const restarted = site.withoutProxy(() => delay(OUTAGE_MS));
      return () => restarted.then(() => undefined);
    };
    // A real-time match pauses only if all of its players are cut off, so the opponent plays it through the proxy too.
    const opponentRoute = siteClient({ ...site, address: OPPONENT_ADDRESS });
    const { wagersLost, absentTicks, slowestMoveMs } = await report("outage", outage, { opponentRoute });
    record("attack", { ...summary, outage: { wagersLost, absentTicks, slowestMoveMs }, lesson, normal, attacks });
    if (wagersLost > 0) process.exitCode = 1;
  }
  if (summary.wagersLost + summary.lateMoves + summary.processesEnded > 0) process.exitCode = 1;
  for (const excess of memoryExcesses(summary.peakMegabytes)) {
    console.error(excess);
    process.exitCode = 1;
  }
}

async function main(): Promise<void> {
  const { subjects } = readArguments({}, Object.keys(ATTACKS));
  const stops: (() => Promise<void>)[] = [];
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  try {
    await run(await startPublicSite(FOLDER, stops), subjects);
  } finally {
    for (const stop of stops.reverse()) await stop();
  }
}

main().then(
  () => process.exit(),
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
