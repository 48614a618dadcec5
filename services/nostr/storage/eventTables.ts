import type { Kysely } from "kysely";
import { CHAT_KINDS } from "../../../protocol/nostr/chat";
import type { StoreSchema } from "../../../runtime/sql/migrate";

/** Length in hex digits of the hash of a network or a client. */
export const HASH_DIGITS = 16;

export interface Row {
  /** Sequence number, in order of arrival. */
  number: bigint;
  id: string;
  kind: bigint;
  /** The recipient of a gift wrap (an encrypted message, NIP-59), or the author of any other event. */
  owner: string;
  /** Authenticated key of the connection that wrote the event. */
  sender: string;
  /**
   * Keyed hashes of that connection's network and of its client, concatenated. Accounts are free and tokens are cheap,
   * so storage is divided between networks first, and then between the clients of a network.
   */
  network: string;
  /** A set's `d` tag, a profile's `i` tag, or empty. */
  slot: string;
  /** The `friend` tags of a friend list, or the members of a team, as JSON. */
  marks: string;
  created_at: bigint;
  /** Unix milliseconds. */
  received_at: bigint;
  bytes: bigint;
  json: string;
}

export interface EventTables {
  nostr_events: Row;
  /**
   * Holds the last sequence number, and the size of all events except profiles. Every write first locks this row, so
   * events are committed in the order of their numbers.
   */
  nostr_count: { id: bigint; number: bigint; bytes: bigint };
}

const SCHEMA = [
  `create table if not exists nostr_events (number bigint primary key, id text not null unique, kind bigint not null,
    owner text not null, sender text not null, network text not null, slot text not null, marks text not null,
    created_at bigint not null, received_at bigint not null, bytes bigint not null, json text not null)`,
  "create index if not exists nostr_events_by_owner on nostr_events (owner, kind, number)",
  "create index if not exists nostr_events_by_time on nostr_events (owner, kind, created_at)",
  // Only a profile's slot is unique. Every message has an empty slot, and every list of friends has the same one, so an
  // index that included them would let a single query read them all.
  `create index if not exists nostr_profiles_by_slot on nostr_events (slot) where kind = ${CHAT_KINDS.profile}`,
  "create table if not exists nostr_count (id bigint primary key, number bigint not null)",
  "insert into nostr_count values (0, 0) on conflict do nothing",
];

export const NOSTR_SCHEMA: StoreSchema = {
  title: "The chat database",
  versionTable: "nostr_schema_version",
  migrations: [
    { name: "1.0", statements: SCHEMA },
    {
      name: "total size and order of arrival",
      statements: [
        "alter table nostr_count add column bytes bigint not null default 0",
        `update nostr_count set bytes = (select coalesce(sum(bytes), 0) from nostr_events where kind <> ${CHAT_KINDS.profile})`,
        `create index nostr_events_by_arrival on nostr_events (received_at, number) where kind <> ${CHAT_KINDS.profile}`,
      ],
    },
  ],
};

export type Db = Kysely<EventTables>;

export const networkOf = ({ network }: Pick<Row, "network">): string => network.slice(0, HASH_DIGITS);

/** Deletes events and adds `added` to the total size, in a transaction that has locked `nostr_count`. */
export async function replaceEvents(tx: Db, deleted: readonly bigint[], added: bigint): Promise<void> {
  const deletion = tx.deleteFrom("nostr_events").where("number", "in", deleted).returning(["kind", "bytes"]);
  const rows = deleted.length === 0 ? [] : await deletion.execute();
  const change = rows.reduce((sum, row) => sum - countedBytes(row), added);
  const count = tx.updateTable("nostr_count").set((it) => ({ bytes: it("bytes", "+", change) }));
  await count.execute();
}

export const countedBytes = ({ kind, bytes }: Pick<Row, "kind" | "bytes">): bigint =>
  kind === BigInt(CHAT_KINDS.profile) ? 0n : bytes;
