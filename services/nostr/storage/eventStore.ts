import { createHmac, randomBytes } from "node:crypto";
import { sql } from "kysely";
import type { Filter } from "nostr-tools/filter";
import { DAY_MS } from "../../../protocol/durations";
import { CHAT_KINDS, CHAT_LIMITS, FRIENDS, friendMark, valuesOf } from "../../../protocol/nostr/chat";
import { tagOf, type NostrEvent } from "../../../protocol/nostr/nostr";
import type { Client } from "../../../runtime/http/client";
import { subscriberOf } from "../../../runtime/http/clientIp";
import type { Clock } from "../../../runtime/ports";
import { migrate } from "../../../runtime/sql/migrate";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { EventSweeper } from "./eventSweeper";
import {
  HASH_DIGITS,
  NOSTR_SCHEMA,
  countedBytes,
  networkOf,
  replaceEvents,
  type Db,
  type EventTables,
  type Row,
} from "./eventTables";

/** Maximum number of events returned for one filter. */
const MAX_ROWS = 100;

/**
 * A NIP-01 filter with an optional `before` cursor. If `before` is set, events are paged by order of arrival instead of
 * by timestamp. `limit` then selects the page first, and `since` and `until` filter that page.
 */
export type EventFilter = Filter & { readonly before?: number };

export interface Stored {
  readonly number: number;
  readonly event: NostrEvent;
  readonly bytes: number;
}

const PROFILE = BigInt(CHAT_KINDS.profile);
const WRAP = BigInt(CHAT_KINDS.wrap);
const SET = BigInt(CHAT_KINDS.set);
/** Matches profiles. The kind is a literal, because a database may not use a partial index for a parameter. */
const IS_PROFILE = sql<boolean>`kind = ${sql.lit(CHAT_KINDS.profile)}`;

/**
 * Database access for the relay's stored events. It enforces the rules on which events are retained and who may read
 * them.
 */
export class EventStore {
  /** Secret key for hashing IP addresses. It is never stored, so the database does not reveal any address. */
  private readonly salt = randomBytes(32);
  private readonly sweeper: EventSweeper;

  private constructor(
    private readonly db: Db,
    private readonly clock: Pick<Clock, "now">,
  ) {
    this.sweeper = new EventSweeper(db);
  }

  static async open(engine: SqlEngine<EventTables>, clock: Pick<Clock, "now">): Promise<EventStore> {
    await migrate(engine, NOSTR_SCHEMA);
    return new EventStore(engine.db, clock);
  }

  async lastNumber(): Promise<number> {
    return Number((await this.db.selectFrom("nostr_count").select("number").executeTakeFirstOrThrow()).number);
  }

  /** Returns the next events after a sequence number, without checking read permissions. */
  async after(number: number): Promise<readonly Stored[]> {
    const rows = this.db.selectFrom("nostr_events").select(["number", "json"]).where("number", ">", BigInt(number));
    return (await rows.orderBy("number").limit(MAX_ROWS).execute()).map(storedOf);
  }

  async hasProfile(key: string): Promise<boolean> {
    const rows = this.db.selectFrom("nostr_events").select("id").where("owner", "=", key).where("kind", "=", PROFILE);
    return (await rows.executeTakeFirst()) !== undefined;
  }

  /** Returns the `friend` tags of each key's friend list, as one JSON string per key. */
  marksOf(keys: readonly string[]): Promise<ReadonlyMap<string, string>> {
    return marksOf(this.db, keys);
  }

  /**
   * Returns the newest events of one kind that `reader` may read. The caller applies the rest of the filter.
   *
   * The query first selects its candidates through a single index, and only then applies the other conditions. The
   * candidates are materialized, so no filter can make the database choose an index that matches more rows.
   */
  async find(reader: string, kind: number, filter: EventFilter): Promise<readonly Stored[]> {
    const { before, since, until, ids, authors, limit = MAX_ROWS } = filter;
    const slots = slotsOf(kind, filter);
    if (limit <= 0 || [ids, authors, slots].some((list) => list?.length === 0)) return [];
    let rows = this.db
      .with(
        (cte) => cte("candidates").materialized(),
        () => this.candidates(reader, kind, filter),
      )
      .selectFrom("candidates")
      .select("number")
      .where("kind", "=", BigInt(kind));
    if (kind === CHAT_KINDS.wrap) rows = rows.where("owner", "=", reader).where("received_at", ">", this.expiry());
    else if (authors !== undefined) rows = rows.where("owner", "in", authors);
    // Other users' profiles can only be looked up individually, and cannot be listed.
    else if (kind !== CHAT_KINDS.profile || slots === undefined) rows = rows.where("owner", "=", reader);
    if (kind === CHAT_KINDS.blocked) rows = rows.where("owner", "=", reader);
    if (kind === CHAT_KINDS.set) {
      rows = rows.where((is) =>
        is("owner", "=", reader).or(is("slot", "!=", FRIENDS).and("marks", "like", `%${reader}%`)),
      );
    }
    if (slots !== undefined) rows = rows.where("slot", "in", slots);
    if (since !== undefined) rows = rows.where("created_at", ">=", BigInt(since));
    if (until !== undefined) rows = rows.where("created_at", "<=", BigInt(until));
    if (before !== undefined) rows = rows.where("number", "<", BigInt(before));
    const found = await rows.orderBy(orderOf(filter), "desc").limit(Math.min(limit, MAX_ROWS)).execute();
    if (found.length === 0) return [];
    const numbers = found.map(({ number }) => number);
    const events = this.db.selectFrom("nostr_events").select(["number", "json"]).where("number", "in", numbers);
    const stored = (await events.execute()).sort((a, b) => numbers.indexOf(a.number) - numbers.indexOf(b.number));
    return stored.map(storedOf);
  }

  /**
   * Selects the rows that `find` examines: one for each id or account in the filter, the events of one kind for each
   * author (at most eleven sets), or one page of the reader's messages.
   */
  private candidates(reader: string, kind: number, filter: EventFilter) {
    const { before, since, until, ids, authors, limit = MAX_ROWS } = filter;
    const slots = slotsOf(kind, filter);
    const all = this.db
      .selectFrom("nostr_events")
      .select(["number", "kind", "owner", "slot", "marks", "created_at", "received_at"]);
    if (ids !== undefined) return all.where("id", "in", ids);
    if (kind === CHAT_KINDS.profile && slots !== undefined) return all.where(IS_PROFILE).where("slot", "in", slots);
    const ofKind = all.where("kind", "=", BigInt(kind));
    if (kind !== CHAT_KINDS.wrap) return ofKind.where("owner", "in", authors ?? [reader]);
    let page = ofKind.where("owner", "=", reader).where("received_at", ">", this.expiry());
    if (before !== undefined) page = page.where("number", "<", BigInt(before));
    else {
      if (since !== undefined) page = page.where("created_at", ">=", BigInt(since));
      if (until !== undefined) page = page.where("created_at", "<=", BigInt(until));
    }
    return page.orderBy(orderOf(filter), "desc").limit(Math.min(limit, MAX_ROWS));
  }

  /**
   * Stores an event that has already been validated, and returns the outcome:
   * - `stored`: the event was added.
   * - `known`: the event was already stored.
   * - `old`: the stored version of this profile or list is at least as new.
   * - `full`: the recipient's quota for messages from unknown senders is used up.
   */
  write(
    { key: sender, source }: { readonly key: string; readonly source: Pick<Client, "id" | "address"> },
    event: NostrEvent,
  ): Promise<"stored" | "known" | "old" | "full"> {
    const json = JSON.stringify(event);
    const slotTag = { [CHAT_KINDS.profile]: "i", [CHAT_KINDS.set]: "d" }[event.kind];
    const slot = (slotTag && tagOf(event, slotTag)) ?? "";
    const row = {
      id: event.id,
      kind: BigInt(event.kind),
      sender,
      slot,
      json,
      bytes: BigInt(Buffer.byteLength(json)),
      network: this.hash(subscriberOf(source.address)) + this.hash(source.id),
      owner: event.kind === CHAT_KINDS.wrap ? (tagOf(event, "p") as string) : event.pubkey,
      marks: slotTag === "d" ? JSON.stringify(valuesOf(event.tags, slot === FRIENDS ? "friend" : "p")) : "",
      created_at: BigInt(event.created_at),
      received_at: BigInt(this.clock.now()),
    };
    return this.db.transaction().execute(async (tx) => {
      const counted = tx.updateTable("nostr_count").set((it) => ({ number: it("number", "+", 1n) }));
      const { number } = await counted.returning("number").executeTakeFirstOrThrow();
      if (await tx.selectFrom("nostr_events").select("id").where("id", "=", row.id).executeTakeFirst()) return "known";
      const outdated = await (row.kind === WRAP ? this.crowdedOut(tx, row) : replacedBy(tx, row));
      if (typeof outdated === "string") return outdated;
      await replaceEvents(tx, outdated, countedBytes(row));
      await tx
        .insertInto("nostr_events")
        .values({ ...row, number })
        .execute();
      return "stored";
    });
  }

  /** See {@link EventSweeper.sweep}. */
  sweep(maxBytes: number): Promise<void> {
    return this.sweeper.sweep(this.expiry(), BigInt(maxBytes));
  }

  private hash(text: string): string {
    return createHmac("sha256", this.salt).update(text).digest("hex").slice(0, HASH_DIGITS);
  }

  private expiry(): bigint {
    return BigInt(this.clock.now() - CHAT_LIMITS.days * DAY_MS);
  }

  /**
   * Chooses the message to evict when a recipient's quota is full. Friends and unknown senders have separate quotas. It
   * evicts the oldest message of the sender that has the most messages in the quota, and unknown senders are also
   * counted by network, within which the client with the most messages loses one. Returns `full` if no message
   * can be evicted.
   */
  private async crowdedOut(tx: Db, { owner, sender, network }: Omit<Row, "number">): Promise<bigint[] | "full"> {
    const marks = (await marksOf(tx, [owner])).get(owner) ?? "";
    const isFriend = (key: string): boolean => key === owner || marks.includes(friendMark(owner, key));
    const existing = await tx
      .selectFrom("nostr_events")
      .select(["number", "sender", "network"])
      .where((is) => is.and({ owner, kind: WRAP }).and("received_at", ">", this.expiry()))
      .orderBy("number")
      .execute();
    const isKnown = isFriend(sender);
    const peers = [...new Set(existing.map((each) => each.sender))].filter((key) => isFriend(key) === isKnown);
    const share = existing.filter((each) => peers.includes(each.sender));
    if (share.length < (isKnown ? CHAT_LIMITS.ofFriends : CHAT_LIMITS.ofStrangers)) return [];
    // Start at 1.5, so that the new message counts and a tie goes against its sender.
    const counts = new Map([sender, network, networkOf({ network })].map((name) => [name, 1.5]));
    type Message = (typeof share)[number];
    const namesOf = (each: Message) => (isKnown ? [each.sender] : [each.sender, each.network, networkOf(each)]);
    for (const name of share.flatMap(namesOf)) counts.set(name, (counts.get(name) ?? 0) + 1);
    const weightOf = (each: Message) => Math.max(...namesOf(each).map((name) => counts.get(name) ?? 0));
    const ofClient = (each: Message) => (isKnown ? 0 : (counts.get(each.network) ?? 0));
    const heaviest = share.reduce((soFar, each) =>
      (weightOf(each) - weightOf(soFar) || ofClient(each) - ofClient(soFar)) > 0 ? each : soFar,
    );
    return weightOf(heaviest) > 1 ? [heaviest.number] : "full";
  }
}

const slotsOf = (kind: number, filter: EventFilter) => filter[kind === CHAT_KINDS.profile ? "#i" : "#d"];
const orderOf = ({ before }: EventFilter) => (before === undefined ? "created_at" : "number");

/** Counts the values in a filter's lists, except its kinds. Each adds work to a query, even if it matches nothing. */
export const countKeys = (filter: EventFilter): number =>
  Object.entries(filter).reduce(
    (sum, [name, list]) => sum + (name !== "kinds" && Array.isArray(list) ? list.length : 0),
    0,
  );

const storedOf = ({ number, json }: Pick<Row, "number" | "json">): Stored => ({
  number: Number(number),
  bytes: Buffer.byteLength(json),
  event: JSON.parse(json) as NostrEvent,
});

async function marksOf(db: Db, keys: readonly string[]): Promise<ReadonlyMap<string, string>> {
  if (keys.length === 0) return new Map();
  const rows = db.selectFrom("nostr_events").select(["owner", "marks"]).where("owner", "in", keys);
  const found = await rows.where("kind", "=", SET).where("slot", "=", FRIENDS).execute();
  return new Map(found.map(({ owner, marks }) => [owner, marks]));
}

/**
 * Returns the numbers of the events that a new list or profile replaces, or `old` if one of them is at least as new.
 * Each key has one profile, and so does each account.
 */
async function replacedBy(tx: Db, row: Omit<Row, "number">): Promise<bigint[] | "old"> {
  const { kind, owner, slot, created_at, received_at } = row;
  const earlier = await tx
    .selectFrom("nostr_events")
    .select(["number", "owner", "created_at"])
    .where((is) =>
      kind === PROFILE
        ? is.or([is.and({ owner, kind }), is("slot", "=", slot).and(IS_PROFILE)])
        : is.and({ owner, kind, slot }),
    )
    .execute();
  if (earlier.some((each) => each.created_at >= created_at)) return "old";
  // A replaced key's lists are retained for as long as a message, in case the key is used again.
  for (const other of earlier.filter((each) => each.owner !== owner)) {
    const lists = tx.updateTable("nostr_events").where("owner", "=", other.owner).where("kind", "!=", WRAP);
    await lists.set({ received_at }).execute();
  }
  return earlier.map(({ number }) => number);
}
