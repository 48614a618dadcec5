import { decrypt, encrypt, getConversationKey } from "nostr-tools/nip44";
import { finalizeEvent, getPublicKey, verifyEvent } from "nostr-tools/pure";
import * as z from "zod/mini";
import { KINDS, NOSTR_PATH, eventSchema, nearSchema, parseJson, tagOf } from "../../protocol/nostr/nostr";
import type { NostrEvent } from "../../protocol/nostr/nostr";
import { ensureToken } from "../site/clientToken";
import { socketAt, type Server } from "../site/server";
import { ReconnectingSocket, type SocketLike } from "../transport/reconnectingSocket";
import { allowance } from "./allowance";

const BACKOFF = { firstMs: 500, maxMs: 30_000 };
/** How long to wait for a response from a Nostr relay, in milliseconds. */
export const RESPONSE_TIMEOUT_MS = 10_000;
/** The maximum size of a frame from a Nostr relay. The largest legitimate frame contains a stored event of 16 KiB. */
export const MAX_RELAY_FRAME_BYTES = 17_408;
/** The maximum number of events to verify and decrypt per five seconds. */
const MAX_EVENTS = 300;
/** The maximum number of conversation keys to cache. */
const MAX_CONVERSATIONS = 256;

const frameSchema = z.union([
  nearSchema,
  z.tuple([z.literal("EVENT"), z.string(), eventSchema]),
  z.tuple([z.literal("OK"), z.string(), z.boolean(), z.string()]),
  z.tuple([z.literal("AUTH"), z.string()]),
  z.tuple([z.literal("EOSE"), z.string()]),
]);

export type Near = z.output<typeof nearSchema>;
/**
 * The result of publishing an event: `taken` if the Nostr relay accepted it, `limited` if it was rate-limited, or
 * `lost` if it was rejected for another reason or could not be sent.
 */
export type Delivery = "taken" | "limited" | "lost";

export interface LinkHandlers {
  /** Opens a WebSocket. Defaults to the global `WebSocket` class. */
  readonly connect?: ((url: string) => SocketLike) | undefined;
  /** The connection to the site whose client token to use. By default, a token is obtained with the global `fetch`. */
  readonly server?: Server | undefined;
  onState(isConnected: boolean): void;
  onNear?(frame: Near): void;
  /** Called with the raw text of each frame. */
  onFrame?(text: string): void;
  /** Returns true if an event is relevant. Other events are dropped before their signature is verified. */
  wants(event: NostrEvent): boolean;
  /**
   * Called with each event that is addressed to this key and has a valid signature, together with its decrypted
   * content.
   */
  onEvent(event: NostrEvent, text: string): void;
}

/**
 * An authenticated connection to a Nostr relay for one key. It reconnects automatically until it is closed, and treats
 * everything that the relay sends as untrusted.
 */
export class RelayLink {
  readonly key: string;
  isConnected = false;
  private readonly url: string;
  private readonly conversations = new Map<string, Uint8Array>();
  private readonly deliveries = new Map<string, (delivery: Delivery) => void>();
  private readonly mayOpen = allowance(MAX_EVENTS);
  private readonly socket: ReconnectingSocket;
  /** The ID of the event that was sent in response to this connection's authentication challenge. */
  private proof: string | undefined;

  /** @param origin The origin of the site that hosts the Nostr relay, such as `https://play.example`. */
  constructor(
    origin: string,
    private readonly secret: Uint8Array,
    private readonly handlers: LinkHandlers,
  ) {
    this.key = getPublicKey(secret);
    this.url = new URL(NOSTR_PATH, origin).href.replace("http", "ws");
    const { connect } = handlers;
    const server = { fetcher: fetch, ...handlers.server, ...(connect && { connect }), origin: new URL(origin).origin };
    this.socket = new ReconnectingSocket({
      backoff: BACKOFF,
      handshakeMs: () => RESPONSE_TIMEOUT_MS,
      prepare: () => ensureToken(server),
      connect: () => socketAt(server, NOSTR_PATH),
      onMessage: (data) => {
        if (typeof data === "string" && data.length <= MAX_RELAY_FRAME_BYTES) this.receive(data);
      },
      onDrop: () => {
        const wasConnected = this.isConnected;
        this.forgetConnection();
        if (wasConnected) handlers.onState(false);
      },
    });
    this.socket.open();
  }

  /** Sends a frame, unless the connection is down. */
  send(...frame: readonly unknown[]): void {
    if (this.isConnected) this.socket.send(JSON.stringify(frame));
  }

  /**
   * Creates a signed event whose content is encrypted for one recipient. Returns `undefined` if `to` is not a valid
   * public key.
   */
  seal(kind: number, to: string, text: string, ...tags: string[][]): NostrEvent | undefined {
    try {
      return this.sign(kind, [["p", to], ...tags], encrypt(text, this.conversationWith(to)));
    } catch {
      return undefined;
    }
  }

  publish(event: NostrEvent | undefined): Promise<Delivery> {
    return new Promise((resolve) => {
      if (event === undefined || !this.isConnected) return resolve("lost");
      const settle = (delivery: Delivery): void => {
        clearTimeout(timer);
        this.deliveries.delete(event.id);
        resolve(delivery);
      };
      // This timeout detects a connection that has died without being closed.
      const timer = setTimeout(() => this.retry(), RESPONSE_TIMEOUT_MS);
      this.deliveries.set(event.id, settle);
      this.send("EVENT", event);
    });
  }

  close(): void {
    this.socket.close();
    this.forgetConnection();
  }

  /** Gives up the current connection, and reconnects after a pause. */
  retry(): void {
    this.socket.drop();
  }

  private forgetConnection(): void {
    this.isConnected = false;
    this.proof = undefined;
    for (const settle of this.deliveries.values()) settle("lost");
  }

  private receive(text: string): void {
    this.handlers.onFrame?.(text);
    const frame = parseJson(frameSchema, text);
    if (frame?.[0] === "AUTH" && this.proof === undefined) {
      const proof = this.sign(KINDS.auth, Object.entries({ relay: this.url, challenge: frame[1] }), "");
      this.proof = proof.id;
      this.socket.send(JSON.stringify(["AUTH", proof]));
    } else if (frame?.[0] === "OK") {
      const [, id, isTaken, reason] = frame;
      if (id === this.proof && isTaken) this.socket.send(JSON.stringify(["REQ", "own", { "#p": [this.key] }]));
      this.deliveries.get(id)?.(isTaken ? "taken" : reason.startsWith("rate-limited:") ? "limited" : "lost");
    } else if (frame?.[0] === "EOSE" && !this.isConnected) {
      this.isConnected = true;
      this.socket.setDeadline();
      this.socket.confirm(RESPONSE_TIMEOUT_MS);
      this.handlers.onState(true);
    } else if (frame?.[0] === "NEAR") this.handlers.onNear?.(frame);
    else if (frame?.[0] === "EVENT") this.take(frame[2]);
  }

  private take(event: NostrEvent): void {
    if (tagOf(event, "p") !== this.key || !this.handlers.wants(event) || !this.mayOpen() || !verifyEvent(event)) return;
    let text: string;
    try {
      text = decrypt(event.content, this.conversationWith(event.pubkey));
    } catch {
      return;
    }
    this.handlers.onEvent(event, text);
  }

  private sign(kind: number, tags: string[][], content: string): NostrEvent {
    return finalizeEvent({ kind, tags, content, created_at: Math.floor(Date.now() / 1_000) }, this.secret);
  }

  private conversationWith(key: string): Uint8Array {
    const known = this.conversations.get(key) ?? getConversationKey(this.secret, key);
    if (this.conversations.size >= MAX_CONVERSATIONS) this.conversations.clear();
    this.conversations.set(key, known);
    return known;
  }
}
