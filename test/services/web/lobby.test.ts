import { once } from "node:events";
import { expect } from "chai";
import { hashMessage } from "ethers";
import fastify, { type FastifyInstance } from "fastify";
import { WebSocket } from "ws";
import { ticketOf } from "../../../protocol/api/invitations";
import { SIT_MS, START_SECONDS, poolOf, type FromLobby, type MatchmakingTicket } from "../../../protocol/api/lobby";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { anonymousClient } from "../../../runtime/http/client";
import { systemClock } from "../../../runtime/systemClock";
import type { L2Session } from "../../../sdk/layer2/sequencerApi";
import { grantGameKey } from "../../../sdk/site/gameKey";
import { enter, keyOwner, memoryKeyStore } from "../../../sdk/site/playerAccount";
import { findTable } from "../../../sdk/site/lobby";
import type { Server } from "../../../sdk/site/server";
import { waitsOn } from "../../../sdk/site/tableSettings";
import { Lobby, type QueuedPlayer } from "../../../services/web/lobby/lobby";
import { addLobby } from "../../../services/web/lobby/lobbySocket";
import { RefereeRooms } from "../../../services/web/lobby/refereeRooms";
import { now as chainTime } from "../../support/layer2/sequencer";
import { VENUE, walletOf, withScene } from "../../support/scenes/layer2Scene";
import { randomWallet } from "../../support/randomWallet";

const TICKET: MatchmakingTicket = {
  gameId: 1,
  stake: "0",
  seats: 2,
  moveSeconds: 60,
  lifeSeconds: 6_000,
  allowsItems: false,
};
const CHAIN_TIME = 1_000_000n;

describe("Lobby: matchmaking", () => {
  let now = 0;
  let told = new Map<number, FromLobby>();
  let sessions = new Map<number, object>();
  let lobby: Lobby;

  beforeEach(() => {
    now = 0;
    told = new Map();
    sessions = new Map();
    const session = async (index: number) => sessions.get(index) as L2Session | undefined;
    lobby = new Lobby({
      clock: { monotonic: () => now },
      send: (client, message) => told.set(client, message),
      session,
      chainTime: async () => CHAIN_TIME,
      draw: () => 0,
      rooms: new RefereeRooms(undefined),
    });
  });

  const ticket = (client: number, more: Partial<QueuedPlayer> = {}, settings: Partial<MatchmakingTicket> = {}): void =>
    lobby.add(client, {
      ticket: { ...TICKET, ...settings },
      owner: `p${client}`,
      source: anonymousClient("192.0.2.1"),
      rating: 1_500,
      ...more,
    });
  /** Returns each opener with its guests. */
  const tables = (): string[] =>
    [...told].flatMap(([client, message]) => (message.type === "open" ? [`p${client} ${message.guests}`] : []));
  /** Lets a client open a table at the leaf of its number. */
  const open = (client: number, guests: readonly string[], more = {}): Promise<void> => {
    const settings = { ...TICKET, game: { gameId: 1n, asset: 0 }, seats: guests.length + 1, items: [], state: "0x" };
    const start = { phase: "waiting", opening: 1n, startBy: CHAIN_TIME + BigInt(START_SECONDS) };
    sessions.set(client, { ...settings, ...start, guests, players: [{ owner: `p${client}` }], ...more });
    return lobby.seated(client, client);
  };
  const pass = (ms: number): Promise<void> => {
    now += ms;
    return lobby.step();
  };

  it("pairs 100 players from one IP address into 50 tables, with no player matched twice", async () => {
    for (let client = 0; client < 100; client++) ticket(client);
    await Promise.all([lobby.step(), lobby.step()]);
    expect([tables().length, new Set(tables().join(" ").split(" ")).size]).to.deep.equal([50, 100]);
  });

  it("pairs the longest-waiting player with the closest-rated one, at most 100 rating points apart plus 50 per second waited", async () => {
    for (const [client, rating] of [1_500, 1_590, 1_450, 1_790].entries()) ticket(client, { rating });
    await pass(0);
    await pass(1_900);
    expect(tables()).to.deep.equal(["p0 p2"]);
    await pass(100);
    expect(tables()).to.deep.equal(["p0 p2", "p1 p3"]);
  });

  it("matches only players who request the same wager and room, and has the first player named in a rematch create the table", async () => {
    ticket(0);
    ticket(1, {}, { stake: "1" });
    ticket(2, {}, { room: "secret" });
    for (const client of [4, 5]) ticket(client, { rating: 1_000 * client }, { room: "table", players: ["p5", "p4"] });
    await pass(0);
    expect(tables()).to.deep.equal(["p5 p4"]);
    expect([lobby.waiting().map(({ stake }) => stake), lobby.waiting("secret").length]).to.deep.equal([["0", "1"], 1]);
  });

  it("randomly picks who creates the table for an invitation, and makes no match if one player opts out of the random pick [INVITE-5]", async () => {
    const invitation = { id: "id", host: "p1", invitees: ["p0"], settings: TICKET, state: "open", expires: 0 } as const;
    const invited = ticketOf({ ...invitation, players: ["p1", "p0"] });
    ticket(1, {}, { ...invited, drawsOpener: false });
    ticket(0, {}, invited);
    await pass(0);
    expect(tables(), "one player cannot opt out of the draw").to.deep.equal([]);
    ticket(1, {}, invited);
    await pass(0);
    expect(tables()).to.deep.equal(["p0 p1"]);
  });

  describe("ready check", () => {
    const invited = { ...TICKET, room: "id", players: ["p0", "p1"], drawsOpener: true };
    /** Returns the check, followed by the invitations whose pages are told to read it again. */
    const report = (): string => {
      const changes = lobby.readyChecks.takeChanges().map(({ id }) => id);
      const { stage, ready } = lobby.readyChecks.of(poolOf(invited));
      return `${stage} [${ready}] ${changes}`.trim();
    };

    it("lists a player as ready exactly while the lobby has their ticket for the invitation's settings [INVITE-7]", () => {
      ticket(2);
      expect(report()).to.equal("waiting []");
      ticket(0, {}, invited);
      ticket(1, {}, { ...invited, stake: "1" });
      expect(report()).to.equal("waiting [p0] id");
      ticket(3, { owner: "p0" }, invited);
      lobby.remove(0);
      expect(report()).to.equal("waiting [p0] id");
      lobby.remove(3);
      expect(report()).to.equal("waiting [] id");
    });

    it("reports a failed start to all players, until the next attempt or for ten minutes [INVITE-7]", async () => {
      ticket(1, {}, invited);
      for (let attempt = 0; attempt < 2; attempt++) {
        ticket(0, {}, invited);
        await pass(0);
        expect(report()).to.equal("starting [p1,p0] id");
        await pass(SIT_MS);
        expect(report()).to.equal("failed [p0] id");
        lobby.remove(0);
        ticket(1, {}, invited);
      }
      lobby.remove(1);
      await pass(599_999);
      expect(report()).to.equal("failed [] id");
      await pass(1);
      expect(report()).to.equal("waiting [] id");
    });

    it("keeps all players ready after the game has begun, so that no page asks them again [INVITE-7]", async () => {
      for (const client of [0, 1]) ticket(client, {}, invited);
      await pass(0);
      await open(0, ["p1"]);
      sessions.set(0, { phase: "running", opening: 1n, players: [{ owner: "p0" }, { owner: "p1" }] });
      await lobby.seated(1, 0);
      expect(told.get(1)?.type).to.equal("begun");
      expect(report()).to.equal("starting [p0,p1] id");
    });
  });

  it("replaces a player's earlier matchmaking ticket with a new one, and removes the ticket of a closed socket", async () => {
    ticket(0);
    ticket(1, { owner: "p0" });
    ticket(2, {}, { seats: 3 });
    lobby.remove(2);
    await pass(0);
    expect([told.get(0), tables(), lobby.waiting().length]).to.deep.equal([
      { type: "rejected", error: "REPLACED" },
      [],
      1,
    ]);
  });

  it("drops a matched player who does not join the table in time, and keeps the others' places in the queue", async () => {
    for (const client of [0, 1, 2]) ticket(client, {}, { seats: 3 });
    await pass(0);
    ticket(3, {}, { seats: 3 });
    await open(0, ["p1", "p2"]);
    expect(told.get(2)).to.include({ type: "join", session: 0 });
    Object.assign(sessions.get(0)!, { players: [{ owner: "p0" }, { owner: "p2" }] });
    for (const client of [1, 2]) await lobby.seated(client, 0);
    await pass(SIT_MS);
    expect([0, 1, 2].map((client) => told.get(client)?.type)).to.deep.equal(["waiting", "rejected", "waiting"]);
    ticket(4, {}, { seats: 3 });
    await pass(0);
    expect(tables()).to.deep.equal(["p0 p2,p3"]);
  });

  for (const isConnected of [false, true]) {
    it(`does not match a player again until the match pending on that player's earlier, ${isConnected ? "open" : "closed"} socket ends`, async () => {
      for (const client of [0, 1]) ticket(client);
      await pass(0);
      if (!isConnected) lobby.remove(1);
      ticket(2, { owner: "p1" });
      ticket(3);
      await pass(SIT_MS - 1);
      expect([tables(), told.get(2)]).to.deep.equal([["p0 p1"], { type: "waiting" }]);
      await pass(1);
      if (isConnected) expect(told.get(1)).to.deep.equal({ type: "rejected", error: "REPLACED" });
      ticket(4, { owner: "p1" });
      await pass(0);
      expect([tables(), told.get(2)]).to.deep.equal([["p3 p1"], { type: "rejected", error: "REPLACED" }]);
    });
  }

  const DROPPED_OPENER = [{ type: "rejected", error: "TOO_SLOW" }, { type: "waiting" }];

  const WRONG_TABLES = {
    "the wrong wager": { stake: 1n },
    "the wrong game": { game: { gameId: 2n, asset: 0 } },
    "the wrong wager asset": { game: { gameId: 1n, asset: 1 } },
    "the wrong number of seats": { seats: 3 },
    "the wrong time limit per move": { moveSeconds: 61 },
    "the wrong maximum game duration": { lifeSeconds: 6_001 },
    "a custom initial state": { state: "0x01" },
    "an item attached": { items: [1n] },
    "no list of invited players": { guests: [] },
    "a start deadline ten minutes ahead": { startBy: CHAIN_TIME + 600n },
    "a start deadline that passes before the opponent can join": { startBy: CHAIN_TIME + 1n },
  };
  for (const [title, fault] of Object.entries(WRONG_TABLES)) {
    it(`drops the player who opened the table, and requeues the opponent, if the table has ${title}`, async () => {
      for (const client of [0, 1]) ticket(client);
      await pass(0);
      await open(0, ["p1"], fault);
      await pass(SIT_MS);
      expect([told.get(0), told.get(1)]).to.deep.equal(DROPPED_OPENER);
    });
  }

  for (const [title, replacement] of [
    ["leaves the table", undefined],
    ["replaces the table after the lobby has checked it", { opening: 2n, stake: 1n }],
  ] as const) {
    it(`drops the player who opened the table, and requeues the opponent, if the former ${title}`, async () => {
      for (const client of [0, 1]) ticket(client);
      await pass(0);
      await open(0, ["p1"]);
      expect(told.get(1)).to.include({ type: "join", session: 0 });
      if (replacement === undefined) sessions.clear();
      else sessions.set(0, { ...sessions.get(0), ...replacement });
      await pass(SIT_MS);
      expect([told.get(0), told.get(1)]).to.deep.equal(DROPPED_OPENER);
    });
  }

  it("tells a player to join a table only if the client would accept its start deadline with a clock 5 s behind to 15 s ahead", async () => {
    const offered: bigint[] = [];
    for (let ahead = -5n; ahead <= 200n; ahead++) {
      for (const client of [0, 1]) ticket(client, {}, { room: `${ahead}` });
      await pass(0);
      await open(0, ["p1"], { startBy: CHAIN_TIME + ahead });
      if (told.get(1)?.type === "join") {
        offered.push(ahead);
        for (const delay of [-5n, 0n, 15n]) {
          expect(waitsOn(sessions.get(0) as L2Session, TICKET, CHAIN_TIME + delay), `${ahead} s`).to.equal(true);
        }
      }
      await pass(SIT_MS);
    }
    expect(offered).to.include(BigInt(START_SECONDS));
  });

  it("keeps matching a player, however often that player or IP address has failed to join a table", async () => {
    for (let round = 0; round < 40; round++) {
      for (const client of [0, 1]) ticket(client);
      await pass(0);
      expect(tables(), `round ${round}`).to.deep.equal(["p0 p1"]);
      await pass(SIT_MS);
      expect([told.get(0), told.get(1)]).to.deep.equal(DROPPED_OPENER);
    }
  });
});

/** Starts a site, and signs in two players. */
async function enterSite(app: FastifyInstance, baseUrl: string) {
  const lobby = `${(await app.listen({ host: "127.0.0.1", port: 0 })).replace("http", "ws")}/lobby`;
  const server: Server = {
    origin: baseUrl,
    connect: () => new WebSocket(lobby),
    fetcher: async (url, init) =>
      url.endsWith("/rpc") ? Response.json({ result: { timestamp: `${chainTime()}` } }) : fetch(url, init),
  };
  const network = { id: "test", chainId: Number(VENUE.chainId), rollup: VENUE.rollup } as ReadyNetwork;
  const guests = await Promise.all(
    [walletOf(0), walletOf(1)].map(({ address, privateKey }) =>
      enter(
        server,
        network,
        keyOwner(address, async () => privateKey),
        memoryKeyStore(),
        10n,
      ),
    ),
  );
  return { server, network, guests };
}

describe("Lobby: WebSocket", () => {
  it("closes a socket that submits no matchmaking ticket", async () => {
    const app = fastify({ forceCloseConnections: true });
    const nobody = "http://127.0.0.1:9";
    addLobby(
      app,
      { sequencer: nobody, indexer: nobody, proxies: [] },
      { ...systemClock, monotonic: () => 100 * performance.now() },
    );
    const socket = new WebSocket(`${(await app.listen({ host: "127.0.0.1", port: 0 })).replace("http", "ws")}/lobby`);
    await once(socket, "open");
    await once(socket, "close").finally(() => app.close());
  });

  it("closes the socket of an already matched player to admit a new client when the lobby is nearly full", () =>
    withScene(
      () => ({ state: new Uint8Array(3) }),
      1_000n,
      async ({ baseUrl }) => {
        const app = fastify({ forceCloseConnections: true });
        addLobby(app, { sequencer: baseUrl, indexer: "http://127.0.0.1:9", proxies: [], sockets: 3 }, systemClock);
        const site = await enterSite(app, baseUrl);
        const sockets: WebSocket[] = [];
        const connect = (url: string): WebSocket => {
          sockets.push(site.server.connect?.(url) as WebSocket);
          return sockets.at(-1) as WebSocket;
        };
        const server = { ...site.server, connect };
        const { signal } = new AbortController();
        await Promise.all(site.guests.map((player) => findTable({ server, player, ticket: TICKET, signal })));
        // A code of 1006 shows that the server, and not the client, has ended the connection.
        const closed = Promise.race(sockets.map((socket) => once(socket, "close")));
        connect("");
        const [code] = await closed.finally(() => app.close());
        expect(code).to.equal(1_006);
      },
    ));

  it("checks a table's start deadline against the chain's clock instead of the server's", () =>
    withScene(
      () => ({ state: new Uint8Array(3) }),
      1_000n,
      async ({ baseUrl }) => {
        const app = fastify({ forceCloseConnections: true });
        app.post("/rpc", async () => ({ result: { timestamp: `${chainTime()}` } }));
        const slowClock = { ...systemClock, now: () => Date.now() - 3_600_000 };
        addLobby(app, { sequencer: baseUrl, indexer: "http://127.0.0.1:9", proxies: [] }, slowClock);
        const { server, guests } = await enterSite(app, baseUrl);
        const { signal } = new AbortController();
        const seeking = guests.map((player) => findTable({ server, player, ticket: TICKET, signal }));
        const [one, other] = await Promise.all(seeking).finally(() => app.close());
        expect(one).to.deep.equal(other).and.have.property("opening");
      },
    ));

  it("rejects a matchmaking request with a wager if the operator has turned wagers off, and still matches free games", () =>
    withScene(
      () => ({ state: new Uint8Array(3) }),
      1_000n,
      async ({ baseUrl }) => {
        const app = fastify({ forceCloseConnections: true });
        app.post("/rpc", async () => ({ result: { timestamp: `${chainTime()}` } }));
        const network = () => ({ ...site.network, state: "ready" as const, wagers: { enabled: false } });
        addLobby(app, { sequencer: baseUrl, indexer: "http://127.0.0.1:9", proxies: [], network }, systemClock);
        const site = await enterSite(app, baseUrl);
        const { signal } = new AbortController();
        const seek = (stake: string) =>
          site.guests.map((player) =>
            findTable({ server: site.server, player, ticket: { ...TICKET, stake }, signal }).then(
              () => "seated",
              ({ code }: { code: string }) => code,
            ),
          );
        const outcomes = [await Promise.all(seek("1")), await Promise.all(seek("0"))];
        await app.close();
        expect(outcomes).to.deep.equal([Array(2).fill("WAGERS_DISABLED"), Array(2).fill("seated")]);
      },
    ));

  it("requeues a player if the opponent leaves the table just before that player joins", () =>
    withScene(
      () => ({ state: new Uint8Array(3) }),
      1_000n,
      async ({ baseUrl }) => {
        const app = fastify({ forceCloseConnections: true });
        app.post("/rpc", async () => ({ result: { timestamp: `${chainTime()}` } }));
        let skippedMs = 0;
        const clock = { ...systemClock, monotonic: () => performance.now() + skippedMs };
        addLobby(app, { sequencer: baseUrl, indexer: "http://127.0.0.1:9", proxies: [] }, clock);
        const { server, guests } = await enterSite(app, baseUrl);
        const ended = new AbortController();
        let isRequeued = false;
        const seeking = guests.map((player) => {
          const opener = guests.find((other) => other !== player) ?? player;
          const join = player.account.joinSession.bind(player.account);
          let hasTried = false;
          player.account.joinSession = async (table, ...rest) => {
            await opener.account.leaveSession(table, opener.balance);
            hasTried = true;
            return join(table, ...rest).finally(() => {
              skippedMs = SIT_MS;
            });
          };
          const onStage = (stage: string): void => {
            isRequeued ||= hasTried && stage === "waiting";
            if (isRequeued) ended.abort();
          };
          // The opener is dropped, so only the guest's failure ends the test.
          return findTable({ server, player, ticket: TICKET, signal: ended.signal, onStage }).catch(
            () => hasTried && ended.abort(),
          );
        });
        await Promise.all(seeking).finally(() => app.close());
        expect(isRequeued).to.equal(true);
      },
    ));

  it("matches two players, and rejects requests with a forged signature or a wager above the session key's budget [WEB-5]", () =>
    withScene(
      () => ({ state: new Uint8Array(3) }),
      1_000n,
      async ({ baseUrl }) => {
        const app = fastify({ forceCloseConnections: true });
        let aheadMs = 0;
        const clock = { ...systemClock, now: () => Date.now() + aheadMs };
        addLobby(app, { sequencer: baseUrl, indexer: "http://127.0.0.1:9", proxies: [] }, clock);
        const { server, network, guests } = await enterSite(app, baseUrl);
        const [ada, bob] = guests;
        const seek = (player = ada!, stake = "10") =>
          findTable({ server, player, ticket: { ...TICKET, stake }, signal: new AbortController().signal }).catch(
            ({ code }: { code: string }) => code,
          );
        try {
          expect([await seek({ ...ada!, signText: bob!.signText }), await seek(ada, "51")]).to.deep.equal([
            "FORGED",
            "UNDERFUNDED",
          ]);
          // Another game's key, and an expired one.
          const key = randomWallet();
          const { address, privateKey } = walletOf(0);
          const settings = { key: key.address, gameId: 2, budget: 0n, expiry: BigInt(chainTime()) + 86_400n };
          await grantGameKey(
            server,
            network,
            keyOwner(address, async () => privateKey),
            settings,
          );
          const signText = async (text: string) => key.signingKey.sign(hashMessage(text)).compactSerialized;
          expect(await seek({ ...ada!, signText })).to.equal("FORGED");
          aheadMs = 1e12;
          expect(await seek(ada, "51")).to.equal("FORGED");
          aheadMs = 0;
          const [one, other] = await Promise.all([seek(ada), seek(bob)]);
          expect(one).to.deep.equal(other).and.have.property("opening");
        } finally {
          await app.close();
        }
      },
    ));
});
