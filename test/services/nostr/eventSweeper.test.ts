import { join } from "node:path";
import { expect } from "chai";
import { sql } from "kysely";
import { CHAT_KINDS, CHAT_LIMITS } from "../../../protocol/nostr/chat";
import { migrate } from "../../../runtime/sql/migrate";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { EventStore } from "../../../services/nostr/storage/eventStore";
import { NOSTR_SCHEMA, type EventTables } from "../../../services/nostr/storage/eventTables";
import { temporaryFolder } from "../../support/temporaryFolder";

const LIFETIME_MS = CHAT_LIMITS.days * 86_400_000;
const MESSAGES = 2_500;
const NO_LIMIT = 1e12;

describe("EventStore.sweep on a database of 3.0.0", () => {
  let engine: SqlEngine<EventTables>;
  let store: EventStore;
  let now: number;
  const ids = async (): Promise<readonly string[]> =>
    (await engine.db.selectFrom("nostr_events").select("id").orderBy("number").execute()).map(({ id }) => id);
  const write = (id: string, kind: number, pubkey: string, tags: string[][]) =>
    store.write(
      { key: pubkey, source: { id: "client", address: "home" } },
      { id, kind, pubkey, tags, created_at: ++now, content: "", sig: "" },
    );

  beforeEach(async () => {
    engine = openSqlite(join(temporaryFolder("sweep-"), "chat.sqlite"));
    await migrate(engine, { ...NOSTR_SCHEMA, migrations: NOSTR_SCHEMA.migrations.slice(0, 1) });
    // Each message has 100 bytes. The last 2,000 arrive in the same millisecond, from one client.
    await sql
      .raw(`with recursive n(i) as (select 1 union all select i + 1 from n where i < ${MESSAGES})
        insert into nostr_events select i, 'm' || i, ${CHAT_KINDS.wrap}, 'to', 'from', printf('%016x', min(i, 501)), '', '',
        i, min(i, 501), 100, '' from n`)
      .execute(engine.db);
    await sql`update nostr_count set number = ${MESSAGES}`.execute(engine.db);
    now = 1_000;
    store = await EventStore.open(engine, { now: () => now });
  });
  afterEach(async () => {
    const counted = await engine.db.selectFrom("nostr_count").select("bytes").executeTakeFirstOrThrow();
    const rows = await engine.db.selectFrom("nostr_events").select(["kind", "bytes"]).execute();
    await engine.close();
    const sizes = rows.filter(({ kind }) => kind !== BigInt(CHAT_KINDS.profile)).map(({ bytes }) => bytes);
    expect(counted.bytes, "the total size").to.equal(sizes.reduce((sum, bytes) => sum + bytes, 0n));
  });

  it("deletes exactly the expired messages, even if more than a page of them arrived together", async () => {
    now = LIFETIME_MS + 500;
    await store.sweep(NO_LIMIT);
    expect(await ids()).to.have.length(MESSAGES - 500);
    now += 1;
    await store.sweep(NO_LIMIT);
    expect(await ids()).to.deep.equal([]);
  });

  it("deletes the largest client's messages only if the total exceeds the limit", async () => {
    await store.sweep(100 * MESSAGES);
    expect(await ids()).to.have.length(MESSAGES);
    await store.sweep(100 * MESSAGES - 1);
    expect(await ids()).to.have.length(500);
  });

  it("keeps an old list while its key has a profile, and for one more lifetime after that", async () => {
    await write("profile", CHAT_KINDS.profile, "old key", [["i", "account"]]);
    await write("list", CHAT_KINDS.set, "old key", [["d", "team"]]);
    now += LIFETIME_MS;
    await store.sweep(0);
    expect(await ids()).to.deep.equal(["profile", "list"]);
    await write("new profile", CHAT_KINDS.profile, "new key", [["i", "account"]]);
    await store.sweep(NO_LIMIT);
    expect(await ids()).to.deep.equal(["list", "new profile"]);
    now += LIFETIME_MS;
    await store.sweep(NO_LIMIT);
    expect(await ids()).to.deep.equal(["new profile"]);
  });
});
