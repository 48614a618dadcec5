import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { sql } from "kysely";
import { endWithParent } from "../../../../devnet/endWithParent";
import { FileLock } from "../../../../runtime/files/fileLock";
import { databaseMove } from "../../../../runtime/move/databaseMove";
import { checkDatabase, withSchemas } from "../../../../runtime/sql/checkDatabase";
import { openSqlite } from "../../../../runtime/sql/sqlite";
import { errorOf } from "../../../support/expectError";
import { temporaryFolder } from "../../../support/temporaryFolder";

/** A POSIX record lock on a database, or on its companion file with this suffix. */
interface RecordLock {
  readonly suffix: "" | "-shm";
  readonly mode: "LOCK_SH" | "LOCK_EX";
  readonly start: number;
  readonly length: number;
}

/** The locks that a process of 3.0.0 holds. Every later release must take and respect the same ones. */
const LOCKS = {
  /** While it holds a `FileLock`, or moves the database to PostgreSQL. */
  exclusive: { suffix: "", mode: "LOCK_EX", start: 2 ** 30, length: 512 },
  /** While it has a database open. */
  open: { suffix: "", mode: "LOCK_SH", start: 2 ** 30 + 2, length: 510 },
  /** During a write transaction. */
  writing: { suffix: "-shm", mode: "LOCK_EX", start: 120, length: 1 },
} as const satisfies Record<string, RecordLock>;

/** Takes a lock without SQLite, and holds it until the input ends. Node.js itself cannot call `fcntl`. */
const LOCKER = `
import fcntl, sys
path, mode, start, length = sys.argv[1:]
file = open(path, "r+b")
try:
    fcntl.lockf(file, getattr(fcntl, mode) | fcntl.LOCK_NB, int(length), int(start))
    print("taken", flush=True)
except (BlockingIOError, PermissionError):
    print("busy", flush=True)
sys.stdin.read()
`;

const SQLITE_BUSY = 5;

class Locked extends Error {}

/** Another process, which has tried to take a lock. */
class OtherProcess implements AsyncDisposable {
  private constructor(
    private readonly child: ChildProcess,
    readonly hasLock: boolean,
  ) {}

  static async locking(path: string, { suffix, mode, start, length }: RecordLock): Promise<OtherProcess> {
    const args = ["-c", LOCKER, path + suffix, mode, `${start}`, `${length}`];
    const child = spawn("python3", args, { stdio: ["pipe", "pipe", "inherit"] });
    endWithParent(child);
    await once(child, "spawn");
    await once(child.stdout, "readable");
    const outcome = String(child.stdout.read()).trim();
    expect(outcome).to.be.oneOf(["taken", "busy"]);
    return new OtherProcess(child, outcome === "taken");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.child.exitCode !== null) return;
    this.child.stdin?.end();
    await once(this.child, "exit");
  }
}

async function isFree(path: string, lock: RecordLock): Promise<boolean> {
  await using other = await OtherProcess.locking(path, lock);
  return other.hasLock;
}

describe("SQLite's locks: sharing files with a process of 3.0.0", () => {
  let path: string;

  beforeEach(() => {
    path = join(temporaryFolder("locks-"), "store.sqlite");
  });

  const takeLock = (): FileLock => FileLock.take(path, () => new Locked());
  const lockForMove = () => databaseMove({ path, postgres: "unused", schemas: () => [] }).lock();

  async function openStore() {
    const engine = openSqlite(path);
    await sql`create table if not exists items (value)`.execute(engine.db);
    return { db: engine.db, [Symbol.asyncDispose]: engine.close };
  }

  async function createStore(): Promise<void> {
    const store = await openStore();
    await store[Symbol.asyncDispose]();
  }

  it("keeps the other process from a file lock until it is released, even after a failed attempt to take it again", async () => {
    const lock = takeLock();
    expect(takeLock).to.throw(Locked);
    expect(await isFree(path, LOCKS.exclusive)).to.equal(false);
    expect(await isFree(path, LOCKS.open)).to.equal(false);
    lock.release();
    expect(await isFree(path, LOCKS.exclusive)).to.equal(true);
  });

  it("takes no file lock while the other process holds it", async () => {
    writeFileSync(path, "");
    {
      await using other = await OtherProcess.locking(path, LOCKS.exclusive);
      expect(other.hasLock).to.equal(true);
      expect(takeLock).to.throw(Locked);
    }
    takeLock().release();
  });

  it("keeps the other process from writing during a transaction, even if another connection closes", async () => {
    await using store = await openStore();
    await store.db.transaction().execute(async () => {
      await checkDatabase({ sqlite: path }, withSchemas({ title: "Items", versionTable: "versions", migrations: [] }));
      await openSqlite(path).close();
      expect(await isFree(path, LOCKS.writing)).to.equal(false);
      expect(await isFree(path, LOCKS.exclusive)).to.equal(false);
    });
    expect(await isFree(path, LOCKS.writing)).to.equal(true);
  });

  it("writes only after the other process has finished its transaction", async () => {
    await using store = await openStore();
    const insert = sql`insert into items values (1)`;
    let writing: Promise<unknown>;
    let hasBegun = false;
    {
      await using other = await OtherProcess.locking(path, LOCKS.writing);
      expect(other.hasLock).to.equal(true);
      expect(await errorOf(insert.execute(store.db), Error)).to.have.property("errcode", SQLITE_BUSY);
      writing = store.db.transaction().execute((tx) => {
        hasBegun = true;
        return insert.execute(tx);
      });
      await setImmediate();
      expect(hasBegun).to.equal(false);
    }
    await writing;
  });

  it("keeps the other process from moving a database until it is closed", async () => {
    {
      await using _store = await openStore();
      expect(await isFree(path, LOCKS.open)).to.equal(true);
      expect(await isFree(path, LOCKS.exclusive)).to.equal(false);
    }
    expect(await isFree(path, LOCKS.exclusive)).to.equal(true);
  });

  it("moves no database that the other process has open", async () => {
    await createStore();
    await using other = await OtherProcess.locking(path, LOCKS.open);
    expect(other.hasLock).to.equal(true);
    expect(lockForMove).to.throw().with.property("code", "MOVE_FAILED");
  });

  it("keeps the other process from opening a database during a move", async () => {
    await createStore();
    const locked = lockForMove();
    expect(await isFree(path, LOCKS.open)).to.equal(false);
    locked.release();
    expect(await isFree(path, LOCKS.exclusive)).to.equal(true);
  });
});
