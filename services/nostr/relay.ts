import { randomBytes } from "node:crypto";
import { matchFilters, type Filter } from "nostr-tools/filter";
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
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Clock } from "../../runtime/ports";
import { STORED_KINDS, type EventStorage, type Reader } from "./storage/eventStorage";
import { Figure, Presence } from "./presence";

export const MAX_SUBSCRIPTIONS = 4;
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
    ...{ kinds: z.optional(z.array(z.int())), limit: z.optional(z.int()) },
    ...{ since: z.optional(z.int()), until: z.optional(z.int()), before: z.optional(z.int()) },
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

/** The client at the other end of a connection. */
export interface Peer {
  /** The client's IP address, in the form that rate limits use as their key. */
  readonly source: string;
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
  figure?: Figure;
  reader?: Reader;
  /** Set when the connection is dropped, so that frames that were already read are ignored when they arrive. */
  isDropped?: true;
}

/**
 * A Nostr relay (NIP-01, NIP-42) that delivers ephemeral events to their recipients and tracks visitors' positions in
 * the world. It stores events only if `storage` is provided.
 */
export class NostrRelay {
  private readonly presence: Presence;
  private readonly storage: EventStorage | undefined;
  private readonly clientsOf = new Map<string, Set<Client>>();
  private readonly limits: Readonly<Record<"frames" | "events" | "pairs" | "proofs", RateLimit>>;
  private count = 0;

  constructor(
    connectionsPerIp: number,
    clock: Pick<Clock, "monotonic">,
    { visitors, storage }: { readonly visitors?: number; readonly storage?: EventStorage | undefined } = {},
  ) {
    [this.presence, this.storage] = [new Presence(visitors), storage];
    this.limits = {
      frames: new RateLimit(40, 400, clock),
      // This allows a burst of five chat lines to everyone in sight, and then one line every two seconds.
      events: new RateLimit(12, 120, clock),
      // Limit per IP address and recipient. New keys are free, so only the relay can protect a recipient.
      pairs: new RateLimit(connectionsPerIp, 8 * connectionsPerIp, clock),
      proofs: new RateLimit(connectionsPerIp / 8, 4 * connectionsPerIp, clock),
    };
  }

  /** Accepts a new connection. Returns the functions to call when a frame arrives and when the connection closes. */
  accept(peer: Peer): { receive(text: string): void | Promise<void>; close(): void } {
    const challenge = randomBytes(16).toString("hex");
    const client: Client = { ...peer, number: this.count++, subscriptions: new Map(), owed: new Map(), challenge };
    const timer = setTimeout(() => client.figure ?? peer.drop(), AUTH_MS).unref();
    tell(client, "AUTH", challenge);
    return {
      receive: (text) => (client.isDropped ? undefined : this.receive(client, text)),
      close: () => {
        clearTimeout(timer);
        if (client.figure === undefined) return;
        const { key } = client.figure;
        this.storage?.leave(client.reader as Reader);
        this.presence.leave(client.figure);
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
    if (frame === undefined) return tell(client, "NOTICE", "invalid: not a NIP-01, NIP-42 or presence message");
    const [{ storage }, { reader }] = [this, client];
    if (isStored && storage && reader)
      return storage
        .write(reader, frame[1])
        .then((rejection) => tell(client, "OK", frame[1].id, !rejection, rejection ?? ""));
    if (frame[0] === "AUTH" || frame[0] === "EVENT") {
      const rejection = frame[0] === "AUTH" ? this.prove(client, frame[1]) : this.deliver(client, frame[1], isReply);
      return tell(client, "OK", frame[1].id, rejection === undefined, rejection ?? "");
    }
    if (frame[0] === "REQ") return subscribe(client, frame[1], frame.slice(2) as Filter[], storage);
    if (frame[0] === "CLOSE") return void client.subscriptions.delete(frame[1]);
    if (client.figure === undefined) return tell(client, "NOTICE", UNPROVED);
    if (frame[0] === "POSE") return void (this.presence.move(client.figure, frame[1]) || drop(client));
    if (frame[0] === "FRIENDS") {
      this.limits.frames.charge(`${client.number}`, 9);
      return storage?.watch(reader as Reader, frame[1]);
    }
    // A new card is charged extra, because every viewer has to verify its signature.
    this.limits.frames.charge(`${client.number}`, 19);
    this.presence.show(client.figure, frame[1]);
  }

  /**
   * Authenticates a connection (NIP-42), and returns the reason if that fails. The event's timestamp is not checked
   * because the challenge is fresh, so a device with a wrong clock can still authenticate.
   */
  private prove(client: Client, event: NostrEvent): string | undefined {
    const { challenge } = client;
    client.challenge = undefined;
    if (challenge === undefined || event.kind !== KINDS.auth || tagOf(event, "challenge") !== challenge)
      return "invalid: the event must answer this connection's challenge, which can be used only once";
    if (!client.names.includes(hostNameOf(tagOf(event, "relay") ?? "")))
      return (
        "invalid: the event is addressed to another relay. The operator lists this relay's host names in " +
        "nostr.names"
      );
    if (!this.limits.proofs.allows(client.source))
      return "rate-limited: too many connections from your IP address, try again later";
    if (!verifyEvent(event)) return "invalid: the signature is wrong";
    client.figure = new Figure(client.number, event.pubkey, client.send);
    this.clientsOf.set(event.pubkey, (this.clientsOf.get(event.pubkey) ?? new Set<Client>()).add(client));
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
    if (client.figure === undefined) return UNPROVED;
    if (event.pubkey !== client.figure.key)
      return "restricted: events must be signed by this connection's authenticated key";
    if (event.kind < 20_000 || event.kind >= 30_000 || event.kind === KINDS.auth)
      return "restricted: this relay does not accept events of this kind";
    const to = tagOf(event, "p");
    if (to === undefined || event.tags.filter(([tag]) => tag === "p").length > 1)
      return "invalid: the event must have exactly one recipient in a p tag";
    const [recipients, { events, pairs }] = [this.clientsOf.get(to), this.limits];
    if (recipients === undefined) return UNHEARD;
    if (!isReply && !(events.allows(`${client.number}`) && pairs.allows(`${client.source} ${to}`)))
      return "rate-limited: too many events, try again later";
    let isHeard = false;
    for (const recipient of recipients) {
      const matching = [...recipient.subscriptions].filter(([, filters]) => matchFilters(filters, event));
      for (const [subscription] of matching) tell(recipient, "EVENT", subscription, event);
      if (matching.length > 0 && !isReply) owe(recipient, event.pubkey);
      isHeard ||= matching.length > 0;
    }
    return isHeard ? undefined : UNHEARD;
  }
}

const UNPROVED = "auth-required: authenticate first (NIP-42)";
const UNHEARD = "mute: the recipient is not listening on this relay";

const tell = ({ send }: Client, ...frame: readonly unknown[]): void => send(JSON.stringify(frame));

/** Returns a URL's host name, or an empty string if the URL is invalid. */
export const hostNameOf = (url: string): string => (URL.canParse(url) ? new URL(url).hostname : "");

function drop(client: Client): void {
  client.isDropped = true;
  client.drop();
}

function subscribe(
  client: Client,
  subscription: string,
  filters: Filter[],
  storage?: EventStorage,
): void | Promise<void> {
  if (client.reader === undefined) return tell(client, "CLOSED", subscription, UNPROVED);
  if (!client.subscriptions.has(subscription) && client.subscriptions.size >= MAX_SUBSCRIPTIONS)
    return tell(client, "CLOSED", subscription, "restricted: too many subscriptions, close one first");
  client.subscriptions.set(subscription, filters);
  if (storage === undefined) return tell(client, "EOSE", subscription);
  return storage.read(client.reader, subscription, filters).then((rejection) => {
    if (rejection === undefined) return tell(client, "EOSE", subscription);
    client.subscriptions.delete(subscription);
    tell(client, "CLOSED", subscription, rejection);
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
