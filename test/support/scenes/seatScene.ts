import { hashMessage } from "ethers";
import { SEATS_PATH, seatRequestText, type SeatRequest } from "../../../protocol/api/seats";
import { addRollupRoutes } from "../../../relayer/layer2/sequencer/api/layer2Routes";
import { Layer2Socket } from "../../../relayer/layer2/sequencer/api/layer2Socket";
import { Router } from "../../../relayer/layer2/sequencer/api/router";
import { SubmissionRate } from "../../../relayer/layer2/sequencer/api/submissionRate";
import { forwardClients } from "../../../relayer/layer2/thread/forwardClients";
import type { ThreadCalls } from "../../../relayer/layer2/thread/threadCalls";
import { acceptTokens } from "../../../runtime/http/client";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { Tokens } from "../../../runtime/http/tokens";
import { systemClock } from "../../../runtime/systemClock";
import type { ShownSession } from "../../../sdk/layer2/terms";
import { ticTacToeRules } from "../games/ticTacToeRules";
import { balanceOf, now } from "../layer2/sequencer";
import { VENUE, walletOf, withScene, type Scene } from "./layer2Scene";

export const signTextAs = async (who: number, text: string): Promise<string> =>
  walletOf(who).signingKey.sign(hashMessage(text)).compactSerialized;

/** A sequencer behind the main thread's server, as in production, but with both halves in the test's thread. */
export class SeatScene {
  /** Milliseconds by which the clock that tokens expire by is ahead. */
  tokensAheadMs = 0;
  readonly tokens = new Tokens("a".repeat(64), { now: () => Date.now() + this.tokensAheadMs });
  origin = "";
  session!: ShownSession;
  /** The L2 thread reads no round of public messages before this resolves. */
  caughtUp: Promise<void> = Promise.resolve();
  /** The number of requests that have reached the L2 thread. */
  forwarded = 0;
  /** Milliseconds by which the sequencer's clock is ahead when it issues tokens. */
  aheadMs = 0;

  constructor(readonly scene: Scene) {}

  /** Starts the server, and returns a function that stops it. */
  async listen(): Promise<() => Promise<void>> {
    const { sequencer } = this.scene;
    const { tokens } = this;
    const log = { error: () => undefined };
    const front = createHttpApi([], log);
    acceptTokens(front.server, tokens);
    const routes = new Router(log);
    const rate = new SubmissionRate(1_000, 1_000, systemClock);
    const seats = { tokens, clock: { now: () => Date.now() + this.aheadMs } };
    addRollupRoutes(routes, { ...VENUE, mode: "calldata", fastStakes: new Map(), sequencer, seats }, rate);
    const handler = new Layer2Socket({ sequencer, rate, send: (clients, text) => sockets.send(clients, text) });
    const calls: Partial<ThreadCalls> = {
      request: (request) => {
        this.forwarded++;
        return routes.respond(structuredClone(request));
      },
      catchUp: () => this.caughtUp,
      socketMessage: (...given) => handler.received(...given),
      socketClosed: (connection) => handler.closed(connection),
    };
    const ask = (name: keyof ThreadCalls, ...given: never[]) => (calls[name] as (...all: never[]) => never)(...given);
    const link = { ask, tell: ask } as unknown as NonNullable<Parameters<typeof forwardClients>[1]["link"]>;
    front.get("/rollup/entries", async () => []);
    const sockets = forwardClients(front, { ask: link.ask, link }, { proxies: [], seatSockets: 4_000 }, systemClock);
    this.origin = await front.listen({ host: "127.0.0.1", port: 0 });
    return () => front.close();
  }

  /** Opens a table for player 0. */
  async open(players = 2): Promise<ShownSession> {
    const terms = { players, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array(), stake: 100n };
    const opener = await this.scene.account(0);
    return (await opener.openSession(balanceOf(0), { ...terms, game: this.scene.game, startBy: now() + 600n })).session;
  }

  async join(who: number, session: ShownSession): Promise<void> {
    await (await this.scene.account(who)).joinSession(session, balanceOf(who), now() + 600n);
  }

  /** Sends a GET request, or a POST request if there is a body. */
  send(path: string, token?: string, body?: object): Promise<Response> {
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    return fetch(this.origin + path, { headers, ...(body && { method: "POST", body: JSON.stringify(body) }) });
  }

  async requestToken(who: number, changes: Partial<SeatRequest> = {}, venue = VENUE): Promise<Response> {
    const { index, opening, until = Math.floor(Date.now() / 1_000) + 60 } = { ...this.session, ...changes };
    const signature = await signTextAs(who, seatRequestText(venue, { index, opening, until }));
    return this.send(SEATS_PATH, undefined, { index, opening: `${opening}`, until, signature });
  }

  async tokenOf(who: number, session = this.session): Promise<string> {
    return ((await (await this.requestToken(who, session)).json()) as { token: string }).token;
  }
}

/** Returns a test that runs with players 0 and 1 seated at a game of tic-tac-toe. */
export const withSeats = (test: (seats: SeatScene) => Promise<void>) => () =>
  withScene(ticTacToeRules, 1_000n, async (scene) => {
    const seats = new SeatScene(scene);
    const stop = await seats.listen();
    try {
      seats.session = await seats.open();
      await seats.join(1, seats.session);
      await test(seats);
    } finally {
      await stop();
    }
  });
