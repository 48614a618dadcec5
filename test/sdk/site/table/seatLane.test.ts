import { once } from "node:events";
import { expect } from "chai";
import { toBeHex } from "ethers";
import { WebSocket } from "ws";
import { SEATS_PATH } from "../../../../protocol/api/seats";
import { SAMPLE_RULES } from "../../../../protocol/game/sampleRules";
import { rulesOfCode } from "../../../../sdk/rules/ruleBook";
import { memoryKeyStore, type KeyStore } from "../../../../sdk/site/playerAccount";
import type { Server } from "../../../../sdk/site/server";
import { apiOf } from "../../../../sdk/site/siteL2";
import { Table } from "../../../../sdk/site/table/table";
import type { TableOptions } from "../../../../sdk/site/table/tableOptions";
import type { Fetch } from "../../../../sdk/transport/fetch";
import type { SocketLike } from "../../../../sdk/transport/reconnectingSocket";
import { VENUE, walletOf } from "../../../support/scenes/layer2Scene";
import { signTextAs, withSeats, type SeatScene } from "../../../support/scenes/seatScene";
import { until } from "../../../support/until";

const noSockets = (): never => {
  throw new TypeError("WebSocket is not a constructor");
};
const hasToken = (url: string): boolean => url.includes("?token=");

/** Both players' tables, at a site of which only the sequencer runs. */
class Players {
  fetcher: Fetch = fetch;
  connect = (url: string): SocketLike => new WebSocket(url) as SocketLike;
  tables: Table[] = [];
  /** The number of sockets on which the sequencer has responded. */
  subscribed = 0;
  /** The number of seat tokens that were stored. */
  stored = 0;
  private readonly keys = memoryKeyStore();
  private closed = new AbortController();
  private following: Promise<void>[] = [];

  constructor(readonly seats: SeatScene) {}

  async sit(more: Partial<TableOptions> = {}): Promise<void> {
    const { origin, session, scene } = this.seats;
    const server: Server = {
      origin,
      fetcher: (url, init) => this.fetcher(url, init),
      connect: (url) => this.open(url),
    };
    const store: KeyStore = {
      ...this.keys,
      put: (name, value) => {
        this.stored += Number(name.startsWith("seat:"));
        return this.keys.put(name, value);
      },
    };
    const options = { api: apiOf(server), session, store, rules: await rulesOfCode(SAMPLE_RULES.TicTacToe) };
    this.tables = [];
    this.closed = new AbortController();
    for (const who of [0, 1]) {
      const key = walletOf(who).address.toLowerCase();
      const signText = (text: string) => signTextAs(who, text);
      const player = { account: await scene.account(who), key, venue: VENUE, signText };
      this.tables.push(new Table({ ...options, player, onView: () => undefined, ...more }));
    }
    this.following = this.tables.map((table) => table.follow(this.closed.signal, server));
  }

  /** Plays the cells in turn, each as soon as its player sees the previous move. */
  async play(...cells: readonly number[]): Promise<void> {
    for (const [at, cell] of cells.entries()) {
      const table = this.tables[at % 2]!;
      await until("the player can move", () => table.view.due.includes(at % 2) && !table.view.isSending);
      expect(await table.play({ move: toBeHex(cell) })).to.equal(undefined);
    }
  }

  async finish(): Promise<void> {
    await this.play(0, 4, 1, 8, 2);
    await until("both tables show the payout", () => this.tables.every(({ view }) => view.isPaid));
  }

  /** Stands for a request that gets no response until the players leave. */
  async hang(): Promise<never> {
    if (!this.closed.signal.aborted) await once(this.closed.signal, "abort");
    throw new TypeError("no response");
  }

  async leave(): Promise<void> {
    this.closed.abort();
    await Promise.all(this.following);
  }

  private open(url: string): SocketLike {
    const socket = this.connect(url);
    (socket as WebSocket).once("message", () => this.subscribed++);
    return socket;
  }
}

const withPlayers = (test: (players: Players) => Promise<void>) =>
  withSeats(async (seats) => {
    const players = new Players(seats);
    await test(players).finally(() => players.leave());
  });

describe("Table: using a seat token, which gives a seated player reserved access to the sequencer", () => {
  it(
    "finishes a game while the web server hangs and the sequencer serves only requests with a seat token [SEAT-2]",
    withPlayers(async (players) => {
      const hangs = (): Promise<never> => players.hang();
      let posted = (): Promise<undefined> => Promise.resolve(undefined);
      await players.sit({ forcing: { ask: hangs, afterMs: 0, posted: () => posted(), witness: hangs } });
      await until("both players are subscribed", () => players.subscribed === 2);
      posted = hangs;
      players.fetcher = (url, init) => (hasToken(url) ? fetch(url, init) : hangs());
      for (const table of players.tables) table.compare();
      await players.finish();
    }),
  );

  it(
    "finishes a game over its open WebSocket while new connections are blocked",
    withPlayers(async (players) => {
      await players.sit();
      await until("both players are subscribed", () => players.subscribed === 2);
      players.fetcher = () => Promise.reject(new TypeError("blocked"));
      players.connect = noSockets;
      for (const table of players.tables) table.poll();
      await players.finish();
    }),
  );

  it(
    "sends its move over HTTP if the WebSocket delivers only unrelated messages and never a response",
    withPlayers(async (players) => {
      const sockets: WebSocket[] = [];
      players.connect = (url) => {
        sockets.push(new WebSocket(url));
        return sockets.at(-1) as SocketLike;
      };
      await players.sit();
      await until("both players are subscribed", () => players.subscribed === 2);
      const stalled = [...sockets];
      for (const socket of stalled) socket.send = () => undefined;
      const noise = setInterval(() => stalled.forEach((socket) => socket.emit("message", Buffer.from("{}"))), 500);
      try {
        await players.play(0);
        await until("the opponent sees the move", () => players.tables[1]!.view.due.includes(1));
      } finally {
        clearInterval(noise);
      }
    }),
  );

  it(
    "sends every request with its stored token and no custom headers after a reload, even without WebSockets or a correct clock",
    withPlayers(async (players) => {
      players.connect = noSockets;
      players.seats.aheadMs = 3_600_000;
      await players.sit();
      await until("both seat tokens are stored", () => players.stored === 2);
      await players.leave();
      const others: string[] = [];
      players.fetcher = (url, init) => {
        if (!hasToken(url) || Object.keys(init.headers).length > 0) others.push(url);
        return fetch(url, init);
      };
      await players.sit();
      await players.play(0, 4);
      await until(
        "the first player sees the opponent's move",
        () => players.tables[0]!.view.session?.players[1]?.nonce === 1n,
      );
      expect(others).to.deep.equal([]);
    }),
  );

  it(
    "falls back to the public API if the site issues no seat tokens, and requests a token only once",
    withPlayers(async (players) => {
      let asked = 0;
      players.fetcher = async (url, init) => {
        if (!url.endsWith(SEATS_PATH)) return fetch(url, init);
        asked++;
        return Response.json({}, { status: 404 });
      };
      await players.sit();
      await players.play(0, 4, 1);
      expect([asked, players.subscribed]).to.deep.equal([2, 0]);
    }),
  );

  it(
    "falls back to the public API if requests with a seat token are rate limited",
    withPlayers(async (players) => {
      players.connect = noSockets;
      players.fetcher = async (url, init) => (hasToken(url) ? Response.json({}, { status: 429 }) : fetch(url, init));
      await players.sit();
      await until("both seat tokens are stored", () => players.stored === 2);
      await players.play(0, 4);
    }),
  );
});
