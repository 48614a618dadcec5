import { decrypt, encrypt, getConversationKey } from "nostr-tools/nip44";
import { finalizeEvent, getPublicKey, verifyEvent } from "nostr-tools/pure";
import * as z from "zod/mini";
import { KINDS, NOSTR_PATH, eventSchema, nearSchema, parseJson, tagOf } from "../../protocol/nostr/nostr";
import type { NostrEvent } from "../../protocol/nostr/nostr";
import type { SocketLike } from "../transport/webSocketTransport";
import { allowance } from "./allowance";

const [FIRST_RETRY_MS, LAST_RETRY_MS] = [500, 30_000];
/** Longest wait for a relay's answer. */
export const RESPONSE_TIMEOUT_MS = 10_000;
/** Longest frame of a relay; the longest honest one has a stored event of 16 KiB. */
export const MAX_RELAY_FRAME_BYTES = 17_408;
/** Events that are opened in five seconds, and conversation keys that are kept. */
const [MAX_EVENTS, MAX_CONVERSATIONS] = [300, 256];

const frameSchema = z.union([
  nearSchema,
  z.tuple([z.literal("EVENT"), z.string(), eventSchema]),
  z.tuple([z.literal("OK"), z.string(), z.boolean(), z.string()]),
  z.tuple([z.literal("AUTH"), z.string()]),
  z.tuple([z.literal("EOSE"), z.string()]),
]);

export type Near = z.output<typeof nearSchema>;
/** A relay's answer to an event. */
export type Delivery = "taken" | "limited" | "lost";

export interface LinkHandlers {
  /** Opens a WebSocket. Default: the global class, which Node has from version 22. */
  readonly connect?: ((url: string) => SocketLike) | undefined;
  onState(isConnected: boolean): void;
  onNear?(frame: Near): void;
  /** Takes each frame as it came. */
  onFrame?(text: string): void;
  /** True if an event is worth the check of its signature. */
  wants(event: NostrEvent): boolean;
  /** Takes an event that its author has signed and encrypted for this key. */
  onEvent(event: NostrEvent, text: string): void;
}

/** A connection to a relay under one key, which it renews until it is closed. It trusts nothing that the relay sends. */
export class RelayLink {
  readonly key: string;
  isConnected = false;
  private readonly url: string;
  private readonly conversations = new Map<string, Uint8Array>();
  private readonly deliveries = new Map<string, (delivery: Delivery) => void>();
  private readonly mayOpen = allowance(MAX_EVENTS);
  private socket: SocketLike | undefined;
  /** Id of the event that answered this connection's challenge. */
  private proof: string | undefined;
  private retryMs = FIRST_RETRY_MS;
  private timer: ReturnType<typeof setTimeout> | undefined;

  /** @param origin Such as `https://play.example`. */
  constructor(
    origin: string,
    private readonly secret: Uint8Array,
    private readonly handlers: LinkHandlers,
  ) {
    this.key = getPublicKey(secret);
    this.url = new URL(NOSTR_PATH, origin).href.replace("http", "ws");
    this.open();
  }

  /** Sends a frame, unless the connection is down. */
  send(...frame: readonly unknown[]): void {
    if (this.isConnected) this.socket?.send(JSON.stringify(frame));
  }

  /** Encrypts and signs a text for one receiver; undefined if that is no public key. */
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
      // A connection that died without a word is noticed here.
      const timer = setTimeout(() => this.retry(), RESPONSE_TIMEOUT_MS);
      this.deliveries.set(event.id, settle);
      this.send("EVENT", event);
    });
  }

  close(): void {
    const { socket } = this;
    [this.socket, this.isConnected] = [undefined, false];
    clearTimeout(this.timer);
    socket?.close();
    for (const settle of this.deliveries.values()) settle("lost");
  }

  private open(): void {
    const { WebSocket } = globalThis as unknown as { readonly WebSocket: new (url: string) => SocketLike };
    const socket = this.handlers.connect?.(this.url) ?? new WebSocket(this.url);
    [this.socket, this.proof] = [socket, undefined];
    this.timer = setTimeout(() => this.retry(), RESPONSE_TIMEOUT_MS);
    socket.addEventListener("error", () => undefined);
    socket.addEventListener("close", () => this.socket === socket && this.retry());
    socket.addEventListener("message", ({ data }) => {
      if (this.socket === socket && typeof data === "string" && data.length <= MAX_RELAY_FRAME_BYTES)
        this.receive(data);
    });
  }

  /** Gives the connection up, and opens another after a pause. */
  retry(): void {
    const wasConnected = this.isConnected;
    this.close();
    this.timer = setTimeout(() => this.open(), this.retryMs * (0.5 + Math.random() / 2));
    this.retryMs = Math.min(2 * this.retryMs, LAST_RETRY_MS);
    if (wasConnected) this.handlers.onState(false);
  }

  private receive(text: string): void {
    this.handlers.onFrame?.(text);
    const frame = parseJson(frameSchema, text);
    if (frame?.[0] === "AUTH" && this.proof === undefined) {
      const proof = this.sign(KINDS.auth, Object.entries({ relay: this.url, challenge: frame[1] }), "");
      this.proof = proof.id;
      this.socket?.send(JSON.stringify(["AUTH", proof]));
    } else if (frame?.[0] === "OK") {
      const [, id, isTaken, reason] = frame;
      if (id === this.proof && isTaken) this.socket?.send(JSON.stringify(["REQ", "own", { "#p": [this.key] }]));
      this.deliveries.get(id)?.(isTaken ? "taken" : reason.startsWith("rate-limited:") ? "limited" : "lost");
    } else if (frame?.[0] === "EOSE" && !this.isConnected) {
      clearTimeout(this.timer);
      this.isConnected = true;
      // Only a connection that lasts shortens the pauses again.
      this.timer = setTimeout(() => (this.retryMs = FIRST_RETRY_MS), RESPONSE_TIMEOUT_MS);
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
