import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { getBytes } from "ethers";
import { sql } from "kysely";
import { freePort } from "../../../devnet/nodes/nodes";
import { BOTS_PATH, botsOf, hasBots } from "../../../protocol/api/bots";
import { handOverBackoffMs } from "../../../runtime/lease/handOvers";
import type { Clock } from "../../../runtime/ports";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { systemClock } from "../../../runtime/systemClock";
import { ticTacToe } from "../../../sdk/games/ticTacToe";
import type { SessionId } from "../../../sdk/layer2/terms";
import { playBots } from "../../../sdk/site/lobby";
import type { PlayerAccount } from "../../../sdk/site/playerAccount";
import { ask } from "../../../sdk/site/server";
import { loadRoster } from "../../../services/bots/botKeys";
import type { BotsConfig } from "../../../services/bots/botsConfig";
import { BotTables, LEASE_MS, MAX_GAME_MS, openBotTables, type BotsDatabase } from "../../../services/bots/botTables";
import { startBots } from "../../../services/bots/startBots";
import { TcpProxy } from "../../support/failover/tcpProxy";
import { codeOf } from "../../support/failures";
import { ticTacToeRules } from "../../support/games/ticTacToeRules";
import { now } from "../../support/layer2/sequencer";
import { VENUE, withScene, type Scene } from "../../support/scenes/layer2Scene";
import { FREE, SILENT, newGuest, startPlaySite } from "../../support/scenes/playScene";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";
import { newSecretBox } from "../../support/store/secretBox";
import type { SecretBox } from "../../../services/secrets/secretBox";

const filesIn = (folder: string) => ({ keyFile: join(folder, "bots.key"), tokenSecretFile: join(folder, "secret") });

async function run(config: BotsConfig, clock?: Clock): Promise<() => Promise<void>> {
  const end = new AbortController();
  const { parts, closables } = await startBots(config, SILENT, clock);
  const working = Promise.allSettled(parts.map((part) => part(end.signal)));
  return async () => {
    end.abort();
    await working;
    for (const { close } of closables) await close();
  };
}

/** Starts a web server and the bots service, and opens the accounts of two hard bots. */
async function siteWithBots(scene: Scene, changes: Partial<BotsConfig> = {}, clock?: Clock) {
  const folder = temporaryFolder("bots-");
  const port = await freePort();
  const site = await startPlaySite(scene, { bots: `http://127.0.0.1:${port}` });
  const config: BotsConfig = {
    ...filesIn(folder),
    secretsKeyFile: join(folder, "key-server.key"),
    maxSeats: 40,
    host: "127.0.0.1",
    port,
    proxies: [],
    venue: VENUE,
    ownsSequencer: true,
    sequencer: scene.baseUrl,
    sponsor: "http://127.0.0.1:9",
    web: site.server.origin,
    store: { sqlite: join(folder, "bots.sqlite") },
    ...changes,
  };
  const bots = botsOf({ bots: loadRoster(config) }, "hard").slice(0, 2);
  for (const bot of bots) {
    scene.chain.enqueue({ kind: "Deposit", to: getBytes(bot), balance: 0, asset: 0, amount: 1_000n });
  }
  await until("the second bot has an account", async () => (await scene.api.accountsOf(bots[1]!)).length > 0);
  let stop = await run(config, clock);
  return {
    ...site,
    config,
    bots,
    async restart(meanwhile: () => Promise<unknown>) {
      await stop();
      await meanwhile();
      stop = await run(config);
    },
    close: () => stop().then(site.close),
  };
}

const withBots = (test: (site: Awaited<ReturnType<typeof siteWithBots>>, scene: Scene) => Promise<void>) => () =>
  withScene(ticTacToeRules, 1_000n, async (scene) => {
    const site = await siteWithBots(scene);
    await test(site, scene).finally(site.close);
  });

/** Plays the first seat of a game of tic-tac-toe. */
function marker({ api }: Scene, player: Pick<PlayerAccount, "account">, table: SessionId): () => Promise<void> {
  return async () => {
    const session = await api.session(table);
    const [cell] = session ? ticTacToe.choices(ticTacToe.read(getBytes(session.state)), 0) : [];
    if (session && cell !== undefined) {
      await api.submit([await player.account.signMove(session, 0, Uint8Array.of(cell))]);
    }
  };
}

describe("Bots service", () => {
  it("plays the turn-based samples, but no real-time sample", () => {
    const sample = { id: 1, path: "sample", isListed: true };
    expect([{}, { live: true }].map((manifest) => hasBots({ ...sample, manifest }))).to.deep.equal([true, false]);
  });

  it(
    "finishes a game even if the service is restarted in the middle of it [BOTS-5]",
    withBots(async ({ server, player: enter, bots, restart }, scene) => {
      const { api } = scene;
      const player = await enter(0);
      const table = await playBots({ server, player, ticket: { ...FREE, players: bots.slice(0, 1) } });
      const mark = marker(scene, player, table);
      await restart(mark);
      await until("the game against the bot is finished", () =>
        mark().then(async () => (await api.finished(table)) !== undefined),
      );
      expect(ticTacToe.result(ticTacToe.read(getBytes((await api.finished(table))!.state)))).to.deep.equal([0, 10_000]);
    }),
  );

  it(
    "responds with NOT_FOR_BOTS for a table with a wager, nonstandard settings or an unsupported invitation list [BOTS-3]",
    withBots(async ({ server, player: enter, bots: [bot = ""] }, { api, game }) => {
      const { account, balance } = await enter(0);
      const friend = await enter(1);
      const usual = {
        ...FREE,
        game,
        stake: 0n,
        players: 2,
        setup: new Uint8Array(),
        guests: [bot],
        startBy: now() + 60n,
      };
      const changes = [
        { stake: 1n },
        { moveSeconds: 3_600, lifeSeconds: 360_000 },
        { setup: Uint8Array.of(1) },
        { guests: [] },
        { players: 3, guests: [bot, friend.address] },
        { players: 3, guests: [bot, bot] },
      ];
      for (const [at, change] of changes.entries()) {
        const { session } = await account.openSession(balance, { ...usual, ...change });
        expect(await codeOf(ask(server, BOTS_PATH, { session: session.index })), `${at}`).to.equal("NOT_FOR_BOTS");
        expect((await api.session(session))?.players).to.have.lengthOf(1);
      }
    }),
  );

  it(
    "responds with NOT_FOR_BOTS for a guest's table [GUEST-1]",
    withBots(async ({ server, bots }, scene) => {
      const player = await newGuest(scene);
      const ticket = { ...FREE, players: bots.slice(0, 1) };
      expect(await codeOf(playBots({ server, player, ticket }))).to.equal("NOT_FOR_BOTS");
    }),
  );

  it(
    "seats the same bots at several tables at once, and rejects one client's fourth table with TOO_MANY_BOT_GAMES [BOTS-4]",
    withBots(async ({ server, player: enter, bots }, { api }) => {
      const players = [await enter(0), await enter(1), await enter(2)];
      const ticket = { ...FREE, seats: 3, players: bots };
      await Promise.all(players.map((player) => playBots({ server, player, ticket })));
      expect(await codeOf(playBots({ server, player: players[0]!, ticket }))).to.equal("TOO_MANY_BOT_GAMES");
      expect(await api.sessionsOf(players[0]!.account.index)).to.have.lengthOf(1);
    }),
  );

  it("derives the same bot accounts on every machine, and keeps them when the token secret is replaced", () => {
    const files = filesIn(temporaryFolder("bots-"));
    const roster = loadRoster(files);
    expect(loadRoster({ ...files, keyFile: `${files.keyFile}.other` })).to.deep.equal(roster);
    rmSync(files.tokenSecretFile);
    expect(loadRoster(files)).to.deep.equal(roster);
    expect(loadRoster(filesIn(temporaryFolder("bots-")))).not.to.have.any.keys(Object.keys(roster));
  });
});

describe("BotTables on PostgreSQL", () => {
  let server: LocalPostgres;
  let engine: SqlEngine<BotsDatabase>;
  let box: SecretBox;
  const newProcess = () => new BotTables(engine, 40, box);
  /** Moves the stored times back, because the database's clock cannot be advanced. */
  const pass = (ms: number) =>
    sql`update bot_tables set lease_until = lease_until - ${ms}, handed_over_at = handed_over_at - ${ms},
      ends_at = ends_at - ${ms}`.execute(engine.db);
  const tableOf = (opening: number, address = `${opening}`, weight = 1n) => ({
    opening: `${opening}`,
    leaf: 1n,
    weight,
    client: `${opening}`,
    address,
    ip: address,
  });

  before(async () => {
    server = await startPostgres();
    engine = openEngine({ postgres: await server.createDatabase("bots") }, () => undefined);
    box = newSecretBox();
    await openBotTables(engine, "0xb0", "bots.key", box);
  });
  afterEach(() => engine.db.deleteFrom("bot_tables").execute());
  after(() => engine.close().then(() => server.stop()));

  it("hands a game and its secrets to exactly one other process when a lease expires, and blocks the old one's writes [BOTS-5]", async () => {
    const old = newProcess();
    const others = [newProcess(), newProcess()] as const;
    await old.add(tableOf(1));
    const store = await old.storeOf("1");
    await store.put("seat", "secret");
    expect([await others[0].add(tableOf(1)), await others[0].claim()]).to.deep.equal([undefined, []]);
    await pass(LEASE_MS);
    expect((await Promise.all(others.map((each) => each.claim()))).flat()).to.have.lengthOf(1);
    expect(await store.put("seat", "another secret").catch(() => "failed")).to.equal("failed");
    expect([await (await others[0].storeOf("1")).get("seat"), await old.claim()]).to.deep.equal(["secret", []]);
  });

  it("leaves an offered table with its process until exactly one other accepts it, and delays the next handover", async () => {
    const old = newProcess();
    const others = [newProcess(), newProcess()] as const;
    await old.add(tableOf(1));
    await old.add(tableOf(2));
    const store = await old.storeOf("1");
    expect(await old.claim(["1"])).to.have.lengthOf(2);
    expect(await old.offered()).to.deep.equal([]);
    const offers = await others[0].offered();
    expect(offers.map(({ opening }) => opening)).to.deep.equal(["1"]);
    const accepted = await Promise.all(others.map((each) => each.accept(offers[0]!)));
    const winners = others.filter((_, at) => accepted[at] !== undefined);
    expect(winners).to.have.lengthOf(1);
    expect(await store.put("seat", "secret").catch(() => "failed")).to.equal("failed");
    expect((await old.claim(["1"])).map(({ opening }) => opening)).to.deep.equal(["2"]);

    await winners[0]!.claim(["1"]);
    await pass(handOverBackoffMs(1) / 2);
    expect(await old.offered()).to.deep.equal([]);
    await pass(handOverBackoffMs(1) / 2);
    expect(await old.offered()).to.have.lengthOf(1);
  });

  it("lets a second service finish a game if the first one keeps its lease but is cut off from the sequencer", () =>
    withScene(ticTacToeRules, 1_000n, async (scene) => {
      const link = await TcpProxy.start(() => Number(new URL(scene.baseUrl).port));
      const store = { postgres: await server.createDatabase("two_services") };
      // On this clock, a lease is renewed long before it expires, so only a handover can move the game.
      const clock: Clock = {
        now: () => 1_000_000,
        monotonic: () => 20 * systemClock.monotonic(),
        sleep: (milliseconds, signal) => systemClock.sleep(milliseconds / 20, signal),
      };
      const site = await siteWithBots(scene, { store, sequencer: `http://127.0.0.1:${link.port}` }, clock);
      let stopSecond: (() => Promise<void>) | undefined;
      try {
        const player = await site.player(0);
        const ticket = { ...FREE, players: site.bots.slice(0, 1) };
        const table = await playBots({ server: site.server, player, ticket });
        link.partition();
        const second = { ...site.config, port: await freePort(), sequencer: scene.baseUrl };
        stopSecond = await run(second, clock);
        const mark = marker(scene, player, table);
        await until("the game against the bot is finished", () => mark().then(() => scene.api.finished(table)));
      } finally {
        await link.close();
        await stopSecond?.();
        await site.close();
      }
    }));

  it("does not hand over a table whose process has recovered since it made the offer", async () => {
    const old = newProcess();
    const other = newProcess();
    await old.add(tableOf(1));
    await old.claim(["1"]);
    const [offer] = await other.offered();
    await old.claim();
    expect(await other.accept(offer!)).to.equal(undefined);
  });

  it("limits bot games per IP address and across all processes with BOTS_BUSY, until old games expire [BOTS-4]", async () => {
    await newProcess().add(tableOf(1, "school", 10n));
    expect(await codeOf(newProcess().add(tableOf(2, "school")))).to.equal("BOTS_BUSY");
    for (const opening of [3, 4, 5]) await newProcess().add(tableOf(opening, undefined, 10n));
    expect(await codeOf(newProcess().add(tableOf(6)))).to.equal("BOTS_BUSY");
    await pass(MAX_GAME_MS);
    expect([await newProcess().claim(), await codeOf(newProcess().add(tableOf(6)))]).to.deep.equal([[], "done"]);
  });

  it("throws CONFIG_INVALID for a machine that is configured with different bot accounts", async () => {
    expect(await codeOf(openBotTables(engine, "0xb1", "bots.key", box))).to.equal("CONFIG_INVALID");
  });
});
