import type { Filter } from "nostr-tools/filter";
import * as z from "zod/mini";
import { NO_SPACE, CHAT_KINDS, type FriendState } from "../../protocol/nostr/chat";
import { eventSchema, hex32, parseJson, type NostrEvent } from "../../protocol/nostr/nostr";
import { RESPONSE_TIMEOUT_MS, RelayLink, type LinkHandlers } from "../nostr/relayLink";
import { ChatError } from "./chatError";

/** The maximum number of events to accept in response to one query. */
const MAX_FOUND = 200;
const CODES = {
  [NO_SPACE]: "NO_SPACE",
  "rate-limited": "LIMITED",
  blocked: "FULL",
  mute: "NO_CHAT",
  error: "UNAVAILABLE",
} as const;

const frameSchema = z.union([
  z.tuple([z.literal("EVENT"), z.string(), eventSchema], z.int()),
  z.tuple([z.literal("OK"), z.string(), z.boolean(), z.string()]),
  z.tuple([z.literal("EOSE"), z.string()]),
  z.tuple([z.literal("CLOSED"), z.string(), z.string()]),
  z.tuple([z.literal("FRIENDS"), z.array(z.tuple([hex32, z.enum(["online", "offline", "none"])]))]),
]);

/**
 * A NIP-01 filter. If the extension field `before` is set, the Nostr relay selects events by their order of arrival and
 * includes each event's arrival number.
 */
export type Query = Filter & { readonly before?: number };
export const NEWEST = Number.MAX_SAFE_INTEGER;

/** An event received from the Nostr relay, with its arrival number. Its signature has not been verified yet. */
export interface Found {
  readonly event: NostrEvent;
  readonly number: number;
}

export interface ChatLinkHandlers extends Pick<LinkHandlers, "connect" | "server" | "onState"> {
  /** Called with each new event that the Nostr relay has just stored. */
  onFound(found: Found): void;
  onFriends(states: readonly (readonly [key: string, state: FriendState])[]): void;
  /** Called with each table chat message. `from` is the chat key that signed it. */
  onLine(from: string, text: string): void;
}

/** A connection to a Nostr relay for querying and publishing stored events. Both operations reject with `ChatError`. */
export class ChatLink {
  readonly link: RelayLink;
  private readonly waiting = new Map<string, { readonly found: Found[]; end(rejection?: string): void }>();
  /**
   * The tail of the query queue. Queries run one at a time, because a Nostr relay allows only a few concurrent
   * subscriptions.
   */
  private turn: Promise<unknown> = Promise.resolve();
  private count = 0;

  constructor(
    origin: string,
    secret: Uint8Array,
    private readonly handlers: ChatLinkHandlers,
  ) {
    this.link = new RelayLink(origin, secret, {
      connect: handlers.connect,
      server: handlers.server,
      onState: (isConnected) => {
        const kinds = [CHAT_KINDS.wrap, CHAT_KINDS.blocked, CHAT_KINDS.set];
        if (isConnected) this.link.send("REQ", "news", { kinds, limit: 0, before: NEWEST });
        else this.fail();
        handlers.onState(isConnected);
      },
      onFrame: (text) => this.receive(text),
      wants: ({ kind }) => kind === CHAT_KINDS.table,
      onEvent: ({ pubkey }, text) => handlers.onLine(pubkey, text),
    });
  }

  query(...filters: readonly Query[]): Promise<readonly Found[]> {
    const name = `query ${this.count++}`;
    const asked = this.turn.then(() => this.ask(name, "REQ", name, ...filters));
    this.turn = asked.catch(() => undefined).then(() => this.link.send("CLOSE", name));
    return asked;
  }

  async publish(event: NostrEvent): Promise<void> {
    await this.ask(event.id, "EVENT", event);
  }

  close(): void {
    this.link.close();
    this.fail();
  }

  private fail(): void {
    for (const { end } of this.waiting.values()) end("error");
  }

  private ask(name: string, ...frame: readonly unknown[]): Promise<readonly Found[]> {
    return new Promise((resolve, reject) => {
      if (!this.link.isConnected) return reject(new ChatError("UNAVAILABLE"));
      const found: Found[] = [];
      const timer = setTimeout(() => this.link.retry(), RESPONSE_TIMEOUT_MS);
      const end = (rejection?: string): void => {
        clearTimeout(timer);
        this.waiting.delete(name);
        if (rejection === undefined) return resolve(found);
        const [, code = "REJECTED"] = Object.entries(CODES).find(([prefix]) => rejection.startsWith(prefix)) ?? [];
        reject(new ChatError(code, { cause: rejection }));
      };
      this.waiting.set(name, { found, end });
      this.link.send(...frame);
    });
  }

  private receive(text: string): void {
    const frame = parseJson(frameSchema, text);
    if (frame === undefined) return;
    if (frame[0] === "FRIENDS") return this.handlers.onFriends(frame[1]);
    const waiting = this.waiting.get(frame[1]);
    if (frame[0] === "EOSE") return waiting?.end();
    if (frame[0] === "CLOSED") return waiting?.end(frame[2]);
    if (frame[0] === "OK") return waiting?.end(frame[2] ? undefined : frame[3]);
    const found = { event: frame[2], number: frame[3] ?? 0 };
    if (frame[1] === "news") this.handlers.onFound(found);
    else if (waiting !== undefined && waiting.found.length < MAX_FOUND) waiting.found.push(found);
  }
}
