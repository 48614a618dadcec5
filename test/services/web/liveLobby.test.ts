import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { expect } from "chai";
import { getBytes } from "ethers";
import fastify from "fastify";
import { freePort } from "../../../devnet/nodes/nodes";
import type { GameWithRules } from "../../../protocol/api/hostedGames";
import { ticketOf } from "../../../protocol/api/invitations";
import { rematchOf, type MatchmakingTicket, type TableSettings } from "../../../protocol/api/lobby";
import { fileIdOf } from "../../../protocol/files/blocks";
import { isLiveTable } from "../../../protocol/game/live";
import { manifestSchema } from "../../../protocol/game/manifest";
import { bytesToHex } from "../../../protocol/hex";
import { tableName } from "../../../protocol/layer2/tableName";
import type { L2Session } from "../../../sdk/layer2/sequencerApi";
import { findMatch, type FoundMatch } from "../../../sdk/live/findMatch";
import { liveRulesOfCode } from "../../../sdk/live/liveRules";
import { MatchPlayer } from "../../../sdk/live/matchPlayer";
import { postVerdict } from "../../../sdk/live/postVerdict";
import type { MatchResult } from "../../../sdk/live/room";
import { createRulesEvm } from "../../../sdk/rules/evmRules";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { changeInvitation } from "../../../sdk/site/invitations";
import { findTable } from "../../../sdk/site/lobby";
import { memoryKeyStore, type PlayerAccount } from "../../../sdk/site/playerAccount";
import { ask } from "../../../sdk/site/server";
import { Table } from "../../../sdk/site/table/table";
import { liveSettings } from "../../../services/live/liveConfig";
import { startLive } from "../../../services/live/startLive";
import type { WebConfig } from "../../../services/web/webConfig";
import { codeOf } from "../../support/failures";
import { now } from "../../support/layer2/sequencer";
import { FAST_STAKE, FUNDS, LIVE_FREE, LIVE_WAGER, withLiveScene } from "../../support/live/liveScene";
import { MOCK_INPUTS } from "../../support/live/simulatedMatch";
import type { Scene } from "../../support/scenes/layer2Scene";
import { FREE, NETWORK, PICTURE, SILENT, startPlaySite, type PlaySite } from "../../support/scenes/playScene";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";

const FILE = fileIdOf(PICTURE);
const MANIFEST = manifestSchema.parse({
  name: "Points",
  line: "Collect points.",
  picture: FILE,
  board: FILE,
  tables: [{ seats: 2, moves: 1 }],
  live: true,
});

/** A real web server and referee in front of a scene's sequencer. The file server and layer 1 are one stub. */
class LiveSite {
  /** The file server's response for the scene's game, or the error that it reports instead. */
  hosted: GameWithRules | "UNKNOWN" | "INTERNAL";
  /** False while layer 1 responds to no call of a contract. */
  canCallRules = true;
  web!: PlaySite;
  players!: readonly [PlayerAccount, PlayerAccount, PlayerAccount];
  private refereePort = 0;
  private readonly folder = temporaryFolder("live-lobby-");
  private readonly ended = new AbortController();
  private readonly cleanups: (() => unknown)[] = [];

  constructor(
    private readonly scene: Scene,
    readonly code: string,
  ) {
    this.hosted = { id: 1, path: "1", cid: FILE.cid, manifest: MANIFEST, isListed: true, code, callGas: 100_000 };
  }

  async startWeb(settings: Partial<WebConfig>): Promise<void> {
    const upstream = await this.startUpstream();
    this.refereePort = await freePort();
    this.web = await startPlaySite(this.scene, {
      network: () => ({ ...NETWORK, stake: `${FUNDS}`, games: {} }),
      origin: "http://site.example",
      filesOrigin: "http://files.test",
      files: upstream,
      rpcUrl: upstream,
      live: `http://127.0.0.1:${this.refereePort}`,
      store: { sqlite: join(this.folder, "store.sqlite") },
      ...settings,
    });
    this.cleanups.push(this.web.close);
    this.players = await Promise.all([this.web.player(0, FUNDS), this.web.player(1), this.web.player(2)]);
  }

  async startReferee(): Promise<void> {
    const config = {
      ...liveSettings.parse({}),
      host: "127.0.0.1",
      port: this.refereePort,
      tokenSecretFile: join(this.folder, "token-secret"),
      sequencer: this.scene.baseUrl,
      web: this.web.server.origin,
    };
    const { parts, closables } = await startLive(config, SILENT);
    const working = Promise.allSettled(parts.map((part) => part(this.ended.signal)));
    this.cleanups.push(...closables.map(({ close }) => close), () => working);
  }

  /** Changes the file server's response for the scene's game. */
  host(changes: Partial<GameWithRules>): void {
    this.hosted = { ...(this.hosted as GameWithRules), ...changes };
  }

  /** Submits a ticket for player 0. Returns the code with which the lobby rejects it, or `done` if it is queued. */
  submit(ticket: MatchmakingTicket): Promise<string> {
    const queued = new AbortController();
    const find = isLiveTable(ticket) ? findMatch : findTable;
    const seeking = { server: this.web.server, player: this.players[0], ticket, signal: queued.signal };
    return codeOf(find({ ...seeking, onStage: () => queued.abort() }));
  }

  invite(settings: TableSettings) {
    const action = { type: "create", settings, nonce: randomUUID(), language: "en" } as const;
    return changeInvitation(this.web.server, NETWORK, this.players[0], action, settings);
  }

  async find(player: PlayerAccount, ticket: MatchmakingTicket): Promise<FoundMatch> {
    const found = await findMatch({ server: this.web.server, player, ticket, signal: this.ended.signal });
    if (found === undefined) throw new Error("The test has ended.");
    this.cleanups.push(() => found.match.close());
    return found;
  }

  /** Plays a match with the inputs of `inputAt`, then posts the verdict, and waits until the table is paid out. */
  async play(player: PlayerAccount, found: FoundMatch, inputAt: (tick: number) => number): Promise<void> {
    const { signal } = this.ended;
    const options = { api: player.api, player, session: found, store: memoryKeyStore(), onView: () => undefined };
    const table = new Table({ ...options, rules: await rulesOfCode(this.code) });
    const following = table.follow(signal);
    this.cleanups.push(() => following);
    await until("the player knows the seat", () => table.view.seat !== undefined);
    const rules = await liveRulesOfCode(this.code);
    const result = await new Promise<MatchResult>((onResult) => {
      const seat: MatchPlayer = new MatchPlayer({
        rules,
        connection: found.match,
        seat: table.view.seat ?? 0,
        seats: 2,
        onPosition: ({ confirmedTick = 0 }) => queueMicrotask(() => seat.input(inputAt(confirmedTick))),
        onResult,
      });
      this.cleanups.push(() => seat.close());
    });
    if (result.type !== "verdict") expect.fail(`The match was cancelled with ${result.reason}.`);
    expect(await postVerdict(table, result.move, signal)).to.equal(undefined);
    await until("the table is paid out", () => table.view.isPaid);
  }

  async close(): Promise<void> {
    this.ended.abort();
    for (const cleanup of this.cleanups.toReversed()) await cleanup();
  }

  private async startUpstream(): Promise<string> {
    const evm = await createRulesEvm();
    const app = fastify({ forceCloseConnections: true });
    this.cleanups.push(() => app.close());
    app.get("/games/1", async (_request, reply) =>
      typeof this.hosted === "string" ? reply.status(500).send({ error: this.hosted }) : this.hosted,
    );
    app.post<{ Body: { method: string; params: [{ data: string; gas: string }] } }>("/", async ({ body }) => {
      if (body.method !== "eth_call") return { result: { timestamp: `${now()}` } };
      if (!this.canCallRules) return { error: { code: -32_000, message: "unavailable" } };
      const [{ data, gas }] = body.params;
      return { result: bytesToHex(evm.run(getBytes(this.code), getBytes(data), Number(gas)).output) };
    });
    return app.listen({ host: "127.0.0.1", port: 0 });
  }
}

const withSite =
  (test: (site: LiveSite, scene: Scene) => Promise<void>, settings: Partial<WebConfig> = {}) =>
  () =>
    withLiveScene(async (scene, code) => {
      const site = new LiveSite(scene, code);
      try {
        await site.startWeb(settings);
        await test(site, scene);
      } finally {
        await site.close();
      }
    });

const ownersOf = (players: readonly PlayerAccount[]): string[] => players.map(({ address }) => address);

describe("Lobby: tickets and invitations for real-time games", () => {
  it(
    "rejects a ticket or an invitation with NOT_OFFERED unless it has exactly the real-time settings [LOBBY-4]",
    withSite(async (site) => {
      const protectedTable = { moveSeconds: 3_600, lifeSeconds: 360_000 };
      const changes = [
        protectedTable,
        { moveSeconds: 599 },
        { lifeSeconds: 60_001 },
        { allowsItems: false },
        { seats: 3 },
      ];
      for (const change of changes) {
        const settings = { ...LIVE_FREE, ...change };
        const codes = [await site.submit(settings), await codeOf(site.invite(settings))];
        expect(codes, JSON.stringify(change)).to.deep.equal(["NOT_OFFERED", "NOT_OFFERED"]);
      }
      expect([await site.submit(LIVE_FREE), await codeOf(site.invite(LIVE_FREE))]).to.deep.equal(["done", "done"]);
    }),
  );

  it(
    "accepts a wager up to the sequencer's limit for fast tables, and rejects a higher one with NOT_OFFERED [LOBBY-4]",
    withSite(async (site) => {
      const players = ownersOf(site.players.slice(0, 2));
      const codesFor = async (wager: bigint) => {
        const settings = { ...LIVE_FREE, stake: `${wager}` };
        return [await site.submit({ ...settings, players }), await codeOf(site.invite(settings))];
      };
      expect(await codesFor(FAST_STAKE)).to.deep.equal(["done", "done"]);
      expect(await codesFor(FAST_STAKE + 1n)).to.deep.equal(["NOT_OFFERED", "NOT_OFFERED"]);
    }),
  );

  it(
    "rejects a wager with INVITATION_ONLY unless the ticket lists one player for each seat [LOBBY-4]",
    withSite(async (site) => {
      for (const audience of [{}, { room: "secret" }, { players: ownersOf(site.players) }]) {
        expect(await site.submit({ ...LIVE_WAGER, ...audience }), JSON.stringify(audience)).to.equal("INVITATION_ONLY");
      }
    }),
  );

  const UNREFEREED_GAMES: Record<string, (site: LiveSite) => void> = {
    "is not listed": (site) => site.host({ isListed: false }),
    "is not listed, and its rules cannot be called": (site) => {
      site.host({ isListed: false });
      site.canCallRules = false;
    },
    "has a manifest that calls it turn-based": (site) => site.host({ manifest: { ...MANIFEST, live: false } }),
    "has no files on this site": (site) => {
      site.hosted = "UNKNOWN";
    },
  };
  for (const [title, change] of Object.entries(UNREFEREED_GAMES)) {
    it(
      `rejects every ticket with NOT_REFEREED, and every invitation, if a real-time game ${title} [LOBBY-1]`,
      withSite(async (site) => {
        change(site);
        for (const settings of [LIVE_FREE, FREE]) {
          const codes = [await site.submit(settings), await codeOf(site.invite(settings))];
          expect(codes, `${settings.moveSeconds} s per move`).to.deep.equal(["NOT_REFEREED", "NOT_OFFERED"]);
        }
      }),
    );
  }

  it(
    "rejects every ticket for a real-time game with REFEREE_BUSY while its manifest cannot be read [LOBBY-1]",
    withSite(async (site) => {
      site.hosted = "INTERNAL";
      expect([await site.submit(LIVE_FREE), await site.submit(FREE)]).to.deep.equal(["REFEREE_BUSY", "REFEREE_BUSY"]);
    }),
  );

  for (const [title, settings, code] of [
    ["is down", {}, "REFEREE_BUSY"],
    ["is not configured", { live: undefined as never }, "NOT_REFEREED"],
  ] as const) {
    it(
      `rejects matched players with ${code}, and opens no table, if the referee ${title} [LOBBY-1]`,
      withSite(async (site, { api }) => {
        const players = site.players.slice(0, 2);
        const codes = await Promise.all(players.map((player) => codeOf(site.find(player, LIVE_FREE))));
        expect(codes).to.deep.equal([code, code]);
        for (const { account } of players) expect(await api.sessionsOf(account.index)).to.deep.equal([]);
      }, settings),
    );
  }
});

describe("Real-time match with the lobby, the referee and the sequencer", () => {
  it(
    "pays the winner of a wager between invited players, keeps a third player out, and gives the rematch a new lock",
    withSite(async (site, { api }) => {
      await site.startReferee();
      const { server } = site.web;
      const [ada, bob, eve] = site.players;
      const lockOf = async (found: FoundMatch) => ((await api.session(found)) as L2Session).state;
      const { id } = await site.invite(LIVE_WAGER);
      const ticket = ticketOf(await changeInvitation(server, NETWORK, bob, { type: "join", id }, LIVE_WAGER))!;
      expect(await codeOf(site.find(eve, ticket))).to.equal("FORGED");
      const [adas, bobs] = await Promise.all([site.find(ada, ticket), site.find(bob, ticket)]);
      const firstLock = await lockOf(adas);

      // Ada is in a match, so only her second ticket is rejected.
      site.find(eve, LIVE_FREE).catch(() => undefined);
      expect(await codeOf(site.find(ada, LIVE_FREE))).to.equal("IN_A_MATCH");
      expect((await ask<{ count: number }[]>(server, "/lobby")).map(({ count }) => count)).to.deep.equal([1]);

      // Ada collects a point on each tick, and ends the match once the referee has confirmed 30 ticks.
      const winning = (tick: number): number => (tick < 30 ? 1 : MOCK_INPUTS.endNow);
      await Promise.all([site.play(ada, adas, winning), site.play(bob, bobs, () => 0)]);
      const balances = await Promise.all([ada, bob].map(({ account }) => account.balance(0)));
      expect(balances.map((balance) => balance?.amount)).to.deep.equal([FUNDS + 100n, FUNDS - 100n]);

      const rematch = rematchOf(LIVE_WAGER, tableName(adas), ownersOf([ada, bob]));
      const [again] = await Promise.all([site.find(ada, rematch), site.find(bob, rematch)]);
      expect(await lockOf(again)).to.not.equal(firstLock);
    }),
  );
});
