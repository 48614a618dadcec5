import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { sql } from "kysely";
import { failoverChecks } from "../../../../relayer/app/checks/failoverCheck";
import { lockDirectory } from "../../../../relayer/layer2/sequencer/storage/directoryLock";
import { logScope } from "../../../../relayer/layer2/sequencer/storage/logPort";
import type { Lent } from "../../../../relayer/layer2/sequencer/storage/loanStore";
import { LOANS, readManifest } from "../../../../relayer/layer2/sequencer/storage/logManifest";
import { WriteAheadLog } from "../../../../relayer/layer2/sequencer/storage/writeAheadLog";
import { Store } from "../../../../relayer/store/store";
import { RESTORE_MARKER } from "../../../../runtime/backup/restoreMarker";
import { movedMarker } from "../../../../runtime/files/movedData";
import { moveToPostgres } from "../../../../runtime/move/moveToPostgres";
import { migrate } from "../../../../runtime/sql/migrate";
import { openEngine } from "../../../../runtime/sql/openEngine";
import type { SqlEngine, StoreLocation } from "../../../../runtime/sql/sqlEngine";
import { openSqlite } from "../../../../runtime/sql/sqlite";
import { BOTS_SCHEMA } from "../../../../services/bots/botTables";
import { IDENTITY } from "../../../../services/identity/declaration";
import { IDENTITY_SCHEMA } from "../../../../services/identity/records";
import { APPS } from "../../../../services/indexer/apps/apps";
import { IndexerStore } from "../../../../services/indexer/indexerStore";
import { NOSTR } from "../../../../services/nostr/declaration";
import { NOSTR_SCHEMA } from "../../../../services/nostr/storage/eventTables";
import { PUSH_SCHEMA } from "../../../../services/push/pushStore";
import { SPONSOR_SCHEMA } from "../../../../services/sponsor/sponsorTables";
import type { SiteConfig } from "../../../../services/supervisor/siteConfig";
import { databaseWarnings, machineFindings } from "../../../../services/supervisor/doctor/siteFindings";
import { planSiteMove } from "../../../../services/supervisor/storage/siteMoves";
import { INVITATIONS_SCHEMA } from "../../../../services/web/invitations/invitationStore";
import { codeOf } from "../../../support/expectError";
import { configured, logOf } from "../../../support/scenes/movableSite";
import { startPostgres, type LocalPostgres } from "../../../support/store/postgres";
import { temporaryFolder } from "../../../support/temporaryFolder";

/** More rows than one statement copies. */
const ORDERS = 450;
const ORDER_ROWS = Array.from({ length: ORDERS }, (_, id) => `('order', '${id}', '{"名":"''${id}"}')`).join();

/** For each service, its store, the statements that fill it, and a query that returns what must survive. */
const DATA = [
  [
    (site) => site.indexer,
    [`insert into indexer_entities values ${ORDER_ROWS}`],
    "select * from indexer_entities order by id",
  ],
  [
    (site) => site.indexer,
    ["insert into indexer_pages values (1, 'a', x'00ff5c80'), (2, 'b', x''), (3, 'c', null)"],
    "select * from indexer_pages order by id",
  ],
  [(site) => site.indexer, ["insert into indexer_replays values ('1', x'c328007b')"], "select * from indexer_replays"],
  [
    (site) => site.indexer,
    ["insert into indexer_terms values (-9223372036854775807, 1), (9223372036854775807, 1), (9007199254740993, 2)"],
    "select * from indexer_terms order by term",
  ],
  [(site) => site.bots, ["insert into bot_keys values (1, '0xb07')"], "select * from bot_keys"],
  [(site) => site.push, ["insert into push_keys values (1, 'public', 'private')"], "select * from push_keys"],
  [
    (site) => ({ store: site.web.store! }),
    ["insert into invitations values ('id', '0xada', '{}', 'en', '', 'open', '', '', 9, 1, 1, '', 0, 0, 0)"],
    "select * from invitations",
  ],
  [(site) => site.nostr, ["update nostr_count set number = 9007199254740993"], "select * from nostr_count"],
  [(site) => site.identity, ["insert into identity_secrets values (1, 'secret')"], "select * from identity_secrets"],
  [(site) => site.sponsor.relayer, ["insert into sponsor_gifts values ('0xada')"], "select * from sponsor_gifts"],
  [
    (site) => site.sequencer!,
    [
      "insert into accounts (chain_id, sender) values (56, '0xbob')",
      "insert into transactions values (56, '0xbob', 'batch', '0x', '0x', '0', 1, 7, 'pending', null, null, null, null, 1)",
    ],
    "select * from transactions",
  ],
] satisfies [(site: SiteConfig) => { readonly store: StoreLocation }, string[], string][];

async function using<Result>(store: StoreLocation, use: (engine: SqlEngine) => Promise<Result>): Promise<Result> {
  const engine = openEngine<unknown>(store, () => undefined);
  return use(engine).finally(() => engine.close());
}
const query = (store: StoreLocation, text: string) =>
  using(store, async ({ db }) => (await sql.raw(text).execute(db)).rows);
/** Writes the values that JSON lacks as text. SQLite returns bytes as a `Uint8Array`, and PostgreSQL as a `Buffer`. */
const comparable = (_: string, value: unknown): unknown =>
  typeof value === "bigint" ? `${value}n` : value instanceof Uint8Array ? Buffer.from(value).toJSON() : value;
const contentOf = (site: SiteConfig) =>
  Promise.all(DATA.map(async ([of, , select]) => JSON.stringify(await query(of(site).store, select), comparable)));
const move = async (site: SiteConfig) => moveToPostgres(await planSiteMove(site), () => undefined);

describe("moveToPostgres: moving a site's data from files to PostgreSQL", () => {
  let server: LocalPostgres;
  let template: SiteConfig;
  /** The URLs of the services' database and of the sequencer's. */
  let urls: readonly string[];

  /**
   * Empties the databases, and returns both configurations of a site whose files are a copy of the template's, as a
   * crash would leave them.
   */
  async function stoppedSite() {
    const folder = temporaryFolder("site-");
    for (const postgres of urls) {
      await query({ postgres }, "drop schema public cascade");
      await query({ postgres }, "create schema public");
    }
    const onFiles = configured(folder);
    const onPostgres = configured(folder, ...urls);
    cpSync(template.directory, onFiles.directory, { recursive: true });
    return { folder, onFiles, onPostgres, paths: (await planSiteMove(onPostgres)).map(({ path }) => path) };
  }

  before(async () => {
    server = await startPostgres();
    urls = [await server.createDatabase("site"), await server.createDatabase("log")];
    template = configured(temporaryFolder("site-"));
    const { indexer, nostr, identity, sponsor, sequencer, bots, push, chains, rollup } = template;
    for (const { store } of [sponsor.relayer, sequencer!]) await (await Store.open(store)).close();
    await (await IndexerStore.open(indexer.store, "", () => undefined, APPS)).close();
    await using(nostr.store, (engine) => migrate(engine, NOSTR_SCHEMA));
    await using(identity.store, (engine) => migrate(engine, IDENTITY_SCHEMA));
    await using(sponsor.relayer.store, (engine) => migrate(engine, SPONSOR_SCHEMA));
    await using(bots.store, (engine) => migrate(engine, BOTS_SCHEMA));
    await using(push.store, (engine) => migrate(engine, PUSH_SCHEMA));
    await using(push.invitations, (engine) => migrate(engine, INVITATIONS_SCHEMA));
    for (const [of, statements] of DATA) for (const statement of statements) await query(of(template).store, statement);
    const directory = logOf(template);
    const loan: Lent = { name: "loan.json", lender: "0xa", to: "game-1", shareBps: 1, until: 1, size: 1 };
    mkdirSync(join(directory, LOANS), { recursive: true });
    writeFileSync(join(directory, LOANS, "loan.json"), JSON.stringify(loan));
    const state = (byte: number) => [Buffer.alloc(100, byte)];
    const finish = await WriteAheadLog.create(directory, logScope(chains[0].chainId, rollup.address), 1n, state(1));
    const log = await finish([Uint8Array.of(1)]);
    await log.checkpoint(2n, 1n, state(2));
    log.append(Uint8Array.of(2));
    await log.close();
  });
  after(() => server.stop());

  it("fails with TAKEOVER_REQUIRED if the sequencer's log is a copy or a restored backup, unless the operator confirms a takeover [SEQ-3]", async () => {
    for (const [file, text] of [
      [RESTORE_MARKER, ""],
      ["identity", "1 1"],
    ] as const) {
      const { folder, onPostgres, paths } = await stoppedSite();
      writeFileSync(join(logOf(onPostgres), file), text);
      expect(await codeOf(move(onPostgres))).to.equal("TAKEOVER_REQUIRED");
      expect(paths.map(movedMarker).some(existsSync)).to.equal(false);
      await move(configured(folder, urls[0], urls[1], true));
    }
  });

  it("copies all data, after which opening the old files fails with DATA_MOVED", async () => {
    const { onFiles, onPostgres, paths } = await stoppedSite();
    const isMoved = async () => (await machineFindings(onPostgres)).find(({ check }) => check.includes("moved"))?.ok;
    expect(await isMoved()).to.equal(false);
    await move(onPostgres);
    expect(await contentOf(onPostgres)).to.deep.equal(await contentOf(template));
    expect(await isMoved()).to.equal(true);
    for (const [of] of DATA) expect(await codeOf(query(of(onFiles).store, "select 1"))).to.equal("DATA_MOVED");
    rmSync(paths.at(-1)!);
    expect(await codeOf(readManifest(logOf(onFiles)))).to.equal("DATA_MOVED");
  });

  it("can be rerun after an interruption, and does not overwrite data that the site has since written to PostgreSQL", async () => {
    const { onPostgres, paths } = await stoppedSite();
    await move(onPostgres);
    for (const path of paths.slice(1)) rmSync(movedMarker(path));
    await move(onPostgres);
    expect(paths.map(movedMarker).every(existsSync)).to.equal(true);
    // An import that was interrupted after it had marked the directory needs no confirmation either.
    rmSync(movedMarker(paths.at(-1)!));
    await query(onPostgres.sequencer!.store, "truncate sequencer_checkpoints, sequencer_frames");
    await move(onPostgres);
    await query(onPostgres.nostr.store, "update nostr_count set number = 1");
    await move(onPostgres);
    expect(await query(onPostgres.nostr.store, "select number from nostr_count")).to.deep.equal([{ number: 1n }]);
  });

  it("fails with MOVE_FAILED instead of overwriting different data in the target database", async () => {
    const { onPostgres, paths } = await stoppedSite();
    await move(onPostgres);
    const changes = [
      [
        onPostgres.identity.store,
        join(onPostgres.directory, IDENTITY.store.sqlite),
        "update identity_secrets set secrets = 'newer'",
      ],
      [onPostgres.sequencer!.store, paths.at(-1)!, "delete from sequencer_loans"],
    ] as const;
    for (const [store, path, statement] of changes) {
      rmSync(movedMarker(path));
      await query(store, statement);
      const before = await contentOf(onPostgres);
      expect(await codeOf(move(onPostgres))).to.equal("MOVE_FAILED");
      expect([existsSync(movedMarker(path)), await contentOf(onPostgres)]).to.deep.equal([false, before]);
      rmSync(path);
    }
  });

  it("fails without marking any file as moved while the sequencer log is locked or a SQLite database is open", async () => {
    const { onFiles, onPostgres, paths } = await stoppedSite();
    const lock = lockDirectory(logOf(onFiles));
    expect(await codeOf(move(onPostgres).finally(() => lock.release()))).to.equal("LOG_LOCKED");
    const chat = openSqlite(join(onFiles.directory, NOSTR.store.sqlite));
    await sql`select * from nostr_count`.execute(chat.db);
    expect(await codeOf(move(onPostgres).finally(() => chat.close()))).to.equal("MOVE_FAILED");
    expect(paths.map(movedMarker).some(existsSync)).to.equal(false);
  });

  it("fails and leaves the files usable if a target database is unreachable, or is shared by the sequencer and other services", async () => {
    const { folder, onFiles } = await stoppedSite();
    const [url] = urls;
    for (const ofSequencer of [url, "postgres://sequencer@127.0.0.1:1/sequencer"]) {
      expect(await codeOf(move(configured(folder, url, ofSequencer)))).to.equal("MOVE_FAILED");
    }
    expect(await contentOf(onFiles)).to.deep.equal(await contentOf(template));
  });

  it("fails with MOVE_FAILED if a SQLite database has an unknown table that would not be copied", async () => {
    const { onFiles, onPostgres } = await stoppedSite();
    const other = configured(temporaryFolder("site-"));
    await query(other.nostr.store, "create table unknown (id bigint)");
    rmSync(join(onFiles.directory, "nostr"), { recursive: true });
    cpSync(other.directory, onFiles.directory, { recursive: true });
    expect(await codeOf(move(onPostgres))).to.equal("MOVE_FAILED");
  });

  it("warns after the move about a missing replica, a shared database role, and a missing sequencer leader or standby", async () => {
    const { folder, onPostgres } = await stoppedSite();
    await move(onPostgres);
    const { store, rollup } = onPostgres.sequencer!;
    expect(await databaseWarnings(onPostgres)).to.have.lengthOf(2);
    await query(store, "create role services login");
    const separate = configured(folder, "postgres://services@127.0.0.1/site", rollup!.sequencer!.postgres);
    expect(await databaseWarnings(separate)).to.have.lengthOf(1);
    await query(store, "grant relayer to services");
    expect(await databaseWarnings(separate)).to.have.lengthOf(2);

    const [check] = failoverChecks(onPostgres.sequencer!);
    const problems = async () => (await check!.read(new AbortController().signal)).problems.map(({ name }) => name);
    expect(await problems()).to.deep.equal(["SequencerHasNoLeader", "SequencerHasNoStandby"]);
    await query(store, "update sequencer_leases set holder = 'a', expires_at = now() + interval '1 hour'");
    expect(await problems()).to.deep.equal(["SequencerHasNoStandby"]);
    await query(store, "insert into sequencer_standbys select scope, 'b', expires_at from sequencer_leases");
    await query(store, "update sequencer_leases set expires_at = now()");
    expect(await problems()).to.deep.equal(["SequencerHasNoLeader"]);
  });
});
