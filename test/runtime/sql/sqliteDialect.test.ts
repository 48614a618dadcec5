import { DatabaseSync, type PrepareOptions, type StatementSync } from "node:sqlite";
import { expect } from "chai";
import { Kysely, sql } from "kysely";
import { sqliteDialect } from "../../../runtime/sql/sqliteDialect";
import { errorOf } from "../../support/expectError";

class RecordingDatabase extends DatabaseSync {
  readonly statements: StatementSync[] = [];

  override prepare(text: string, options: PrepareOptions = {}): StatementSync {
    const statement = super.prepare(text, options);
    this.statements.push(statement);
    return statement;
  }
}

describe("sqliteDialect", () => {
  it("frees each statement as soon as it has run, even if it fails", async () => {
    using database = new RecordingDatabase(":memory:");
    const db = new Kysely<{ items: { id: bigint } }>({ dialect: sqliteDialect(database) });
    await sql`create table items (id integer primary key)`.execute(db);
    const insert = db.insertInto("items").values({ id: 1n });
    await insert.execute();
    await errorOf(insert.execute(), Error);
    const select = db.selectFrom("items").selectAll();
    expect(await select.execute()).to.deep.equal([{ id: 1n }]);
    expect(await Array.fromAsync(select.stream())).to.deep.equal([{ id: 1n }]);
    expect(database.statements).to.have.length(5);
    for (const statement of database.statements) {
      expect(() => statement.columns())
        .to.throw()
        .with.property("code", "ERR_INVALID_STATE");
    }
  });
});
