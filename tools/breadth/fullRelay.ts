import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { sql } from "kysely";
import { CHAT_KINDS, CHAT_LIMITS } from "../../protocol/nostr/chat";
import { openSqlite } from "../../runtime/sql/sqlite";
import { EventStore } from "../../services/nostr/storage/eventStore";
import type { EventTables } from "../../services/nostr/storage/eventTables";
import { temporaryFolder } from "../../test/support/temporaryFolder";
import { costOf } from "./costs";
import type { Fixture, Row } from "./row";

const MESSAGE_BYTES = 1_600;
const EXPIRED = 500;
const REQUESTS = 20;

/** The chat relay's database, with a hundred messages for each recipient. Message n has arrived at millisecond n. */
export const fullRelay: Fixture = {
  usual: 30_000,
  unit: "messages",
  async run({ size, seed, measure }) {
    const engine = openSqlite<EventTables>(join(temporaryFolder("chat-"), "chat.sqlite"));
    await using cleanup = new AsyncDisposableStack();
    cleanup.defer(() => engine.close());
    let now = size;
    const store = await EventStore.open(engine, { now: () => now });
    const statements = [
      `with recursive n(i) as (select 1 union all select i + 1 from n where i < ${size})
        insert into nostr_events select i, printf('%064x', i), ${CHAT_KINDS.wrap}, printf('%064x', i / 100),
        printf('%064x', i), printf('%032x', (i * ${seed}) % 5003), '', '', i, i, ${MESSAGE_BYTES},
        '{"content":"' || hex(zeroblob(793)) || '"}' from n`,
      `update nostr_count set number = ${size}, bytes = ${size * MESSAGE_BYTES}`,
      "pragma wal_checkpoint(truncate)",
    ];
    for (const statement of statements) await sql.raw(statement).execute(engine.db);
    const step = (name: string, growth: Row["growth"], work: () => Promise<unknown>): Promise<void> =>
      measure({ name, growth, budget: { longestStepMs: 50 } }, () => costOf(work));
    const keyOf = (number: number): string => number.toString(16).padStart(64, "0");
    const source = { id: "client", address: "127.0.0.1" };
    const message = { kind: CHAT_KINDS.wrap, pubkey: keyOf(0), created_at: 1, content: "", sig: "" };

    await step("a page of messages", "flat", () => store.find(keyOf(7), CHAT_KINDS.wrap, {}));
    await step("new messages", "flat", async () => {
      for (let at = 1; at <= REQUESTS; at++) {
        await store.write({ key: keyOf(0), source }, { ...message, id: `${at}`, tags: [["p", keyOf(size + at)]] });
        await setImmediate();
      }
    });
    await step("a sweep with nothing to delete", "flat", () => store.sweep(Number.MAX_SAFE_INTEGER));
    now = CHAT_LIMITS.days * 86_400_000 + EXPIRED;
    await step(`a sweep of ${EXPIRED} expired messages`, "flat", () => store.sweep(Number.MAX_SAFE_INTEGER));
    await step("a sweep above the storage limit", "linear", () =>
      store.sweep(0.98 * size * MESSAGE_BYTES - EXPIRED * MESSAGE_BYTES),
    );
  },
};
