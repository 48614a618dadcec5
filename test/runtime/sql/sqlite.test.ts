import { readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { sql } from "kysely";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { openSqlite, readSqlite } from "../../../runtime/sql/sqlite";
import { errorOf } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

/** SQLite's result codes. */
const READONLY = 8;
const FULL = 13;
const NOTADB = 26;
const CONSTRAINT_FOREIGNKEY = 787;

interface Tables {
  readonly items: { readonly value: unknown };
}

type Engine = SqlEngine<Tables>;

const opened: Engine[] = [];

const newPath = (name = "store.sqlite"): string => join(temporaryFolder("sqlite-"), name);

function closedLater(engine: Engine): Engine {
  opened.push(engine);
  return engine;
}

async function closeAll(): Promise<void> {
  for (const engine of opened.splice(0)) await engine.close();
}

/** Opens a database with a table whose only column stores every type unchanged. */
async function withItems(path = ":memory:"): Promise<Engine> {
  const engine = closedLater(openSqlite(path));
  await sql`create table if not exists items (value)`.execute(engine.db);
  return engine;
}

const insert = (db: Engine["db"], value: unknown) => sql`insert into items values (${value})`.execute(db);

async function valuesIn({ db }: Engine): Promise<readonly unknown[]> {
  const rows = await db.selectFrom("items").select("value").execute();
  return rows.map(({ value }) => value);
}

describe("openSqlite", () => {
  afterEach(closeAll);

  it("flushes every commit, enforces foreign keys, waits briefly for locks and keeps temporary data in memory", async () => {
    const { db } = await withItems(newPath());
    const settings = sql`select * from pragma_journal_mode, pragma_synchronous, pragma_foreign_keys,
      pragma_busy_timeout, pragma_temp_store`;
    const { rows } = await settings.execute(db);
    // SQLite reports both `synchronous = FULL` and `temp_store = MEMORY` as 2.
    expect(rows).to.deep.equal([
      { journal_mode: "wal", synchronous: 2n, foreign_keys: 1n, timeout: 50n, temp_store: 2n },
    ]);
  });

  describe("values", () => {
    for (const [title, value, type, read = value] of [
      ["the largest integer", 2n ** 63n - 1n, "integer"],
      ["the smallest integer", -(2n ** 63n), "integer"],
      ["a small bigint", 1n, "integer"],
      ["a whole number", 1, "real"],
      ["text with a NUL character", "a\0b", "text"],
      ["empty text", "", "text"],
      ["a part of a byte array", Uint8Array.of(1, 2, 3).subarray(1), "blob"],
      ["a Buffer", Buffer.of(1, 2), "blob", Uint8Array.of(1, 2)],
      ["an empty byte array", new Uint8Array(), "blob"],
      ["null", null, "null"],
      ["undefined", undefined, "null", null],
    ] as const) {
      it(`stores ${title} as ${type}`, async () => {
        const { db } = await withItems();
        await insert(db, value);
        const { rows } = await sql`select value, typeof(value) as type from items`.execute(db);
        expect(rows).to.deep.equal([{ value: read, type }]);
      });
    }

    for (const [title, value] of [
      ["an integer of more than 64 bits", 2n ** 63n],
      ["a date", new Date(0)],
      ["an empty object", {}],
      ["an empty array", []],
    ] as const) {
      it(`rejects ${title} instead of shifting the other parameters`, async () => {
        const engine = await withItems();
        await errorOf(sql`insert into items values (${value}), (${1n})`.execute(engine.db), Error);
        await errorOf(sql`select ${value} as first, ${1n} as second`.execute(engine.db), Error);
        expect(await valuesIn(engine)).to.deep.equal([]);
      });
    }

    it("returns rows as plain objects, as PostgreSQL does", async () => {
      const { db } = await withItems();
      const { rows } = await sql`select 1 as value`.execute(db);
      expect(Object.getPrototypeOf(rows[0])).to.equal(Object.prototype);
    });

    it("accepts a number as a limit", async () => {
      const { db } = await withItems();
      await sql`insert into items values (1), (2), (3)`.execute(db);
      expect(await db.selectFrom("items").selectAll().limit(2).execute()).to.have.length(2);
    });

    it("rejects an unknown column instead of reading its name as text", async () => {
      const { db } = await withItems();
      await errorOf(sql`select "missing" from items`.execute(db), Error);
    });
  });

  describe("writes", () => {
    it("returns the number of changed rows, or the rows that a statement asks for", async () => {
      const { db } = await withItems();
      await sql`insert into items values (1), (2), (3)`.execute(db);
      const updated = await db.updateTable("items").set({ value: 4n }).where("value", ">", 1n).executeTakeFirst();
      expect(updated.numUpdatedRows).to.equal(2n);
      const deleted = await db.deleteFrom("items").where("value", "=", 1n).returningAll().execute();
      expect(deleted).to.deep.equal([{ value: 1n }]);
    });

    const orphan = "insert into children values (1)";
    const writes: Record<string, (db: Engine["db"]) => Promise<unknown>> = {
      "a statement": (db) => sql.raw(orphan).execute(db),
      "a statement that returns rows": (db) => sql.raw(`${orphan} returning id`).execute(db),
      "a transaction": (db) => db.transaction().execute((tx) => sql.raw(orphan).execute(tx)),
    };
    for (const [title, write] of Object.entries(writes)) {
      it(`rejects ${title} and stores nothing if its commit fails`, async () => {
        const { db } = await withItems();
        await sql`create table parents (id integer primary key)`.execute(db);
        await sql`create table children (id references parents deferrable initially deferred)`.execute(db);
        expect(await errorOf(write(db), Error)).to.have.property("errcode", CONSTRAINT_FOREIGNKEY);
        const { rows } = await sql`select * from children`.execute(db);
        expect(rows).to.deep.equal([]);
      });
    }

    it("rolls back a transaction that throws", async () => {
      const engine = await withItems();
      const writing = engine.db.transaction().execute(async (tx) => {
        await insert(tx, 1n);
        throw new RangeError("failed");
      });
      await errorOf(writing, RangeError);
      expect(await valuesIn(engine)).to.deep.equal([]);
    });

    it("keeps a statement out of a transaction that another caller has open", async () => {
      const engine = await withItems();
      let outside: Promise<unknown> | undefined;
      const writing = engine.db.transaction().execute(async () => {
        outside = insert(engine.db, "outside");
        await setImmediate();
        throw new RangeError("failed");
      });
      await errorOf(writing, RangeError);
      await outside;
      expect(await valuesIn(engine)).to.deep.equal(["outside"]);
    });

    it("waits to begin a transaction until another connection has committed", async () => {
      const path = newPath();
      const first = await withItems(path);
      const second = await withItems(path);
      const holding = await first.db.startTransaction().execute();
      await insert(holding, "first");
      const waiting = second.db.transaction().execute((tx) => insert(tx, "second"));
      await setImmediate();
      await holding.commit().execute();
      await waiting;
      expect(await valuesIn(first)).to.deep.equal(["first", "second"]);
    });

    it("fails a transaction with the original SQLITE_FULL error if the disk is full", async () => {
      const { db } = await withItems();
      await sql`pragma max_page_count = 4`.execute(db);
      const writing = db.transaction().execute((tx) => insert(tx, new Uint8Array(100_000)));
      expect(await errorOf(writing, Error)).to.have.property("errcode", FULL);
    });

    it("stores no later statement of a transaction that SQLite has rolled back", async () => {
      const engine = await withItems();
      await sql`pragma max_page_count = 4`.execute(engine.db);
      const writing = engine.db.transaction().execute(async (tx) => {
        await insert(tx, "before");
        await errorOf(insert(tx, new Uint8Array(100_000)), Error);
        await insert(tx, "after");
      });
      await errorOf(writing, Error);
      expect(await valuesIn(engine)).to.deep.equal([]);
    });
  });

  describe("files", () => {
    it("merges and deletes the write-ahead log when it is closed", async () => {
      const path = newPath();
      const engine = await withItems(path);
      await insert(engine.db, 1n);
      await engine.close();
      expect(readdirSync(dirname(path))).to.deep.equal(["store.sqlite"]);
      expect(await valuesIn(closedLater(readSqlite(path)))).to.deep.equal([1n]);
    });

    it("closes the file even if no statement has run", async () => {
      const path = newPath();
      await (await withItems(path)).close();
      await openSqlite(path).close();
      expect(readdirSync(dirname(path))).to.deep.equal(["store.sqlite"]);
    });

    it("can be closed twice, and rejects statements afterwards", async () => {
      const engine = await withItems();
      await engine.close();
      await engine.close();
      await errorOf(valuesIn(engine), Error);
    });

    it("rejects and stores nothing of a transaction during which it is closed", async () => {
      const path = newPath();
      const engine = await withItems(path);
      const writing = engine.db.transaction().execute(async (tx) => {
        await insert(tx, 1n);
        await engine.close();
      });
      await errorOf(writing, Error);
      expect(await valuesIn(await withItems(path))).to.deep.equal([]);
    });

    it("throws if the file is not a database", () => {
      const path = newPath();
      writeFileSync(path, "damaged".repeat(1_000));
      expect(() => openSqlite(path))
        .to.throw()
        .with.property("errcode", NOTADB);
    });
  });
});

describe("readSqlite", () => {
  it("throws FILE_UNUSABLE with the path if the file is not a database", () => {
    const path = join(temporaryFolder("damaged-"), "store.sqlite");
    writeFileSync(path, Buffer.alloc(8_192, 7));
    expect(() => readSqlite(path))
      .to.throw(path)
      .with.property("code", "FILE_UNUSABLE");
  });

  afterEach(closeAll);

  // Windows allows no question mark in a file name.
  const name = process.platform === "win32" ? "a #1 %41 é.sqlite" : "a?mode=memory #1 %41 é.sqlite";

  for (const isOpen of [true, false]) {
    const state = isOpen ? "an open" : "a closed";

    it(`reads ${state} database whose name has the special characters of a URI, and creates no file`, async () => {
      const path = newPath(name);
      const writer = await withItems(path);
      await insert(writer.db, 2n ** 60n + 1n);
      if (!isOpen) await writer.close();
      const files = readdirSync(dirname(path));
      expect(files).to.include(name);
      expect(await valuesIn(closedLater(readSqlite(path)))).to.deep.equal([2n ** 60n + 1n]);
      expect(readdirSync(dirname(path))).to.deep.equal(files);
    });

    it(`rejects a write to ${state} database`, async () => {
      const path = newPath();
      const writer = await withItems(path);
      if (!isOpen) await writer.close();
      const reader = closedLater(readSqlite(path));
      expect(await errorOf(insert(reader.db, 1n), Error)).to.have.property("errcode", READONLY);
    });
  }
});
