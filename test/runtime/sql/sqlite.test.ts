import { expect } from "chai";
import { sql } from "kysely";
import { openSqlite } from "../../../runtime/sql/sqlite";

describe("openSqlite", () => {
  it("fails a transaction with the original SQLITE_FULL error if the disk is full", async () => {
    const { db, close } = openSqlite(":memory:");
    await sql`create table files (content blob)`.execute(db);
    await sql`pragma max_page_count = 4`.execute(db);
    const writing = db.transaction().execute((tx) => sql`insert into files values (zeroblob(100000))`.execute(tx));
    expect(await writing.catch((error: unknown) => error)).to.have.property("code", "SQLITE_FULL");
    await close();
  });
});
