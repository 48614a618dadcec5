import { expect } from "chai";
import { hexlify, randomBytes } from "ethers";
import { ROOMS_PATH } from "../../../protocol/api/rooms";
import type { TableSettings } from "../../../protocol/api/lobby";
import { LIVE_TABLE, TICK_MS, percentsIn } from "../../../protocol/game/live";
import type { L2SessionSettings } from "../../../sdk/layer2/l2Account";
import { BIND_MS, LINGER_MS, SEAT_LIMITS, START_MS, STOP_PATIENCE_MS } from "../../../services/live/referee";
import { FUNDS, LIVE_FREE } from "../../support/live/liveScene";
import { MOCK_INPUTS } from "../../support/live/simulatedMatch";
import { until } from "../../support/until";
import { GAME_IDS, playerOf, withReferee, type RefereeScene } from "./refereeScene";

const FAST_WAGER = 10n ** 16n;
const NOT_STARTED = { type: "cancelled", reason: "NOT_STARTED" };
const OUT_OF_TIME = { type: "cancelled", reason: "OUT_OF_TIME" };
const STRANGERS = [playerOf(10), playerOf(11)];

const balanceOf = async ({ layer2 }: RefereeScene, number: number) =>
  (await (await layer2.account(number)).balance(0))?.amount;

describe("Referee: giving rooms", () => {
  it(
    "gives each room a new lock, and each player a token of their own",
    withReferee(async (scene) => {
      const rooms = [await scene.askForRoom(), await scene.askForRoom([...STRANGERS, playerOf(12)])];
      expect(new Set(rooms.map(({ lock }) => lock)).size).to.equal(2);
      expect(new Set(rooms.flatMap(({ tokens }) => tokens)).size).to.equal(5);
    }),
  );

  it(
    "responds with NOT_REFEREED to a game that is unlisted or not real-time, other settings, or a wager above fastStakes [REFEREE-1]",
    withReferee(async (scene) => {
      const changes: Partial<TableSettings>[] = [
        { gameId: GAME_IDS.unlisted },
        { gameId: GAME_IDS.turnBased },
        { gameId: GAME_IDS.unknown },
        { moveSeconds: 3_600 },
        { moveSeconds: 60 },
        { lifeSeconds: LIVE_TABLE.lifeSeconds + 1 },
        { allowsItems: false },
        { stake: `${FAST_WAGER + 1n}` },
      ];
      for (const change of changes) {
        expect((await scene.askForRoom(undefined, change)).error, JSON.stringify(change)).to.equal("NOT_REFEREED");
      }
      const four = [0, 1, 2, 3].map((number) => playerOf(number));
      expect((await scene.askForRoom(four)).error).to.equal("NOT_REFEREED");
      expect(await scene.metric('live_refusals_total{reason="NOT_REFEREED"}')).to.equal(changes.length + 1);
      expect((await scene.askForRoom(undefined, { stake: `${FAST_WAGER}` })).status).to.equal(200);
    }),
  );

  it(
    "responds with BAD_REQUEST unless there is one different owner per seat",
    withReferee(async (scene) => {
      expect((await scene.askForRoom([playerOf(0), playerOf(0)])).error).to.equal("BAD_REQUEST");
      expect((await scene.askForRoom(undefined, { seats: 3 })).error).to.equal("BAD_REQUEST");
    }),
  );

  it(
    "gives an owner one of several simultaneous rooms, and names that owner in the IN_A_MATCH of the others",
    withReferee(async (scene) => {
      const asked = await Promise.all([10, 11, 12].map((other) => scene.askForRoom([playerOf(0), playerOf(other)])));
      const refused = asked.filter(({ status }) => status !== 200).map(({ error, owners }) => [error, owners]);
      expect(refused).to.deep.equal(Array(2).fill(["IN_A_MATCH", [playerOf(0).owner]]));
    }),
  );

  const SHARED_LIMITS = [
    ["client", SEAT_LIMITS.perClient, (at: number) => ({ id: "client:same", address: `${at}` })],
    ["IPv6 /48", SEAT_LIMITS.perAddress, (at: number) => ({ id: `${at}`, address: `2001:db8:0::/48 part ${at % 8}` })],
  ] as const;
  for (const [name, limit, clientOf] of SHARED_LIMITS) {
    it(
      `responds with TOO_MANY_MATCHES once one ${name} holds ${limit} seats, until one of its rooms has ended`,
      withReferee(async (scene) => {
        const ask = (at: number) => scene.askForRoom([playerOf(100 + at, clientOf(at)), playerOf(200 + at)]);
        const rooms = await Promise.all(Array.from({ length: limit }, (_, at) => ask(at)));
        expect(rooms.map(({ status }) => status)).to.deep.equal(Array(limit).fill(200));
        expect(await ask(limit)).to.deep.include({ error: "TOO_MANY_MATCHES", owners: [playerOf(100 + limit).owner] });
        await scene.request("DELETE", `${ROOMS_PATH}/${rooms[0]?.lock}`);
        expect((await ask(limit)).status).to.equal(200);
      }),
    );
  }

  it(
    "responds with REFEREE_BUSY if it cannot read the game, or has maxRooms unfinished rooms",
    withReferee(
      async (scene) => {
        expect((await scene.askForRoom(undefined, { gameId: GAME_IDS.unreadable })).error).to.equal("REFEREE_BUSY");
        expect((await scene.askForRoom()).status).to.equal(200);
        expect((await scene.askForRoom(STRANGERS)).error).to.equal("REFEREE_BUSY");
      },
      { maxRooms: 1 },
    ),
  );

  it(
    "responds with 404 to a request for a room that comes through a proxy, from a browser or from another address [REFEREE-1]",
    withReferee(async (scene) => {
      const { lock, tokens } = await scene.askForRoom();
      const body = { settings: LIVE_FREE, players: STRANGERS, index: 1, opening: "1" };
      const routes = { POST: ROOMS_PATH, PUT: `${ROOMS_PATH}/${lock}/table`, DELETE: `${ROOMS_PATH}/${lock}` };
      for (const [method, path] of Object.entries(routes)) {
        for (const name of ["x-forwarded-for", "forwarded", "origin"]) {
          expect((await scene.request(method, path, body, { [name]: "127.0.0.1" })).error).to.equal("NOT_FOUND");
        }
        expect(await scene.statusFrom("127.0.0.2", method, path)).to.equal(404);
      }
      expect(await scene.knows(tokens[0])).to.equal(true);
    }),
  );
});

describe("Referee: starting a match", () => {
  it(
    "starts only when every wager is paid, needs no further request from the lobby, and its verdict pays the winner [REFEREE-2]",
    withReferee(async (scene) => {
      const { table, pages } = await scene.arrange(100n);
      await scene.play(pages);
      await scene.advance(10_000);
      expect(pages[0].messages).to.deep.equal(Array(11).fill({ type: "waiting" }));
      await scene.joinTable(table);
      await scene.begin(pages);
      await scene.settle(table, await scene.win(pages));
      expect([await balanceOf(scene, 0), await balanceOf(scene, 1)]).to.deep.equal([FUNDS + 100n, FUNDS - 100n]);
      expect(await scene.metric('live_matches_total{result="VERDICT"}')).to.equal(1);
    }),
  );

  it(
    "takes the order of the seats from the table, not from the request",
    withReferee(async (scene) => {
      const { lock, tokens } = await scene.askForRoom([playerOf(1), playerOf(0)]);
      const pages = [await scene.connect(tokens[0]), await scene.connect(tokens[1])];
      const table = await scene.openTable(lock);
      await scene.bind(lock, table);
      await scene.joinTable(table);
      await scene.begin(pages);
      expect(percentsIn(await scene.win(pages))).to.deep.equal([0, 100]);
    }),
  );

  it(
    "binds a room once, and ignores a second table with the same lock [REFEREE-2]",
    withReferee(async (scene) => {
      const { lock, pages } = await scene.arrange();
      const second = await scene.openTable(lock);
      await scene.joinTable(second);
      expect((await scene.bind(lock, second)).error).to.equal("ALREADY_BOUND");
      expect((await scene.bind(hexlify(randomBytes(32)), second)).error).to.equal("UNKNOWN_MATCH");
      await scene.advance(5_000);
      expect(pages[0].all("snapshot")).to.deep.equal([]);
    }),
  );

  interface Mismatch {
    readonly settings?: Partial<TableSettings>;
    readonly terms?: Partial<L2SessionSettings>;
    readonly joiners?: readonly number[];
    readonly openingOffset?: bigint;
  }
  const MISMATCHES: Readonly<Record<string, Mismatch>> = {
    "another session ID": { openingOffset: 1n },
    "another game": { settings: { gameId: GAME_IDS.otherListed } },
    "another lock": { terms: { setup: randomBytes(32) } },
    "a lower wager": { settings: { stake: "100" }, terms: { stake: 99n } },
    "a shorter deadline": { terms: { moveSeconds: 599 } },
    "another lifetime": { terms: { lifeSeconds: 60_001 } },
    "another player": { joiners: [2] },
    "one owner in both seats": { joiners: [0] },
    "an additional player": { terms: { players: 3 }, joiners: [1, 2] },
  };
  for (const [title, { settings, terms, joiners = [1], openingOffset = 0n }] of Object.entries(MISMATCHES)) {
    it(
      `cancels with NOT_STARTED and frees the owners if the table has ${title} [REFEREE-2]`,
      withReferee(async (scene) => {
        const { lock, tokens } = await scene.askForRoom(undefined, settings);
        const page = await scene.connect(tokens[0]);
        const table = await scene.openTable(lock, terms);
        for (const joiner of joiners) await scene.joinTable(table, joiner);
        expect((await scene.layer2.api.session(table))?.phase).to.equal("running");
        await scene.bind(lock, { index: table.index, opening: table.opening + openingOffset });
        await page.closed();
        expect(page.messages).to.deep.equal([{ type: "waiting" }, NOT_STARTED]);
        expect((await scene.askForRoom()).status).to.equal(200);
      }),
    );
  }

  it(
    "discards a room that is not bound in time, and frees its owners",
    withReferee(async (scene) => {
      const { tokens } = await scene.askForRoom();
      const page = await scene.connect(tokens[0]);
      await scene.advance(BIND_MS - 1);
      expect(page.isOpen).to.equal(true);
      await scene.advance(1_000);
      expect(await page.closed()).to.deep.equal(NOT_STARTED);
      expect([await scene.knows(tokens[0]), (await scene.askForRoom()).status]).to.deep.equal([false, 200]);
    }),
  );

  it(
    "discards a room whose opener leaves the table",
    withReferee(async (scene) => {
      const { table, pages } = await scene.arrange();
      const { account, balance } = await scene.walletOf(0);
      await account.leaveSession(table, balance);
      await scene.advanceUntil("the room is discarded", () => !pages[1].isOpen);
      expect([await pages[1].closed(), scene.clock.monotonic() < START_MS]).to.deep.equal([NOT_STARTED, true]);
    }),
  );

  it(
    "discards a room whose table still waits long after it had to start",
    withReferee(async (scene) => {
      const { pages } = await scene.arrange();
      await scene.skip(START_MS - 1);
      expect(pages[0].isOpen).to.equal(true);
      await scene.advanceUntil("the room is discarded", () => !pages[0].isOpen);
      expect(await pages[0].closed()).to.deep.equal(NOT_STARTED);
    }),
  );

  it(
    "counts the rooms that the lobby has given up only against the opener who keeps their tables open",
    withReferee(async (scene) => {
      for (let count = 0; count < SEAT_LIMITS.perClient; count++) {
        const { lock } = await scene.arrange();
        await scene.request("DELETE", `${ROOMS_PATH}/${lock}`);
      }
      expect(await scene.askForRoom()).to.deep.include({ error: "TOO_MANY_MATCHES", owners: [playerOf(0).owner] });
    }),
  );

  it(
    "frees the owners when the lobby gives up, and still plays the match if the last join lands afterwards [REFEREE-3]",
    withReferee(async (scene) => {
      const { lock, table, pages } = await scene.arrange(100n);
      await scene.request("DELETE", `${ROOMS_PATH}/${lock}`);
      expect((await scene.askForRoom([playerOf(0), playerOf(2)])).status).to.equal(200);
      await scene.joinTable(table);
      await scene.begin(pages);
      expect((await scene.askForRoom([playerOf(1), playerOf(10)])).error).to.equal("IN_A_MATCH");
      expect(percentsIn(await scene.win(pages))).to.deep.equal([100, 0]);
    }),
  );

  it(
    "ignores DELETE once the table has started, whether or not it has read the table yet [REFEREE-3]",
    withReferee(async (scene) => {
      const { lock, table, pages } = await scene.arrange(100n);
      await scene.joinTable(table);
      await scene.request("DELETE", `${ROOMS_PATH}/${lock}`);
      await scene.begin(pages);
      await scene.request("DELETE", `${ROOMS_PATH}/${lock}`);
      expect((await scene.askForRoom()).error).to.equal("IN_A_MATCH");
      expect(percentsIn(await scene.win(pages))).to.deep.equal([100, 0]);
    }),
  );
});

describe("Referee: ending a match", () => {
  it(
    "frees the owners with the verdict, and keeps the verdict until a minute after the table has ended",
    withReferee(async (scene) => {
      const { table, tokens, pages } = await scene.start();
      const move = await scene.win(pages);
      expect((await scene.askForRoom()).status).to.equal(200);
      await scene.skip(2_000 * LIVE_TABLE.moveSeconds);
      expect(await (await scene.connect(tokens[0])).closed()).to.deep.equal({ type: "verdict", move });

      await scene.settle(table, move);
      await scene.skip(LINGER_MS - 1);
      expect(await scene.knows(tokens[0])).to.equal(true);
      await scene.advanceUntil("the match is forgotten", async () => !(await scene.knows(tokens[0])), 5_000);
      expect(scene.clock.monotonic()).to.be.below(1_000 * LIVE_TABLE.lifeSeconds);
    }),
  );

  it(
    "issues no verdict after a pause of ten minutes, and lets both players start another match [REFEREE-4]",
    withReferee(async (scene) => {
      const { tokens, pages } = await scene.start(100n);
      await scene.skip(500_000 - scene.clock.monotonic());
      expect(pages[0].isOpen).to.equal(true);
      await scene.skip(100_000);
      for (const page of [...pages, await scene.connect(tokens[0])]) {
        expect([await page.closed(), page.all("verdict")]).to.deep.equal([OUT_OF_TIME, []]);
      }
      // The sequencer's clock has not moved, so layer 1's time is set back to it.
      scene.chainAhead = -LIVE_TABLE.moveSeconds;
      const rematch = await scene.arrange();
      await scene.advance(5_000);
      await scene.joinTable(rematch.table);
      await scene.begin(rematch.pages);
      expect(percentsIn(await scene.win(rematch.pages))).to.deep.equal([100, 0]);
    }),
  );

  it(
    "cancels with OUT_OF_TIME once layer 1's time is 60 seconds before the deadline, whatever its own clock says [REFEREE-4]",
    withReferee(async (scene) => {
      const { table, pages } = await scene.start();
      const deadline = Number((await scene.layer2.api.session(table))?.deadline);
      const remaining = (): number => deadline - scene.clock.now() / 1_000 - scene.chainAhead;
      scene.chainAhead = Math.floor(remaining()) - 70;
      await scene.advanceUntil("the match is cancelled", () => pages[0].all("cancelled").length > 0, 500);
      expect(await pages[0].closed()).to.deep.equal(OUT_OF_TIME);
      expect(remaining()).to.be.within(55, 61);
    }),
  );

  it(
    "does not begin a match whose deadline is already near [REFEREE-4]",
    withReferee(async (scene) => {
      scene.chainAhead = 3_600;
      const { table, pages } = await scene.arrange();
      await scene.advance(5_000);
      await scene.joinTable(table);
      await scene.advanceUntil("the match is cancelled", () => !pages[0].isOpen);
      expect([await pages[0].closed(), pages[0].all("frame")]).to.deep.equal([OUT_OF_TIME, []]);
    }),
  );

  it(
    "issues no verdict and frees the owners if the rules revert for every input",
    withReferee(async (scene) => {
      const { pages } = await scene.start();
      await scene.play(pages, [MOCK_INPUTS.breakWorld]);
      expect(await pages[1].closed()).to.deep.equal({ type: "cancelled", reason: "RULES_FAILED" });
      expect((await scene.askForRoom()).status).to.equal(200);
    }),
  );

  it(
    "slows a match and refuses new rooms while it is overloaded, and does not catch up afterwards [REFEREE-6]",
    withReferee(async (scene) => {
      const { pages } = await scene.start();
      const { tick } = pages[0];
      for (let stalls = 1; stalls <= 25; stalls++) {
        for (const page of pages) page.send(0);
        scene.clock.block(6 * TICK_MS);
        await scene.advance(0);
        expect(pages[0].tick).to.equal(tick + stalls);
      }
      expect((await scene.askForRoom(STRANGERS)).error).to.equal("REFEREE_BUSY");

      for (let rounds = 0; rounds < 15; rounds++) await scene.play(pages);
      expect(pages[0].tick - tick - 25).to.be.within(149, 150);
      expect((await scene.askForRoom(STRANGERS)).status).to.equal(200);
      const punctual = await scene.metric('live_tick_lateness_seconds_bucket{le="0.01"}');
      expect((await scene.metric("live_tick_lateness_seconds_count")) - punctual).to.equal(25);
    }),
  );
});

describe("Referee: stopping", () => {
  function finish({ referee }: RefereeScene): { isDone: boolean } {
    const progress = { isDone: false };
    void referee.finish?.(new AbortController().signal).then(() => Object.assign(progress, { isDone: true }));
    return progress;
  }

  it(
    "finishes at once if no room has a table, and discards those rooms",
    withReferee(async (scene) => {
      const page = await scene.connect((await scene.askForRoom()).tokens[0]);
      const progress = finish(scene);
      await until("the referee has finished", () => progress.isDone);
      expect(await page.closed()).to.deep.equal(NOT_STARTED);
    }),
  );

  it(
    "refuses new rooms, plays the match of a table that was filling, and waits until it is paid [REFEREE-5]",
    withReferee(async (scene) => {
      const { table, pages } = await scene.arrange(100n);
      const progress = finish(scene);
      expect((await scene.askForRoom(STRANGERS)).error).to.equal("REFEREE_BUSY");
      await scene.joinTable(table);
      await scene.begin(pages);
      const verdict = await scene.win(pages);
      await scene.advance(STOP_PATIENCE_MS / 2);
      expect(progress.isDone).to.equal(false);
      await scene.settle(table, verdict);
      await scene.advanceUntil("the referee has finished", () => progress.isDone, 1_000);
    }),
  );

  it(
    "gives up a match to which nobody has been connected for 30 seconds",
    withReferee(async (scene) => {
      const { pages } = await scene.start();
      const progress = finish(scene);
      await scene.skip(2 * STOP_PATIENCE_MS);
      for (const { socket } of pages) socket.terminate();
      await scene.skip(STOP_PATIENCE_MS - 2_000);
      expect(progress.isDone).to.equal(false);
      await scene.advance(4_000);
      expect(progress.isDone).to.equal(true);
    }),
  );
});
