import { expect } from "chai";
import { getBytes, hexlify, randomBytes } from "ethers";
import { MATCH_PARAMETER, type MatchPass } from "../../../protocol/api/live";
import type { FromLobby, MatchmakingTicket } from "../../../protocol/api/lobby";
import { encodeRefereeMessage, type RefereeMessage } from "../../../protocol/game/liveMessages";
import { toJson } from "../../../runtime/json";
import { SdkError } from "../../../sdk/errors";
import type { L2Session } from "../../../sdk/layer2/sequencerApi";
import { findMatch, type FoundMatch } from "../../../sdk/live/findMatch";
import { findTable, playBots } from "../../../sdk/site/lobby";
import { enter, keyOwner, memoryKeyStore, type PlayerAccount } from "../../../sdk/site/playerAccount";
import type { Server } from "../../../sdk/site/server";
import type { SocketLike } from "../../../sdk/transport/reconnectingSocket";
import { codeOf } from "../../support/failures";
import { balanceOf, now } from "../../support/layer2/sequencer";
import { FUNDS, LIVE_FREE, LIVE_WAGER, withLiveScene } from "../../support/live/liveScene";
import { walletOf, type Scene } from "../../support/scenes/layer2Scene";
import { NETWORK } from "../../support/scenes/playScene";
import { until } from "../../support/until";

const OPPONENT = 1;
const WAITING = { type: "waiting" } as const;
const TOO_SLOW: FromLobby = { type: "rejected", error: "TOO_SLOW" };

const newPass = (): MatchPass => ({ lock: hexlify(randomBytes(32)), token: hexlify(randomBytes(16)) });
const open = (match?: MatchPass): FromLobby => ({
  type: "open",
  guests: [walletOf(OPPONENT).address.toLowerCase()],
  ...(match && { match }),
});
const join = (table: L2Session, match: MatchPass): FromLobby => ({
  type: "join",
  session: table.index,
  table: toJson(table),
  match,
});

/** A WebSocket whose other end is the test. */
class ScriptedSocket extends EventTarget {
  readyState = 1;
  readonly sent: string[] = [];

  send(message: string): void {
    this.sent.push(message);
  }

  close(): void {
    this.readyState = 3;
  }

  deliver(data: unknown): void {
    this.dispatchEvent(new MessageEvent("message", { data }));
  }
}

/** Player 0 at a site whose sequencer is real, and whose lobby and referee say what the test tells them to. */
class Visitor {
  player!: PlayerAccount;
  /** The kinds of the player's requests to take a seat. */
  readonly seatRequests: string[] = [];
  /** The player's connections to the referee, by match token. */
  readonly links = new Map<string, ScriptedSocket>();
  /** The arguments of each call of `onMatch`. */
  readonly stored: { readonly opening: bigint; readonly token: string }[] = [];
  /** The referee's first message on each new connection. */
  greeting: RefereeMessage | undefined = WAITING;
  /** The number of times that the player was back in the queue. */
  requeues = 0;
  readonly ended = new AbortController();
  readonly server: Server;
  private lobby: ScriptedSocket | undefined;
  private readonly found: FoundMatch[] = [];

  constructor(private readonly scene: Scene) {
    this.server = {
      origin: scene.baseUrl,
      connect: (url) => this.connect(new URL(url)) as unknown as SocketLike,
      fetcher: async (url, init) =>
        url.endsWith("/rpc") ? Response.json({ result: { timestamp: `${now()}` } }) : fetch(url, init),
    };
  }

  async signIn(): Promise<void> {
    const { address, privateKey } = walletOf(0);
    const owner = keyOwner(address, async () => privateKey);
    this.player = await enter(this.server, NETWORK, owner, memoryKeyStore(), 100n);
    const { account } = this.player;
    const openSession = account.openSession.bind(account);
    const joinSession = account.joinSession.bind(account);
    account.openSession = (...given) => {
      this.seatRequests.push("open");
      return openSession(...given);
    };
    account.joinSession = (...given) => {
      this.seatRequests.push("join");
      return joinSession(...given);
    };
  }

  /** Calls `findMatch` on a new connection to the lobby, which then sends these messages. */
  async seek(messages: readonly FromLobby[], ticket: MatchmakingTicket = LIVE_WAGER): Promise<FoundMatch | undefined> {
    this.lobby = undefined;
    const seeking = findMatch({
      server: { ...this.server },
      player: this.player,
      ticket,
      signal: this.ended.signal,
      onMatch: ({ opening }, token) => this.stored.push({ opening, token }),
      onStage: (stage) => {
        if (stage === "waiting") this.requeues += 1;
      },
    });
    const [found] = await Promise.all([seeking, this.say(...messages)]);
    if (found !== undefined) this.found.push(found);
    return found;
  }

  async say(...messages: readonly FromLobby[]): Promise<void> {
    const lobby = await until("the player has connected to the lobby", () => this.lobby);
    for (const message of messages) lobby.deliver(JSON.stringify(message));
  }

  /** Sends a message from the referee. */
  async announce({ token }: MatchPass, message: RefereeMessage): Promise<void> {
    const link = await until("the player has connected to the referee", () => this.links.get(token));
    link.deliver(encodeRefereeMessage(message).buffer);
  }

  /** Lets the opponent open a table with this lock. */
  async tableWith({ lock }: MatchPass, settings = LIVE_WAGER): Promise<L2Session> {
    const { game, api } = this.scene;
    const terms = { ...settings, game, stake: BigInt(settings.stake), players: settings.seats, startBy: now() + 60n };
    const opponent = await this.scene.account(OPPONENT);
    const { session } = await opponent.openSession(balanceOf(OPPONENT), { ...terms, setup: getBytes(lock) });
    return (await api.session(session)) as L2Session;
  }

  /** Returns the tokens of the connections to the referee that are still open. */
  openLinks(): readonly string[] {
    return [...this.links].filter(([, socket]) => socket.readyState === 1).map(([token]) => token);
  }

  close(): void {
    this.ended.abort();
    for (const { match } of this.found) match.close();
    this.lobby?.dispatchEvent(new Event("close"));
  }

  private connect(url: URL): ScriptedSocket {
    const socket = new ScriptedSocket();
    const token = url.searchParams.get(MATCH_PARAMETER);
    const { greeting } = this;
    if (token === null) this.lobby = socket;
    else this.links.set(token, socket);
    if (token !== null && greeting) setImmediate(() => socket.deliver(encodeRefereeMessage(greeting).buffer));
    return socket;
  }
}

const withVisitor = (test: (visitor: Visitor, scene: Scene) => Promise<void>) => () =>
  withLiveScene(async (scene) => {
    const visitor = new Visitor(scene);
    await visitor.signIn();
    await test(visitor, scene).finally(() => visitor.close());
  });

describe("findMatch", () => {
  it(
    "joins a table with the lobby's lock, reports the token, and returns the open link",
    withVisitor(async (visitor) => {
      const pass = newPass();
      const table = await visitor.tableWith(pass);
      const found = await visitor.seek([join(table, pass), { type: "begun" }]);
      expect(found).to.include({ index: table.index, opening: table.opening });
      expect(found?.match).to.include({ token: pass.token, status: "connected" });
      expect(visitor.stored).to.deep.equal([{ opening: table.opening, token: pass.token }]);
    }),
  );

  it(
    "opens a table with the lobby's lock, but only after the referee's first message [LOBBY-3]",
    withVisitor(async (visitor, { api }) => {
      const pass = newPass();
      visitor.greeting = undefined;
      const seeking = codeOf(visitor.seek([open(pass)]));
      await until("the player has connected to the referee", () => visitor.links.size === 1);
      expect(visitor.seatRequests).to.deep.equal([]);
      await visitor.announce(pass, WAITING);
      await until("the player has a seat", () => visitor.stored.length === 1);
      const [leaf = 0] = await api.sessionsOf(visitor.player.account.index);
      expect(await api.session(leaf)).to.include({ state: pass.lock, opening: visitor.stored[0]?.opening });
      await visitor.say(WAITING);
      expect([await seeking, visitor.openLinks()]).to.deep.equal(["NOBODY_SAT", []]);
      expect(await visitor.player.account.balance(0)).to.include({ amount: FUNDS });
    }),
  );

  const LEAVE_FAILURES = {
    "the sequencer rejects": new SdkError("L2_REJECTED", { context: { error: "RATE_LIMITED" } }),
    "a flood blocks": new SdkError("SEQUENCER_UNAVAILABLE"),
  };
  for (const [title, failure] of Object.entries(LEAVE_FAILURES)) {
    it(
      `plays the match if ${title} every request to leave, and the opponent joins after the lobby has given up`,
      withVisitor(async (visitor, scene) => {
        const pass = newPass();
        const opponent = await scene.account(OPPONENT);
        let requests = 0;
        visitor.player.account.leaveSession = async (table) => {
          requests += 1;
          const session = (await scene.api.session(table)) as L2Session;
          if (requests === 3) {
            await opponent.joinSession(session, balanceOf(OPPONENT), now() + 60n, undefined, pass.lock);
          }
          throw failure;
        };
        const found = await visitor.seek([open(pass), WAITING]);
        expect([found?.match.token, visitor.openLinks()]).to.deep.equal([pass.token, [pass.token]]);
      }),
    );
  }

  it(
    "plays the match if the request to leave gets no response, and the opponent joins meanwhile",
    withVisitor(async (visitor, scene) => {
      const pass = newPass();
      const opponent = await scene.account(OPPONENT);
      visitor.player.account.leaveSession = async (table) => {
        const session = (await scene.api.session(table)) as L2Session;
        await opponent.joinSession(session, balanceOf(OPPONENT), now() + 60n, undefined, pass.lock);
        return new Promise(() => undefined);
      };
      expect((await visitor.seek([open(pass), WAITING]))?.match.token).to.equal(pass.token);
    }),
  );

  const LATE_GREETINGS: Record<string, RefereeMessage> = {
    "has started": { type: "snapshot", tick: 0, startsIn: 3, world: Uint8Array.of(1) },
    "has a verdict": { type: "verdict", move: new Uint8Array(66) },
    "was cancelled": { type: "cancelled", reason: "NOT_STARTED" },
    "is held by another page": { type: "replaced" },
  };
  for (const [title, greeting] of Object.entries(LATE_GREETINGS)) {
    it(
      `signs nothing, as an opener or as a guest, if the room's match ${title} [LOBBY-3]`,
      withVisitor(async (visitor) => {
        const pass = newPass();
        const messages = [open(newPass()), WAITING, join(await visitor.tableWith(pass), pass), TOO_SLOW];
        visitor.greeting = greeting;
        expect(await codeOf(visitor.seek(messages))).to.equal("TOO_SLOW");
        expect([visitor.links.size, visitor.seatRequests, visitor.openLinks()]).to.deep.equal([2, [], []]);
      }),
    );
  }

  it(
    "signs nothing, and closes the link, if it is aborted while the referee has not responded",
    withVisitor(async (visitor) => {
      visitor.greeting = undefined;
      const seeking = visitor.seek([open(newPass())]);
      await until("the player has connected to the referee", () => visitor.links.size === 1);
      visitor.ended.abort();
      expect([await seeking, visitor.seatRequests, visitor.openLinks()]).to.deep.equal([undefined, [], []]);
    }),
  );

  it(
    "does not join a table whose opener has substituted another lock [LOBBY-3]",
    withVisitor(async (visitor) => {
      const messages = [join(await visitor.tableWith(newPass()), newPass()), TOO_SLOW];
      expect(await codeOf(visitor.seek(messages))).to.equal("TOO_SLOW");
      expect([visitor.seatRequests, visitor.stored, visitor.openLinks()]).to.deep.equal([[], [], []]);
    }),
  );

  it(
    "does not join if the opener has replaced the lobby's table with one that has the same leaf and lock [LOBBY-3]",
    withVisitor(async (visitor) => {
      const pass = newPass();
      const first = await visitor.tableWith(pass);
      const replacement = await visitor.tableWith(pass);
      // The sequencer waits before it reuses a leaf, so the test moves the first table to the second one's leaf.
      const bound = { ...first, index: replacement.index };
      expect(await codeOf(visitor.seek([join(bound, pass), TOO_SLOW]))).to.equal("TOO_SLOW");
      expect(visitor.seatRequests).to.deep.equal([]);
    }),
  );

  it(
    "throws INVALID_LOCK, and signs nothing more, if a rematch has the lock of the last match [LOBBY-3]",
    withVisitor(async (visitor) => {
      const pass = newPass();
      await visitor.seek([join(await visitor.tableWith(pass), pass), { type: "begun" }]);
      const repeated = { ...newPass(), lock: pass.lock };
      for (const offer of [join(await visitor.tableWith(pass), repeated), open(repeated)]) {
        expect(await codeOf(visitor.seek([offer])), offer.type).to.equal("INVALID_LOCK");
      }
      expect(visitor.seatRequests).to.deep.equal(["join"]);
    }),
  );

  it(
    "throws INVALID_LOCK if a retry after TOO_SLOW has the same lock, and joins if it has a new one [LOBBY-3]",
    withVisitor(async (visitor) => {
      const pass = newPass();
      expect(await codeOf(visitor.seek([open(pass), TOO_SLOW], LIVE_FREE))).to.equal("TOO_SLOW");
      expect(await codeOf(visitor.seek([join(await visitor.tableWith(pass), pass)]))).to.equal("INVALID_LOCK");
      const next = newPass();
      await visitor.seek([join(await visitor.tableWith(next), next), { type: "begun" }]);
      expect([visitor.seatRequests, visitor.openLinks()]).to.deep.equal([["open", "join"], [next.token]]);
    }),
  );

  it(
    "throws INVALID_LOCK instead of opening a second table with the lock of a table that did not start [LOBBY-3]",
    withVisitor(async (visitor) => {
      const pass = newPass();
      expect(await codeOf(visitor.seek([open(pass), WAITING, open(pass)], LIVE_FREE))).to.equal("INVALID_LOCK");
      expect([visitor.seatRequests, visitor.openLinks()]).to.deep.equal([["open"], []]);
    }),
  );

  it(
    "throws INVALID_LOCK if the lobby sends no lock or an empty one [LOBBY-3]",
    withVisitor(async (visitor) => {
      for (const offer of [open(), open({ ...newPass(), lock: "0x" })]) {
        expect(await codeOf(visitor.seek([offer]))).to.equal("INVALID_LOCK");
      }
      expect(visitor.seatRequests).to.deep.equal([]);
    }),
  );

  it(
    "closes the link of a free table that did not start, and plays the next offer with its own link",
    withVisitor(async (visitor) => {
      const failed = newPass();
      const seeking = visitor.seek([open(failed), WAITING], LIVE_FREE);
      await until("the player is back in the queue", () => visitor.requeues === 1);
      expect(visitor.openLinks()).to.deep.equal([]);
      const pass = newPass();
      await visitor.say(join(await visitor.tableWith(pass, LIVE_FREE), pass), { type: "begun" });
      expect((await seeking)?.match.token).to.equal(pass.token);
      expect(visitor.stored.map(({ token }) => token)).to.deep.equal([failed.token, pass.token]);
    }),
  );

  it(
    "joins a table for three although another guest's seat changes its terms just before",
    withVisitor(async (visitor, scene) => {
      const pass = newPass();
      const settings = { ...LIVE_FREE, seats: 3 };
      const table = await visitor.tableWith(pass, settings);
      await (await scene.account(2)).joinSession(table, balanceOf(2), now() + 60n, undefined, pass.lock);
      const found = await visitor.seek([join(table, pass), { type: "begun" }], settings);
      expect([found?.opening, visitor.seatRequests]).to.deep.equal([table.opening, ["join", "join"]]);
      expect([visitor.links.size, visitor.stored.length]).to.deep.equal([1, 1]);
    }),
  );

  it(
    "is the only function that accepts a real-time ticket, and accepts no other ticket [LOBBY-3]",
    withVisitor(async ({ server, player, ended, seatRequests }) => {
      const seeking = { server, player, ticket: LIVE_FREE, signal: ended.signal };
      expect(await codeOf(findTable(seeking))).to.equal("USE_FIND_MATCH");
      expect(await codeOf(playBots(seeking))).to.equal("NOT_FOR_BOTS");
      expect(await codeOf(findMatch({ ...seeking, ticket: { ...LIVE_FREE, moveSeconds: 60 } }))).to.equal(
        "NOT_OFFERED",
      );
      expect(seatRequests).to.deep.equal([]);
    }),
  );
});
