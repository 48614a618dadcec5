import { verifyEvent } from "nostr-tools/pure";
import { CHAT_KINDS, CHAT_LIMITS, FRIENDS, NO_SPACE, friendMark, isTeam, valuesOf } from "../../../protocol/nostr/chat";
import type { ChatRealm, FriendState } from "../../../protocol/nostr/chat";
import { hex32, tagOf, type NostrEvent } from "../../../protocol/nostr/nostr";
import type { DiskReserve } from "../../../runtime/files/diskReserve";
import type { Client } from "../../../runtime/http/client";
import { ClientRateLimit } from "../../../runtime/http/clientLimits";
import { RateLimit } from "../../../runtime/http/rateLimit";
import type { Clock } from "../../../runtime/ports";
import type { SqlNotifier } from "../../../runtime/sql/sqlEngine";
import { accountOf } from "../../../sdk/chat/profile";
import { matcherOf } from "../filters";
import { countKeys, type EventFilter, type EventStore, type Stored } from "./eventStore";

const { profile, wrap, relays, blocked, set } = CHAT_KINDS;
export const STORED_KINDS: readonly number[] = [profile, wrap, relays, blocked, set];
/**
 * Maximum total size of the stored events in one response. It is half of the amount that a connection may leave unread.
 */
const MAX_RESPONSE_BYTES = 131_072;
/** Minimum number of bytes that a read or a write counts as in the rate limits. */
const MIN_BYTES = 2_048;
/** Maximum number of stored kinds in the filters of one subscription. */
const MAX_LOOKUPS = 8;
/** Bytes that each id, author or account in a filter counts as, because the database looks up every one. */
const KEY_BYTES = 256;
/**
 * Maximum number of seconds by which a profile's timestamp may be ahead of the relay's clock. A profile dated far in
 * the future could never be replaced.
 */
const AHEAD_SECONDS = 86_400;
/** Rate limits on stored events, in bytes. */
const WRITTEN = { perSecond: 256, burst: 2 * 1_048_576, clientsPerAddress: 8 } as const;
const READ = { perSecond: 65_536, burst: 4 * 1_048_576, clientsPerAddress: 4 } as const;
const LIMITED = "rate-limited: too many stored events, try again later";
const FAILED = "error: the relay's database or the sequencer is unavailable, try again later";
const REJECTIONS = {
  old: "invalid: the relay has a newer version of this event, fetch it first",
  full: "blocked: the recipient cannot receive more messages from unknown senders, ask them to add you as a friend",
} as const;

/** An authenticated connection. */
export interface Reader {
  readonly key: string;
  readonly source: Client;
  readonly subscriptions: ReadonlyMap<string, readonly EventFilter[]>;
  send(text: string): void;
}

export interface EventStorageDeps {
  readonly store: EventStore;
  readonly disk: Pick<DiskReserve, "allows">;
  readonly realm: ChatRealm;
  readonly clock: Pick<Clock, "monotonic" | "now">;
  readonly notifier?: SqlNotifier | undefined;
  /** True if an address has an account on layer 2. */
  hasAccount(address: string): Promise<boolean>;
  onError(error: unknown): void;
}

/**
 * The part of a Nostr relay that handles stored events. It validates writes, delivers events to subscribers, and
 * notifies users when their friends go online or offline.
 */
export class EventStorage {
  private readonly readersOf = new Map<string, Set<Reader>>();
  /** The keys that each connection watches, with the friend state that was last sent for each. */
  private readonly watched = new Map<Reader, Map<string, FriendState | undefined>>();
  private readonly limits: Readonly<
    Record<"pairs" | "senders", RateLimit> & Record<"written" | "read", ClientRateLimit>
  >;
  /** Promise chain that serializes notifications, so that they are sent in order. */
  private turn: Promise<void> = Promise.resolve();
  private isPolling = false;
  private isClosed = false;

  /** @param last Sequence number of the last event that was stored before this process started. */
  constructor(
    private readonly deps: EventStorageDeps,
    private last: number,
  ) {
    const { clock } = deps;
    const { perMinute, members } = CHAT_LIMITS;
    this.limits = {
      pairs: new RateLimit(perMinute / 60, perMinute, clock),
      senders: new RateLimit((members * perMinute) / 60, members * perMinute, clock),
      written: new ClientRateLimit(WRITTEN, clock),
      read: new ClientRateLimit(READ, clock),
    };
    deps.notifier?.listen(() => void this.poll());
  }

  join(reader: Reader): void {
    this.readersOf.getOrInsert(reader.key, new Set()).add(reader);
    this.announce(reader.key);
  }

  leave(reader: Reader): void {
    this.watched.delete(reader);
    this.readersOf.get(reader.key)?.delete(reader);
    if (this.readersOf.get(reader.key)?.size === 0) this.readersOf.delete(reader.key);
    this.announce(reader.key);
  }

  /** Validates and stores an event. Returns the reason if the event is rejected. */
  async write(writer: Reader, event: NostrEvent): Promise<string | undefined> {
    const { store, notifier } = this.deps;
    const { pairs, senders, written } = this.limits;
    const bytes = Buffer.byteLength(JSON.stringify(event));
    const fault = faultOf(writer.key, event, bytes);
    if (fault !== undefined) return fault;
    const to = event.kind === wrap ? tagOf(event, "p") : "lists";
    if (!pairs.allows(`${writer.key} ${to}`) || !senders.allows(writer.key)) return LIMITED;
    if (!written.allows(writer.source, Math.max(bytes, MIN_BYTES))) return LIMITED;
    if (!verifyEvent(event)) return "invalid: the signature is wrong";
    try {
      if (!(await this.deps.disk.allows(bytes))) return NO_SPACE;
      const rejection = await (event.kind === profile ? this.checkProfile(event) : this.checkKeys(writer, event));
      if (rejection !== undefined) return rejection;
      const outcome = await store.write(writer, event);
      if (outcome === "old" || outcome === "full") return REJECTIONS[outcome];
    } catch (error) {
      this.deps.onError(error);
      return FAILED;
    }
    notifier?.notify();
    await this.poll();
    return undefined;
  }

  /**
   * Sends a new subscription the matching stored events. Only kinds that its filters list explicitly are looked up.
   * Returns the reason if the subscription is rejected.
   */
  async read(reader: Reader, subscription: string, filters: readonly EventFilter[]): Promise<string | undefined> {
    const lookups = filters.flatMap((filter) =>
      STORED_KINDS.filter((kind) => filter.limit !== 0 && filter.kinds?.includes(kind)).map((kind) => ({
        kind,
        filter,
      })),
    );
    if (lookups.length === 0) return undefined;
    if (lookups.length > MAX_LOOKUPS) return "restricted: ask for fewer kinds at once";
    if (!this.limits.read.allows(reader.source, lookups.length * MIN_BYTES)) return LIMITED;
    let left = MAX_RESPONSE_BYTES;
    try {
      for (const { kind, filter } of lookups) {
        this.limits.read.charge(reader.source, countKeys(filter) * KEY_BYTES);
        for (const stored of await this.deps.store.find(reader.key, kind, filter)) {
          this.limits.read.charge(reader.source, stored.bytes);
          if (!matcherOf(stored.event)(filter)) continue;
          left -= stored.bytes;
          if (left >= 0) hand(reader, subscription, filter, stored);
        }
      }
      return undefined;
    } catch (error) {
      this.deps.onError(error);
      return FAILED;
    }
  }

  /**
   * Subscribes a connection to the friend state of the given keys. It receives every later change, and also the current
   * states if its read limit allows.
   */
  async watch(reader: Reader, keys: readonly string[]): Promise<void> {
    this.watched.set(reader, new Map(keys.map((key) => [key, undefined])));
    if (!this.limits.read.allows(reader.source, keys.length * MIN_BYTES)) return;
    await this.runExclusive(() => this.tellStates([reader], keys));
  }

  /** Stops sending notifications, and resolves once no pending notification needs the database. */
  close(): Promise<void> {
    this.isClosed = true;
    return this.turn;
  }

  private async checkProfile(event: NostrEvent): Promise<string | undefined> {
    const account = accountOf(event, this.deps.realm);
    if (account === undefined) return "invalid: a profile needs an i tag with its account's signature";
    if (event.created_at > this.deps.clock.now() / 1_000 + AHEAD_SECONDS) {
      return "invalid: the event's timestamp is in the future, check this device's clock";
    }
    return (await this.deps.hasAccount(account)) ? undefined : "restricted: open an account on layer 2 first";
  }

  private async checkKeys({ key }: Reader, event: NostrEvent): Promise<string | undefined> {
    const { store } = this.deps;
    if (!(await store.hasProfile(key))) return "restricted: publish a profile that links this key to an account first";
    if (event.kind !== wrap || (await store.hasProfile(tagOf(event, "p") as string))) return undefined;
    return "mute: the recipient has no profile here";
  }

  /** Delivers the events that any process has stored since the last poll. */
  private poll(): Promise<void> {
    if (this.isPolling) return this.turn;
    this.isPolling = true;
    return this.runExclusive(async () => {
      this.isPolling = false;
      for (;;) {
        const updates = await this.deps.store.after(this.last);
        if (updates.length === 0) return;
        for (const stored of updates) this.deliver(stored);
      }
    });
  }

  private deliver(stored: Stored): void {
    const { event } = stored;
    this.last = stored.number;
    const matches = matcherOf(event);
    const named = event.kind === wrap || isTeam(event) ? valuesOf(event.tags, "p") : [];
    for (const key of new Set(event.kind === wrap ? named : [event.pubkey, ...named])) {
      for (const reader of this.readersOf.get(key) ?? []) {
        for (const [subscription, filters] of reader.subscriptions) {
          const filter = filters.find((each) => each.kinds?.includes(event.kind) && matches(each));
          if (filter !== undefined) hand(reader, subscription, filter, stored);
        }
      }
    }
    if (event.kind === set && !isTeam(event)) this.announce(event.pubkey);
  }

  private announce(key: string): void {
    const watchers = [...this.watched].flatMap(([reader, keys]) => (keys.has(key) ? [reader] : []));
    if (watchers.length > 0) void this.runExclusive(() => this.tellStates(watchers, [key]));
  }

  /**
   * Sends friend states to watchers. Only changed states are sent, so that a watcher who is not a friend learns nothing
   * from the timing of frames.
   */
  private async tellStates(watchers: readonly Reader[], keys: readonly string[]): Promise<void> {
    const marks = await this.deps.store.marksOf(keys);
    for (const watcher of watchers) {
      const told = this.watched.get(watcher);
      const stateOf = (key: string): FriendState => {
        if (!marks.get(key)?.includes(friendMark(key, watcher.key))) return "none";
        return this.readersOf.has(key) ? "online" : "offline";
      };
      const states = keys.map((key) => [key, stateOf(key)] as const);
      const updates = states.filter(([key, state]) => told?.has(key) && told.get(key) !== state);
      for (const [key, state] of updates) told?.set(key, state);
      if (updates.length > 0) watcher.send(JSON.stringify(["FRIENDS", updates]));
    }
  }

  private runExclusive(step: () => Promise<void>): Promise<void> {
    this.turn = this.turn.then(() => (this.isClosed ? undefined : step())).catch(this.deps.onError);
    return this.turn;
  }
}

function hand(reader: Reader, subscription: string, { before }: EventFilter, { event, number }: Stored): void {
  reader.send(JSON.stringify(["EVENT", subscription, event, ...(before === undefined ? [] : [number])]));
}

/**
 * Checks the format of an event that a connection authenticated as `key` wants to store. Returns the reason if the
 * event is invalid.
 */
function faultOf(key: string, event: NostrEvent, bytes: number): string | undefined {
  const named = valuesOf(event.tags, "p");
  const areKeys = named.every((each) => hex32.safeParse(each).success);
  if (event.kind === wrap) {
    const isOne = named.length === 1 && named[0] === tagOf(event, "p");
    return isOne && areKeys ? undefined : "invalid: the event must have exactly one recipient in a p tag";
  }
  if (event.pubkey !== key) return "restricted: events must be signed by this connection's authenticated key";
  if (isTeam(event)) {
    const fits = areKeys && named.length <= CHAT_LIMITS.members && bytes <= CHAT_LIMITS.teamBytes;
    return fits ? undefined : "invalid: a team has at most ten members and 4 KiB";
  }
  if (event.kind === set && tagOf(event, "d") !== FRIENDS) {
    return "restricted: the only supported sets are friends and team-0 to team-9";
  }
  const isPublic = event.kind === profile || event.kind === relays;
  return isPublic && bytes > CHAT_LIMITS.profileBytes ? "invalid: a profile has at most 2 KiB" : undefined;
}
