import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { Writable } from "node:stream";
import { getBytes, toBeHex } from "ethers";
import { WebSocket } from "ws";
import { LIVE_PATH } from "../../../protocol/api/live";
import { ROOMS_PATH, type RoomGrant, type RoomPlayer } from "../../../protocol/api/rooms";
import type { TableSettings } from "../../../protocol/api/lobby";
import { TICK_MS } from "../../../protocol/game/live";
import { decodeRefereeMessage, encodeInput, type RefereeMessage } from "../../../protocol/game/liveMessages";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { notFound } from "../../../runtime/http/httpError";
import type { Started } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import type { L2SessionSettings } from "../../../sdk/layer2/l2Account";
import type { L2Session } from "../../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../../sdk/layer2/terms";
import type { LiveConfig } from "../../../services/live/liveConfig";
import { startLive } from "../../../services/live/startLive";
import { now } from "../../support/layer2/sequencer";
import { LIVE_FREE, withLiveScene } from "../../support/live/liveScene";
import { MOCK_INPUTS } from "../../support/live/simulatedMatch";
import { walletOf, type Scene } from "../../support/scenes/layer2Scene";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";
import { ManualClock } from "../../support/manualClock";

/** The IDs under which the web server describes the test game in different ways. Only `listed` is on layer 2. */
export const GAME_IDS = { listed: 1, otherListed: 2, unlisted: 3, turnBased: 4, unknown: 5, unreadable: 6 } as const;
/** The number of ticks between two inputs of `RefereeScene.play`. A seat is absent after 15 silent ticks. */
const TICKS_PER_INPUT = 10;

/** Returns one of the scene's three funded players, or a player without an account for any higher number. */
export function playerOf(number: number, client = { id: `client:${number}`, address: `${number}` }): RoomPlayer {
  return { owner: number < 3 ? walletOf(number).address.toLowerCase() : toBeHex(number, 20), client };
}

/** A player's real WebSocket, with the messages that it has received. */
export class Page {
  readonly messages: RefereeMessage[] = [];

  constructor(readonly socket: WebSocket) {
    socket.on("message", (data: Buffer) => this.messages.push(decodeRefereeMessage(data) as RefereeMessage));
    socket.on("error", () => undefined);
  }

  get isOpen(): boolean {
    return this.socket.readyState === WebSocket.OPEN;
  }

  /** The last sealed tick that this page has received. */
  get tick(): number {
    return this.messages.flatMap((message) => ("tick" in message ? [message.tick] : [])).at(-1) ?? 0;
  }

  all<Type extends RefereeMessage["type"]>(type: Type) {
    return this.messages.filter((message): message is Extract<RefereeMessage, { type: Type }> => message.type === type);
  }

  send(input: number, stamp = this.tick + 1): void {
    this.socket.send(encodeInput({ stamp, input }));
  }

  /** Waits until the connection has closed, and returns its last message. */
  async closed(): Promise<RefereeMessage | undefined> {
    await until("the socket has closed", () => this.socket.readyState === WebSocket.CLOSED);
    return this.messages.at(-1);
  }
}

/** A room whose players are connected, in the order of the request. */
export interface Duel extends RoomGrant {
  readonly table: SessionId;
  readonly pages: readonly [Page, Page];
}

/** The real referee on a manual clock, with a real sequencer and a stand-in for the web server. */
export class RefereeScene {
  readonly clock = new ManualClock();
  /** The seconds by which layer 1's time is ahead of the clock. */
  chainAhead = 0;
  /** Everything that the referee has logged. */
  logged = "";
  referee!: Started;

  constructor(readonly layer2: Scene) {}

  /** Sends a request to the referee, and returns the status and the fields of its response. */
  async request(method: string, path: string, body?: object, headers: Record<string, string> = {}) {
    const json = body && { body: JSON.stringify(body), headers: { ...headers, "content-type": "application/json" } };
    const response = await fetch(this.referee.address + path, { method, headers, ...json });
    const fields = (await response.json()) as RoomGrant & { readonly error?: string; readonly owners?: string[] };
    return { status: response.status, ...fields };
  }

  /** Sends a request without a body from another address, and returns its status. */
  async statusFrom(localAddress: string, method: string, path: string): Promise<number | undefined> {
    const sent = request(this.referee.address + path, { method, localAddress, agent: false }).end();
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    return response.resume().statusCode;
  }

  askForRoom(players = [playerOf(0), playerOf(1)], changes: Partial<TableSettings> = {}) {
    return this.request("POST", ROOMS_PATH, { settings: { ...LIVE_FREE, seats: players.length, ...changes }, players });
  }

  bind(lock: string, { index, opening }: SessionId) {
    return this.request("PUT", `${ROOMS_PATH}/${lock}/table`, { index, opening: `${opening}` });
  }

  /** Returns true if the referee has the match of a token. */
  async knows(token = ""): Promise<boolean> {
    return (await this.request("GET", `${LIVE_PATH}?match=${token}`)).status === 200;
  }

  /** Opens a real-time table with a lock, as the player with the given number. */
  async openTable(lock: string, changes: Partial<L2SessionSettings> = {}, opener = 0): Promise<SessionId> {
    const { account, balance } = await this.walletOf(opener);
    const terms = { ...LIVE_FREE, game: this.layer2.game, stake: 0n, players: 2, startBy: now() + 60n };
    return (await account.openSession(balance, { ...terms, setup: getBytes(lock), ...changes })).session;
  }

  async joinTable(table: SessionId, number = 1): Promise<void> {
    const { account, balance } = await this.walletOf(number);
    const session = (await this.layer2.api.session(table)) as L2Session;
    await account.joinSession(session, balance, now() + 60n, undefined, session.state);
  }

  async walletOf(number: number) {
    const account = await this.layer2.account(number);
    return { account, balance: (await account.balance(0))?.index as number };
  }

  /** Connects with a match token, and waits for the first message. Rejects if the upgrade is refused. */
  async connect(token = "", origin = this.referee.address): Promise<Page> {
    const page = this.open(token, origin);
    await once(page.socket, "message");
    return page;
  }

  /** Opens a socket without waiting for the referee's first message. */
  open(token: string, origin = this.referee.address): Page {
    return new Page(new WebSocket(`${origin.replace("http", "ws")}${LIVE_PATH}?match=${token}`));
  }

  /** Arranges a duel as the lobby does, up to the point at which only the second player's join is missing. */
  async arrange(stake = 0n): Promise<Duel> {
    const { lock, tokens } = await this.askForRoom(undefined, { stake: `${stake}` });
    const pages = [await this.connect(tokens[0]), await this.connect(tokens[1])] as const;
    const table = await this.openTable(lock, { stake });
    await this.bind(lock, table);
    return { lock, tokens, table, pages };
  }

  /** Arranges a duel, and plays until its first ticks are sealed. */
  async start(stake = 0n): Promise<Duel> {
    const duel = await this.arrange(stake);
    await this.joinTable(duel.table);
    await this.begin(duel.pages);
    return duel;
  }

  /** Waits until a match has started, and plays until its first ticks are sealed. */
  async begin(pages: readonly Page[]): Promise<void> {
    await this.advanceUntil("the match has started", () => pages.every((page) => page.all("snapshot").length > 0));
    await until("the countdown is over", () => this.play(pages).then(() => pages.every(({ tick }) => tick > 0)));
  }

  /** Sends one input per page, 0 by default, and lets ten ticks pass. */
  async play(pages: readonly Page[], inputs: readonly number[] = []): Promise<void> {
    pages.forEach((page, at) => page.send(inputs[at] ?? 0));
    await this.advance(TICKS_PER_INPUT * TICK_MS);
  }

  /** Lets the first page win, and returns the verdict. */
  async win(pages: readonly Page[]): Promise<Uint8Array> {
    await this.play(pages, [1]);
    await this.play(pages, [MOCK_INPUTS.endNow]);
    const last = await pages[0]?.closed();
    if (last?.type !== "verdict") throw new Error(`The match ended with ${JSON.stringify(last)}.`);
    return last.move;
  }

  /** Posts a verdict, and pays the table out. */
  async settle(table: SessionId, verdict: Uint8Array): Promise<void> {
    const account = await this.layer2.account(0);
    await account.play(table, 0, verdict);
    await account.settle(table);
  }

  /** Moves the clock. Messages that were sent before have arrived first, and those sent meanwhile arrive before it returns. */
  async advance(milliseconds: number): Promise<void> {
    await this.deliver();
    await this.clock.advance(milliseconds);
    await this.deliver();
  }

  /** Moves the clock far ahead in one step, which is much faster than `advance`. */
  async skip(milliseconds: number): Promise<void> {
    await this.deliver();
    this.clock.block(milliseconds);
    await this.advance(0);
  }

  /** Moves the clock in small steps until a condition holds that depends on the referee's requests. */
  async advanceUntil(condition: string, check: () => unknown, stepMs = 100): Promise<void> {
    await until(condition, async () => (await check()) || this.advance(stepMs));
  }

  /** Waits for the messages under way. On loopback, they arrive before the response to a request that is sent later. */
  async deliver(): Promise<void> {
    await this.request("GET", "/health");
  }

  /** Returns the value of one of the referee's metrics, given its name and labels. */
  async metric(series: string): Promise<number> {
    const lines = (await (await fetch(`${this.referee.address}/metrics`)).text()).split("\n");
    return Number(lines.find((line) => line.startsWith(`${series} `))?.slice(series.length));
  }
}

function webServerOf(scene: RefereeScene, code: string) {
  const web = createHttpApi([], { error: () => undefined });
  web.get<{ Params: { id: string } }>("/games/:id", async ({ params }) => {
    const id = Number(params.id);
    if (id === GAME_IDS.unknown) throw notFound("UNKNOWN", "This site has no board for that game.");
    if (id === GAME_IDS.unreadable) throw new Error("The file server is down.");
    const manifest = { live: id !== GAME_IDS.turnBased, tables: [{ seats: 2 }, { seats: 3 }] };
    return { id, code, manifest, isListed: id !== GAME_IDS.unlisted };
  });
  web.post("/rpc", async () => ({
    result: { timestamp: `${Math.floor(scene.clock.now() / 1_000) + scene.chainAhead}` },
  }));
  return web;
}

/** Returns a test that runs in a new scene. */
export const withReferee =
  (test: (scene: RefereeScene) => Promise<void>, changes: Partial<LiveConfig> = {}) =>
  (): Promise<void> =>
    withLiveScene(async (layer2, code) => {
      const scene = new RefereeScene(layer2);
      const web = webServerOf(scene, code);
      const listening = { host: "127.0.0.1", port: 0 };
      const config: LiveConfig = {
        ...listening,
        maxRooms: 150,
        tokenSecretFile: join(temporaryFolder("live-"), "secret"),
        sequencer: layer2.baseUrl,
        web: await web.listen(listening),
        ...changes,
      };
      const output = new Writable({
        write(line: Buffer, _encoding, done) {
          scene.logged += line;
          done();
        },
      });
      scene.referee = await startLive(config, createLog({ operator: "live", level: "trace" }, output), scene.clock);
      const end = new AbortController();
      const working = Promise.allSettled(scene.referee.parts.map((part) => part(end.signal)));
      try {
        await test(scene);
      } finally {
        end.abort();
        await working;
        for (const { close } of scene.referee.closables) await close();
        await web.close();
      }
    });
