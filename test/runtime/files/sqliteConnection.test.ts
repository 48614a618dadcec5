import { join } from "node:path";
import { expect } from "chai";
import { connectSqlite, isBusy, isCorrupt } from "../../../runtime/files/sqliteConnection";
import { temporaryFolder } from "../../support/temporaryFolder";

const newPath = (): string => join(temporaryFolder("connection-"), "store.sqlite");

/** Returns an error as `node:sqlite` throws it. */
const withCode = (errcode: number): Error => Object.assign(new Error(), { code: "ERR_SQLITE_ERROR", errcode });

describe("connectSqlite", () => {
  it("asks for the full fsync that macOS needs to survive a power failure", () => {
    using database = connectSqlite(newPath());
    expect(database.prepare("pragma fullfsync").get()?.fullfsync).to.equal(1);
  });

  it("releases the locks that it has taken if the setup fails", () => {
    const path = newPath();
    expect(() => connectSqlite(path, {}, "begin exclusive; select * from missing")).to.throw();
    using database = connectSqlite(path, {}, "begin exclusive");
    expect(database.isTransaction).to.equal(true);
  });
});

describe("SQLite's errors", () => {
  for (const [name, errcode, busy, corrupt] of [
    ["SQLITE_BUSY", 5, true, false],
    ["SQLITE_BUSY_RECOVERY", 261, true, false],
    ["SQLITE_BUSY_SNAPSHOT", 517, true, false],
    ["SQLITE_CORRUPT", 11, false, true],
    ["SQLITE_CORRUPT_INDEX", 779, false, true],
    ["SQLITE_NOTADB", 26, false, true],
    ["SQLITE_FULL", 13, false, false],
  ] as const) {
    it(`recognizes whether ${name} means a lock or a damaged file`, () => {
      expect(isBusy(withCode(errcode))).to.equal(busy);
      expect(isCorrupt(withCode(errcode))).to.equal(corrupt);
    });
  }
});
