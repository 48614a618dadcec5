import { EventEmitter } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { toBeHex } from "ethers";
import { WebSocket } from "ws";
import type { MatchmakingTicket } from "../../../protocol/api/lobby";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { tableName } from "../../../protocol/layer2/tableName";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { findTable } from "../../../sdk/site/lobby";
import { enter, keyOwner, memoryKeyStore, type PlayerAccount } from "../../../sdk/site/playerAccount";
import type { FoundTable } from "../../../sdk/site/seatToken";
import type { Server } from "../../../sdk/site/server";
import { Table } from "../../../sdk/site/table/table";
import { forcingAt, watch } from "../../../sdk/site/watch";
import type { SocketLike } from "../../../sdk/transport/reconnectingSocket";
import { now } from "../../support/layer2/sequencer";
import { walletOf } from "../../support/scenes/layer2Scene";
import { FREE, NETWORK, startPlaySite } from "../../support/scenes/playScene";
import { withSeats, type SeatScene } from "../../support/scenes/seatScene";
import { until } from "../../support/until";

/** The moves of a drawn game of tic-tac-toe. */
const CELLS = [4, 0, 8, 2, 1, 7, 3, 5, 6];
const SLOW_MS = 3_000;

/** Two players' connections to a web server and a sequencer, which count their messages and can delay responses. */
class Network {
  counts = { requests: 0, handshakes: 0, frames: 0 };
  delayMs = 0;
  /** Set to true to lose all messages on the seat lane's sockets, without closing them. */
  isLaneCut = false;
  /** The URLs of all requests. */
  readonly urls: string[] = [];
  /** The text of all frames that the players have sent. */
  readonly sent: string[] = [];

  constructor(
    private readonly web: string,
    private readonly sequencer: string,
  ) {}

  /** Returns one client's view of the site, in which `/rollup` leads to the sequencer as it does behind the proxy. */
  server(): Server {
    const routed = (url: string): string => url.replace(/(?<=\/\/)[^/]+(?=\/rollup)/, new URL(this.sequencer).host);
    return {
      origin: this.web,
      fetcher: async (url, init) => {
        this.counts.requests += 1;
        this.urls.push(url);
        const response = await fetch(routed(url), init);
        await delay(this.delayMs);
        return response;
      },
      connect: (url) => this.connect(routed(url)),
    };
  }

  private connect(url: string): SocketLike {
    this.counts.handshakes += 1;
    const socket = new WebSocket(url);
    const events = new EventEmitter();
    const isCut = (): boolean => this.isLaneCut && url.includes("/rollup");
    for (const type of ["open", "close", "error"]) socket.on(type, () => events.listeners(type).forEach((on) => on()));
    socket.on("message", (data) => {
      this.counts.frames += 1;
      if (!isCut()) setTimeout(() => events.emit("message", { data }), this.delayMs);
    });
    return {
      get readyState() {
        return socket.readyState;
      },
      send: (text: string) => {
        this.counts.frames += 1;
        this.sent.push(text);
        if (!isCut()) socket.send(text);
      },
      close: () => socket.close(),
      addEventListener: (type: string, listener: (event: never) => void) => events.on(type, listener as () => void),
    };
  }
}

interface Site {
  readonly network: Network;
  /**
   * Plays a game from matchmaking until both players have its posted result, and returns the messages that it took.
   * @param beforeMove Called with the number of moves so far.
   */
  play(beforeMove?: (moves: number) => void): Promise<Network["counts"]>;
  /** Runs matchmaking for both players. */
  findTables(ticket: MatchmakingTicket): Promise<readonly (FoundTable | undefined)[]>;
}

/** Runs a test with a real web server and sequencer. The indexer and layer 1 are one stub. */
const withSite = (test: (site: Site) => Promise<void>) =>
  withSeats(async (seats: SeatScene) => {
    const streams: ServerResponse[] = [];
    const upstream = createServer(({ url }, response) => {
      if (url === "/api/stream") {
        response.write(":\n\n");
        streams.push(response);
        return;
      }
      if (url?.startsWith("/api")) return void response.writeHead(404).end("{}");
      response.end(JSON.stringify({ jsonrpc: "2.0", id: 1, result: { timestamp: toBeHex(now()) } }));
    });
    await new Promise<void>((resolve) => upstream.listen(0, "127.0.0.1", resolve));
    const url = `http://127.0.0.1:${(upstream.address() as AddressInfo).port}`;
    const web = await startPlaySite(seats.scene, { indexer: url, rpcUrl: url });
    const network = new Network(web.server.origin, seats.origin);
    const rules = await rulesOfCode(SAMPLE_RULES.TicTacToe);
    const ended = new AbortController();
    const { signal } = ended;
    const signIn = async (who: number) => {
      const { address, privateKey } = walletOf(who);
      const server = network.server();
      const owner = keyOwner(address, async () => privateKey);
      return { server, player: await enter(server, NETWORK, owner, memoryKeyStore(), 100n) };
    };
    const sit = async ({ server, player }: { server: Server; player: PlayerAccount }) => {
      const session = await findTable({ server, player, ticket: FREE, signal });
      if (session === undefined) return expect.fail("no table was found");
      const forcing = forcingAt(server, NETWORK, session);
      const options = { api: player.api, player, session, agreed: FREE, rules, store: memoryKeyStore(), forcing };
      const table = new Table({ ...options, onView: () => undefined });
      return { table, session, watching: watch(server, table, session, signal) };
    };
    try {
      const players = [await signIn(0), await signIn(1)];
      const play: Site["play"] = async (beforeMove) => {
        network.counts = { requests: 0, handshakes: 0, frames: 0 };
        const seated = await Promise.all(players.map(sit));
        const tables = seated.map(({ table }) => table);
        await until("both seats have a socket", () => tables.every((table) => table["sequencer"].lane?.isLive));
        for (const [moves, cell] of CELLS.entries()) {
          beforeMove?.(moves);
          const mover = tables.find(({ view }) => view.seat === moves % 2) as Table;
          await until("it is the player's turn", () => mover.view.due.includes(moves % 2) && !mover.view.isSending);
          expect(await mover.play({ move: toBeHex(cell) })).to.equal(undefined);
        }
        await until("the game is paid out", () => tables.every(({ view }) => view.isPaid));
        await until("the web server follows the indexer", () => streams.length > 0);
        const { session, table } = seated[0] as (typeof seated)[number];
        const finished = { table: tableName(session), state: table.view.position?.state };
        for (const stream of streams) stream.write(`data: ${JSON.stringify({ args: { finished } })}\n\n`);
        await Promise.all(seated.map(({ watching }) => watching));
        expect(tables.map(({ view }) => view.isProvisional)).to.deep.equal([false, false]);
        return network.counts;
      };
      const findTables: Site["findTables"] = (ticket) =>
        Promise.all(players.map((each) => findTable({ ...each, ticket, signal })));
      await test({ network, play, findTables });
    } finally {
      ended.abort();
      await web.close();
      upstream.close().closeAllConnections();
    }
  });

const total = ({ requests, handshakes, frames }: Network["counts"]): number => requests + handshakes + frames;

describe("SDK: network traffic of one tic-tac-toe game", () => {
  it(
    "needs at most 6 HTTP requests, 2 WebSocket handshakes and 60 frames once the players are connected to the lobby",
    withSite(async ({ play }) => {
      await play();
      const { requests, handshakes, frames } = await play();
      expect(requests).to.be.at.most(6);
      expect(handshakes).to.be.at.most(2);
      expect(frames).to.be.at.most(60);
    }),
  );

  it(
    "needs only one HTTP request per player once the players are connected to the lobby",
    withSite(async ({ play }) => {
      await play();
      expect(await play()).to.include({ requests: 2 });
    }),
  );

  it(
    "requests a sign-in challenge from the lobby only in each player's first game",
    withSite(async ({ network, play }) => {
      for (let game = 0; game < 3; game++) await play();
      expect(network.sent.filter((text) => text === JSON.stringify({ type: "hello" }))).to.have.length(2);
    }),
  );

  it(
    "confirms the start of a game with a wager by one request to the sequencer, instead of trusting the lobby",
    withSite(async ({ network, findTables }) => {
      const found = await findTables({ ...FREE, stake: "100" });
      expect(found.map((table) => table?.seat?.session.phase)).to.deep.equal(["running", "running"]);
      const afterJoin = network.urls.slice(network.urls.findLastIndex((url) => url.endsWith("/transactions")) + 1);
      expect(afterJoin).to.have.length(1);
      expect(afterJoin[0]).to.match(/\/rollup\/sessions\/\d+\?token=/);
    }),
  );

  it(
    "sends at most 20% more messages if every response is delayed by three seconds",
    withSite(async ({ network, play }) => {
      await play();
      const fast = total(await play());
      network.delayMs = SLOW_MS;
      expect(total(await play())).to.be.at.most(1.2 * fast);
    }),
  );

  it(
    "still finishes the game if the sequencer's WebSockets drop all messages without closing",
    withSite(async ({ network, play }) => {
      await play((moves) => {
        network.isLaneCut = moves >= 3;
      });
    }),
  );
});
