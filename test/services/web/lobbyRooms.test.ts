import { expect } from "chai";
import type { RoomRequest } from "../../../protocol/api/rooms";
import { SIT_MS, START_SECONDS, type FromLobby } from "../../../protocol/api/lobby";
import { anonymousClient } from "../../../runtime/http/client";
import type { L2Session } from "../../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../../sdk/layer2/terms";
import { Lobby } from "../../../services/web/lobby/lobby";
import type { RoomRefusal, Rooms } from "../../../services/web/lobby/refereeRooms";
import { LIVE_FREE } from "../../support/live/liveScene";
import { FREE } from "../../support/scenes/playScene";

const CHAIN_TIME = 1_000_000n;
const LEAF = 5;
const WAITING = { type: "waiting" };
const rejected = (error: string) => ({ type: "rejected", error });

/** A referee that records the lobby's requests. Its locks are `lock1`, `lock2` and so on. */
class RecordingRooms implements Rooms {
  readonly requests: RoomRequest[] = [];
  readonly bound: string[] = [];
  readonly discarded: string[] = [];
  refusal: RoomRefusal | undefined;
  canBind = true;
  private responding = Promise.resolve();

  /** Delays all responses until the returned function is called. */
  hold(): () => void {
    let release = (): void => undefined;
    this.responding = new Promise((resolve) => {
      release = resolve;
    });
    return release;
  }

  async open(request: RoomRequest) {
    const lock = `lock${this.requests.push(request)}`;
    await this.responding;
    return this.refusal ?? { lock, tokens: request.players.map(({ owner }) => `${lock} ${owner}`) };
  }

  async bind(lock: string, { index, opening }: SessionId): Promise<boolean> {
    this.bound.push(`${lock} ${index} ${opening}`);
    await this.responding;
    return this.canBind;
  }

  async discard(lock: string): Promise<void> {
    this.discarded.push(lock);
    await this.responding;
  }
}

describe("Lobby: real-time matches", () => {
  let now: number;
  /** The last message to each client. Client 0 belongs to the player `p0`. */
  let told: FromLobby[];
  let session: object | undefined;
  let rooms: RecordingRooms;
  let lobby: Lobby;

  beforeEach(() => {
    now = 0;
    told = [];
    session = undefined;
    rooms = new RecordingRooms();
    const send = (client: number, message: FromLobby): void => {
      told[client] = message;
    };
    lobby = new Lobby({
      clock: { monotonic: () => now },
      send,
      session: async () => session as L2Session | undefined,
      chainTime: async () => CHAIN_TIME,
      draw: () => 0,
      rooms,
    });
  });

  const queue = (clients: readonly number[], ticket = LIVE_FREE): void => {
    for (const client of clients) {
      const source = { ...anonymousClient(`192.0.2.${client}`), id: `client${client}`, token: "secret" };
      lobby.add(client, { ticket, owner: `p${client}`, source, rating: 1_500 });
    }
  };
  const pass = (ms: number): Promise<void> => {
    now += ms;
    return lobby.step();
  };
  const match = (clients = [0, 1], ticket = LIVE_FREE): Promise<void> => {
    queue(clients, ticket);
    return pass(0);
  };
  /** Lets client 0 open a table with this setup, and report it. */
  const open = (state: string, guests = ["p1"]): Promise<void> => {
    const settings = { ...LIVE_FREE, game: { gameId: 1n, asset: 0 }, seats: guests.length + 1, items: [0n] };
    const start = { phase: "waiting", opening: 1n, startBy: CHAIN_TIME + BigInt(START_SECONDS) };
    session = { ...settings, ...start, state, guests, players: [{ owner: "p0" }] };
    return lobby.seated(0, LEAF);
  };
  /** Lets client 1 take the last seat, and report it. */
  const join = (changes = {}): Promise<void> => {
    session = { ...session, phase: "running", players: [{ owner: "p0" }, { owner: "p1" }], ...changes };
    return lobby.seated(1, LEAF);
  };
  const passes = () => told.map((message) => ("match" in message ? message.match : undefined));
  const flush = () => new Promise((resolve) => setImmediate(resolve));

  it("asks for one room per match, and sends each player the lock and only that player's token [LOBBY-1]", async () => {
    const settings = { ...LIVE_FREE, seats: 3 };
    await match([0, 1, 2], settings);
    await pass(0);
    await open("lock1", ["p1", "p2"]);
    expect(told[1]).to.include({ type: "join", session: LEAF });
    const players = [0, 1, 2].map((client) => ({
      owner: `p${client}`,
      client: { id: `client${client}`, address: `192.0.2.${client}` },
    }));
    expect(rooms.requests).to.deep.equal([{ settings, players }]);
    expect(passes()).to.deep.equal(players.map(({ owner }) => ({ lock: "lock1", token: `lock1 ${owner}` })));
  });

  it("asks for no room if the table is turn-based", async () => {
    await match([0, 1], FREE);
    expect(told[0]).to.include({ type: "open" }).and.not.have.property("match");
    expect(rooms.requests).to.deep.equal([]);
  });

  it("offers no table, and ignores a reported one, until the referee has given a room [LOBBY-1]", async () => {
    const release = rooms.hold();
    const matching = match();
    await open("0x");
    await pass(2 * SIT_MS);
    expect(told).to.deep.equal([WAITING, WAITING]);
    release();
    await matching;
    await pass(SIT_MS - 1);
    await open("lock1");
    expect(told[1]).to.include({ type: "join" });
  });

  it("binds the room to one session, and before any guest is told to join [LOBBY-2]", async () => {
    await match();
    const release = rooms.hold();
    const opening = open("lock1");
    await flush();
    expect([rooms.bound, told[1]]).to.deep.equal([[`lock1 ${LEAF} 1`], WAITING]);
    release();
    await opening;
    expect(told[1]).to.include({ type: "join" });
    session = { ...session, opening: 2n };
    await lobby.seated(0, LEAF + 1);
    expect(rooms.bound).to.have.length(1);
  });

  it("keeps the room of a table that has started, and gets a new lock for the rematch [LOBBY-2]", async () => {
    await match();
    await open("lock1");
    await join();
    expect(told.map(({ type }) => type)).to.deep.equal(["begun", "begun"]);
    await match();
    expect([passes()[0]?.lock, rooms.discarded]).to.deep.equal(["lock2", []]);
  });

  for (const [title, setup] of Object.entries({ "another lock": "lock0", "no lock": "0x" })) {
    it(`drops an opener whose table has ${title}, tells nobody to join it, and discards the room [LOBBY-2]`, async () => {
      await match();
      await open(setup);
      expect(told[1]).to.deep.equal(WAITING);
      await pass(SIT_MS);
      expect(told).to.deep.equal([rejected("TOO_SLOW"), WAITING]);
      expect([rooms.bound, rooms.discarded]).to.deep.equal([[], ["lock1"]]);
    });
  }

  it("reports no start, and discards the room, if the players sit at a second table with the same lock [LOBBY-2]", async () => {
    await match();
    await open("lock1");
    await join({ opening: 2n });
    await pass(SIT_MS);
    expect([told, rooms.discarded]).to.deep.equal([[rejected("TOO_SLOW"), WAITING], ["lock1"]]);
  });

  it("drops a guest who never sits, and gets a new lock when that player tries again [LOBBY-2]", async () => {
    await match();
    await open("lock1");
    await pass(SIT_MS);
    expect([told, rooms.discarded]).to.deep.equal([[WAITING, rejected("TOO_SLOW")], ["lock1"]]);
    await match([1]);
    expect(passes()[0]).to.deep.equal({ lock: "lock2", token: "lock2 p0" });
    await open("lock1");
    expect(told[1], "the old lock is no longer accepted").to.deep.equal(WAITING);
  });

  it("discards the room of players who have all disconnected", async () => {
    await match();
    for (const client of [0, 1]) lobby.remove(client);
    await pass(SIT_MS);
    expect(rooms.discarded).to.deep.equal(["lock1"]);
  });

  it("matches a player again only after the referee has discarded that player's last room", async () => {
    await match();
    const release = rooms.hold();
    const timingOut = pass(SIT_MS);
    await match([2]);
    expect(rooms.requests).to.have.length(1);
    release();
    await timingOut;
    await pass(0);
    expect(told[1]).to.deep.include({ type: "open", guests: ["p2"] });
  });

  for (const error of ["IN_A_MATCH", "TOO_MANY_MATCHES"] as const) {
    it(`rejects only the player for whom the referee reports ${error}, and keeps the other first in the queue`, async () => {
      rooms.refusal = { error, owners: ["p1"] };
      await match();
      expect(told).to.deep.equal([WAITING, rejected(error)]);
      rooms.refusal = undefined;
      await match([2, 3]);
      expect(told[0]).to.deep.include({ type: "open", guests: ["p2"] });
    });
  }

  for (const refusal of [{ error: "REFEREE_BUSY" }, { error: "IN_A_MATCH", owners: ["p9"] }] as const) {
    it(`rejects all players if the referee reports ${refusal.error} and names none of them [LOBBY-1]`, async () => {
      rooms.refusal = refusal;
      await match();
      expect([told, lobby.waiting()]).to.deep.equal([Array(2).fill(rejected(refusal.error)), []]);
    });
  }

  it("rejects the opener, tells nobody to join, and discards the room if it cannot be bound [LOBBY-2]", async () => {
    rooms.canBind = false;
    await match();
    await open("lock1");
    expect([told, rooms.discarded]).to.deep.equal([[rejected("REFEREE_BUSY"), WAITING], ["lock1"]]);
    expect(lobby.waiting()).to.have.length(1);
  });

  it("tells nobody to join if the match times out while its room is being bound", async () => {
    await match();
    const release = rooms.hold();
    const opening = open("lock1");
    await flush();
    const timingOut = pass(SIT_MS);
    release();
    await Promise.all([opening, timingOut]);
    expect([told, rooms.discarded]).to.deep.equal([[rejected("TOO_SLOW"), WAITING], ["lock1"]]);
  });
});
