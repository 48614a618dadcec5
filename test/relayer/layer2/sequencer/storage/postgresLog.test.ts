import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect, createServer, type AddressInfo } from "node:net";
import { expect } from "chai";
import { FileLogStore } from "../../../../../relayer/layer2/sequencer/storage/fileLogStore";
import { FRAME_FORMAT, encodeFrame } from "../../../../../relayer/layer2/sequencer/storage/logFrame";
import { SessionEnded } from "../../../../../relayer/layer2/sequencer/storage/logPort";
import { importFileLog } from "../../../../../relayer/layer2/sequencer/storage/postgres/importFileLog";
import { PostgresLogStore } from "../../../../../relayer/layer2/sequencer/storage/postgres/postgresLogStore";
import { WRITE } from "../../../../../relayer/layer2/sequencer/storage/postgres/statements";
import { systemClock } from "../../../../../runtime/systemClock";
import { codeOf, errorOf } from "../../../../support/expectError";
import { withLogDatabase } from "../../../../support/layer2/bothLogs";
import {
  PausableClock,
  asAdmin,
  beginSession,
  bytesOf,
  createLog,
  expire,
  openLog,
  sql,
  textsOf,
  write,
} from "../../../../support/layer2/logSessions";
import { newDirectory } from "../../../../support/layer2/sequencer";
import { until } from "../../../../support/until";

const LOAN = { name: "one.json", lender: "0x1", to: "0x2", shareBps: 1, until: 2, size: 0.5 };
const reasonOf = async (failing: Promise<unknown>): Promise<string> => (await errorOf(failing, SessionEnded)).reason;

describe("PostgresLogStore: the sequencer's shared log", () => {
  const database = withLogDatabase();
  let scope: string;
  let cleanups: (() => unknown)[];

  beforeEach(() => {
    scope = randomUUID();
    cleanups = [];
  });
  afterEach(async () => {
    for (const cleanup of cleanups.toReversed()) await cleanup();
  });

  const query = (text: string) => sql(database.url, text, ...(text.includes("$1") ? [scope] : []));

  /** Begins a session. By default its timers are paused, so it neither renews its lease nor notices its loss. */
  async function begin(store = new PostgresLogStore(database.url, scope, new PausableClock().pause())) {
    const begun = await beginSession(store);
    cleanups.push(
      () => store.close(),
      () => begun.session.close(),
    );
    return { ...begun, store };
  }

  async function lead(...texts: readonly string[]) {
    const begun = await begin();
    const log = await createLog(begun.session);
    for (const text of texts) await write(log, text);
    return { ...begun, log };
  }

  /** Takes the lease from the leader of `term`, and reads the log. */
  async function takeOver(term = 1) {
    const { session } = await begin();
    await expire(database.url, scope, term);
    expect(await session.acquire()).to.equal(true);
    const log = await openLog(session);
    return { session, log, texts: await textsOf(log) };
  }

  it("grants the leader lease to one process at a time, and to the next in a new term once it is released [SEQ-3]", async () => {
    const first = await begin(new PostgresLogStore(database.url, scope, systemClock));
    const second = await begin();
    expect([await first.session.acquire(), await first.session.hasStandby()]).to.deep.equal([true, false]);
    expect([await second.session.acquire(), await first.session.hasStandby()]).to.deep.equal([false, true]);
    await first.session.close();
    expect([await second.session.acquire(), await second.session.hasStandby()]).to.deep.equal([true, false]);
    expect([first.session.isCurrent, first.session.term, second.session.term]).to.deep.equal([false, 1, 2]);
  });

  it("frees a lease whose expiry is far in the future because the database's clock was set back", async () => {
    await lead();
    await query("update sequencer_leases set expires_at = now() + interval '1 hour' where scope = $1");
    expect(await (await begin()).session.acquire()).to.equal(true);
  });

  const WRITES: Record<string, (leader: Awaited<ReturnType<typeof lead>>) => Promise<unknown>> = {
    "append to the log": ({ log }) => write(log, "late"),
    "rewrite the log": ({ log }) => log.rewrite(log.checkpoints[0]!.next, bytesOf("late")),
    "replace the log": async ({ session }) => (await session.create(9n, bytesOf("late")))([]),
    "publish a checkpoint": async ({ log, session }) => {
      await log.checkpoint(9n, 9n, bytesOf("late"));
      await until("the session ends", () => session.ended.aborted);
      session.ended.throwIfAborted();
    },
    "store a quota delegation": ({ session }) => session.loans.put({ ...LOAN, name: "late.json" }),
    "remove a quota delegation": ({ session }) => session.loans.remove(LOAN),
  };
  for (const [what, attempt] of Object.entries(WRITES)) {
    it(`does not let a deposed leader ${what} [SEQ-3]`, async () => {
      const old = await lead("a");
      await old.session.loans.put(LOAN);
      const { session, log } = await takeOver();
      expect(await reasonOf(attempt(old))).to.equal("deposed");
      expect([await textsOf(log), await session.loans.all()]).to.deep.equal([["a"], [LOAN]]);
      expect(log.checkpoints.map(({ batch }) => batch)).to.deep.equal([0n]);
    });
  }

  it("acknowledges a write that overlaps a takeover only if the new leader sees it [SEQ-9]", async () => {
    const old = await lead();
    const standby = await begin();
    await expire(database.url, scope);
    const waiting = async (): Promise<number> => (await query("select from pg_locks where not granted")).length;
    const [isConfirmed, seen] = await asAdmin(database.url, async (client) => {
      // An uncommitted row at the next position holds the write after it has passed the fence.
      await client.query("begin");
      await client.query(
        "insert into sequencer_frames select $1, max(position) + 1, 0, 0, 0, '' from sequencer_frames where scope = $1",
        [scope],
      );
      const writing = write(old.log, "a").then(
        () => true,
        () => false,
      );
      await until("a statement waits for the lock", async () => (await waiting()) > 0);
      const reading = standby.session.acquire().then(async () => textsOf(await openLog(standby.session)));
      let hasRead = false;
      void reading.finally(() => {
        hasRead = true;
      });
      await until("the read finishes or waits for the lock too", async () => hasRead || (await waiting()) > 1);
      await client.query("rollback");
      return Promise.all([writing, reading]);
    });
    expect(seen).to.deep.equal(isConfirmed ? ["a"] : []);
  });

  it("retries a write whose response was lost, and stores it once [SEQ-9]", async () => {
    const url = new URL(database.url);
    const port = Number(url.port);
    const losses = { left: 0 };
    const proxy = createServer((client) => {
      const server = connect(port, url.hostname).on("error", () => client.destroy());
      client.on("error", () => undefined).on("close", () => server.destroy());
      let losesResponse = false;
      client.on("data", (data) => {
        losesResponse ||= data.includes("lost response") && losses.left-- > 0;
      });
      client.pipe(server);
      // The server has committed when it sends `ReadyForQuery`.
      server.on("data", (data) =>
        losesResponse ? data.includes("Z\0\0\0\x05") && client.destroy() : client.write(data),
      );
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    cleanups.push(() => proxy.close());
    url.port = `${(proxy.address() as AddressInfo).port}`;
    const { session, failures } = await begin(new PostgresLogStore(url.href, scope, new PausableClock().pause()));
    const log = await createLog(session);
    losses.left = 2;
    await write(log, "lost response");
    await write(log, "b");
    expect([failures.length, (await takeOver()).texts]).to.deep.equal([2, ["lost response", "b"]]);
  });

  it("does not confirm a write whose wait for the synchronous replica was canceled [SEQ-9]", async () => {
    // A role's default must not switch the wait or its warning off.
    const url = `${database.url}?options=${encodeURIComponent("-c synchronous_commit=off -c client_min_messages=error")}`;
    const { session, failures } = await begin(new PostgresLogStore(url, scope, new PausableClock().pause()));
    const log = await createLog(session);
    const requireReplica = async (name: string): Promise<void> => {
      await query(`alter system set synchronous_standby_names = '${name}'`);
      await query("select pg_reload_conf()");
    };
    cleanups.push(() => requireReplica(""));
    await requireReplica("absent");
    // The setting takes effect a moment later, so frames are written until one of them waits.
    const texts: string[] = [];
    let isWaiting = false;
    let confirmed = 0;
    const writing = (async () => {
      for (; !isWaiting; confirmed++) await write(log, texts[texts.push(`${confirmed}`) - 1]!);
    })();
    const WAITING = "from pg_stat_activity where wait_event = 'SyncRep' and query like '%isWritten%'";
    await until("a write waits for the replica", async () => (await query(`select ${WAITING}`)).length > 0);
    isWaiting = true;
    await query(`select pg_cancel_backend(pid) ${WAITING}`);
    await until(
      "the canceled write is confirmed or retried",
      async () => confirmed === texts.length || (failures.length > 0 && (await query(`select ${WAITING}`)).length > 0),
    );
    expect(confirmed).to.equal(texts.length - 1);
    await requireReplica("");
    await writing;
    expect((await takeOver()).texts).to.deep.equal(texts);
  });

  it("commits every write synchronously if synchronous_commit is off by default [SEQ-1]", async () => {
    const url = await database.server.createDatabase("unsynchronized");
    const options = encodeURIComponent("-c synchronous_commit=off");
    const { session } = await begin(
      new PostgresLogStore(`${url}?options=${options}`, scope, new PausableClock().pause()),
    );
    // A deferred trigger runs during the commit, and records the setting that applies to it.
    await sql(url, "create table commits (name text, setting text)");
    await sql(
      url,
      `create function record_commit() returns trigger language plpgsql as $$ begin
        insert into commits values (tg_table_name, current_setting('synchronous_commit'));
        return null;
      end $$`,
    );
    const changes = {
      sequencer_leases: "update",
      sequencer_frames: "insert or update",
      sequencer_checkpoints: "insert",
      sequencer_loans: "insert or delete",
    };
    for (const [table, change] of Object.entries(changes)) {
      await sql(
        url,
        `create constraint trigger record_commit after ${change} on ${table}
          initially deferred for each row execute function record_commit()`,
      );
    }

    const log = await createLog(session);
    await log.rewrite(log.checkpoints[0]!.next, bytesOf("a"));
    await write(log, "b");
    await log.checkpoint(9n, 0n, bytesOf("state 9"));
    await until("the checkpoint is published", async () => (await openLog(session)).checkpoints.length === 2);
    await session.loans.put(LOAN);
    await session.loans.remove(LOAN);

    const commits = await sql(url, "select distinct name, setting from commits");
    expect(commits).to.have.deep.members(Object.keys(changes).map((name) => ({ name, setting: "on" })));
  });

  it("keeps later records if a delayed duplicate of an earlier log rewrite is executed after them [SEQ-9]", async () => {
    await lead("a", "b");
    const { log } = await takeOver();
    const position = log.checkpoints[0]!.next;
    await log.rewrite(position, bytesOf("x"));
    await write(log, "y");
    const [lease] = await query("select holder from sequencer_leases where scope = $1");
    await sql(
      database.url,
      WRITE.rewrite,
      scope,
      lease?.holder,
      2,
      position,
      FRAME_FORMAT,
      0,
      encodeFrame(bytesOf("x"), 0, 0),
    );
    expect((await takeOver(2)).texts).to.deep.equal(["x", "y"]);
  });

  const LAST = "scope = $1 and position = (select max(position) from sequencer_frames where scope = $1)";

  it("detects, in both the leader and a standby, that the database has lost an acknowledged write", async () => {
    const leader = await lead("a", "b");
    const standby = await begin();
    const lose = async (): Promise<boolean> => {
      await query(`delete from sequencer_frames where ${LAST}`);
      return true;
    };
    expect(await reasonOf(textsOf(await openLog(standby.session), 0, lose))).to.equal("replaced");
    expect(await reasonOf(write(leader.log, "c"))).to.equal("frames_lost");
    for (const { store } of [leader, standby]) expect((await begin(store)).lost).to.have.lengthOf(1);
  });

  it("throws LOG_CORRUPT if a log frame is missing or damaged", async () => {
    await lead("a", "b", "c");
    const read = async () => codeOf(textsOf(await openLog((await begin()).session)));
    await query(`update sequencer_frames set bytes = set_byte(bytes, 24, 0) where ${LAST}`);
    expect(await read()).to.equal("LOG_CORRUPT");
    await query(`delete from sequencer_frames where ${LAST}`);
    await query(`delete from sequencer_frames where ${LAST} - 1`);
    expect(await read()).to.equal("LOG_CORRUPT");
  });

  const CHANGES: Record<string, (leader: Awaited<ReturnType<typeof lead>>) => Promise<unknown>> = {
    rewritten: async () => {
      const { log } = await takeOver();
      await log.rewrite(log.checkpoints[0]!.next, bytesOf("x"));
      for (const text of ["y", "z"]) await write(log, text);
    },
    replaced: async () => (await (await takeOver()).session.create(9n, bytesOf("state 9")))(bytesOf("x", "y", "z")),
    pruned: async ({ log }) => {
      for (const text of ["b", "c"]) await write(log, text);
      await log.checkpoint(9n, 9n, bytesOf("state 9"));
      await until(
        "only one frame is left",
        async () => (await query("select from sequencer_frames where scope = $1")).length === 1,
      );
      await write(log, "x", "y", "z");
    },
  };
  for (const [how, change] of Object.entries(CHANGES)) {
    it(`restarts a standby's replay, without reporting data loss, if the log frames that it has read are ${how}`, async () => {
      const leader = await lead("a");
      const standby = await begin();
      const follows = async (): Promise<boolean> => {
        await change(leader);
        return true;
      };
      expect(await reasonOf(textsOf(await openLog(standby.session), 0, follows))).to.equal("replaced");
      const again = await begin(standby.store);
      expect([again.lost, await textsOf(await openLog(again.session))]).to.deep.equal([[], ["x", "y", "z"]]);
    });
  }

  it("lets a standby continue if only log frames that it has already replayed are pruned", async () => {
    const { log } = await lead("a", "b");
    const standby = await begin();
    const following = await openLog(standby.session);
    const steps = [true, false];
    const [first] = following.checkpoints;
    const follows = async (): Promise<boolean> => {
      if (steps.shift() !== true) return false;
      await log.checkpoint(9n, 9n, bytesOf("state 9"));
      await until(
        "only one frame is left",
        async () => (await query("select from sequencer_frames where scope = $1")).length === 1,
      );
      return write(log, "c").then(() => true);
    };
    expect(await textsOf(following, 0, follows)).to.deep.equal(["a", "b", "c"]);
    expect(await reasonOf(following.readCheckpoint(first!))).to.equal("replaced");
  });

  it("deletes the parts of an unfinished checkpoint after a takeover", async () => {
    await (await lead("a")).session.create(9n, bytesOf("never", "finished", "at all"));
    const { log } = await takeOver();
    await until(
      "only two checkpoint parts are left",
      async () => (await query("select from sequencer_checkpoint_parts where scope = $1")).length === 2,
    );
    expect(`${await log.readCheckpoint(log.checkpoints[0]!)}`).to.equal("state 0");
  });

  it("does not compress frames", async () => {
    await lead("a".repeat(10_000));
    const rows = await query(`select pg_column_compression(bytes) as method from sequencer_frames where ${LAST}`);
    expect(rows).to.deep.equal([{ method: null }]);
  });

  it("throws DATA_TOO_NEW for a log frame or a database schema from a newer version", async () => {
    await lead("a");
    await query(`update sequencer_frames set format = format + 1, bytes = 'unreadable' where ${LAST}`);
    expect(await codeOf(textsOf(await openLog((await begin()).session)))).to.equal("DATA_TOO_NEW");
    cleanups.push(() => query("delete from sequencer_log_version where version = 1000"));
    await query("insert into sequencer_log_version values (1000, 'from the future')");
    expect(await codeOf(begin())).to.equal("DATA_TOO_NEW");
  });

  it("imports a file-based log only once, with its checkpoints and quota delegations", async () => {
    const directory = newDirectory();
    const texts = ["a", "b".repeat(300_000), "c"];
    const files = new FileLogStore(directory, scope);
    const source = await files.begin();
    const original = await createLog(source);
    await write(original, ...texts);
    await original.checkpoint(5n, 0n, bytesOf("state 5"));
    await original.close();
    await source.loans.all();
    await source.loans.put(LOAN);
    const given = { directory, postgres: database.url, scope, takeOver: false };
    const run = () => importFileLog(given, new AbortController().signal);
    expect(await codeOf(run())).to.equal("LOG_LOCKED");
    await files.close();
    expect(await run()).to.deep.equal({ checkpoints: 2, records: 3, loans: 1 });
    expect(await codeOf(run())).to.equal("CONFIG_INVALID");

    const { session, log } = await takeOver();
    await write(log, "d");
    expect([await textsOf(log), await textsOf(log, 1)]).to.deep.equal([[...texts, "d"], ["d"]]);
    expect([`${await log.readCheckpoint(log.checkpoints[1]!)}`, await session.loans.all()]).to.deep.equal([
      "state 5",
      [LOAN],
    ]);
    cleanups.push(() => files.close());
    expect((await files.begin()).isCopy).to.equal(true);
  });
});
