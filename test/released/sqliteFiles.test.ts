import { createHash } from "node:crypto";
import { readFileSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { sql } from "kysely";
import type { SqlEngine } from "../../runtime/sql/sqlEngine";
import { openSqlite, readSqlite } from "../../runtime/sql/sqlite";
import { releasedFixtures, unpack } from "../support/released/fixtures";
import { temporaryFolder } from "../support/temporaryFolder";

/** The store of a relayer that was killed, so that its latest commits are only in the write-ahead log. */
const UNMERGED = "operator-3/relayer.sqlite";

/** Hashes of the rows that 3.0.0 itself reads from its fixture. */
const HASHES = { unmerged: "b74550be979ff96d53ab121061a90928", all: "077bc7840852bb6b7c154facd80aec2e" };

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 32);

function textOf(value: unknown): string {
  if (typeof value === "object" && value !== null) return `blob ${Buffer.from(value as Uint8Array).toString("hex")}`;
  return `${typeof value} ${String(value)}`;
}

/** Checks the integrity of a database, hashes all of its rows, and closes it. */
async function hashOf({ db, close }: SqlEngine): Promise<string> {
  try {
    const integrity = await sql`pragma integrity_check`.execute(db);
    expect(integrity.rows).to.deep.equal([{ integrity_check: "ok" }]);
    const tables = await sql<{ name: string }>`select name from sqlite_schema where type = 'table'`.execute(db);
    const lines: string[] = [];
    for (const { name } of tables.rows) {
      const { rows } = await sql<object>`select * from ${sql.id(name)}`.execute(db);
      for (const row of rows) lines.push(JSON.stringify([name, ...Object.values(row).map(textOf)]));
    }
    return sha256(lines.sort().join("\n"));
  } finally {
    await close();
  }
}

/** Returns the header fields that decide whether a version of SQLite can read a database and its write-ahead log. */
function formatOf(path: string) {
  const header = readFileSync(path);
  return {
    pageSizeAndVersions: header.toString("hex", 0, 24),
    schemaFormat: header.readUInt32BE(44),
    textEncoding: header.readUInt32BE(56),
    logVersion: readFileSync(`${path}-wal`).readUInt32BE(4),
  };
}

describe("The SQLite files of 3.0.0", () => {
  let directory: string;
  let unmerged: string;

  beforeEach(() => {
    directory = unpack(releasedFixtures().find(({ version }) => version === "3.0.0")!);
    unmerged = join(directory, UNMERGED);
  });

  it("have the same rows as in that release", async () => {
    const names = readdirSync(directory, { recursive: true, encoding: "utf8" });
    const hashes: string[] = [];
    for (const name of names.filter((each) => each.endsWith(".sqlite"))) {
      hashes.push(await hashOf(openSqlite(join(directory, name))));
    }
    expect(sha256(hashes.sort().join())).to.equal(HASHES.all);
  });

  it("are not changed by a reader, which sees the commits in an unmerged write-ahead log", async () => {
    const contents = () => [unmerged, `${unmerged}-wal`].map((file) => sha256(readFileSync(file, "hex")));
    const before = contents();
    expect(await hashOf(readSqlite(unmerged))).to.equal(HASHES.unmerged);
    expect(contents()).to.deep.equal(before);
  });

  it("keep the commits of an unmerged write-ahead log once it is merged", async () => {
    rmSync(`${unmerged}-shm`);
    expect(await hashOf(openSqlite(unmerged))).to.equal(HASHES.unmerged);
    rmSync(`${unmerged}-wal`, { force: true });
    expect(await hashOf(readSqlite(unmerged))).to.equal(HASHES.unmerged);
  });

  it("include a write-ahead log with commits that its database lacks", async () => {
    rmSync(`${unmerged}-wal`);
    expect(await hashOf(readSqlite(unmerged))).not.to.equal(HASHES.unmerged);
  });

  it("have the same format as a new file, so that an operator can roll back", async () => {
    const path = join(temporaryFolder("new-"), "new.sqlite");
    const { db, close } = openSqlite(path);
    await sql`create table items (value)`.execute(db);
    await sql`pragma wal_checkpoint`.execute(db);
    const format = formatOf(path);
    await close();
    expect(format).to.deep.equal(formatOf(unmerged));
  });
});
