import { join } from "node:path";
import { expect } from "chai";
import { sql } from "kysely";
import { databaseMove } from "../../../runtime/move/databaseMove";
import { moveToPostgres } from "../../../runtime/move/moveToPostgres";
import { schemaVersion, type StoreSchema } from "../../../runtime/sql/migrate";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { codeOf } from "../../support/expectError";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { storeAtVersion } from "../../support/store/versions";
import { temporaryFolder } from "../../support/temporaryFolder";

const schemaOf = (name: string): StoreSchema => ({
  title: name,
  versionTable: `${name}_version`,
  oldestServed: 2,
  migrations: [1, 2, 3].map((version) => ({
    name: `${version}`,
    statements: [`create table ${name}_${version} (id bigint)`],
  })),
});
const FIRST = schemaOf("first");
const SECOND = schemaOf("second");

function versionOf(location: StoreLocation, schema: StoreSchema): Promise<number> {
  const engine = openEngine(location, () => undefined);
  return schemaVersion(engine, schema).finally(() => engine.close());
}

describe("databaseMove", () => {
  let server: LocalPostgres;

  before(async () => {
    server = await startPostgres();
  });
  after(() => server?.stop());

  it("copies large integers, bytes and null exactly, and replaces a NUL character in text", async () => {
    const path = join(temporaryFolder("move-"), "values.sqlite");
    const postgres = await server.createDatabase("all_types");
    const statements = ["create table items (amount bigint, bytes bytea, label text, nothing_else text)"];
    const schema = { title: "Items", versionTable: "items_version", migrations: [{ name: "1", statements }] };
    const insert = "insert into items values (9223372036854775807, x'00ff', 'a' || char(0) || 'b', null)";
    await storeAtVersion({ sqlite: path }, schema, 1, [insert]);
    await moveToPostgres([databaseMove({ path, postgres, schemas: () => [schema] })], () => undefined);
    const { db, close } = openEngine({ postgres }, () => undefined);
    const { rows } = await sql`select * from items`.execute(db).finally(close);
    expect(rows).to.deep.equal([
      { amount: 2n ** 63n - 1n, bytes: Buffer.of(0, 255), label: "a\uFFFDb", nothing_else: null },
    ]);
  });

  for (const [name, inFile, inServer, code] of [
    ["newer_file", 4, 0, "DATA_TOO_NEW"],
    ["older_file", 1, 0, "STORE_INCOMPATIBLE"],
    ["newer_server", 3, 4, "DATA_TOO_NEW"],
  ] as const) {
    it(`throws ${code} before it migrates the first database if one belongs to another release (${name.replace("_", " ")})`, async () => {
      const folder = temporaryFolder("move-");
      const first = join(folder, "first.sqlite");
      const second = join(folder, "second.sqlite");
      const postgres = await server.createDatabase(name);
      await storeAtVersion({ sqlite: first }, FIRST, 2);
      await storeAtVersion({ sqlite: second }, SECOND, inFile);
      await storeAtVersion({ postgres }, SECOND, inServer);
      const moves = [
        databaseMove({ path: first, postgres, schemas: () => [FIRST] }),
        databaseMove({ path: second, postgres, schemas: () => [SECOND] }),
      ];
      expect(await codeOf(moveToPostgres(moves, () => undefined))).to.equal(code);
      expect(await versionOf({ sqlite: first }, FIRST)).to.equal(2);
      expect(await versionOf({ postgres }, FIRST)).to.equal(0);
    });
  }
});
