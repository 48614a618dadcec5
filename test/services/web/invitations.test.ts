import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { expect } from "chai";
import { WebSocket } from "ws";
import { generatedName } from "../../../protocol/api/generatedName";
import {
  INVITATION_SECONDS,
  MAX_INVITATIONS,
  ticketOf,
  type Invitation,
  type InvitationAction,
} from "../../../protocol/api/invitations";
import { withoutPreview } from "../../../protocol/api/linkPreview";
import { READY_CHECK_PATH, poolOf, type ReadyCheck } from "../../../protocol/api/lobby";
import { tableName } from "../../../protocol/layer2/tableName";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { changeInvitation } from "../../../sdk/site/invitations";
import { findTable } from "../../../sdk/site/lobby";
import type { PlayerAccount } from "../../../sdk/site/playerAccount";
import { ask } from "../../../sdk/site/server";
import { InvitationStore, type InvitationTables } from "../../../services/web/invitations/invitationStore";
import { codeOf } from "../../support/failures";
import { ticTacToeRules } from "../../support/games/ticTacToeRules";
import { withScene, type Scene } from "../../support/scenes/layer2Scene";
import { FREE, NETWORK, PAGE, PICTURE, startPlaySite, type PlaySite } from "../../support/scenes/playScene";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";

const WAGER = { ...FREE, stake: "100" };
const creation = (settings = FREE) => ({ type: "create", settings, nonce: randomUUID(), language: "en" }) as const;
const send = ({ server }: PlaySite, player: PlayerAccount, action: InvitationAction, settings = FREE) =>
  changeInvitation(server, NETWORK, player, action, settings);
const read = ({ server }: PlaySite, id: string) => ask<Invitation[]>(server, `/invitations?ids=${id}`);

type Start = (settings?: Parameters<typeof startPlaySite>[1]) => Promise<PlaySite>;

/** Runs a test that can start web servers, which share one database unless it says otherwise. */
const withSites = (test: (start: Start, scene: Scene) => Promise<void>) => () =>
  withScene(ticTacToeRules, 1_000n, async (scene) => {
    const store = { sqlite: join(temporaryFolder("invitations-"), "store.sqlite") };
    const sites = Array<PlaySite>();
    const start: Start = (settings) =>
      startPlaySite(scene, { store, ...settings }).then((site) => {
        sites.push(site);
        return site;
      });
    await test(start, scene).finally(() => Promise.all(sites.map(({ close }) => close())));
  });

describe("Game invitations API", () => {
  it(
    "keeps an invitation across a restart, locks no wager until both players arrive, and closes it when the game starts [INVITE-2]",
    withSites(async (start, { api }) => {
      const first = await start();
      const ada = await first.player(0);
      const bob = await first.player(1);
      const eve = await first.player(2);
      const { id } = await send(first, ada, creation(WAGER), WAGER);
      await first.close();
      const site = await start();
      const accepted = await send(site, bob, { type: "join", id }, WAGER);
      expect(accepted).to.deep.include({ host: ada.address, invitees: [bob.address], settings: WAGER });
      expect(await codeOf(send(site, eve, { type: "join", id }, WAGER))).to.equal("INVITATION_FULL");
      const seek = (player: PlayerAccount, onStage = (): void => undefined) =>
        findTable({
          server: site.server,
          player,
          ticket: ticketOf(accepted)!,
          onStage,
          signal: new AbortController().signal,
        });
      expect(await codeOf(seek(eve))).to.equal("FORGED");
      let waiting: Promise<unknown> | undefined;
      await new Promise<void>((resolve) => {
        waiting = seek(bob, resolve);
      });
      for (const { account } of [ada, bob]) expect(await api.sessionsOf(account.index)).to.deep.equal([]);
      const { session: own } = await bob.account.openSession(bob.balance, {
        ...FREE,
        stake: 0n,
        players: 2,
        setup: new Uint8Array(),
        game: (await api.games())[0]!,
        startBy: BigInt(Math.floor(Date.now() / 1_000) + 60),
      });
      const table = await seek(ada);
      for (const name of ["999-a", `${table!.index}-a`, tableName(own)]) {
        expect(await codeOf(send(site, bob, { type: "start", id, table: name }, WAGER)), name).to.equal("NOT_STARTED");
      }
      expect(await waiting).to.deep.equal(table);
      await send(site, ada, { type: "start", id, table: tableName(table!) }, WAGER);
      expect(await codeOf(send(site, bob, { type: "join", id }, WAGER))).to.equal("INVITATION_CLOSED");
    }),
  );

  it(
    "notifies the players on another server when one of them becomes ready [INVITE-7]",
    withSites(async (start) => {
      const postgres = await startPostgres();
      const store = { postgres: await postgres.createDatabase("invitations") };
      const sites = [await start({ store }), await start({ store })] as const;
      const [lobby, other] = sites;
      const waiting = new AbortController();
      try {
        const ada = await lobby.player(0);
        const bob = await lobby.player(1);
        const { id } = await send(lobby, ada, creation());
        const ticket = ticketOf(await send(lobby, bob, { type: "join", id }))!;
        const path = `${READY_CHECK_PATH}?${new URLSearchParams({ pool: poolOf(ticket) })}`;
        const socket = new WebSocket(`${other.server.origin.replace("http", "ws")}/changes`);
        const notified = () => once(socket, "message").then(() => ask<ReadyCheck>(lobby.server, path));
        await once(socket, "open");
        socket.send(JSON.stringify([ada.address]));
        const seeking = findTable({ server: lobby.server, player: bob, ticket, signal: waiting.signal });
        await until("Bob is ready", async () => (await notified()).ready.includes(bob.address));
        waiting.abort();
        await until("Bob is no longer ready", async () => (await notified()).ready.length === 0);
        await seeking;
        socket.terminate();
      } finally {
        waiting.abort();
        await Promise.all(sites.map(({ close }) => close())).finally(() => postgres.stop());
      }
    }),
  );

  it(
    "does not change an invitation for a stranger's ticket that names it [INVITE-7]",
    withSites(async (start) => {
      const store = { sqlite: join(temporaryFolder("invitations-"), "store.sqlite") };
      const site = await start({ store });
      const { server } = site;
      const ada = await site.player(0);
      const bob = await site.player(1);
      const eve = await site.player(2);
      const accepted = async () => send(site, bob, { type: "join", id: (await send(site, ada, creation())).id });
      const target = await accepted();
      const other = await accepted();
      const engine = openEngine<InvitationTables>(store, () => undefined);
      const versionOf = async ({ id }: Invitation) => {
        const query = engine.db.selectFrom("invitations").select("version").where("id", "=", id);
        return (await query.executeTakeFirstOrThrow()).version;
      };
      const before = await versionOf(target);
      const waiting = new AbortController();
      const { signal } = waiting;
      const forged = { ...ticketOf(target)!, players: [ada.address, eve.address] };
      const path = `${READY_CHECK_PATH}?${new URLSearchParams({ pool: poolOf(forged) })}`;
      const seeking = [findTable({ server, player: eve, ticket: forged, signal })];
      try {
        await until("the lobby has Eve's ticket", async () => (await ask<ReadyCheck>(server, path)).ready.length > 0);
        // The lobby announces changes in order, so Eve's ticket has been handled once Bob's has.
        seeking.push(findTable({ server, player: bob, ticket: ticketOf(other)!, signal }));
        await until("Bob's ticket is announced", async () => (await versionOf(other)) !== before);
        expect(await versionOf(target)).to.equal(before);
      } finally {
        waiting.abort();
        await Promise.all(seeking).finally(() => engine.close());
      }
    }),
  );

  it(
    "lets only an invitation's own players create or change it, and only with table settings that the site offers [INVITE-1]",
    withSites(async (start) => {
      const site = await start();
      const ada = await site.player(0);
      const bob = await site.player(1);
      const eve = await site.player(2);
      const asAda = { ...eve, account: ada.account };
      const action = creation();
      const { id } = await send(site, ada, action);
      expect((await send(site, ada, action)).id).to.equal(id);
      const attempts = [
        () => send(site, asAda, creation()),
        () => send(site, asAda, { type: "leave", id }),
        () => changeInvitation(site.server, { id: "0x02" }, ada, { type: "leave", id }, FREE),
        () => send(site, eve, { type: "leave", id }),
        () => send(site, eve, { type: "start", id, table: "1-a" }),
        ...[{ stake: "101" }, { moveSeconds: 61 }, { gameId: 2 }].map(
          (change) => () => send(site, eve, creation({ ...FREE, ...change }), { ...FREE, ...change }),
        ),
      ];
      const codes = [];
      for (const attempt of attempts) codes.push(await codeOf(attempt()));
      expect(codes.join(" ")).to.equal(
        "FORGED FORGED FORGED NOT_INVITED NOT_INVITED NOT_OFFERED NOT_OFFERED NOT_OFFERED",
      );
      await send(site, bob, { type: "join", id });
      expect((await send(site, bob, { type: "leave", id })).invitees).to.deep.equal([]);
      expect((await send(site, ada, { type: "leave", id })).state).to.equal("cancelled");
      expect(await codeOf(send(site, eve, { type: "join", id }))).to.equal("INVITATION_CLOSED");
    }),
  );

  it(
    "admits only one of two players who accept on different servers, and notifies the host on a third server",
    withSites(async (start) => {
      const postgres = await startPostgres();
      const store = { postgres: await postgres.createDatabase("invitations") };
      const sites = [await start({ store }), await start({ store }), await start({ store })] as const;
      try {
        const ada = await sites[0].player(0);
        const invitees = [await sites[0].player(1), await sites[0].player(2)] as const;
        const socket = new WebSocket(`${sites[2].server.origin.replace("http", "ws")}/changes`);
        await once(socket, "open").then(() => socket.send(JSON.stringify([ada.address])));
        const accepted = new Promise((resolve) =>
          socket.on("message", async (data) => {
            const [found] = String(data).includes(ada.address) ? await read(sites[2], (await created).id) : [];
            if (found?.players !== undefined) resolve(found.invitees.length);
          }),
        );
        const created = send(sites[0], ada, creation());
        const { id } = await created;
        const codes = await Promise.all(
          invitees.map((invitee, at) => codeOf(send(sites[at]!, invitee, { type: "join", id }))),
        );
        expect(codes).to.have.members(["done", "INVITATION_FULL"]);
        expect(await accepted).to.equal(1);
        socket.terminate();
      } finally {
        await Promise.all(sites.map(({ close }) => close())).finally(() => postgres.stop());
      }
    }),
  );
});

for (const kind of ["SQLite", "PostgreSQL"]) {
  describe(`InvitationStore (${kind})`, () => {
    const clock = { time: 1, now: () => clock.time };
    let postgres: LocalPostgres | undefined;
    let engine: SqlEngine<InvitationTables> | undefined;
    let store: InvitationStore | undefined;
    const create = async (host: string, address = host, seats = 2) =>
      (await store!.create({ id: `${++clock.time}`, host, language: "en", address }, { ...FREE, seats })).id;
    const rows = () => engine!.db.selectFrom("invitations").selectAll().orderBy("expires_at").execute();
    const act = (type: "join" | "leave", id: string, player: string) => {
      clock.time++;
      return store!.apply({ type, id }, player);
    };

    before(async () => {
      postgres = kind === "SQLite" ? undefined : await startPostgres();
      const at = postgres ? { postgres: await postgres.createDatabase("invitations") } : { sqlite: ":memory:" };
      engine = openEngine<InvitationTables>(at, () => undefined);
      store = new InvitationStore(engine, clock, () => undefined, { host: 12, address: 15, total: 20 });
    });
    afterEach(() => {
      clock.time += 1_000 * INVITATION_SECONDS;
      return store!.sweep();
    });
    after(() => engine?.close().finally(() => postgres?.stop()));

    it("expires an invitation after one day [INVITE-3]", async () => {
      const first = await create("ada");
      const second = await create("ada");
      clock.time += 1_000 * INVITATION_SECONDS - 1;
      expect([await codeOf(store!.get(first)), await codeOf(store!.get(second))]).to.deep.equal(["UNKNOWN", "done"]);
      await store!.sweep();
      expect(await rows()).to.have.lengthOf(1);
    });

    it("stores at most 12 invitations per host, and deletes the host's closed invitations before open ones [INVITE-3]", async () => {
      const kept = await create("ada");
      for (let count = 0; count < 15; count++) await act("leave", await create("ada"), "ada");
      expect([(await rows()).length, (await store!.get(kept)).state]).to.deep.equal([12, "open"]);
      for (let count = 0; count < 15; count++) await create("ada");
      expect((await rows()).map(({ state }) => state)).to.deep.equal([
        "cancelled",
        "cancelled",
        ...Array(MAX_INVITATIONS).fill("open"),
      ]);
    });

    it("evicts invitations of the hosts and IP addresses that have the most when a limit is reached [INVITE-3]", async () => {
      const modest = [await create("ada", "school"), await create("bob", "home"), await create("bob", "home")];
      for (let count = 0; count < 24; count++) await create(`eve ${count % 3}`, "school");
      expect((await rows()).filter(({ address }) => address === "school")).to.have.lengthOf(15);
      for (let count = 0; count < 24; count++) await create(`mallory ${count}`, `proxy ${count % 2}`);
      modest.push(await create("dan", "work"));
      expect(await store!.find(modest)).to.have.lengthOf(4);
      expect((await rows()).length).to.be.within(19, 20);
    });

    it("notifies players when all seats are taken, and then lets the host and the invitees each trigger one reminder per five minutes [INVITE-6]", async () => {
      const id = await create("ada", "home", 3);
      const calls = new Map<bigint, string>();
      const join = async (player: string) =>
        act("join", id, player).then((row) => calls.set(row.called_at, row.caller));
      await join("bob");
      for (const invitee of ["eve", "eve", "mallory"]) {
        for (const player of [invitee, "bob", "ada"]) await join(player);
        await act("leave", id, invitee);
      }
      clock.time += 300_000;
      await join("dan");
      expect([...calls.values()]).to.deep.equal(["", "eve", "ada", "dan"]);
    });
  });
}

describe("Web server: link previews", () => {
  const tagsOf = (html: string): Record<string, string> =>
    Object.fromEntries(
      [...html.matchAll(/property="og:(\w+)" content="([^"]*)"/g)].map(([, name, text]) => [name, text]),
    );

  it(
    "adds escaped Open Graph tags with the host, game, wager and picture, and changes nothing else in the page [INVITE-4]",
    withSites(async (start) => {
      const site = await start({ name: `"><script>$'` });
      const ada = await site.player(0);
      const name = "&#34;&#62;&#60;script&#62;$&#39;";
      const { id } = await send(site, ada, creation(WAGER), WAGER);
      const pageAt = async (path: string, headers = {}) => (await fetch(site.server.origin + path, { headers })).text();
      const page = await pageAt(`/i/${id}`);
      expect(tagsOf(page)).to.deep.include({
        title: `${generatedName(ada.address, "en")} invites you to play ${name}`,
        description: "2 players, 0.0000000000000001 BNB each. Three in a row.",
        url: `${site.server.origin}/i/${id}`,
      });
      expect(withoutPreview(page)).to.equal(withoutPreview(PAGE));
      const picture = await fetch(tagsOf(page).image!);
      expect([picture.headers.get("content-type"), Buffer.from(await picture.arrayBuffer())]).to.deep.equal([
        "image/png",
        PICTURE,
      ]);

      const { session } = await ada.account.openSession(ada.balance, {
        ...FREE,
        stake: 0n,
        players: 2,
        setup: new Uint8Array(),
        game: (await ada.api.games())[0]!,
        startBy: BigInt(Math.floor(Date.now() / 1_000) + 60),
      });
      expect(tagsOf(await pageAt(`/table/${tableName(session)}`)).title).to.equal(
        `${name}: ${generatedName(ada.address, "en")}`,
      );
      expect(tagsOf(await pageAt(`/table/${tableName(session)}`, { "accept-language": "zh-CN" })).title).to.contain(
        generatedName(ada.address, "zh-Hans"),
      );
      expect(tagsOf(await pageAt("/play/tic-tac-toe")).title).to.equal(name);
      for (const path of ["/", "/play/nothing", "/play/..%2Fnetwork", "/table/9-z", "/i/000000000000", "/i/%22"]) {
        expect(await pageAt(path), path).to.equal(PAGE);
      }
      expect(await pageAt(`/i/${id}`, { "sec-fetch-site": "none", "sec-fetch-dest": "document" })).to.equal(PAGE);
    }),
  );
});
