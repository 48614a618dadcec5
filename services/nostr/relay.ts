import { randomBytes } from "node:crypto";
import type { Filter } from "nostr-tools/filter";
import { verifyEvent } from "nostr-tools/pure";
import * as z from "zod/mini";
import { CHAT_LIMITS } from "../../protocol/nostr/chat";
import {
  KINDS,
  MAX_FRAME_BYTES,
  cardSchema,
  eventSchema,
  hex32,
  parseJson,
  poseSchema,
  tagOf,
} from "../../protocol/nostr/nostr";
import type { NostrEvent } from "../../protocol/nostr/nostr";
import type { Client as Source } from "../../runtime/http/client";
import { ClientRateLimit } from "../../runtime/http/clientLimits";
import { FairCounter } from "../../runtime/http/fairShare";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Clock } from "../../runtime/ports";
import { STORED_KINDS, type EventStorage, type Reader } from "./storage/eventStorage";
import { FILTER_LIMITS, areSmall, matcherOf } from "./filters";
import type { NostrConfig } from "./nostrConfig";
import { Avatar, Presence } from "./presence";

export const MAX_SUBSCRIPTIONS = 4;
/** The ceiling on an IP address's connections, as a multiple of one client's limit. */
export const CLIENTS_PER_ADDRESS = 8;
/** Maximum number of connections with the same key. An event for a key is compared with the filters of them all. */
const CONNECTIONS_PER_KEY = 32;
/** The kinds that need no client token. A self-hosted key server has none, and neither has every visitor. */
const KEY_SERVER_KINDS: readonly number[] = [KINDS.question, KINDS.response];
/** Time within which a connection must authenticate (NIP-42). Otherwise it is dropped. */
const AUTH_MS = 10_000;
/**
 * Limits on the replies that are exempt from rate limits. A connection can hold credit for up to `replies` replies to
 * each of up to `keys` keys.
 */
const OWED = { replies: 64, keys: 1_000 } as const;

const name = z.string().check(z.minLength(1), z.maxLength(64));
const filter = z.catchall(
  z.object({
    kinds: z.optional(z.array(z.int())),
    limit: z.optional(z.int()),
    since: z.optional(z.int()),
    until: z.optional(z.int()),
    before: z.optional(z.int()),
  }),
  z.array(z.string()),
);
const frameSchema = z.union([
  z.tuple([z.literal("POSE"), poseSchema]),
  z.tuple([z.literal("EVENT"), eventSchema]),
  z.tuple([z.literal("SHOW"), z.nullable(cardSchema)]),
  z.tuple([z.literal("AUTH"), eventSchema]),
  z.tuple([z.literal("REQ"), name], filter),
  z.tuple([z.literal("CLOSE"), name]),
  z.tuple([z.literal("FRIENDS"), z.array(hex32).check(z.maxLength(CHAT_LIMITS.entries))]),
]);
/** A subscription with any filters, which tells an unsupported filter from a frame that is not a subscription. */
const anySubscription = z.tuple([z.literal("REQ"), name], z.unknown());

export interface RelaySettings extends Pick<NostrConfig, "connectionsPerClient" | "visitors"> {
  /** If true, publishing chat needs a client token. */
  readonly requiresToken: boolean;
}

/** The client at the other end of a connection. */
export interface Peer {
  /** The keys of the client's limits. */
  readonly source: Source;
  /**
   * Host names under which the client may have reached this relay. Its authentication event must specify one of them.
   */
  readonly names: readonly string[];
  send(text: string): void;
  drop(): void;
}

interface Client extends Peer {
  readonly number: number;
  readonly subscriptions: Map<string, Filter[]>;
  /**
   * Number of events received from each key that this client has not replied to. Each allows one reply that is exempt
   * from rate limits.
   */
  readonly owed: Map<string, number>;
  /** The authentication challenge. It is cleared on first use, because a connection gets only one attempt. */
  challenge: string | undefined;
  /** The client's avatar. Undefined until the client has authenticated. */
  avatar?: Avatar;
  reader?: Reader;
  /** Frees the client's place in the world. Undefined until its first pose. */
  leaveWorld?: (() => void) | undefined;
  /** Set when the connection is dropped, so that frames that were already read are ignored when they arrive. */
  isDropped?: true;
}

/**
 * A Nostr relay (NIP-01, NIP-42) that delivers ephemeral events to their recipients and tracks visitors' positions in
 * the world. It stores events only if `storage` is provided.
 */
export class NostrRelay {
  private readonly presence = new Presence();
  private readonly places: FairCounter;
  private readonly clientsOf = new Map<string, Set<Client>>();
  private readonly limits: Readonly<
    Record<"frames" | "events", RateLimit> & Record<"pairs" | "proofs", ClientRateLimit>
  >;
  private count = 0;

  constructor(
    private readonly settings: RelaySettings,
    clock: Pick<Clock, "monotonic">,
    private readonly storage?: EventStorage,
  ) {
    const { visitors, connectionsPerClient: connections } = settings;
    this.places = new FairCounter({ total: visitors, perAddress: visitors, perClient: connections });
    this.limits = {
      frames: new RateLimit(40, 400, clock),
      // This allows a burst of five chat lines to everyone in sight, and then one line every two seconds.
      events: new RateLimit(12, 120, clock),
      // Limit per client and recipient. New keys are free, so only the relay can protect a recipient.
      pairs: new ClientRateLimit({ perSecond: 2, burst: 64, clientsPerAddress: 4 }, clock),
      proofs: new ClientRateLimit({ perSecond: connections / 32, burst: 2 * connections, clientsPerAddress: 4 }, clock),
    };
  }

  /** Returns the client that is connected with a key, if there is one. */
  sourceOf(key: string): Source | undefined {
    const [first] = this.clientsOf.get(key) ?? [];
    return first?.source;
  }

  /** Accepts a new connection. Returns the functions to call when a frame arrives and when the connection closes. */
  accept(peer: Peer): { receive(text: string): void | Promise<void>; close(): void } {
    const challenge = randomBytes(16).toString("hex");
    const client: Client = { ...peer, number: this.count++, subscriptions: new Map(), owed: new Map(), challenge };
    const timer = setTimeout(() => client.avatar ?? peer.drop(), AUTH_MS).unref();
    tell(client, "AUTH", challenge);
    return {
      receive: (text) => (client.isDropped ? undefined : this.receive(client, text)),
      close: () => {
        clearTimeout(timer);
        if (client.avatar === undefined) return;
        const { key } = client.avatar;
        this.storage?.leave(client.reader as Reader);
        client.leaveWorld?.();
        this.presence.leave(client.avatar);
        this.clientsOf.get(key)?.delete(client);
        if (this.clientsOf.get(key)?.size === 0) this.clientsOf.delete(key);
      },
    };
  }

  private receive(client: Client, text: string): void | Promise<void> {
    const frame = parseJson(frameSchema, text);
    const isReply = frame?.[0] === "EVENT" && takeReply(client, frame[1]);
    const isStored = frame?.[0] === "EVENT" && STORED_KINDS.includes(frame[1].kind);
    const mayBeLong = isStored || frame?.[0] === "REQ" || frame?.[0] === "FRIENDS";
    if (!mayBeLong && Buffer.byteLength(text) > MAX_FRAME_BYTES) return drop(client);
    if (!isReply && !this.limits.frames.allows(`${client.number}`)) return drop(client);
    if (frame === undefined) return rejectFrame(client, text);
    const { storage } = this;
    const { reader } = client;
    if (frame[0] === "EVENT" && reader && this.lacksToken(client, frame[1])) {
      return tell(client, "OK", frame[1].id, false, NO_TOKEN);
    }
    if (isStored && storage && reader) {
      return storage
        .write(reader, frame[1])
        .then((rejection) => tell(client, "OK", frame[1].id, !rejection, rejection ?? ""));
    }
    if (frame[0] === "AUTH" || frame[0] === "EVENT") {
      const rejection = frame[0] === "AUTH" ? this.prove(client, frame[1]) : this.deliver(client, frame[1], isReply);
      return tell(client, "OK", frame[1].id, rejection === undefined, rejection ?? "");
    }
    if (frame[0] === "REQ") return subscribe(client, frame[1], frame.slice(2) as Filter[], storage);
    if (frame[0] === "CLOSE") return void client.subscriptions.delete(frame[1]);
    if (client.avatar === undefined) return tell(client, "NOTICE", UNPROVED);
    if (frame[0] === "POSE") {
      client.leaveWorld ??= this.places.acquire(client.source, () => drop(client));
      return client.leaveWorld === undefined ? drop(client) : this.presence.move(client.avatar, frame[1]);
    }
    if (frame[0] === "FRIENDS") {
      this.limits.frames.charge(`${client.number}`, 9);
      return storage?.watch(reader as Reader, frame[1]);
    }
    // A new card is charged extra, because every viewer has to verify its signature.
    this.limits.frames.charge(`${client.number}`, 19);
    this.presence.show(client.avatar, frame[1]);
  }

  private lacksToken({ source }: Client, { kind }: NostrEvent): boolean {
    return this.settings.requiresToken && source.token === undefined && !KEY_SERVER_KINDS.includes(kind);
  }

  /**
   * Authenticates a connection (NIP-42), and returns the reason if that fails. The event's timestamp is not checked
   * because the challenge is fresh, so a device with a wrong clock can still authenticate.
   */
  private prove(client: Client, event: NostrEvent): string | undefined {
    if (client.avatar !== undefined) {
      // Some clients authenticate again after a rejection. That grants nothing new, so it needs no proof.
      return event.pubkey === client.avatar.key ? undefined : "restricted: open another connection for another key";
    }
    const { challenge } = client;
    client.challenge = undefined;
    if (challenge === undefined || event.kind !== KINDS.auth || tagOf(event, "challenge") !== challenge) {
      return "invalid: the event must answer this connection's challenge, which can be used only once";
    }
    if (!client.names.includes(hostNameOf(tagOf(event, "relay") ?? ""))) {
      return (
        "invalid: the event is addressed to another relay. The operator lists this relay's host names in " +
        "nostr.names"
      );
    }
    if (!this.limits.proofs.allows(client.source)) return "rate-limited: too many new connections, try again later";
    if ((this.clientsOf.get(event.pubkey)?.size ?? 0) >= CONNECTIONS_PER_KEY) {
      return "rate-limited: too many connections with this key, close one first";
    }
    if (!verifyEvent(event)) return "invalid: the signature is wrong";
    client.avatar = new Avatar(client.number, event.pubkey, client.send);
    this.clientsOf.getOrInsert(event.pubkey, new Set()).add(client);
    client.reader = {
      key: event.pubkey,
      source: client.source,
      subscriptions: client.subscriptions,
      send: client.send,
    };
    this.storage?.join(client.reader);
    return undefined;
  }

  /**
   * Delivers an ephemeral event, and returns the reason if it is rejected. The relay does not verify the signature,
   * because the connection is authenticated as the author and the recipient verifies it.
   */
  private deliver(client: Client, event: NostrEvent, isReply: boolean): string | undefined {
    if (client.avatar === undefined) return UNPROVED;
    if (event.pubkey !== client.avatar.key) {
      return "restricted: events must be signed by this connection's authenticated key";
    }
    if (event.kind < 20_000 || event.kind >= 30_000 || event.kind === KINDS.auth) {
      return "restricted: this relay does not accept events of this kind";
    }
    const to = tagOf(event, "p");
    if (to === undefined || event.tags.filter(([tag]) => tag === "p").length > 1) {
      return "invalid: the event must have exactly one recipient in a p tag";
    }
    const recipients = this.clientsOf.get(to);
    const { events, pairs } = this.limits;
    if (recipients === undefined) return UNHEARD;
    const pair = { id: `${client.source.id} ${to}`, address: `${client.source.address} ${to}` };
    if (!isReply && !(events.allows(`${client.number}`) && pairs.allows(pair))) {
      return "rate-limited: too many events, try again later";
    }
    const matches = matcherOf(event);
    let isHeard = false;
    for (const recipient of recipients) {
      const matching = [...recipient.subscriptions].filter(([, filters]) => filters.some(matches));
      for (const [subscription] of matching) tell(recipient, "EVENT", subscription, event);
      if (matching.length > 0 && !isReply) owe(recipient, event.pubkey);
      isHeard ||= matching.length > 0;
    }
    return isHeard ? undefined : UNHEARD;
  }
}

const UNPROVED = "auth-required: authenticate first (NIP-42)";
const NO_TOKEN =
  "restricted: other Nostr apps can only read here. Publishing needs a client token, get one from /tokens/challenge and connect with ?token=";
const UNHEARD = "mute: the recipient is not listening on this relay";

const tell = ({ send }: Client, ...frame: readonly unknown[]): void => send(JSON.stringify(frame));

/** Returns a URL's host name, or an empty string if the URL is invalid. */
export const hostNameOf = (url: string): string => (URL.canParse(url) ? new URL(url).hostname : "");

function drop(client: Client): void {
  client.isDropped = true;
  client.drop();
}

/** Responds to a frame that the relay cannot use. A client waits for `EOSE` or `CLOSED` after every subscription. */
function rejectFrame(client: Client, text: string): void {
  const [, subscription] = parseJson(anySubscription, text) ?? [];
  if (subscription === undefined) return tell(client, "NOTICE", "invalid: not a NIP-01, NIP-42 or presence message");
  close(client, subscription, "unsupported: this relay accepts only the filter fields of NIP-01");
}

function close(client: Client, subscription: string, reason: string): void {
  client.subscriptions.delete(subscription);
  tell(client, "CLOSED", subscription, reason);
}

function subscribe(
  client: Client,
  subscription: string,
  filters: Filter[],
  storage?: EventStorage,
): void | Promise<void> {
  if (client.reader === undefined) return tell(client, "CLOSED", subscription, UNPROVED);
  if (!client.subscriptions.has(subscription) && client.subscriptions.size >= MAX_SUBSCRIPTIONS) {
    return tell(client, "CLOSED", subscription, "restricted: too many subscriptions, close one first");
  }
  if (!areSmall(filters)) {
    const { filters: most, values } = FILTER_LIMITS;
    return close(client, subscription, `restricted: a subscription has at most ${most} filters and ${values} values`);
  }
  client.subscriptions.set(subscription, filters);
  if (storage === undefined) return tell(client, "EOSE", subscription);
  return storage.read(client.reader, subscription, filters).then((rejection) => {
    if (rejection === undefined) return tell(client, "EOSE", subscription);
    close(client, subscription, rejection);
  });
}

/**
 * Grants a client one reply to `key` that is exempt from rate limits. This prevents attackers from exhausting a key
 * server's limits by sending it requests.
 */
function owe({ owed }: Client, key: string): void {
  const replies = Math.min(OWED.replies, (owed.get(key) ?? 0) + 1);
  owed.delete(key);
  owed.set(key, replies);
  if (owed.size > OWED.keys) owed.delete(owed.keys().next().value as string);
}

function takeReply({ owed }: Client, event: NostrEvent): boolean {
  const to = tagOf(event, "p") ?? "";
  const replies = owed.get(to) ?? 0;
  if (replies > 1) owed.set(to, replies - 1);
  else owed.delete(to);
  return replies > 0;
}
