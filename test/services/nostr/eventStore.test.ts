import { join } from "node:path";
import { expect } from "chai";
import {
  CompiledQuery,
  PostgresQueryCompiler,
  SelectQueryNode,
  SqliteQueryCompiler,
  sql,
  type KyselyPlugin,
} from "kysely";
import { finalizeEvent, generateSecretKey } from "nostr-tools/pure";
import { CHAT_KINDS, FRIENDS, NO_SPACE, TEAM_SLOTS } from "../../../protocol/nostr/chat";
import { anonymousClient } from "../../../runtime/http/client";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { EventStorage, STORED_KINDS } from "../../../services/nostr/storage/eventStorage";
import { EventStore, type EventFilter } from "../../../services/nostr/storage/eventStore";
import type { EventTables } from "../../../services/nostr/storage/eventTables";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { temporaryFolder } from "../../support/temporaryFolder";

const NOW_MS = 1_800_000_000_000;
const PLAYERS = 2_000;
/** The reader, `key0`, has a full mailbox. Every other player has five messages. */
const READER = "key0";
const MAILBOX = 1_000;
const AUTHORS = Array.from({ length: 20 }, (_, player) => `key${player}`);
/** Max rows that a query may read: a full page, or the friends and one team of each author. */
const MAX_ROWS_READ = 100;

/** Values for each field of a filter. The tests try every combination of them, with and without each field. */
const FIELDS: readonly (readonly EventFilter[])[] = [
  [{ authors: AUTHORS }],
  [{ ids: ["", "0-5", "1059-7"] }],
  [{ "#d": [""] }, { "#d": [FRIENDS, ...TEAM_SLOTS] }, { "#i": [""] }, { "#i": ["account5"], "#d": [""] }],
  [{ since: 2 ** 40 }, { since: 0, until: 5 }],
  [{ before: 2 ** 40 }],
];
const FILTERS = FIELDS.reduce<readonly EventFilter[]>(
  (filters, values) => filters.flatMap((filter) => [filter, ...values.map((value) => ({ ...filter, ...value }))]),
  [{}],
);

/** Steps of a SQLite plan that use a unique key, or that stay within one owner's events of one kind. */
const NARROW_STEP = /^SEARCH .*(\((id|number)=\?\)|\(owner=\? AND kind=\?.*\)|nostr_profiles_by_slot \(slot=\?\))$/;

interface PostgresPlan {
  readonly "Relation Name"?: string;
  readonly "Actual Rows": number;
  readonly "Actual Loops": number;
  readonly "Rows Removed by Filter"?: number;
  readonly Plans?: readonly PostgresPlan[];
}

function rowsRead(plan: PostgresPlan): number {
  const own = (plan["Actual Rows"] + (plan["Rows Removed by Filter"] ?? 0)) * plan["Actual Loops"];
  const below = (plan.Plans ?? []).reduce((sum, child) => sum + rowsRead(child), 0);
  return below + (plan["Relation Name"] === "nostr_events" ? own : 0);
}

/** Fails unless the database runs a query without reading rows that have nothing to do with it. */
async function expectBounded({ db, kind }: SqlEngine<EventTables>, query: CompiledQuery, title: string): Promise<void> {
  const explain = async <Row>(prefix: string) =>
    (await db.executeQuery<Row>(CompiledQuery.raw(`${prefix} ${query.sql}`, [...query.parameters]))).rows;
  if (kind === "postgres") {
    const [row] = await explain<{ "QUERY PLAN": [{ Plan: PostgresPlan }] }>("explain (analyze, format json)");
    expect(rowsRead(row!["QUERY PLAN"][0].Plan), title).to.be.at.most(MAX_ROWS_READ);
    return;
  }
  const steps = (await explain<{ detail: string }>("explain query plan")).map(({ detail }) => detail);
  const reads = steps.filter((step) => step.includes("nostr_events"));
  expect(reads, title).not.to.have.lengthOf(0);
  for (const step of reads) expect(step, title).to.match(NARROW_STEP);
}

/** Inserts a profile, three lists, a team and some messages for each player. */
async function fill({ db }: SqlEngine<EventTables>): Promise<void> {
  const player = `'key' || (i % ${PLAYERS})`;
  const groups = [
    [CHAT_KINDS.profile, PLAYERS, player, "'account' || i"],
    [CHAT_KINDS.relays, PLAYERS, player, "''"],
    [CHAT_KINDS.blocked, PLAYERS, player, "''"],
    [CHAT_KINDS.set, 2 * PLAYERS, player, `case when i < ${PLAYERS} then '${FRIENDS}' else 'team-0' end`],
    [CHAT_KINDS.wrap, MAILBOX + 5 * PLAYERS, `case when i < ${MAILBOX} then '${READER}' else ${player} end`, "''"],
  ] as const;
  for (const [at, [kind, count, owner, slot]] of groups.entries()) {
    const insert = `with recursive n(i) as (select 0 union all select i + 1 from n where i + 1 < ${count})
      insert into nostr_events select ${at * 100_000} + i, '${kind}-' || i, ${kind}, ${owner}, '', '', ${slot}, '', i,
      ${NOW_MS}, 1000, '{"id":"${kind}-' || i || '","tags":[],"content":"${"x".repeat(500)}"}' from n`;
    await sql.raw(insert).execute(db);
  }
  await db.updateTable("nostr_count").set({ number: 1_000_000n }).execute();
}

for (const database of ["sqlite", "postgres"] as const) {
  describe(`Nostr EventStore (${database})`, () => {
    let postgres: LocalPostgres | undefined;
    let engine: SqlEngine<EventTables>;
    let store: EventStore;
    const selects: CompiledQuery[] = [];

    before(async () => {
      postgres = database === "postgres" ? await startPostgres() : undefined;
      const location = postgres
        ? { postgres: await postgres.createDatabase("chat") }
        : { sqlite: join(temporaryFolder("chat-"), "chat.sqlite") };
      engine = openEngine<EventTables>(location, () => undefined);
      const clock = { now: () => NOW_MS };
      await EventStore.open(engine, clock);
      await fill(engine);
      const compiler = postgres ? new PostgresQueryCompiler() : new SqliteQueryCompiler();
      const recorder: KyselyPlugin = {
        transformQuery({ node, queryId }) {
          if (SelectQueryNode.is(node)) selects.push(compiler.compileQuery(node, queryId));
          return node;
        },
        transformResult: async ({ result }) => result,
      };
      store = await EventStore.open({ ...engine, db: engine.db.withPlugin(recorder) }, clock);
      // PostgreSQL collects statistics by itself, but only after a while.
      if (postgres) await sql`analyze`.execute(engine.db);
    });

    after(async () => {
      await engine.close();
      await postgres?.stop();
    });

    async function expectBoundedQueries(title: string, action: () => Promise<unknown>): Promise<void> {
      selects.length = 0;
      await action();
      expect(selects, title).not.to.have.lengthOf(0);
      for (const query of selects) await expectBounded(engine, query, title);
    }

    for (const kind of STORED_KINDS) {
      it(`avoids scanning unrelated rows for every combination of filter fields on event kind ${kind}`, async () => {
        for (const filter of FILTERS) {
          await expectBoundedQueries(JSON.stringify(filter), () => store.find(READER, kind, filter));
        }
      });
    }

    it("avoids scanning unrelated rows when it stores an event or looks up friends", async () => {
      await expectBoundedQueries("friends", () => store.marksOf(AUTHORS));
      const tags = [
        ["d", FRIENDS],
        ["i", "account9"],
        ["p", "key9"],
      ];
      for (const kind of STORED_KINDS) {
        const event = { id: `new-${kind}`, kind, pubkey: "key9", created_at: 2 ** 31, tags, content: "", sig: "" };
        await expectBoundedQueries(`kind ${kind}`, async () =>
          expect(await store.write({ key: "key9", source: anonymousClient("192.0.2.1") }, event)).to.equal("stored"),
        );
      }
    });

    const newStorage = (hasRoom = true): EventStorage => {
      const clock = { now: () => NOW_MS, monotonic: () => 0 };
      const disk = { allows: async () => hasRoom };
      const deps = { store, disk, clock, realm: { chainId: 1, rollup: "" } };
      return new EventStorage({ ...deps, hasAccount: async () => true, onError: () => undefined }, 0);
    };
    const names = (count: number): string[] => Array.from({ length: count }, (_, at) => `nobody${at}`);

    for (const field of ["ids", "authors", "#i", "#d", "#p"] as const) {
      it(`counts the values in a filter's ${field} field against the read limit, even if they match nothing`, async () => {
        const storage = newStorage();
        const lastRejection = async (keys: number) => {
          const reader = {
            key: READER,
            source: anonymousClient(`${keys}`),
            subscriptions: new Map(),
            send: () => undefined,
          };
          const filter: EventFilter = { kinds: [CHAT_KINDS.set] };
          filter[field] = names(keys);
          for (let request = 0; request < 70; request++) await storage.read(reader, "a", [filter]);
          return storage.read(reader, "a", [filter]);
        };
        expect(await lastRejection(1)).to.equal(undefined);
        expect(await lastRejection(240)).to.match(/^rate-limited/);
      });
    }

    it("rejects events while the disk is down to its reserve, and still serves the stored ones", async () => {
      const template = { kind: CHAT_KINDS.blocked, created_at: NOW_MS / 1_000, tags: [], content: "" };
      const event = finalizeEvent(template, generateSecretKey());
      const source = anonymousClient("192.0.2.1");
      const writer = { key: event.pubkey, source, subscriptions: new Map(), send: () => undefined };
      const storage = newStorage(false);
      expect(await storage.write(writer, event)).to.equal(NO_SPACE);
      expect(await storage.read(writer, "a", [{ kinds: [CHAT_KINDS.profile], authors: [READER] }])).to.equal(undefined);
    });

    it("stops looking up friends for a client that has used up its read limit", async () => {
      const storage = newStorage();
      let replies = 0;
      const reader = {
        key: READER,
        source: anonymousClient("flood"),
        subscriptions: new Map(),
        send: () => void replies++,
      };
      const repliesToLookup = async (): Promise<number> => {
        const before = replies;
        await storage.watch(reader, names(100));
        return replies - before;
      };
      expect(await repliesToLookup()).to.be.greaterThan(0);
      for (let request = 0; request < 20; request++) await repliesToLookup();
      expect(await repliesToLookup()).to.equal(0);
    });

    it("returns the newest matching events, and omits other users' private events", async () => {
      const find = async (kind: number, filter: EventFilter) =>
        (await store.find(READER, kind, filter)).map(({ event }) => event.id);
      const { profile, wrap, set, blocked } = CHAT_KINDS;
      expect(await find(wrap, { until: 5, limit: 2 })).to.deep.equal(["1059-5", "1059-4"]);
      expect(await find(wrap, { before: 400_002 })).to.deep.equal(["1059-1", "1059-0"]);
      expect(await find(wrap, { ids: ["1059-7", "1059-1001", "0-0"] })).to.deep.equal(["1059-7"]);
      expect(await find(profile, { "#i": ["account5", "account6"], authors: ["key5"] })).to.deep.equal(["0-5"]);
      expect(await find(profile, { "#i": [""] })).to.deep.equal([]);
      expect(await find(set, { authors: AUTHORS, "#d": [FRIENDS] })).to.deep.equal(["30000-0"]);
      expect(await find(blocked, { ids: ["10000-0", "10000-1"] })).to.deep.equal(["10000-0"]);
    });
  });
}
