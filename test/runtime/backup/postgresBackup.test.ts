import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { PostgresLogStore } from "../../../relayer/layer2/sequencer/storage/postgres/postgresLogStore";
import { LOG_SCHEMA } from "../../../relayer/layer2/sequencer/storage/postgres/logSchema";
import type { BackupPlan } from "../../../runtime/backup/createBackup";
import { database, plainFiles, type DataItem } from "../../../runtime/backup/dataItems";
import { postgresStore } from "../../../runtime/backup/remote/postgresStore";
import { tablesOf } from "../../../runtime/backup/remote/postgresTables";
import { restoreBackup, type RestoreOptions } from "../../../runtime/backup/restoreBackup";
import { withSchemas } from "../../../runtime/sql/checkDatabase";
import { migrate, type StoreSchema } from "../../../runtime/sql/migrate";
import { openPostgres } from "../../../runtime/sql/postgres";
import { BACKUP, backUp, filesIn } from "../../support/backups";
import { codeOf } from "../../support/expectError";
import { UNHURRIED, withLogDatabase } from "../../support/layer2/bothLogs";
import { beginSession, createLog, openLog, sql, textsOf, write } from "../../support/layer2/logSessions";
import { schemasOn } from "../../support/released/schemas";
import { temporaryFolder } from "../../support/temporaryFolder";

const GAMES: StoreSchema = {
  title: "Games",
  versionTable: "games_version",
  migrations: [
    {
      name: "games",
      statements: [
        "create table tables (id bigint primary key, note text, state bytea, rules json, at timestamptz, odds float8)",
        "create table moves (id bigint references tables (id))",
        "insert into tables (id) values (0)",
      ],
    },
  ],
};
const CHAT: StoreSchema = {
  title: "Chat",
  versionTable: "chat_version",
  migrations: [{ name: "chat", statements: ["create table lines (line text)"] }],
};
const itemsIn = (postgres: string, ...schemas: readonly StoreSchema[]): readonly DataItem[] =>
  schemas.flatMap((schema) => database({ postgres }, withSchemas(schema)));

function planOf(items: readonly DataItem[]): BackupPlan {
  const folder = temporaryFolder("installed-");
  for (const name of ["relayer.yaml", "facts"]) writeFileSync(join(folder, name), "send: false");
  const all = [plainFiles(join(folder, "facts")), ...items];
  return { program: "relayer", config: join(folder, "relayer.yaml"), items: all, notes: [] };
}

describe("Backup and restore of PostgreSQL", () => {
  const postgres = withLogDatabase();
  let config: string;

  beforeEach(() => {
    config = join(temporaryFolder("restored-"), "relayer.yaml");
  });

  /** Returns the URL of a new namespace, which is much cheaper than a database. */
  async function storeWith(...schemas: readonly StoreSchema[]): Promise<string> {
    const name = `s${randomUUID().slice(0, 8)}`;
    await sql(postgres.url, `create schema ${name}`);
    const url = `${postgres.url}?options=${encodeURIComponent(`-c search_path=${name}`)}`;
    const engine = openPostgres(url, () => undefined);
    for (const schema of schemas) await migrate(engine, schema);
    await engine.close();
    return url;
  }

  async function chatWith(line: string): Promise<string> {
    const url = await storeWith(CHAT);
    await sql(url, "insert into lines values ($1)", line);
    return url;
  }

  const restore = (file: string, items: readonly DataItem[], options: Partial<RestoreOptions> = {}) =>
    restoreBackup(file, { ...BACKUP, program: "relayer", config, itemsOf: async () => items, ...options });
  const rowsOf = (url: string, table: string) => sql(url, `select t::text from ${table} as t order by 1`);

  it("restores every value exactly, from stores that share a database with a table of someone else", async () => {
    const source = await storeWith(GAMES, CHAT);
    const values = [
      2n ** 63n - 1n,
      'NULL "\\{,}\n棋',
      Buffer.of(0, 255),
      '{"b": 1,  "a": 1e400}',
      "infinity",
      0.1 + 0.2,
    ];
    await sql(source, "insert into tables values ($1, $2, $3, $4, $5, $6)", ...values);
    await sql(source, "insert into tables select n, '', '', 'null', now(), 0 from generate_series(1, 1001) as n");
    await sql(source, "insert into moves values (1), (1), (null); insert into lines values ('NULL')");
    await sql(source, "create table of_operator as select 1");
    const target = await storeWith();
    await restore(await backUp(planOf(itemsIn(source, GAMES, CHAT))), itemsIn(target, GAMES, CHAT));
    for (const table of ["tables", "moves", "lines", "games_version"]) {
      expect(await rowsOf(target, table), table).to.deep.equal(await rowsOf(source, table));
    }
  });

  it("copies the state at its start, while the program keeps writing", async () => {
    const source = await storeWith(GAMES);
    const names: string[] = [];
    for await (const { name } of postgresStore(source, [GAMES]).copy()) {
      names.push(name);
      await sql(source, "insert into moves values (0)");
    }
    expect(names).to.include("tables").and.not.to.include("moves");
  });

  it("finds all tables of the programs' stores", async () => {
    const schemas = schemasOn("postgres").filter(({ versionTable }) => !versionTable.startsWith("replica"));
    const url = await storeWith(...schemas);
    const engine = openPostgres<unknown>(url, () => undefined);
    const found = await tablesOf(engine.db, schemas).finally(() => engine.close());
    const names = [...found.map(({ name }) => name), ...schemas.map(({ versionTable }) => versionTable)];
    const all = await sql(url, "select tablename as name from pg_tables where schemaname = current_schema()");
    expect(names.map((name) => ({ name }))).to.have.deep.members([...all]);
  });

  it("restores an older database at its version, so that a later migration applies to its rows", async () => {
    const upperCase = { name: "upper case", statements: ["update lines set line = upper(line)"] };
    const newer = { ...CHAT, migrations: [...CHAT.migrations, upperCase] };
    const target = await storeWith(newer);
    await restore(await backUp(planOf(itemsIn(await chatWith("hi"), newer))), itemsIn(target, newer));
    const engine = openPostgres(target, () => undefined);
    await migrate(engine, newer).finally(() => engine.close());
    expect(await sql(target, "select line from lines")).to.deep.equal([{ line: "HI" }]);
    const ofNewer = await backUp(planOf(itemsIn(target, newer)));
    expect(await codeOf(restore(ofNewer, itemsIn(await storeWith(), CHAT)))).to.equal("DATA_TOO_NEW");
  });

  it("throws BACKUP_FAILED for a database that is missing or has none of the program's tables", async () => {
    for (const url of [`${postgres.url}_missing`, await storeWith()]) {
      expect(await codeOf(backUp(planOf(itemsIn(url, CHAT))))).to.equal("BACKUP_FAILED");
    }
  });

  describe("with two databases", () => {
    let file: string;
    before(async () => {
      file = await backUp(planOf([...itemsIn(await storeWith(GAMES), GAMES), ...itemsIn(await chatWith("old"), CHAT)]));
    });

    it("restores nothing if one has other data, and only the other one with --keep-existing", async () => {
      const games = await storeWith();
      const chat = await chatWith("new");
      const items = [...itemsIn(chat, CHAT), ...itemsIn(games, GAMES)];
      expect(await codeOf(restore(file, items))).to.equal("RESTORE_REFUSED");
      expect(filesIn(dirname(config))).to.deep.equal({});
      expect(await sql(games, "select to_regclass('tables') as found")).to.deep.equal([{ found: null }]);
      await restore(file, items, { keepExisting: true });
      expect(await rowsOf(games, "tables")).to.have.lengthOf(1);
      expect(await sql(chat, "select line from lines")).to.deep.equal([{ line: "new" }]);
    });

    it("completes a restore that was interrupted after one of them", async () => {
      const games = await storeWith();
      const chat = await chatWith("old");
      await restore(file, [...itemsIn(games, GAMES), ...itemsIn(chat, CHAT)]);
      for (const rows of [await rowsOf(games, "tables"), await rowsOf(chat, "lines")]) expect(rows).to.have.lengthOf(1);
    });

    it("restores nothing if one is not configured or cannot be reached, and only the files with --local-only", async () => {
      const games = itemsIn(await storeWith(), GAMES);
      for (const chat of [[], itemsIn(`${postgres.url}_missing`, CHAT)]) {
        expect(await codeOf(restore(file, [...games, ...chat]))).to.equal("RESTORE_REFUSED");
        expect(filesIn(dirname(config))).to.deep.equal({});
      }
      await restore(file, [], { localOnly: true });
      expect(filesIn(dirname(config))).to.have.all.keys("relayer.yaml", "facts");
    });
  });

  it("makes a restored log count as a copy for every sequencer, until a leader adopts it [SEQ-3]", async () => {
    await using stack = new AsyncDisposableStack();
    const begin = async (url: string) => {
      const store = stack.adopt(new PostgresLogStore(url, "rollup", UNHURRIED), (each) => each.close());
      return stack.adopt((await beginSession(store)).session, (session) => session.close());
    };
    const source = await storeWith();
    const original = await begin(source);
    await write(await createLog(original), "a transfer");
    await original.close();
    const file = await backUp(planOf(itemsIn(source, LOG_SCHEMA)));
    const target = await storeWith();
    for (let count = 0; count < 2; count++) await restore(file, itemsIn(target, LOG_SCHEMA));

    const leader = await begin(target);
    expect([original.isCopy, leader.isCopy, await leader.acquire()]).to.deep.equal([false, true, true]);
    expect(await textsOf(await openLog(leader))).to.deep.equal(["a transfer"]);
    expect((await begin(target)).isCopy).to.equal(true);
    await leader.adopt();
    expect((await begin(target)).isCopy).to.equal(false);
  });
});
